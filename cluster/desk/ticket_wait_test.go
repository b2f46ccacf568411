// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// message is something that a patron wrote.
type message struct {
	ticket, entry uint64
	from          string
	held          bool
}

// reply is what staff sent, and the messages that it answers for each address.
type reply struct {
	ticket, entry uint64
	answers       map[string][]*message
	lost          map[string]bool // addresses that it did not reach
	same          *[]*reply       // with its copies to other patrons
}

// ticketSim simulates random emails, replies, bounces and merges, with an independent model of who has
// been answered.
type ticketSim struct {
	*testStore
	r        *rand.Rand
	messages []*message
	replies  []*reply
	putOff   map[uint64]int // how many messages there were when staff put a ticket off
	said     []string
}

func (w *ticketSim) patron() string {
	return []string{"bea", "col", "dee"}[w.r.IntN(3)] + "@patron.test"
}

// try applies a command that may fail.
func (w *ticketSim) try(a desk.Actor, c desk.Command) (desk.Reply, bool) {
	w.t.Helper()
	got, err := w.Do(w.t.Context(), desk.Request{Actor: a, Command: c})
	var refused *desk.Error
	if err != nil && !errors.As(err, &refused) {
		w.t.Fatalf("command %s returned %v, want nil or a *desk.Error", desk.CommandName(c), err)
	}
	w.said = append(w.said, fmt.Sprintf("%s %+v → %+v %v", desk.CommandName(c), c, got, err))
	return got, err == nil
}

// number picks an existing ticket.
func (w *ticketSim) number() uint64 {
	if len(w.messages) == 0 {
		return 1
	}
	return w.messages[w.r.IntN(len(w.messages))].ticket
}

// root returns a ticket's merge root.
func (w *ticketSim) root(number uint64) (t *desk.Ticket) {
	w.view(node, func(r desk.Reader) {
		var err error
		t, err = r.Ticket(number)
		if err != nil {
			w.t.Fatal(err)
		}
	})
	return t
}

func (w *ticketSim) mail() {
	w.testStore.mail++
	x := &desk.IngestMail{
		Group:      "help",
		Department: "reference",
		DedupeKey:  fmt.Sprint(w.testStore.mail),
		From:       w.patron(),
		Subject:    "Q",
		Text:       fmt.Sprint("Question ", w.testStore.mail),
		MessageID:  fmt.Sprintf("<%d@patron.test>", w.testStore.mail),
		BodyHash:   fmt.Sprint(w.testStore.mail),
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
	}

	switch w.r.IntN(8) {
	case 0:
		x.Auth = desk.AuthFail
	case 1:
		x.Auth = desk.AuthNone
	case 2:
		x.Kind = desk.MailAuto
	case 3:
		x.Cc = []string{w.patron()}
	}

	if w.r.IntN(2) == 0 {
		x.Candidates = []desk.MailCandidate{{Kind: desk.ByToken, Ticket: w.number()}}
	}
	if got, ok := w.try(node, x); ok && x.Kind == desk.MailHuman {
		e := w.entry(got.Ticket, got.Entry)
		w.messages = append(w.messages, &message{got.Ticket, got.Entry, x.From, e.Held != desk.NotHeld})
	}
}

func (w *ticketSim) entry(ticket, n uint64) (e *desk.TicketEntry) {
	w.view(node, func(r desk.Reader) {
		var err error
		e, err = r.Entry(ticket, n)
		if err != nil {
			w.t.Fatalf("reading ticket %d, entry %d: %v\nsteps:\n%s", ticket, n, err, strings.Join(w.said, "\n"))
		}
	})
	return e
}

// answered records the messages that a reply answers: those of its recipients in all merged
// tickets.
func (w *ticketSim) answered(got desk.Reply, excuse bool) {
	first := w.entry(got.Ticket, got.Entry)
	on := w.root(got.Ticket).Number
	same := new([]*reply)
	for _, ref := range append([]desk.EntryRef{{Ticket: got.Ticket, Entry: got.Entry}}, first.Copies...) {
		e := w.entry(ref.Ticket, ref.Entry)
		x := &reply{
			ticket:  ref.Ticket,
			entry:   ref.Entry,
			answers: map[string][]*message{},
			lost:    map[string]bool{},
			same:    same,
		}

		for _, m := range w.messages {
			if w.root(m.ticket).Number == on && (excuse || slices.Contains(e.Recipients, m.from)) {
				x.answers[m.from] = append(x.answers[m.from], m)
			}
		}
		*same = append(*same, x)
	}

	w.replies = append(w.replies, *same...)
}

