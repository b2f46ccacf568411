// SPDX-License-Identifier: Apache-2.0

package audience

import (
	"os"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func check(text string, c Conversation) string {
	c.Author = "ana"
	c.Staff = []*desk.Staff{{Account: "ana", Name: "Ana Lima"}, {Account: "ben", Name: "Ben Okoro"}, {Account: "kim", Name: "José Kim"}}
	return ForColleagues(text, func() Conversation { return c })
}

// The corpus is model-written and model-labelled. "~" marks the lines that the rule gets wrong.
func TestCorpus(t *testing.T) {
	for file, isRequest := range map[string]bool{"replies": false, "requests": true} {
		data, err := os.ReadFile("testdata/" + file)
		if err != nil {
			t.Fatal(err)
		}

		for line := range strings.Lines(string(data)) {
			text, wrong := strings.CutPrefix(strings.TrimSpace(line), "~")
			got := check(strings.ReplaceAll(text, `\n`, "\n"), Conversation{}) != ""
			if want := isRequest != wrong; got != want {
				t.Errorf("%s: held = %t, want %t: %s", file, got, want, text)
			}
		}
	}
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
		{text: "Hello\n @circ: stuck", want: "@circ: stuck"},
		{text: "@bne", want: "@bne", in: Conversation{Patron: "Mia"}},
		{text: "@Zoe, it is here", in: Conversation{Patron: "Zoë Ruiz"}},
		{text: "@sales hello", in: Conversation{Forward: true}},
		{text: "@10 we open\n@ noon\n@book{key,\n@lib@social.example\n@lib.bsky.social"},
		{text: "Yes @josé", in: Conversation{Patron: "Ruiz, Jose"}},
		{text: "Yes @Ben Okoro", want: "@Ben Okoro", in: Conversation{Patron: "Ben Ruiz"}},
		{text: "Your fee is 5.\nCan someone check this?", want: "Can someone check this?"},
		{text: "Can someone check this?", in: Conversation{Forward: true}},
		{text: "Right, @ben?", want: "@ben?", in: Conversation{Forward: true}},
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
