// SPDX-License-Identifier: Apache-2.0

package main

import (
	"strings"
	"testing"
)

func TestFirstDepartmentGetsMachineZone(t *testing.T) {
	type step struct {
		machineZone, hours, flag string
		code                     int
		want                     string
	}

	const office = "mon-fri 9:00-17:00"
	for name, steps := range map[string][]step{
		"known zone": {
			{"Etc/UTC", office, "", 2, "add --time-zone"},
			{"Nowhere/Else", office, "", 2, "add --time-zone"},
			{"America/Chicago", office, "", 0, "17:00, America/Chicago"},
			{"UTC", office, "", 0, "17:00, America/Chicago"},
		},
		"flag":     {{"America/Chicago", office, "UTC", 0, "17:00, UTC"}},
		"always":   {{"UTC", "always", "", 0, "24:00, UTC"}, {"Asia/Tokyo", office, "", 0, "17:00, UTC"}},
		"no hours": {{"UTC", "never", "", 0, "never, UTC"}},
	} {
		t.Run(name, func(t *testing.T) {
			execute := serveNewDesk(t)
			for i, s := range steps {
				t.Setenv("TZ", s.machineZone)
				code, stdout, stderr := execute("dept", "add", strings.Repeat("d", i+1), "--hours", s.hours, "--time-zone", s.flag)
				if code != s.code || !strings.Contains(stdout+stderr, s.want) {
					t.Errorf("%+v: got %d, %q, %q", s, code, stdout, stderr)
				}
			}
		})
	}
}
