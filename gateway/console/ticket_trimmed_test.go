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
