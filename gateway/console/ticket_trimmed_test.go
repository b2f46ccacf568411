// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestTrimmedTextIsShownUnlessOnHold(t *testing.T) {
	for auth, want := range map[desk.AuthState]bool{desk.AuthPass: true, desk.AuthFail: false} {
		s := desktest.NewCurrentStore()
		if err := s.Library(); err != nil {
			t.Fatal(err)
		}
		_, err := s.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.IngestMail{
			Group: "help", Department: "reference", DedupeKey: "a", Kind: desk.MailHuman, Auth: auth,
			From: "mia@example.org", Text: "Please order it.", Trimmed: "By Friday",
		}})
		if err != nil {
			t.Fatal(err)
		}

		for body, conversation := range map[string]Conversation{"!trimmed": {Ticket: 1}, "!trimmed 1": {}} {
			response, err := New(s, s.Now, Options{}).Handle(t.Context(), Input{Actor: staff("ana"), Conversation: conversation, Body: body})
			if err != nil || strings.Contains(response.ForXMPP(), "By Friday") != want {
				t.Errorf("%s, %s: got %q, %v, want the text: %t", auth, body, response.ForXMPP(), err, want)
			}
		}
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
