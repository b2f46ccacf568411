// SPDX-License-Identifier: Apache-2.0

package console

import (
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// An evening shift in XMPP clients: the partner uses the saved replies of the patron's library, gets
// feedback, and a ticket is moved explicitly.
func TestCommandsAcrossLibraries(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := errors.Join(s.Consortium(), s.Connect("sam"), s.Connect("sue"), s.Connect("eve")); err != nil {
		t.Fatal(err)
	}

	c := New(s, s.Now, Options{})
	do := func(actor desk.Actor, x desk.Command) {
		t.Helper()
		if _, err := s.Do(t.Context(), desk.Request{Actor: actor, Command: x}); err != nil {
			t.Fatal(err)
		}
	}

	do(staff("nora"), &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "hours", Text: "North opens at 9."}})
	do(staff("sue"), &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "hours", Text: "South opens at 8."}})
	do(desk.PatronActor("p1"), &desk.OpenChat{
		ID:         "1",
		Department: "north",
		Question:   "My card is 99887.",
		Name:       "Zita",
		Node:       "n0",
	})

	do(desk.NodeActor("n0"), &desk.AskQuestion{
		ID:         "q",
		Department: "north",
		Question:   "Fees?",
		Email:      "zita@patron.example",
	})

	for _, step := range []struct{ who, types, reads, never string }{
		{"sam", "queue", "North desk:\n!1 Guest", "99887"},
		{"sam", "1", "You are answering for North Library", ""},
		{"sam", "c 1 hours show", "North opens at 9.", ""},
		{"sam", "c", "South opens at 8.", "North"},
		{"sam", "transfer 1", "Sue of South", "East"},
		{"sam", "transfer 1 eve", "isn't a partner of the patron's", ""},
		{"sam", "wrong 1 It is 10.", "Not sent: chat 1 wasn't answered", ""},
		{"nils", "wrong 1 We open at 10.", "Sam has been sent your correction", ""},
		{"nora", "move 2 #south", "Your library would no longer see it", ""},
		{"nora", "move 2 #east yes", "isn't a partner of the patron's", ""},
		{"nora", "move 2 #south yes", "Ticket 2 now belongs to South Library", ""},
		{"sue", "card 2", "South Library", ""},
	} {
		a, err := c.Handle(t.Context(), Input{Actor: staff(step.who), Body: step.types})
		a.Text += strings.Join(a.Choices, "\n")
		if err != nil || !strings.Contains(a.Text, step.reads) || (step.never != "" && strings.Contains(a.Text, step.never)) {
			t.Errorf("%s types %q and reads %q, %v", step.who, step.types, a.Text, err)
		}
	}

	err := s.View(t.Context(), staff("sam"), func(r desk.Reader) error {
		m, err := r.DirectMessage(1)
		if err == nil && !strings.Contains(m.Body, "We open at 10.") {
			t.Errorf("the partner is told %q", m.Body)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}