// step performs a random action.
func (w *ticketSim) step() {
	states := []desk.TicketState{desk.TicketPending, desk.TicketPending, desk.TicketClosed, desk.TicketOpen}
	switch w.r.IntN(16) {
	case 0, 1, 2, 3:
		w.mail()
	case 4, 5:
		if got, ok := w.try(ana, &desk.ReplyTicket{Ticket: w.number(), Text: "So.", State: states[w.r.IntN(4)]}); ok {
			w.answered(got, false)
		}
	case 6:
		w.changeReply()
	case 7:
		w.deliver()
	case 8:
		if w.r.IntN(3) == 0 {
			w.try(ana, &desk.UnmergeTicket{Ticket: w.number()})
		}
		w.try(ana, &desk.MergeTickets{Ticket: w.number(), Into: w.number()})
	case 9:
		x := &desk.SetTicketState{Ticket: w.number(), State: states[w.r.IntN(4)], NoAnswer: w.r.IntN(3) == 0}
		if got, ok := w.try(lena, x); ok && got.Entry != 0 {
			w.answered(got, true)
		}
	case 10:
		w.moderate()
	case 11:
		_ = w.Advance(time.Duration(w.r.IntN(50)) * time.Hour)
	case 12:
		w.try(lena, &desk.MarkTicketRead{Ticket: w.number()})
		w.try(lena, &desk.TagTicket{Ticket: w.number(), Tags: []string{"renewals"}})
	case 13:
		w.try(lena, &desk.NoteTicket{Ticket: w.number(), Text: "hm"})
		w.split()
	case 14:
		if got, ok := w.try(lena, &desk.PostponeTicket{Ticket: w.number(), Until: w.Now().Add(time.Duration(1+w.r.IntN(90)) * time.Hour)}); ok {
			w.putOff[got.Ticket] = len(w.messages)
		}
	case 15:
		if w.r.IntN(3) == 0 {
			w.try(lena, &desk.MarkSpam{Ticket: w.number()})
		}
		w.try(lena, &desk.MarkSpam{Ticket: w.number(), Not: true})
	}

	_ = w.Advance(time.Second)
}

// split moves a message to a new ticket, where replies in the old one don't count.
func (w *ticketSim) split() {
	if len(w.messages) == 0 {
		return
	}

	m := w.messages[w.r.IntN(len(w.messages))]
	if got, ok := w.try(lena, &desk.SplitTicket{Ticket: m.ticket, Entry: m.entry}); ok {
		w.messages = slices.DeleteFunc(slices.Clone(w.messages), func(o *message) bool { return o.ticket == m.ticket && o.entry == m.entry })
		w.messages = append(w.messages, &message{got.Ticket, got.Entry, m.from, w.entry(got.Ticket, got.Entry).Held != desk.NotHeld})
		for n, count := range w.putOff { // those behind it have moved up
			w.putOff[n] = min(count, len(w.messages)-1)
		}
	}
}

// changeReply withdraws or resends a reply.
func (w *ticketSim) changeReply() {
	if len(w.replies) == 0 {
		return
	}

	x := w.replies[len(w.replies)-1-w.r.IntN(min(3, len(w.replies)))]
	if w.r.IntN(2) == 0 {
		if _, ok := w.try(ana, &desk.UndoReply{Ticket: x.ticket, Entry: x.entry}); ok {
			for _, o := range *x.same {
				for a := range o.answers {
					o.lost[a] = true
				}
			}
		}
		return
	}

	if _, ok := w.try(ana, &desk.ResendEntry{Ticket: x.ticket, Entry: x.entry}); ok {
		clear(x.lost)
	}
}

