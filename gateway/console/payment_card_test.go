// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestSenderIsToldOfMaskedCard(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}
	question := &desk.AskQuestion{ID: "q", Department: "reference", Question: "Did I pay?", Email: "mia@example.org"}
	for _, command := range []desk.Command{&desk.RaiseLevel{Level: desk.Level}, question} {
		if err := s.Admin(command); err != nil {
			t.Fatal(err)
		}
	}

	c := New(s, s.Now, Options{})
	for _, step := range []struct {
		body string
		want bool
	}{
		{"!note item 30569309025904", false},
		{"!note paid with 4111 1111 1111 1111", true},
		{"Yes, with 4111 1111 1111 1111.", false}, // only a draft
		{"!send", true},
	} {
		response, err := c.Handle(t.Context(), Input{Actor: staff("ana"), Conversation: Conversation{Ticket: 1}, Body: step.body})
		if err != nil || strings.Contains(response.ForXMPP(), cardNotice) != step.want {
			t.Errorf("%q: got %q, %v, want a notice: %t", step.body, response.ForXMPP(), err, step.want)
		}
	}
}
