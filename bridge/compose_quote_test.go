// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// A department's NoQuote policy omits the patron's message from replies.
func TestDepartmentCanDisableQuoting(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew?")
	r.b.composePending(t.Context())
	ack, _ := r.parsed(ticket, 2)
	in := patronEmail("1", "The red one.", "To: help@desk.test", "Subject: Books", "In-Reply-To: "+ack.MessageID)
	if _, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader(in)); err != nil {
		t.Fatal(err)
	}

	for _, without := range []bool{false, true} {
		r.desk.Admin(&desk.SetTicketPolicy{Department: "reference", NoQuote: without})
		n := r.answer(ticket, "Yes.")
		r.b.composePending(t.Context())
		if m, _ := r.parsed(ticket, n); strings.Contains(m.Text, "> The red one.") == without {
			t.Errorf("without a quotation: %v, and the text is %q", without, m.Text)
		}
	}
}

func TestChatQuestionKeepsLinksOnlyForVerifiedAddress(t *testing.T) {
	for code, want := range map[string]string{"123456": "> May I renew https://cat.example/1?", "654321": "> May I renew [link]?"} {
		r := newRig(t)
		asPatron := func(c desk.Command) desk.Result {
			result, err := r.desk.Do(t.Context(), desk.Request{Actor: desk.PatronActor("p1"), Command: c})
			if err != nil {
				t.Fatal(err)
			}
			return result
		}
		now := desk.TimeOf(r.desk.Now())
		open := []desk.Interval{{From: now.Add(-time.Hour), To: now.Add(time.Hour)}}
		r.desk.Admin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: open}})
		if err := r.desk.Connect("ana"); err != nil {
			t.Fatal(err)
		}

		const email = "alice@patron.test"
		number := asPatron(&desk.OpenChat{
			ID:         "1",
			Department: "reference",
			Question:   "May I renew https://cat.example/1?",
			Email:      email,
			Node:       "n0",
		}).Chat
		r.desk.Staff("ana", &desk.ClaimChat{Chat: number})

		chat, err := read(t.Context(), r.b, func(rd desk.Reader) (*desk.Chat, error) { return rd.Chat(number) })
		if err != nil {
			t.Fatal(err)
		}
		r.desk.Staff("ana", &desk.SendAddressCode{
			Chat:  number,
			Email: email,
			Hash:  desk.CodeHash(chat, "123456"),
			Text:  "Code?",
		})
		asPatron(&desk.PostChatMessage{Chat: number, ID: "2", Kind: desk.TextMessage, Text: code})

		ticket := r.desk.Staff("ana", &desk.OpenTicket{Chat: number}).Ticket
		n := r.answer(ticket, "Yes.")
		r.b.composePending(t.Context())
		m, _ := r.parsed(ticket, n)
		if !strings.Contains(m.Text, want) {
			t.Errorf("got %q, want it to contain %q", m.Text, want)
		}
	}
}