// deliver sends a reply, which may fail or bounce for one recipient.
func (w *ticketSim) deliver() {
	if len(w.replies) == 0 {
		return
	}

	x := w.replies[w.r.IntN(len(w.replies))]
	e := w.entry(x.ticket, x.entry)
	if e.Mail != desk.OutWanted {
		return
	}

	w.testStore.mail++
	_ = w.Advance(2 * time.Minute)
	got, ok := w.try(node, &desk.ComposeMail{
		Ticket:    x.ticket,
		Entry:     x.entry,
		MessageID: fmt.Sprintf("<%d@desk.test>", w.testStore.mail),
		From:      "help@desk.test",
		Body:      []byte("x"),
	})
	if !ok {
		return
	}

	w.try(node, &desk.ClaimMail{ID: got.Mail})
	lose := func(to ...string) {
		for _, a := range to {
			x.lost[a] = true
		}
	}

	switch w.r.IntN(4) {
	case 0:
		w.try(node, &desk.MailFailed{ID: got.Mail, Why: "no"})
		lose(e.Recipients...)
	case 1:
		w.try(node, &desk.MailSent{ID: got.Mail, Refused: e.Recipients[:1], Why: "no"})
		lose(e.Recipients[0])
	case 2:
		w.try(node, &desk.MailSent{ID: got.Mail})
		missed := e.Recipients[w.r.IntN(len(e.Recipients))]
		w.try(node, &desk.IngestMail{
			Group:      "help",
			Department: "reference",
			DedupeKey:  fmt.Sprint("b", w.testStore.mail),
			Kind:       desk.MailBounce,
			Auth:       desk.AuthNone,
			Candidates: []desk.MailCandidate{{Kind: desk.ByReport, Mail: got.Mail}},
			Reports:    []desk.MailReport{{Address: missed, Hard: w.r.IntN(2) == 0}},
		})

		lose(missed)
	default:
		w.try(node, &desk.MailSent{ID: got.Mail})
	}
}

// moderate admits or dismisses a held email.
func (w *ticketSim) moderate() {
	for _, m := range w.messages {
		if !m.held {
			continue
		}

		if w.r.IntN(2) == 0 {
			w.try(ana, &desk.AdmitEntry{Ticket: m.ticket, Entry: m.entry})
			m.held = false
		} else {
			w.try(ana, &desk.DismissEntry{Ticket: m.ticket, Entry: m.entry})
			w.messages = slices.DeleteFunc(w.messages, func(o *message) bool { return o == m })
		}
		return
	}
}

// waits reports whether a message is unanswered.
func (w *ticketSim) waits(m *message) bool {
	return m.held || !slices.ContainsFunc(w.replies, func(x *reply) bool {
		return !x.lost[m.from] && slices.Contains(x.answers[m.from], m)
	})
}

// check fails the test if a waiting patron's ticket isn't listed.
func (w *ticketSim) check() {
	w.t.Helper()
	list := map[uint64]bool{}
	w.view(ana, func(r desk.Reader) {
		for _, t := range r.Tickets(desk.TicketFilter{Open: true, Limit: 500}) {
			list[t.Number] = t.State == desk.TicketNew || t.State == desk.TicketOpen
			if list[t.Number] != (t.WaitingSince != 0) {
				w.t.Fatalf("ticket %d is %s and has waited since %d", t.Number, t.State, t.WaitingSince)
			}
		}
	})

	for i, m := range w.messages {
		on := w.root(m.ticket)
		aside := on.Spam || (on.PostponedUntil > w.Now() && i < w.putOff[on.Number])
		if w.waits(m) && !list[on.Number] && !aside {
			w.t.Fatalf("%s wrote %d.%d and waits, but ticket %d is %s:\n%s", m.from, m.ticket, m.entry, on.Number, on.State, strings.Join(w.said, "\n"))
		}
	}
}

// TestNobodyWhoWaitsIsOffTheList has random mails, answers, undos, bounces, merges and closes
// happen. Only what staff have put off, for as long as nobody writes there, and spam are on lists
// of their own.
func TestNobodyWhoWaitsIsOffTheList(t *testing.T) {
	for seed := range uint64(150) {
		w := &ticketSim{testStore: newTestStore(t), putOff: map[uint64]int{}, r: rand.New(rand.NewPCG(seed, 32))}
		must(t, w.Admin(&desk.RaiseLevel{Level: desk.Level}))
		for range 60 {
			w.step()
			w.check()
		}
	}
}

