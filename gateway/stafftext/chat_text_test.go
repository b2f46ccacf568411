// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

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
