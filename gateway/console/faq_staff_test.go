// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

type fakeStaffFAQs struct{ fakeFAQs }

func (fakeStaffFAQs) StaffFAQs(context.Context, desk.Actor, uint64, string) ([]desk.FAQHit, error) {
	return []desk.FAQHit{{Slug: "safe", Question: desk.Excerpt{Text: "Safe?"}, StaffOnly: true, Likely: true}}, nil
}

func TestStaffOnlyFAQIsShownButNeverSent(t *testing.T) {
	s := desktest.NewCurrentStore()
	faq := desk.FAQ{Slug: "safe", Question: "Safe?", Answer: "Zanzibar", State: desk.FAQStaffOnly, Library: "north"}
	err := errors.Join(s.Consortium(), s.Connect("nils"), s.Admin(&desk.SetFAQ{FAQ: faq}))

	nils := desk.StaffActor("nils", desktest.SessionID("nils"))
	open := &desk.OpenChat{ID: "p1", Department: "north", Question: "Hello?", Node: "n0"}
	result, errOpen := s.Do(t.Context(), desk.Request{Actor: desk.PatronActor("p1"), Command: open})
	_, errClaim := s.Do(t.Context(), desk.Request{Actor: nils, Command: &desk.ClaimChat{Chat: result.Chat}})
	if err := errors.Join(err, errOpen, errClaim); err != nil {
		t.Fatal(err)
	}

	c := New(s, s.Now, Options{FAQs: fakeStaffFAQs{}})
	for _, step := range [][2]string{
		{"!faq safe", "[Staff only] Safe?"},
		{"!faq 1", "for staff only"},
		{"!faq 1 link", "for staff only"},
		{"!1", "Zanzibar"},
	} {
		got, err := c.Handle(t.Context(), Input{Actor: nils, Conversation: Conversation{Chat: result.Chat}, Body: step[0]})
		if err != nil || !strings.Contains(fmt.Sprint(got), step[1]) {
			t.Errorf("%s: got %v, %v; want %q", step[0], got, err, step[1])
		}
	}

	messages, err := desk.Read(t.Context(), s, nils, func(r desk.Reader) ([]*desk.ChatMessage, error) { return r.ChatMessages(result.Chat, 0, 0) })
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range messages {
		if m.From == desk.FromStaff && m.Kind == desk.TextMessage {
			t.Errorf("the patron got %q, want nothing", m.Text)
		}
	}
}

func TestSentFAQHasAbsoluteLinks(t *testing.T) {
	const want = "Fees (https://desk.example/faq/fees)\nhttps://desk.example/faq/maps"
	if got := faqAnswerText("[Fees](/faq/fees)", "https://desk.example/faq/maps"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
