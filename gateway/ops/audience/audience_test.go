// SPDX-License-Identifier: Apache-2.0

package audience

import (
	"testing"

	"refdesk/cluster/desk"
)

func check(text string, c Conversation) string {
	c.Author = "ana"
	c.Staff = []*desk.Staff{{Account: "ana", Name: "Ana Lima"}, {Account: "ben", Name: "Ben Okoro"}, {Account: "kim", Name: "José Kim"}}
	return ForColleagues(text, func() Conversation { return c })
}

func TestForColleagues(t *testing.T) {
	for _, tc := range []struct {
		text, want string
		in         Conversation
	}{
		{text: "It is 5, @ben right?", want: "@ben right?"},
		{text: "Dear Ines,\n(@Jose check)\nBye", want: "@Jose check)"},
		{text: "Follow @library. cc @ben", want: "@ben"},
		{text: "Write to ben@example.org or info@ben.example"},
		{text: "We are @ben_reads, @ben.bsky.social, @ben@social.example and https://example.org/@ben"},
		{text: "I am @ana there"},
		{text: "Hello\n @circ: stuck"},
		{text: "cc/@ben, 请@ben, @ben看一下, ＠ben"}, // mentions in a note, but never held
		{text: "Yes @josé", in: Conversation{Patron: "Ruiz, Jose"}},
		{text: "Yes @Ben Okoro", want: "@Ben Okoro", in: Conversation{Patron: "Ben Ruiz"}},
		{text: "Your fee is 5.\nCan someone check this?"},
	} {
		if got := check(tc.text, tc.in); got != tc.want {
			t.Errorf("%q in %+v: got %q, want %q", tc.text, tc.in, got, tc.want)
		}
	}
}

func FuzzMentionIsFoundBeforeAnyText(f *testing.F) {
	f.Add("can anyone \"help\" @ \xff@ana@")
	f.Fuzz(func(t *testing.T, text string) {
		check(text, Conversation{})
		if got := check("So @ben\n"+text, Conversation{}); got != "@ben" {
			t.Errorf("got %q, want @ben", got)
		}
	})
}
