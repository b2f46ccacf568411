// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// TestAnswerToAColleagueAlone: the patron gets neither the reply nor its resend, and keeps waiting.
func TestAnswerToAColleagueAlone(t *testing.T) {
	s := newTestStore(t)
	bea := "bea@patron.test"
	law := []string{"law@elsewhere.test"}
	n := s.receiveMail(bea, desk.AuthPass, nil).Ticket
	answer := s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "May we copy this for her?", To: law, Cc: law})

	goesTo := func(when string) {
		t.Helper()
		s.view(ana, func(r desk.Reader) {
			if to := must1(r.Entry(n, answer.Entry)).Recipients; !slices.Equal(to, law) {
				t.Errorf("%s it goes to %v", when, to)
			}
			if k := must1(r.Ticket(n)); k.State != desk.TicketOpen {
				t.Errorf("%s the ticket is %s", when, k.State)
			}
		})

		s.expectPeople(n, "+"+bea+"?", law[0])
	}

	goesTo("at first")
	s.do(ana, &desk.UndoReply{Ticket: n, Entry: answer.Entry})
	s.assertRefused(ana, &desk.SendDraft{Ticket: n}, desk.Conflict) // its text is the draft, and wasn't for the patron
	s.do(ana, &desk.MarkTicketRead{Ticket: n, Named: law, Draft: s.storedDraft(n).Version})
	answer = s.do(ana, &desk.SendDraft{Ticket: n})
	s.do(node, &desk.FailComposition{Ticket: n, Entry: answer.Entry})
	s.do(ana, &desk.ResendEntry{Ticket: n, Entry: answer.Entry})
	goesTo("sent again,")
}

// recipientSim simulates staff who are shown recipients and reply later, through every entry point, while
// the participants change.
type recipientSim struct {
	*staffShop
	said    []string // the commands so far
	r       *rand.Rand
	tickets []uint64
	later   []func()            // replies in progress
	named   map[string][]string // by reply text: the recipients shown to its author
	checked map[desk.EntryRef]bool
	doors   map[string]int // how many answers have left through each
}

func pick[T any](r *rand.Rand, list []T) T { return list[r.IntN(len(list))] }

// try applies a command that may fail.
func (o *recipientSim) try(a desk.Actor, c desk.Command) (desk.Result, bool) {
	o.t.Helper()
	got, err := o.Do(o.t.Context(), desk.Request{Actor: a, Command: c})
	var refused *desk.Error
	if err != nil && !errors.As(err, &refused) {
		o.t.Fatalf("command %s returned %v, want nil or a *desk.Error", desk.CommandName(c), err)
	}
	o.said = append(o.said, fmt.Sprintf("%s %+v → %+v %v", desk.CommandName(c), c, got, err))
	return got, err == nil
}

// root returns a ticket's merge root.
func (o *recipientSim) root(number uint64) (t *desk.Ticket) {
	o.view(node, func(r desk.Reader) {
		var err error
		t, err = r.Ticket(number)
		if err != nil {
			o.t.Fatal(err)
		}
	})
	return t
}

func (o *recipientSim) entry(ticket, n uint64) (e *desk.TicketEntry) {
	o.view(node, func(r desk.Reader) {
		var err error
		e, err = r.Entry(ticket, n)
		if err != nil {
			o.t.Fatalf("reading ticket %d, entry %d: %v\nsteps:\n%s", ticket, n, err, strings.Join(o.said, "\n"))
		}
	})
	return e
}

func (o *recipientSim) person() string { return fmt.Sprintf("p%d@patron.test", o.r.IntN(6)) }

// text generates the text of a reply whose author was shown the named recipients.
func (o *recipientSim) text(door string, named []string) string {
	text := fmt.Sprint(door, " ", len(o.named))
	o.named[text] = named
	return text
}

func (o *recipientSim) defaults(n uint64) (to []string) {
	o.view(ana, func(r desk.Reader) { to = r.DefaultReplyRecipients(must1(r.Ticket(n))) })
	return to
}

