// SPDX-License-Identifier: Apache-2.0

package mention

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func FuzzFind(f *testing.F) {
	f.Add("@Zoë King's @a. -.’ @\xff")
	staff := []*desk.Staff{{Account: "zk", Name: "Zoë King"}}
	f.Fuzz(func(t *testing.T, note string) {
		if found, _ := Find(note, staff); len(found) > min(1, strings.Count(note, "@")+strings.Count(note, "＠")) {
			t.Errorf("%q mentions %d colleagues", note, len(found))
		}
	})
}

func TestFind(t *testing.T) {
	staff := []*desk.Staff{
		{Account: "b.ito", Name: "Ben Ito"},
		{Account: "ben", Name: "Ben Carter"},
		{Account: "zk", Name: "Zoë King"},
		{Account: "al", Name: "Ana Lima"},
		{Account: "ar", Name: "Ana Ruiz"},
		{Account: "cy", Name: "Cy Former", Disabled: true},
	}

	for _, tc := range []struct {
		note, want string
		warnings   int
	}{
		{"@Ben, ask @b.ito.", "ben b.ito", 0},
		{"(@ZOË)\n@zk", "zk", 0},
		{"ida@ben https://example.org/@ben @benjamin @cy @", "", 1},
		{"ida@ben https://example.org/@ben", "", 0},
		{"@zoe's shift", "zk", 0},
		{"@Ana Ruiz and @ben ito.", "ar b.ito", 0},
		{"@zo", "", 1},
		{"@zk/@ben can one of you cover?", "zk ben", 0},
		{"@b.ito/@ben+@zk-@al@ar", "b.ito ben zk al ar", 0},
		{"cc/@ben -@zk _@al_", "ben zk al", 0},
		{"请@ben看一下，＠zkさん", "ben zk", 0},
		{"请@王芳看一下", "", 1},
		{"@ben/@nobody", "ben", 1},
		{"example.org/@ben http://wiki/a/@ben ida+@ben.example 用户@ben.example 用户@例子.公司", "", 0},
		{"@ana @Ana", "", 1},
	} {
		found, warnings := Find(tc.note, staff)
		var accounts []string
		for _, p := range found {
			accounts = append(accounts, p.Account)
		}
		if got := strings.Join(accounts, " "); got != tc.want || len(warnings) != tc.warnings {
			t.Errorf("%q: got %q and warnings %q, want %q and %d warnings", tc.note, got, warnings, tc.want, tc.warnings)
		}
	}
}
