// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
	"unicode"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// hostileText generates strings with line breaks and bidi controls.
func hostileText() *rapid.Generator[string] {
	return rapid.Custom(func(t *rapid.T) string {
		return rapid.StringOfN(rapid.RuneFrom([]rune("aZ1 –«»\"'\n\r\t\v\f\x00\x1b\x7f\u0085\u00a0\u2028\u2029\u202a\u202e\u2066\u2069\u200b\u200d👍ا%/")), 0, 300, -1).Draw(t, "text")
	})
}

func TestUntrustedTextStaysOnOneLine(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		chat := &desk.Chat{
			Number: 42, Name: hostileText().Draw(t, "name"), PageURL: "https://x/" + hostileText().Draw(t, "page"), Email: hostileText().Draw(t, "mail"),
			Department: "reference", State: desk.Waiting,
		}

		d := &desk.Department{ID: "reference", Name: hostileText().Draw(t, "department")}
		first := &desk.ChatMessage{Text: hostileText().Draw(t, "question")}
		ring := stafftext.Ring{Chat: chat, First: first, Department: d.Name, WasWith: hostileText().Draw(t, "colleague"), Now: 5000}
		question, claim, _ := strings.Cut(ring.ForXMPP(), "\n")
		if strings.Count(question, `"`) > 2 || !strings.HasSuffix(claim, ": reply 42 to claim") {
			t.Fatalf("got %q, want one quotation, and then how to claim", ring.ForXMPP())
		}

		names := []string{stafftext.RosterName(chat, d, "", strings.ToUpper), stafftext.RingClaimedText(42, hostileText().Draw(t, "by"))}
		for _, line := range names {
			if !strings.HasPrefix(strings.TrimPrefix(line, "Chat "), "42 ") {
				t.Fatalf("got %q, want it to start with the chat number", line)
			}
		}

		for _, line := range append(names, question, claim, ring.ForWeb()) {
			if len(line) > 2000 {
				t.Fatalf("got %q, want at most 2000 bytes", line)
			}
			for _, r := range line {
				if unicode.IsControl(r) || (r >= '\u2028' && r <= '\u202e') || (r >= '\u2066' && r <= '\u2069') {
					t.Fatalf("%q holds %U", line, r)
				}
			}
		}
	})
}