// change randomly changes a ticket's participants.
func (o *recipientSim) change(n uint64) {
	switch o.r.IntN(7) {
	case 6:
		kind := pick(o.r, []desk.AddressKind{desk.AddressReplyTo, desk.AddressForwarded, desk.AddressGroup})
		o.tickets = append(o.tickets, o.writeWith(o.person(), desk.OtherAddress{Kind: kind, Email: o.person()}).Ticket)
	case 0:
		o.tickets = append(o.tickets, o.receiveMail(o.person(), desk.AuthPass, []string{o.person()}[:o.r.IntN(2)]).Ticket)
	case 1:
		o.receiveMail(o.root(n).Email, desk.AuthPass, []string{o.person()}, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	case 2:
		o.try(lena, &desk.SetTicketRequester{
			Ticket:   n,
			AddCc:    []string{o.person()},
			RemoveCc: []string{o.person()},
		})
	case 3:
		o.try(lena, &desk.SetTicketRequester{Ticket: n, Email: o.person()})
	case 4:
		o.try(lena, &desk.MergeTickets{Ticket: n, Into: pick(o.r, o.tickets)})
	case 5:
		o.try(lena, &desk.UnmergeTicket{Ticket: n})
	}
}

// page replies from the ticket page, selecting some recipients and typing another.
func (o *recipientSim) page(n uint64) func() {
	x := desk.ReplyTicket{Ticket: n, State: desk.TicketPending, Cc: []string{o.person()}[:o.r.IntN(2)]}
	o.view(ana, func(r desk.Reader) {
		for _, c := range r.Correspondents(must1(r.Ticket(n))) {
			if o.r.IntN(2) == 0 {
				x.To = append(x.To, c.Email)
			}
		}
	})

	x.To = append(x.To, x.Cc...)
	if len(x.To) == 0 {
		x.To = o.defaults(n)
	}
	if o.r.IntN(2) == 0 {
		x.Text = o.text("files", x.To)
		return func() { o.try(ana, &desk.ReplyWithFiles{Reply: x}) }
	}

	x.Text = o.text("page", x.To)
	return func() { o.try(ana, &x) }
}

// xmppClient drafts a reply in an XMPP client. If it is rejected, the author reviews the
// recipients and sends it again.
func (o *recipientSim) xmppClient(n uint64) func() {
	text := o.text("draft", o.defaults(n))
	o.try(lena, &desk.DiscardDraft{Ticket: n})
	o.try(lena, &desk.AddDraftLine{Ticket: n, Text: text})
	return func() {
		o.try(lena, &desk.MarkTicketRead{Ticket: n})
		var d *desk.Draft
		o.view(lena, func(r desk.Reader) { d, _ = r.Draft(n) })
		if d == nil || d.Text() != text {
			return
		}

		if _, ok := o.try(lena, &desk.SendDraft{Ticket: n}); !ok && len(o.defaults(n)) > 0 { // a group is chosen on the page
			o.view(lena, func(r desk.Reader) { o.named[text] = r.DraftRecipients(must1(r.Ticket(n)), d) })
			o.try(lena, &desk.MarkTicketRead{Ticket: n, Named: o.named[text], Draft: d.Version})

			send := &desk.SendDraft{Ticket: n}
			if len(d.WrittenFor) > 0 {
				o.named[text] = o.defaults(n)
				send.To = strings.Join(o.named[text], " ")
			}
			o.do(lena, send)
		}
	}
}

// mailClient replies to ana's notification email for a ticket.
func (o *recipientSim) mailClient(n uint64) func() {
	o.notices()
	o.do(lena, &desk.AssignTicket{Ticket: n})
	o.do(lena, &desk.AssignTicket{Ticket: n, To: "ana"})
	t := o.root(n)
	x := o.answerTo(t.Number)
	x.Mail.Text = o.text("mail", t.Ticked())
	x.Answers = []string{fmt.Sprintf("<told.%d@library.example>", o.mail)}

	told := &desk.QueueStaffNotice{
		To:        anasAddress,
		MessageID: x.Answers[0],
		Body:      []byte("x"),
		Seen:      o.cursor(),
		Named:     t.Ticked(),
	}

	o.view(node, func(r desk.Reader) { told.Notice = *r.StaffNotices(1)[0] })
	o.do(node, told)
	return func() { o.try(node, x) }
}

// resend lets a reply fail and then resends it.
func (o *recipientSim) resend(n uint64) func() {
	if len(o.defaults(n)) == 0 { // it came through a group
		return func() {}
	}

	answer := o.do(ana, &desk.ReplyTicket{Ticket: n, Text: "stopped", State: desk.TicketPending})
	o.do(node, &desk.FailComposition{Ticket: answer.Ticket, Entry: answer.Entry})
	x := &desk.ResendEntry{Ticket: answer.Ticket, Entry: answer.Entry}
	o.view(ana, func(r desk.Reader) { x.To = must1(r.ResendRecipients(must1(r.Entry(x.Ticket, x.Entry)))) })

	return func() {
		if _, ok := o.try(ana, x); ok {
			o.compare("resend", x.To, o.entry(x.Ticket, x.Entry).Recipients)
		}
	}
}

// chat creates a ticket from a chat. The owner replies later, on the ticket form or in the chat
// after the patron has left.
func (o *recipientSim) chat(uint64) func() {
	o.mail++
	id := fmt.Sprint("p", o.mail)
	address := o.person()
	patron := desk.PatronActor(id)

	opened, ok := o.try(patron, &desk.OpenChat{
		ID:         id,
		Department: "reference",
		Question:   "Scans?",
		Email:      address,
		Node:       "n0",
	})
	if ok {
		_, ok = o.try(ana, &desk.ClaimChat{Chat: opened.Chat})
	}

	if !ok { // everybody is busy
		return func() {}
	}

	number := opened.Chat
	n := o.do(ana, &desk.OpenTicket{Chat: number}).Ticket
	o.tickets = append(o.tickets, n)
	o.change(n)

	if o.r.IntN(2) == 0 {
		x := &desk.OpenTicket{Chat: number, Email: address, Answer: o.text("form", []string{address})}
		return func() {
			o.try(ana, x)
			o.try(ana, &desk.CloseChat{Chat: number, Tags: []string{"renewals"}, Force: true})
		}
	}

	return func() {
		o.try(patron, &desk.LeaveChat{Chat: number})
		to := ""
		o.view(ana, func(r desk.Reader) { _, to, _, _ = r.RepliesByMail(number) })
		o.try(ana, &desk.PostChatMessage{Chat: number, Text: o.text("chat", []string{to})})
		must(o.t, o.Advance(2*time.Minute))
		o.try(ana, &desk.CloseChat{Chat: number, Tags: []string{"renewals"}, Force: true})
	}
}

func (o *recipientSim) compare(door string, named, got []string) {
	o.t.Helper()
	o.doors[door]++
	if !desk.SameAddresses(named, got) {
		o.t.Fatalf("%s: %v were named, and %v get it:\n%s", door, named, got, strings.Join(o.said, "\n"))
	}
}

// check compares the recipients of each new reply and its copies with those shown to the author.
func (o *recipientSim) check() {
	o.t.Helper()
	o.view(node, func(r desk.Reader) {
		for _, wanted := range r.MailsToCompose(1000) {
			e := must1(r.Entry(wanted.Ticket, wanted.N))
			ref := desk.EntryRef{Ticket: wanted.Ticket, Entry: wanted.N}
			if o.checked[ref] || e.Purpose != desk.MailAnswer || e.CopyOf.Ticket != 0 || e.Text == "stopped" {
				continue
			}

			o.checked[ref] = true
			got := e.Recipients
			for _, c := range e.Copies {
				got = append(got, must1(r.Entry(c.Ticket, c.Entry)).Recipients...)
			}

			door, _, _ := strings.Cut(e.Text, " ")
			o.compare(door, o.named[e.Text], got)
		}
	})
}

// TestAnswersReachThoseWhoWereNamed sends random replies through every entry point.
func TestAnswersReachThoseWhoWereNamed(t *testing.T) {
	doors := map[string]int{}
	for seed := range testenv.Size[uint64](20, 60) {
		o := &recipientSim{
			staffShop: newStaffShop(t),
			r:         rand.New(rand.NewPCG(seed, 46)),
			named:     map[string][]string{},
			checked:   map[desk.EntryRef]bool{},
			doors:     doors,
		}

		must(t, o.Connect("ana"))

		o.tickets = []uint64{o.receiveMail(o.person(), desk.AuthPass, nil).Ticket}
		for range 60 {
			n := pick(o.r, o.tickets)
			switch step := o.r.IntN(10); {
			case step < 4:
				o.change(n)
			case step < 7:
				o.later = append(o.later, pick(o.r, []func(uint64) func(){o.page, o.xmppClient, o.mailClient, o.resend, o.chat})(n))
			case len(o.later) > 0:
				i := o.r.IntN(len(o.later))
				o.later[i]()
				o.later = slices.Delete(o.later, i, i+1)
			}

			o.check()
			must(t, o.Advance(time.Second))
		}
	}

	for _, door := range []string{"page", "files", "draft", "mail", "resend", "form", "chat"} {
		if doors[door] == 0 {
			t.Errorf("no answer has left by %s", door)
		}
	}
}
