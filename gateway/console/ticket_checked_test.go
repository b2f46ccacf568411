// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestBotMarksMessageAsChecked(t *testing.T) {
	for command, conversation := range map[string]Conversation{"!checked": {Ticket: 1}, "!checked 1": {}} {
		s := desktest.NewCurrentStore()
		if err := s.Library(); err != nil {
			t.Fatal(err)
		}
		_, err := s.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.IngestMail{
			Group: "help", Department: "reference", DedupeKey: "a", Kind: desk.MailHuman, Auth: desk.AuthPass,
			From: "mia@example.org", Subject: "PIN", Text: "Sorry, 4821", Trimmed: "Ward 7", MayRepeat: true,
		}})
		if err != nil {
			t.Fatal(err)
		}

		c := New(s, s.Now, Options{})
		for _, step := range []struct{ body, want string }{
			{strings.Replace(command, "checked", "redact", 1) + " sorry", "Redacted from ticket 1."},
			{"!tickets all", "may repeat redacted text"},
			{strings.Replace(command, "checked", "who", 1), "may repeat redacted text"},
			{strings.Replace(command, "checked", "redact", 1) + " last", "Trimmed text from mia"},
			{"!2", "Redacted from ticket 1."},
			{command, "Message from mia@example.org"},
			{"!2", "no number 2"},
			{"!1", "Marked as checked."},
			{command, "no recent message"},
		} {
			got, err := c.Handle(t.Context(), Input{Actor: staff("ana"), Conversation: conversation, Body: step.body})
			if err != nil || !strings.Contains(got.ForXMPP(), step.want) {
				t.Fatalf("%s: got %q, %v, want %q", step.body, got.ForXMPP(), err, step.want)
			}
		}
	}
}