// TestTicketStateTransitions tells a ticket's state after each step.
func TestTicketStateTransitions(t *testing.T) {
	bea := "bea@patron.test"
	col := "col@patron.test"
	answer := func(state desk.TicketState) desk.Command {
		return &desk.ReplyTicket{Ticket: 1, Text: "So.", State: state}
	}

	set := func(state desk.TicketState) desk.Command { return &desk.SetTicketState{Ticket: 1, State: state} }
	excuse := &desk.SetTicketState{Ticket: 1, State: desk.TicketClosed, NoAnswer: true}
	mail := func(from string, auth desk.AuthState) desk.Command {
		return &desk.IngestMail{
			Group:      "help",
			Department: "reference",
			DedupeKey:  fmt.Sprint(from, auth, rand.Uint64()),
			From:       from,
			Text:       "?",
			Kind:       desk.MailHuman,
			Auth:       auth,
			Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 1}},
		}
	}

	type step struct {
		do    desk.Command
		state desk.TicketState
		code  desk.Code // of the refusal
	}

	for name, steps := range map[string][]step{
		"an answer that closed it is taken back": {{answer("closed"), "closed", ""}, {&desk.UndoReply{Ticket: 1, Entry: 3}, "new", ""}},
		"they only said thank you": {
			{answer("pending"), "pending", ""},
			{mail(bea, desk.AuthPass), "open", ""},
			{set("closed"), "open", desk.Conflict},
			{set("pending"), "open", desk.Conflict},
			{excuse, "closed", ""},
		},
		"that was a mistake": {{excuse, "closed", ""}, {set("new"), "new", ""}, {set("closed"), "new", desk.Conflict}},
		"staff keep it": {
			{answer("open"), "open", ""}, {set("closed"), "closed", ""}, {set("open"), "open", ""}, {set("pending"), "pending", ""},
		},
		"a mail on hold keeps it from being closed": {
			{answer("pending"), "pending", ""},
			{mail(bea, desk.AuthFail), "open", ""},
			{set("closed"), "open", desk.Conflict},
			{excuse, "open", desk.Conflict},
			{&desk.DismissEntry{Ticket: 1, Entry: 4}, "pending", ""},
			{set("closed"), "closed", ""},
		},
		"a mail on hold reopens it": {
			{answer("closed"), "closed", ""},
			{mail(col, desk.AuthPass), "open", ""},
			{answer("closed"), "open", ""},
			{&desk.AdmitEntry{Ticket: 1, Entry: 4}, "open", ""},
			{answer("closed"), "closed", ""},
		},
		"a program writes": {{answer("pending"), "pending", ""}, {&desk.IngestMail{
			Group:      "help",
			Department: "reference",
			DedupeKey:  "auto",
			From:       bea,
			Text:       "Away",
			Kind:       desk.MailAuto,
			Auth:       desk.AuthPass,
			Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 1}},
		}, "pending", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			must(t, s.Admin(&desk.RaiseLevel{Level: desk.Level}))
			s.ingest(bea, "reference")
			for i, x := range steps {
				must(t, s.Advance(time.Second))
				actor := ana
				if _, ok := x.do.(*desk.IngestMail); ok {
					actor = node
				}

				_, err := s.Do(t.Context(), desk.Request{Actor: actor, Command: x.do})
				var refused *desk.Error
				errors.As(err, &refused)
				if got := cmp.Or(refused, &desk.Error{}).Code; got != x.code {
					t.Errorf("step %d, %s: %v", i+1, desk.CommandName(x.do), err)
				}

				s.view(ana, func(r desk.Reader) {
					if k, err := r.Ticket(1); err != nil || k.State != x.state {
						t.Errorf("after step %d, %s, it is %s, %v; want %s", i+1, desk.CommandName(x.do), k.State, err, x.state)
					}
				})
			}
		})
	}
}
