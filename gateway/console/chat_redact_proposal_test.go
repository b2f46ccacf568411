// SPDX-License-Identifier: Apache-2.0

package console

import (
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestRemovingMessageReportsDeletedProposal(t *testing.T) {
	for name, tc := range map[string]struct {
		author  string
		retract bool
		want    string
	}{
		"own":         {"nils", false, "from chat 1. The FAQ that you proposed from this chat was deleted"},
		"colleague's": {"nora", false, "The FAQ that Nora proposed from this chat was deleted"},
		"retraction":  {"nils", true, "The FAQ that you proposed from this chat was deleted"},
	} {
		t.Run(name, func(t *testing.T) {
			s := desktest.NewCurrentStore()
			do := func(actor desk.Actor, x desk.Command) error {
				_, err := s.Do(t.Context(), desk.Request{Actor: actor, Command: x})
				return err
			}

			nils := desk.StaffActor("nils", desktest.SessionID("nils"))
			err := errors.Join(s.Consortium(), s.Connect("nils"),
				do(desk.PatronActor("p1"), &desk.OpenChat{ID: "p1", Department: "north", Question: "Kiln?", Node: "n0"}),
				do(nils, &desk.ClaimChat{Chat: 1}),
				do(nils, &desk.PostChatMessage{Chat: 1, ID: "m1", Text: "On Mondays."}),
				do(desk.StaffActor(tc.author, ""), &desk.ProposeFAQ{Number: 1, Question: "Kiln?", Answer: "On Mondays."}))
			if err != nil {
				t.Fatal(err)
			}

			var got Response
			c := New(s, s.Now, Options{})
			in := Input{Actor: nils, Conversation: Conversation{Chat: 1}}
			if tc.retract {
				got, err = c.Retract(t.Context(), in, "m1")
			} else {
				in.Body = "!redact last"
				got, err = c.Handle(t.Context(), in)
			}
			if err != nil || !strings.Contains(got.Text, tc.want) {
				t.Errorf("answer = %q, %v; want it to contain %q", got.Text, err, tc.want)
			}
		})
	}
}
