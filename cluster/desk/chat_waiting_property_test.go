// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

// conversation is an independent model of one patron's chat and its ticket.
type conversation struct {
	chat   uint64
	patron desk.Actor
	email  string

	said     desk.Time // time of their first unanswered chat message; 0 = none
	owed     desk.Time // the same for emails, and for what staff have promised to answer by email
	anew     desk.Time // when they last came back to a chat that they had ended, which starts their wait anew
	answered bool      // staff have written in the chat
	holding  bool      // staff's last message is a holding reply
	absent   bool      // staff follow up while the patron is away
	unseen   bool      // a reply to the absent patron has not reached them
	noTicket bool      // staff have promised a ticket, and there is no address for it
	promised bool      // staff have promised an email, or sent one
	pending  bool      // staff or the patron have asked for a ticket
	reminder bool      // staff have snoozed or handed over the ticket, so it may be open without a wait
	putOff   bool      // staff have snoozed the ticket, and the patron hasn't written since
}

// settle records that the chat needs no follow-up.
func (c *conversation) settle() {
	c.said = 0
	c.absent = false
	c.noTicket = false
}

// waitSim simulates random actions by patrons and staff.
type waitSim struct {
	*testStore
	r    *rand.Rand
	all  []*conversation
	away map[string]desk.Time
	log  []string
}

func newWaitSim(t *testing.T, seed uint64) *waitSim {
	e := &waitSim{testStore: newTestStore(t), r: rand.New(rand.NewPCG(seed, 45)), away: map[string]desk.Time{}}
	both := []string{"reference", "digital"}
	must(t, e.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:     "lena",
		Name:        "Lena",
		PublicName:  "Lena",
		Role:        desk.RoleLead,
		Departments: both,
	}}))

	must(t, e.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "lena"}}))
	for _, account := range []string{"ana", "ben", "lena"} {
		must(t, e.Connect(account))
	}
	return e
}

func (e *waitSim) try(a desk.Actor, c desk.Command) (desk.Result, bool) {
	got, err := e.Do(e.t.Context(), desk.Request{Actor: a, Command: c})
	if _, refused := err.(*desk.Error); err != nil && !refused {
		e.t.Fatalf("command %s returned %v, want nil or a *desk.Error", desk.CommandName(c), err)
	}
	if err == nil {
		e.log = append(e.log, fmt.Sprintf("%s %s: %s %+v", e.Now().Std().Format("02 15:04:05"), a.ID, desk.CommandName(c), c))
	}
	return got, err == nil
}

// ok is like try, but reports only success.
func (e *waitSim) ok(a desk.Actor, c desk.Command) bool {
	_, ok := e.try(a, c)
	return ok
}

// records returns the chat of a conversation and its ticket, nil if it has none.
func (e *waitSim) records(c *conversation) (chat *desk.Chat, t *desk.Ticket) {
	e.view(node, func(r desk.Reader) {
		chat, _ = r.Chat(c.chat)
		t, _ = r.TicketOf(c.chat)
	})
	return chat, t
}

func isOpen(chat *desk.Chat) bool { return chat.State == desk.Waiting || chat.State == desk.Claimed }

// earliest returns the earlier of two times, of which 0 is none.
func earliest(a, b desk.Time) desk.Time {
	if a == 0 || (b != 0 && b < a) {
		return b
	}
	return a
}

func (e *waitSim) step() {
	if len(e.all) == 0 || (len(e.all) < 3 && e.r.IntN(10) == 0) {
		e.open()
		return
	}

	c := e.all[e.r.IntN(len(e.all))]
	chat, t := e.records(c)
	switch n := e.r.IntN(20); {
	case n < 6:
		e.patronActs(c, chat)
	case n < 13:
		e.staffAct(c, chat)
	case n < 16 && t != nil:
		e.ticketMoves(c, chat, t)
	case n < 17:
		e.comeAndGo()
	default:
		pause := []time.Duration{20 * time.Second, 100 * time.Second, 4 * time.Minute, 16 * time.Minute, 31 * time.Minute, 26 * time.Hour}[e.r.IntN(6)]
		e.log = append(e.log, "wait "+pause.String())
		must(e.t, e.Advance(pause))
	}

	must(e.t, e.Advance(time.Second))
}

func (e *waitSim) open() {
	name := fmt.Sprint("p", len(e.all))
	c := &conversation{patron: desk.PatronActor(name), email: name + "@patron.test", said: e.Now()}
	x := &desk.OpenChat{ID: name, Department: "reference", Question: "Question", Node: "n0"}
	if e.r.IntN(2) == 0 {
		x.Email = c.email
	}
	if got, ok := e.try(c.patron, x); ok {
		c.chat = got.Chat
		e.all = append(e.all, c)
	}
}

