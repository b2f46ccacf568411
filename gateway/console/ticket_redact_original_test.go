// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestBotNamesSoleOriginalsBeforeRedacting(t *testing.T) {
	for name, x := range map[string]desk.IngestMail{
		"stored whole":   {},
		"truncated":      {Truncated: true},
		"masked":         {QuoteMasked: true},
		"unlisted files": {Problems: []string{"attachments"}},
		"no charset":     {CharsetAssumed: true},
		"remote picture": {RemotePictures: 1},
	} {
		s := desktest.NewCurrentStore()
		if err := s.Library(); err != nil {
			t.Fatal(err)
		}

		x.Group, x.Department, x.DedupeKey, x.Kind = "help", "reference", "a", desk.MailHuman
		x.Auth = desk.AuthPass
		x.From, x.Subject, x.Text, x.Blob = "mia@example.org", "PIN 4821", "It is 4821", strings.Repeat("a", 64)
		if _, err := s.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: &x}); err != nil {
			t.Fatal(err)
		}

		c := New(s, s.Now, Options{})
		warns := name != "stored whole"
		for _, step := range []struct{ body, want string }{
			{"!redact last", "stored nowhere else"},
			{"!redact 4821", "stored nowhere else"},
			{"!redact 4821", "Found 2 matches."},
			{"!1", "Redacted from ticket 1."},
		} {
			got, err := c.Handle(t.Context(), Input{Actor: staff("ana"), Conversation: Conversation{Ticket: 1}, Body: step.body})
			if err != nil || (strings.Contains(got.ForXMPP(), step.want) != warns && (warns || step.body != "!1")) {
				t.Errorf("%s, %s: got %q, %v, want %q = %t", name, step.body, got.ForXMPP(), err, step.want, warns)
			}
		}
	}
}
