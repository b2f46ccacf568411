// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/wording"
)

func TestEntryText(t *testing.T) {
	name := func(account string) string { return wording.Capitalize(account) }
	for _, c := range []struct {
		rule string
		e    desk.TicketEntry
		want string
	}{
		{"a question", desk.TicketEntry{
			Kind: desk.EntryPublic,
			From: desk.FromPatron,
			Text: "Where?",
		}, "Patron: Where?"},
		{"an answer", desk.TicketEntry{
			Kind: desk.EntryPublic,
			From: desk.FromStaff,
			By:   "ben",
			Text: "Here.",
		}, "Ben (by email): Here."},
		{"an answer taken back", desk.TicketEntry{
			Kind: desk.EntryPublic,
			From: desk.FromStaff,
			By:   "ben",
			Text: "Here.",
			Mail: desk.OutUndone,
		}, "Ben: (a reply was cancelled before sending)"},
		{"a note", desk.TicketEntry{
			Kind: desk.EntryNote,
			From: desk.FromStaff,
			By:   "ben",
			Text: "upset",
		}, "Note by Ben, only staff see it: upset"},
		{"one's own note", desk.TicketEntry{
			Kind: desk.EntryNote,
			From: desk.FromStaff,
			By:   "sally",
			Text: "upset",
		}, "Note, only staff see it: upset"},
		{"a mail", desk.TicketEntry{
			Kind:  desk.EntryMailIn,
			From:  desk.FromPatron,
			Name:  "Mia",
			Email: "mia@example.org",
			Text:  "Thanks",
		}, "Mia <mia@example.org>: Thanks"},
		{"a program's mail", desk.TicketEntry{
			Kind:  desk.EntryMailIn,
			From:  desk.FromPatron,
			Email: "mia@example.org",
			Text:  "Away",
			Auto:  true,
		}, "mia@example.org (automatic reply): Away"},
		{
			"a name that is an address stands beside the real one",
			desk.TicketEntry{
				Kind:  desk.EntryMailIn,
				From:  desk.FromPatron,
				Name:  "boss@library.example\nx",
				Email: "mia@example.org",
				Text:  "Pay",
			},
			"boss@library.example x <mia@example.org>: Pay",
		},
		{
			"a mail with files",
			desk.TicketEntry{
				Kind:      desk.EntryMailIn,
				Email:     "m@x",
				Text:      "See",
				Truncated: true,
				Files:     []desk.MailFile{{Name: "map\n.pdf"}},
			},
			"m@x: See\n(the rest is on the staff pages)\n[file: map .pdf, on the staff pages]",
		},
		{
			"a held mail keeps its text to itself",
			desk.TicketEntry{Kind: desk.EntryMailIn, Email: "m@x", Text: "secret", Held: desk.HeldUnverified},
			"An email from m@x is on hold, because the sender may not be who they say they are. Please check it on the staff pages.",
		},
		{"what happened", desk.TicketEntry{Kind: desk.EntrySystem, What: "merged"}, ""},
		{"the desk's own mail", desk.TicketEntry{Kind: desk.EntryMailOut, Text: "x"}, ""},
	} {
		t.Run(c.rule, func(t *testing.T) {
			if got := entryText(&c.e, "sally", name); got != c.want {
				t.Errorf("%q, want\n%q", got, c.want)
			}
		})
	}
}

func TestTicketIntroIsBounded(t *testing.T) {
	ticket := &desk.Ticket{
		Number:     57,
		Name:       "Ana – 58",
		Subject:    "old\nmaps",
		Email:      "ana@example.org",
		Cc:         []string{"b@example.org"},
		State:      desk.TicketOpen,
		Department: "reference",
	}

	if got, want := TicketName(ticket), "Ticket 57 – Ana - 58 – old maps"; got != want {
		t.Errorf("TicketName() = %q, want %q", got, want)
	}

	var entries []*desk.TicketEntry
	for range 50 {
		entries = append(entries, &desk.TicketEntry{
			Kind: desk.EntryPublic,
			From: desk.FromPatron,
			Text: strings.Repeat("x", 1000),
		})
	}

	got := TicketIntro(TicketView{
		Ticket:  ticket,
		To:      ticket.Recipients(),
		Entries: entries,
	}, func(a string) string { return a })
	if len(got) > introBytes+2000 || !strings.Contains(got, "… earlier messages are on the staff pages") || !strings.Contains(got, "Replies go to ana@example.org, Cc b@example.org.") {
		t.Errorf("%d bytes: %.200s", len(got), got)
	}
}

func TestLateEmailSaysItsAge(t *testing.T) {
	e := &desk.TicketEntry{Kind: desk.EntryMailIn, From: desk.FromPatron, Text: "Tomorrow?", Date: 1}
	e.At = e.Date.Add(9 * 24 * time.Hour)
	if got, want := entryText(e, "", nil), "(sent 9 days before it arrived)"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q in it", got, want)
	}
}

func TestEntryTextMentionsAssumedCharset(t *testing.T) {
	want := "mia@example.org: £5?\n(" + wording.CharsetAssumed + ")"
	s := desktest.NewCurrentStore()
	if err := s.Consortium(); err != nil {
		t.Fatal(err)
	}

	node := desk.NodeActor("n0")
	result, err := s.Do(t.Context(), desk.Request{Actor: node, Command: &desk.IngestMail{
		Group: "north", Department: "north", DedupeKey: "a", Kind: desk.MailHuman, Auth: desk.AuthPass,
		From: "mia@example.org", Subject: "Fee", Text: "£5?", CharsetAssumed: true,
	}})
	if err != nil {
		t.Fatal(err)
	}

	e, err := desk.Read(t.Context(), s, node, func(r desk.Reader) (*desk.TicketEntry, error) { return r.Entry(result.Ticket, 1) })
	if err != nil {
		t.Fatal(err)
	}
	if got := entryText(e, "nils", nil); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEntryTextMentionsTrimmedAndRepeatedText(t *testing.T) {
	e := &desk.TicketEntry{Kind: desk.EntryMailIn, From: desk.FromPatron, Text: "Yes", Trimmed: "Mia", MayRepeat: true, RemotePictures: 2}
	want := "Patron: Yes\n(2 remote pictures not loaded)\n(May repeat redacted text. Redact what has come back.)\n" +
		"Show trimmed text: !trimmed\nMark it as checked afterwards: !checked"
	if got := entryText(e, "ana", nil); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