func (e *waitSim) patronActs(c *conversation, chat *desk.Chat) {
	switch e.r.IntN(9) {
	case 0, 1, 2:
		if e.ok(c.patron, &desk.PostChatMessage{Chat: c.chat, Kind: desk.TextMessage, Text: "And?"}) {
			c.said = earliest(c.said, e.Now())
			c.absent = false
			if chat.Left() || chat.State == desk.Closed {
				c.anew = e.Now()
			}
		}
	case 3:
		helped := e.r.IntN(4) == 0
		if e.ok(c.patron, &desk.LeaveChat{Chat: c.chat, Helped: helped}) && helped && chat.State == desk.Waiting {
			c.settle()
		}
	case 4, 5:
		e.ok(c.patron, &desk.DetachPatron{Chat: c.chat, Node: "n0"})
	case 6:
		e.ok(c.patron, &desk.AttachPatron{Chat: c.chat, Node: "n0"})
	case 7:
		if e.ok(c.patron, &desk.PatronIsHere{Chat: c.chat}) && chat.Left() {
			c.anew = e.Now()
		}
	case 8:
		if e.ok(c.patron, &desk.SetContact{Chat: c.chat, Email: c.email}) && chat.EndedWaiting() && !c.promised {
			c.pending = true
		}
	}
}

func (e *waitSim) staffAct(c *conversation, chat *desk.Chat) {
	anybody := desk.StaffActor([]string{"ana", "ben", "lena"}[e.r.IntN(3)], "")
	owner := desk.StaffActor(chat.Owner, "")
	if chat.State == desk.Waiting {
		e.ok(anybody, &desk.ClaimChat{Chat: c.chat})
		return
	}
	if chat.List() == desk.Missed && e.r.IntN(2) == 0 {
		c.absent = e.ok(anybody, &desk.ClaimChat{Chat: c.chat})
		return
	}

	switch e.r.IntN(16) {
	case 14, 15:
		if e.ok(owner, &desk.PostChatMessage{Chat: c.chat, Kind: desk.TextMessage, Text: "One moment.", Holding: true}) {
			c.said = earliest(c.said, e.Now())
			c.holding = true
		}
	case 0, 1, 2:
		if e.ok(owner, &desk.PostChatMessage{Chat: c.chat, Kind: desk.TextMessage, Text: "So."}) {
			c.said = 0
			c.answered = true
			c.holding = false
			c.unseen = c.absent
		}
	case 3, 4:
		if e.ok(owner, &desk.CloseChat{Chat: c.chat, Tags: []string{"renewals"}}) && c.answered && !c.promised && !c.holding {
			c.said = 0
		}
	case 5:
		e.ok(owner, &desk.ReleaseChat{Chat: c.chat})
	case 6:
		e.ok(owner, &desk.TransferChat{Chat: c.chat, To: anybody.ID})
		e.ok(anybody, &desk.AcceptTransfer{Chat: c.chat})
	case 7:
		e.ok(owner, &desk.TransferChat{Chat: c.chat, Department: "digital"})
	case 8, 9:
		e.makeTicket(c, anybody)
	case 10:
		if e.ok(anybody, &desk.DismissChat{Chat: c.chat, Why: "A test"}) {
			c.settle()
		}
	case 11:
		e.ok(anybody, []desk.Command{&desk.ClaimChat{Chat: c.chat}, &desk.ReopenChat{Chat: c.chat}, &desk.UndoChat{Chat: c.chat}}[e.r.IntN(3)])
	case 12:
		e.ok(owner, []desk.Command{&desk.AskStillThere{Chat: c.chat}, &desk.PromiseWait{Chat: c.chat, Minutes: 2}}[e.r.IntN(2)])
	case 13:
		e.ok(lena, []desk.Command{&desk.MarkUrgent{Chat: c.chat}, &desk.ResolveUrgent{Chat: c.chat}, &desk.ResolveUrgent{Chat: c.chat}}[e.r.IntN(3)])
	}
}

