// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// perLibraryFAQs is a fake search that returns the FAQ "renew-LIBRARY" for each requested library.
type perLibraryFAQs struct{ fakeFAQs }

func (perLibraryFAQs) SearchFAQs(_ context.Context, _, _ string, libraries []string, _ int) (out []desk.FAQHit, _ error) {
	for _, l := range libraries {
		out = append(out, faqHit("renew-"+l, "Renew at "+l+"?"))
	}
	return out, nil
}

// A partner finds the FAQs of the patron's library in its chats, and their own elsewhere. Those
// never reach the patron by mistake.
func TestPartnersSendTheRightFAQ(t *testing.T) {
	s := desktest.NewCurrentStore()
	err := errors.Join(s.Consortium(), s.Connect("nils"), s.Connect("sam"))
	for _, l := range []string{"north", "south"} {
		err = errors.Join(err, s.Admin(&desk.SetFAQ{FAQ: desk.FAQ{
			Slug:     "renew-" + l,
			Question: "Renew at " + l + "?",
			Answer:   "As in the " + l + ".",
			State:    desk.FAQPublished,
			Library:  l,
		}}))
	}

	result, errOpen := s.Do(t.Context(), desk.Request{Actor: desk.PatronActor("p1"), Command: &desk.OpenChat{
		ID:         "p1",
		Department: "north",
		Question:   "Renew?",
		Node:       "n0",
	}})

	sam := desk.StaffActor("sam", desktest.SessionID("sam"))
	err = errors.Join(err, errOpen, s.Advance(50*time.Second))
	_, errClaim := s.Do(t.Context(), desk.Request{Actor: sam, Command: &desk.ClaimChat{Chat: result.Chat}})
	if err = errors.Join(err, errClaim); err != nil {
		t.Fatal(err)
	}

	c := New(s, s.Now, Options{FAQs: perLibraryFAQs{}})
	at := Conversation{Chat: result.Chat}
	for _, x := range []struct {
		place      Conversation
		body, want string
	}{
		{Conversation{}, "faq renew", "1 FAQ:"},
		{Conversation{}, "faq 1 1", "that FAQ belongs to another library"},
		{at, "!faq renew", "1 FAQ:"},
		{at, "!faq 1", ""},
	} {
		a, err := c.Handle(t.Context(), Input{Actor: sam, Conversation: x.place, Body: x.body})
		if err != nil || !strings.Contains(a.Text, x.want) {
			t.Errorf("%q: %q, %v, want %q", x.body, a.Text, err, x.want)
		}
	}

	var said []string
	err = s.View(t.Context(), sam, func(r desk.Reader) error {
		messages, err := r.ChatMessages(result.Chat, 0, 0)
		for _, m := range messages {
			if m.From == desk.FromStaff && m.Kind == desk.TextMessage {
				said = append(said, m.Text)
			}
		}
		return err
	})
	if err != nil || !slices.Equal(said, []string{"As in the north."}) {
		t.Errorf("the patron reads %q, %v", said, err)
	}
}
