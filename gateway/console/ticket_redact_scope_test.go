// SPDX-License-Identifier: Apache-2.0

package console

import (
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestBotLimitsRedactionToOneTicket(t *testing.T) {
	s := desktest.NewCurrentStore()
	do := func(x desk.Command) error {
		_, err := s.Do(t.Context(), desk.Request{Actor: staff("ana"), Command: x})
		return err
	}
	err := errors.Join(s.Library(),
		do(&desk.OpenTicket{Department: "reference", Subject: "PIN", Text: "It is 8841", Email: "mia@example.org"}),
		do(&desk.OpenTicket{Department: "reference", Subject: "Room", Text: "Is 8841 free?", Email: "bo@example.org"}),
		do(&desk.MergeTickets{Ticket: 2, Into: 1}))
	if err != nil {
		t.Fatal(err)
	}

	c := New(s, s.Now, Options{})
	for _, step := range []struct{ body, want string }{
		{"!redact 8841", "Redact 1 match, only in ticket 1"},
		{"!2", "Ticket 2 still has it."},
		{"!redact 8841", "Found 1 match. That includes ticket 2."},
		{"!2", "no number 2"},
	} {
		got, err := c.Handle(t.Context(), Input{Actor: staff("ana"), Conversation: Conversation{Ticket: 1}, Body: step.body})
		if err != nil || !strings.Contains(got.ForXMPP(), step.want) {
			t.Fatalf("%s: got %q, %v, want %q", step.body, got.ForXMPP(), err, step.want)
		}
	}
}