// makeTicket creates a ticket from a chat, optionally replying and closing the chat.
func (e *waitSim) makeTicket(c *conversation, by desk.Actor) {
	x := &desk.OpenTicket{Chat: c.chat, Close: e.r.IntN(3) == 0, Tags: []string{"renewals"}}
	if e.r.IntN(2) == 0 {
		x.Answer = "By e-mail."
	}

	got, ok := e.try(by, x)
	if !ok {
		return
	}

	if x.Answer != "" {
		c.said, c.owed = 0, 0
	} else if got.Value == "" || (got.Value == "exists" && !c.promised) {
		c.said, c.owed = 0, earliest(earliest(c.said, c.owed), e.Now())
	}

	c.pending = got.Value == "pending"
	chat, _ := e.records(c)
	c.noTicket = c.pending && chat.State != desk.Dismissed && chat.FollowUp != desk.WaitNowhere
	c.promised = c.promised || got.Value != "pending"
}

func (e *waitSim) ticketMoves(c *conversation, chat *desk.Chat, t *desk.Ticket) {
	// Handling a ticket settles every wait in it, but not that of an open chat.
	dealtWith := func() {
		c.owed = 0
		if !isOpen(chat) {
			c.said = 0
		}
	}
	switch e.r.IntN(7) {
	case 0, 1:
		e.mail++
		got, _ := e.try(node, &desk.IngestMail{
			Group:      "help",
			Department: "reference",
			DedupeKey:  fmt.Sprint(e.mail),
			From:       c.email,
			Text:       fmt.Sprint("Mail ", e.mail),
			BodyHash:   fmt.Sprint(e.mail),
			Kind:       desk.MailHuman,
			Auth:       desk.AuthPass,
			Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: t.Number}},
		})
		if got.Ticket != t.Number {
			return
		}

		c.owed = earliest(c.owed, e.Now())
		c.putOff = false
		if _, t := e.records(c); e.away[t.Assignee] > e.Now() {
			e.log = append(e.log, fmt.Sprintf("BROKEN: ticket %d stays with %s, who is away", t.Number, t.Assignee))
		}
	case 2, 3:
		before := *c
		got, ok := e.try([]desk.Actor{ana, lena}[e.r.IntN(2)], &desk.ReplyTicket{
			Ticket: t.Number,
			Text:   "So.",
			State:  desk.TicketPending,
		})
		if !ok {
			return
		}

		dealtWith()
		c.promised = true
		if e.r.IntN(4) == 0 && e.ok(lena, &desk.UndoReply{Ticket: got.Ticket, Entry: got.Entry}) {
			c.owed = before.owed
			if !isOpen(chat) {
				c.said, c.owed = 0, earliest(before.said, before.owed)
			}
		}
	case 4:
		if e.ok(lena, &desk.SetTicketState{Ticket: t.Number, State: desk.TicketClosed, NoAnswer: true}) {
			dealtWith()
		}
	case 5:
		c.putOff = e.ok(lena, &desk.SnoozeTicket{Ticket: t.Number, Until: e.Now().Add(24 * time.Hour)})
		c.reminder = true
	case 6:
		e.ok(lena, &desk.AssignTicket{Ticket: t.Number, To: []string{"ana", "ben", ""}[e.r.IntN(3)]})
		c.reminder = true
	}
}

// comeAndGo disconnects or reconnects a staff member, or marks them as away.
func (e *waitSim) comeAndGo() {
	account := []string{"ana", "ben"}[e.r.IntN(2)]
	switch e.r.IntN(3) {
	case 0:
		e.mail++
		id := fmt.Sprint(desktest.SessionID(account), e.mail)
		e.ok(node, &desk.OpenSession{ID: id, Account: account, FrontEnd: "xmpp", Node: "n0", Resource: "desk"})
		e.ok(node, &desk.SetShow{ID: id, Show: desk.ShowOnline})
	case 1:
		var sessions []*desk.Session
		e.view(node, func(r desk.Reader) { sessions = r.Sessions(account) })
		for _, o := range sessions {
			e.ok(node, &desk.CloseSession{ID: o.ID})
		}
	case 2:
		x := &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: e.Now().Add(30 * time.Hour), Deputy: []string{"ana", "ben", ""}[e.r.IntN(3)]}}
		if e.ok(desk.StaffActor(account, ""), x) {
			e.away[account] = x.OutOfOffice.Until
		}
	}
}

// sighting is a list on which the lead sees a patron waiting.
type sighting struct {
	place desk.WaitChannel
	since desk.Time
}

