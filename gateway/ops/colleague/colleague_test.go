// SPDX-License-Identifier: Apache-2.0

package colleague

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestMatch(t *testing.T) {
	staff := []*desk.Staff{
		{Account: "jg", Name: "José García"},
		{Account: "jb", Name: "Josephine Baker", PublicName: "Jo"},
		{Account: "r1", Name: "René Roy"},
		{Account: "r2", Name: "Rene Ott"},
		{Account: "ben", Name: "Benedikt Groß"},
		{Account: "bi", Name: "Ben Ito"},
		{Account: "lo", Name: "Łukasz O’Neil"},
		{Account: "jose", Name: "Jose Former", Disabled: true},
	}

	for typed, want := range map[string]string{
		"jose": "jg", "JOSE\u0301": "jg", " jose  garcia": "jg", "garcia": "jg", "garc j": "jg", "jos": "jg jb", "jo": "jb",
		"rené": "r1", "rene": "r2", "renè": "r1 r2", "ben": "ben", "ben ito": "bi", "lukasz o'neil": "lo",
		"former": "", "": "", "\u0301": "",
	} {
		found, _ := Match(typed, staff)
		var accounts []string
		for _, p := range found {
			accounts = append(accounts, p.Account)
		}
		if got := strings.Join(accounts, " "); got != want {
			t.Errorf("Match(%q) = %q, want %q", typed, got, want)
		}
	}
}
