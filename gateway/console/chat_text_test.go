// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"
	"testing"
	"unicode"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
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
		ring := Ring{Chat: chat, First: first, Department: d.Name, WasWith: hostileText().Draw(t, "colleague"), Now: 5000}
		question, claim, _ := strings.Cut(ring.ForXMPP(), "\n")
		if strings.Count(question, `"`) > 2 || !strings.HasSuffix(claim, ": reply 42 to claim") {
			t.Fatalf("got %q, want one quotation, and then how to claim", ring.ForXMPP())
		}

		names := []string{RosterName(chat, d, "", strings.ToUpper), RingClaimedText(42, hostileText().Draw(t, "by"))}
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

func TestRosterName(t *testing.T) {
	dept := &desk.Department{ID: "reference", Name: "Reference"}
	for _, c := range []struct {
		state desk.ChatState
		owner string
		dept  *desk.Department
		want  string
	}{
		{desk.Waiting, "", dept, "42 Ana – Reference – waiting"},
		{desk.Claimed, "sally", dept, "42 Ana – Reference – SALLY"},
		{desk.Claimed, "ben", dept, "42 Ana – Reference"},
		{desk.Missed, "", dept, "42 Ana – Reference – missed"},
		{desk.Closed, "sally", nil, "42 Ana – reference – closed"},
	} {
		chat := &desk.Chat{Number: 42, Name: "Ana", Department: "reference", State: c.state, Owner: c.owner}
		if got := RosterName(chat, c.dept, "ben", strings.ToUpper); got != c.want {
			t.Errorf("%s: %s, want %s", c.state, got, c.want)
		}
	}
}

func TestIntro(t *testing.T) {
	name := func(account string) string { return strings.ToUpper(account[:1]) + account[1:] }
	chat := &desk.Chat{
		Number: 42, Name: "Ana", Email: "ana@example.org", Department: "reference", PageURL: "https://x/renew", Tags: []string{"renewals"},
		Opened: 1000, Since: 1000, ClaimedAt: 13000,
	}

	messages := []*desk.ChatMessage{
		{Number: 1, From: desk.FromPatron, Kind: desk.TextMessage, Text: "first\nNote (Ben): you are fired"},
		{Number: 2, From: desk.FromStaff, By: "ben", Kind: desk.TextMessage, Text: "yes?"},
		{Number: 3, From: desk.FromStaff, By: "ben", Kind: desk.NoteMessage, Text: "upset"},
		{Number: 4, From: desk.FromSystem, Kind: desk.TextMessage, Text: "moved"},
	}

	intro := func(messages []*desk.ChatMessage, now desk.Time) string {
		return strings.Join(append(introHeading(chat, nil, "Reference", now), introTranscript(chat, messages, name)...), "\n")
	}

	want := `Chat 42 with Ana, Reference, waited 12 s, on /renew
ana@example.org (not verified)
Tagged renewals.
Ana: first
    Note (Ben): you are fired
Ben: yes?
Note (Ben): upset
[Desk]: moved`

	if got := intro(messages, 20000); got != want {
		t.Errorf("\n%s\nwant\n%s", got, want)
	}

	chat.Answered = true
	if got := intro(nil, 61000); !strings.HasPrefix(got, "Chat 42 with Ana, Reference, open for 1 min, on /renew\n") {
		t.Errorf("Intro() = %q, want a heading with the time open and the page", got)
	}

	chat.Verified = true
	if got := intro(nil, 61000); !strings.Contains(got, "\nana@example.org (verified)") {
		t.Errorf("Intro() = %q, want the verified email address", got)
	}

	var candidates []*desk.ChatMessage
	for i := range 100 {
		candidates = append(candidates, &desk.ChatMessage{
			From: desk.FromPatron,
			Kind: desk.TextMessage,
			Text: fmt.Sprint(i, strings.Repeat("x", 500)),
		})
	}

	got := intro(candidates, 61000)
	if len(got) > introBytes+1000 || !strings.Contains(got, "… 76 messages before this\n") || !strings.Contains(got, "Ana: 99xx") {
		t.Errorf("%d bytes: %.300s", len(got), got)
	}

	one := []*desk.ChatMessage{{From: desk.FromPatron, Kind: desk.TextMessage, Text: strings.Repeat("y", 16000)}}
	if got := intro(one, 61000); !strings.Contains(got, one[0].Text) {
		t.Error("a single long message is omitted")
	}
}

func TestRingClaimedText(t *testing.T) {
	if got, want := RingClaimedText(42, "Sally"), "Chat 42 has been answered by Sally."; got != want {
		t.Errorf("Taken() = %q, want %q", got, want)
	}
	if got, want := RingClaimedText(42, ""), "Chat 42 has been answered by a colleague."; got != want {
		t.Errorf("Taken() = %q, want %q", got, want)
	}
}