// sightings goes through the lists as the lead sees them.
func (e *waitSim) sightings() map[uint64][]sighting {
	seen := map[uint64][]sighting{}
	e.view(lena, func(r desk.Reader) {
		for _, state := range []desk.ChatState{desk.Waiting, desk.Claimed, desk.Missed} {
			for _, chat := range r.Chats(desk.ChatFilter{State: state}) {
				w := r.Waiter(chat)
				if w.Channel != "" {
					seen[chat.Number] = append(seen[chat.Number], sighting{w.Channel, w.Since})
				}
			}
		}
		for _, account := range []string{"ana", "ben", "lena"} {
			for _, chat := range r.ChatsToWrapUp(account) {
				if chat.FollowUp == desk.WaitInWrapUp {
					seen[chat.Number] = append(seen[chat.Number], sighting{desk.WaitInWrapUp, chat.Since})
				}
			}
		}
		for _, f := range []desk.TicketFilter{{Waiting: true}, {State: desk.ListSnoozed}} {
			for _, t := range r.Tickets(f) {
				if t.WaitingSince != 0 {
					seen[t.Chat] = append(seen[t.Chat], sighting{desk.WaitInTicket, t.WaitingSince})
				}
			}
		}
	})

	return seen
}

// catchUp updates the model with the automatic consequences of a step.
func (c *conversation) catchUp(chat *desk.Chat, t *desk.Ticket) {
	c.absent = c.absent && len(chat.Attached) == 0 && chat.Email == ""
	c.unseen = c.unseen && c.absent
	if t == nil {
		return
	}

	c.noTicket = false
	c.promised = c.promised || !t.StandsIn || t.AnsweredAt != 0 // the address came at last, or a message went by email
	if (c.pending && !t.StandsIn) || (c.owed != 0 && !isOpen(chat)) {
		c.said, c.owed, c.pending = 0, earliest(c.said, c.owed), false
	}
}

// violation describes a violation of the waiting invariant, or returns "".
func (e *waitSim) violation() string {
	if i := slices.IndexFunc(e.log, func(l string) bool { return strings.HasPrefix(l, "BROKEN") }); i >= 0 {
		return e.log[i]
	}

	all := e.sightings()
	for _, c := range e.all {
		chat, t := e.records(c)
		seen := all[c.chat]
		inTicket := slices.ContainsFunc(seen, func(x sighting) bool { return x.place == desk.WaitInTicket })
		c.catchUp(chat, t)
		var since desk.Time
		for _, x := range seen {
			since = earliest(since, x.since)
		}

		// While a chat goes on, its ticket has what is owed by email, and the chat what was said
		// since. A chat that awaits a decision stays listed if its ticket reopens.
		both := len(seen) == 2 && inTicket && (isOpen(chat) || chat.Undecided) && (c.promised || c.reminder || c.owed != 0)
		switch word := earliest(c.said, c.owed); {
		case word != 0 && len(seen) == 0:
			return fmt.Sprintf("the patron of chat %d (%s) has the last word and waits nowhere", c.chat, chat.State)
		case c.unseen && len(seen) == 0:
			return fmt.Sprintf("the patron of chat %d has not seen the reply and is on no list", c.chat)
		case c.noTicket && !isOpen(chat) && len(seen) == 0:
			return fmt.Sprintf("the patron of chat %d was promised a ticket and is on no list", c.chat)
		case len(seen) > 1 && !both:
			return fmt.Sprintf("the patron of chat %d (%s) waits in several places: %v", c.chat, chat.State, seen)
		case c.owed != 0 && !inTicket:
			return fmt.Sprintf("the patron of chat %d waits for an e-mail, and their ticket doesn't", c.chat)
		case word != 0 && since > max(word, c.anew):
			return fmt.Sprintf("the patron of chat %d wrote at %s and waits since %s", c.chat, word.Std(), since.Std())
		case word != 0 && t != nil && t.SnoozedUntil != 0 && !c.putOff:
			return fmt.Sprintf("the patron of chat %d has written, and their ticket is still put off", c.chat)
		}
	}

	return ""
}

// firstViolation runs a random simulation and describes its first violation of the invariant.
func firstViolation(t *testing.T, seed uint64) string {
	e := newWaitSim(t, seed)
	for range 80 {
		e.step()
		if why := e.violation(); why != "" {
			return why + " after\n" + strings.Join(e.log, "\n")
		}
	}
	return ""
}

// After every step of random chats, transfers, tickets, emails, out-of-office periods and closings,
// each patron whose last message is unanswered is on exactly one list, waiting since that message.
func TestUnansweredPatronWaitsInOnePlace(t *testing.T) {
	for seed := range testenv.Size[uint64](20, 200) {
		if why := firstViolation(t, seed); why != "" {
			t.Fatalf("seed %d: %s", seed, why)
		}
	}
}
