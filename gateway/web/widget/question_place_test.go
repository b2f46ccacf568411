// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestQuestionsAreAskedInTheirPlace(t *testing.T) {
	h := newTestDesk(t, options{})
	for _, f := range []desk.CustomField{
		{Name: "device", Label: "Device", Required: true, Ask: desk.AskInWidget},
		{
			Name: "problem", Label: "Problem", Required: true, Ask: desk.AskOnForm,
			Choices: []string{"Paywall"}, Routes: []desk.OptionRoute{{Option: "Paywall", Tag: "paywall"}},
		},
	} {
		if err := h.store.Admin(&desk.SetCustomField{Department: "digital", PreChat: true, Field: f}); err != nil {
			t.Fatal(err)
		}
	}
	h.forgetDepartments()

	views, err := h.services[0].departmentViews(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	v := views.byID("digital")
	for name, fields := range map[string][]chatField{"device": v.Fields, "problem": v.shownIn(desk.AskOnForm, nil)} {
		if len(fields) != 1 || fields[0].Name != name || !fields[0].Required {
			t.Errorf("got the fields %+v, want only %s, required", fields, name)
		}
	}

	for _, tt := range []struct {
		fromForm bool
		answer   string
		accepted bool
	}{{false, "device", true}, {false, "problem", false}, {true, "problem", true}, {true, "device", false}} {
		q := &questionRequest{ID: "a", Department: "digital", Question: "Help", Email: "ida@example.org", fromForm: tt.fromForm}
		q.Fields = map[string]string{tt.answer: "Paywall"}
		if _, err := q.command(v); (err == nil) != tt.accepted {
			t.Errorf("%+v: got %v", tt, err)
		}
	}

	h.call("POST", "/api/v1/questions", "", obj{
		"id": "a1", "department": "digital", "email": "ida@example.org",
		"question": "Help", "fields": obj{"device": "Laptop", "problem": "Paywall"},
	})
	err = h.store.View(t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		ticket, err := rd.Ticket(1)
		if err != nil {
			return err
		}
		if !slices.Equal(ticket.Tags, []string{"paywall"}) || len(ticket.Fields) != 1 {
			t.Errorf("got tags %v and fields %v, want the unasked answer to route and count", ticket.Tags, ticket.Fields)
		}

		e, err := rd.Entry(1, 1)
		if err == nil && (!strings.Contains(e.Text, "Problem: Paywall") || e.Answers.KeepExtraFields(e.Text) != "Help") {
			t.Errorf("got %q with %+v, want the answer in the text, and no extra field", e.Text, e.Answers)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
