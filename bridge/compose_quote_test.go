// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// TestOnlyTheirOwnWordsAreQuoted: an answer tells nobody what somebody else wrote in the ticket.
func TestOnlyTheirOwnWordsAreQuoted(t *testing.T) {
	wrote := func(from, text string) *desk.TicketEntry {
		return &desk.TicketEntry{Kind: desk.EntryMailIn, From: desk.FromPatron, Email: from, Text: text}
	}
	before := []*desk.TicketEntry{wrote("", "Mine, from a chat."), wrote("bea@patron.test", "Mine."), wrote("col@patron.test", "His.")}
	for to, want := range map[string]string{"Bea@patron.test": "> Mine.", "col@patron.test": "> His.", "dan@patron.test": "", "alice@patron.test": "> Mine, from a chat."} {
		x := thread{ticket: &desk.Ticket{Email: "alice@patron.test"}, entry: &desk.TicketEntry{Recipients: []string{to}}, before: before}
		if got := x.question(); !strings.HasSuffix(got, want) || want == "" && got != "" {
			t.Errorf("%s gets %q", to, got)
		}
	}
}

// TestADepartmentMayLeaveTheQuestionOut: it says so in its policy.
func TestADepartmentMayLeaveTheQuestionOut(t *testing.T) {
	r := newRig(t)
	r.desk.Admin(&desk.RaiseLevel{Level: desk.Level})
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew?")
	r.b.composeWanted(t.Context())
	ack, _ := r.parsed(ticket, 2)
	in := letter("1", "The red one.", "To: help@desk.test", "Subject: Books", "In-Reply-To: "+ack.MessageID)
	if _, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader(in)); err != nil {
		t.Fatal(err)
	}
	for _, without := range []bool{false, true} {
		r.desk.Admin(&desk.SetTicketPolicy{Department: "reference", NoQuote: without})
		n := r.answer(ticket, "Yes.")
		r.b.composeWanted(t.Context())
		if m, _ := r.parsed(ticket, n); strings.Contains(m.Text, "> The red one.") == without {
			t.Errorf("without a quotation: %v, and the text is %q", without, m.Text)
		}
	}
}

// TestAdviceIsNotQuoted: what a colleague wrote to the library alone isn't quoted to the patron, although both get the answer.
func TestAdviceIsNotQuoted(t *testing.T) {
	bea, law := "bea@patron.test", "law@elsewhere.test"
	advice := &desk.TicketEntry{From: desk.FromPatron, Email: law, Text: "Say no."}
	x := &thread{
		ticket: &desk.Ticket{Email: bea}, entry: &desk.TicketEntry{Recipients: []string{bea, law}},
		before: []*desk.TicketEntry{{From: desk.FromPatron, Email: bea, Text: "May I?"}, advice},
	}
	if got := x.question(); !strings.Contains(got, "May I?") {
		t.Errorf("it quotes %q", got)
	}
	advice.Cc = []string{bea}
	if got := x.question(); !strings.Contains(got, "Say no.") {
		t.Errorf("although she has read it, it quotes %q", got)
	}
}
