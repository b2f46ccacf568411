// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// Retention can delete the answers only if the desk recognises the format that fieldLine writes.
func TestDeskLocatesPreChatAnswers(t *testing.T) {
	for _, label := range []string{"Campus: username", "Your username?", "Username:"} {
		assertAnswerLocated(t, label)
	}
}

func assertAnswerLocated(t *testing.T, label string) {
	t.Helper()
	h := newTestDesk(t, options{})
	login := desk.CustomField{Name: "login", Label: label}
	if err := h.store.Admin(&desk.SetCustomField{Department: "digital", PreChat: true, Field: login}); err != nil {
		t.Fatal(err)
	}
	h.forgetDepartments()

	h.call("POST", "/api/v1/questions", "", obj{
		"id": "a1", "department": "digital", "email": "ida@example.org",
		"question": "Any maps?", "fields": obj{"login": "i\nwells"},
	})

	err := h.store.View(t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		e, err := rd.Entry(1, 1)
		if err == nil && (e.Body() != "Any maps?" || e.Text == e.Body()) {
			t.Errorf("got text %q and body %q, want the answer in the text only", e.Text, e.Body())
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestRetentionMasksNameFromForm(t *testing.T) {
	for _, label := range []string{"Child", "Child:", "Who is the book for?"} {
		h := newTestDesk(t, options{})
		child := desk.CustomField{Name: "child", Label: label, HoldsName: desk.PersonNameYes, Multiline: true}
		if err := h.store.Admin(&desk.SetCustomField{Department: "digital", PreChat: true, Field: child}); err != nil {
			t.Fatal(err)
		}
		h.forgetDepartments()

		h.call("POST", "/api/v1/questions", "", obj{
			"id": "a1", "department": "digital", "email": "ida@example.org",
			"question": "Maps for Tova or Kiran?", "fields": obj{"child": "Tova\nKiran"},
		})
		h.as("dora", &desk.SetTicketState{Ticket: 1, State: desk.TicketClosed, NoAnswer: true})
		h.store.Jump(100 * 24 * time.Hour)
		if err := h.store.Admin(&desk.Expire{}); err != nil {
			t.Fatal(err)
		}

		e, err := desk.Read(t.Context(), h.store, desk.NodeActor("test"), func(rd desk.Reader) (*desk.TicketEntry, error) {
			return rd.Entry(1, 1)
		})
		if want := "Maps for [masked] or [masked]?"; err != nil || e.Text != want {
			t.Errorf("%q: got %+v, %v, want the text %q", label, e, err, want)
		}
	}
}
