// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestEmailsIn(t *testing.T) {
	for text, want := range map[string][]string{
		"It's mia@uni.example.":                 {"mia@uni.example"},
		"ok...'m.o’neil+lib@uni.example'":       {"m.o'neil+lib@uni.example"},
		"<mailto:a@b.example>, josé@b.example":  {"a@b.example", "josé@b.example"},
		"我的邮箱是li＠uni.example谢谢":                 {"li@uni.example"},
		"https://social.example/@mia@b.example": nil,
		"meet@10.30 or @mia, mia@home":          nil,
	} {
		if got := desk.EmailsIn(text); !slices.Equal(got, want) {
			t.Errorf("EmailsIn(%q) = %q, want %q", text, got, want)
		}
	}
}

// An address that was found is found again, unchanged, in another sentence.
func FuzzEmailsIn(f *testing.F) {
	f.Add("write to a.b@uni.example, or (c@d.example)")
	f.Fuzz(func(t *testing.T, text string) {
		for _, want := range desk.EmailsIn(text) {
			if got := desk.EmailsIn("Use (" + want + ")."); !slices.Equal(got, []string{want}) {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	})
}
