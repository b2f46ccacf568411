// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func TestDepartmentRequiresTagOnceItHasTags(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)

	type department struct {
		ID         string
		RequireTag bool `json:"require_tag"`
	}

	for _, step := range []struct {
		command string
		want    bool
	}{
		{"add maps", false},
		{"set maps --name Maps", false},
		{"set maps --tags scans", true},
		{"set maps --require-tag=false", false},
		{"set maps --tags scans,copies", false},
		{"add music --tags scores", true},
		{"add law --require-tag", true},
		{"set law --name Law", true},
	} {
		args := strings.Fields("dept " + step.command)
		if code, _, stderr := demotest.Run(t, append(args, "--dir", r.Dir)...); code != 0 {
			t.Fatalf("dept %s: exit %d, %q; want 0", step.command, code, stderr)
		}

		var got []department
		want := department{args[2], step.want}
		_, out, _ := demotest.Run(t, "dept", "list", "--json", "--dir", r.Dir)
		if err := json.Unmarshal([]byte(out), &got); err != nil || !slices.Contains(got, want) {
			t.Errorf("departments after %q = %+v, %v; want them to include %+v", step.command, got, err, want)
		}
	}
}
