// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// model is what staff owe, according to what patrons, staff and servers have done. It takes from the
// desk where a message was filed, but none of the fields from which the desk derives its lists. A debt
// ends only by one of the decisions named here, so any other command must preserve it.
type model struct {
	s       *simulation
	debts   []*debt
	replies []*reply
	mails   map[uint64]*reply   // by MailOut.ID
	spam    map[uint64][]string // by ticket: the departments in which staff marked it as spam

	chatAnswers  map[desk.EntryRef]bool // the chat messages that were answers when they were sent
	erasedPeople map[string]bool        // by email address
	owners       *owners
	originals    []original
}

func newModel(s *simulation) *model {
	return &model{
		s:            s,
		mails:        map[uint64]*reply{},
		spam:         map[uint64][]string{},
		chatAnswers:  map[desk.EntryRef]bool{},
		erasedPeople: map[string]bool{},
		owners:       newOwners(s),
	}
}

type debtKind string

const (
	ticketQuestion debtKind = "question"
	chatQuestion   debtKind = "chat message"
	heldMail       debtKind = "held email"
	silentTeam     debtKind = "unanswered forward"
	teamReply      debtKind = "team's reply"
	snooze         debtKind = "snooze"
	keptOpen       debtKind = "status Open"
)

// debt is something that staff have to deal with.
type debt struct {
	kind    debtKind
	at      desk.EntryRef // for a chat, its number and message
	from    string        // the address that is owed an answer; "" = the ticket's requester
	answers []answer
	cause   *reply // set if undoing this reply cancels the debt

	// deferred is set if staff chose "Waiting for patron" while a team was silent. The ticket may then
	// leave their list, but must not close.
	deferred bool

	// endsSnooze is set for an incoming message, until staff snooze its ticket.
	endsSnooze bool
}

// answer is a reply that settles a debt, unless it fails to reach the address.
type answer struct {
	reply   *reply
	address string // "" = it counts even then
}

func (d *debt) String() string { return fmt.Sprintf("%s %d.%d", d.kind, d.at.Ticket, d.at.Entry) }

func (d *debt) owed() bool {
	return !slices.ContainsFunc(d.answers, func(a answer) bool { return !a.reply.undone && !hasAddress(a.reply.missed, a.address) })
}

// owed returns the debts that are not settled.
func (m *model) owed() []*debt {
	return slices.DeleteFunc(slices.Clone(m.debts), func(d *debt) bool { return !d.owed() })
}

// ticketOf returns the ticket in which a debt's patron is answered. It is empty for a chat without one.
func (m *model) ticketOf(d *debt) *desk.Ticket {
	if d.kind == chatQuestion {
		return m.s.ticketOfChat(d.at.Ticket)
	}
	return m.s.storedTicket(d.at.Ticket)
}

func (m *model) threadOf(d *debt) *desk.Ticket { return m.s.thread(m.ticketOf(d).Number) }

func (m *model) inThread(d *debt, ticket uint64) bool {
	return m.threadOf(d).Number == m.s.thread(ticket).Number
}

func (m *model) addressOf(d *debt) string { return cmp.Or(d.from, m.ticketOf(d).Address()) }

func (m *model) add(kind debtKind, at desk.EntryRef) *debt {
	d := &debt{kind: kind, at: at}
	d.endsSnooze = slices.Contains([]debtKind{ticketQuestion, chatQuestion, heldMail, teamReply}, kind)
	m.debts = append(m.debts, d)
	return d
}

func (m *model) settle(match func(*debt) bool) { m.debts = slices.DeleteFunc(m.debts, match) }

func (m *model) update(o outcome) {
	m.updateChats(o)
	m.receive(o)
	m.updateReplies(o)
	m.decide(o)
	m.updateOriginals(o)
	m.owners.update(o)
}

// receive adds the debts for incoming messages.
func (m *model) receive(o outcome) {
	at := entryRef(o.reply.Ticket, o.reply.Entry)

	switch x := o.Command.(type) {
	case *desk.AskQuestion, *desk.SubmitTicket:
		m.addMessage(entryRef(at.Ticket, 1))
	case *desk.OpenTicket:
		if x.Chat == 0 && x.Text != "" {
			m.addMessage(entryRef(at.Ticket, 1))
		}
	case *desk.IngestSMS:
		m.addMessage(at)
	case *desk.IngestMail:
		m.receiveMail(x, at, o.reply.Value)
	case *desk.ImportConversation:
		for before, t := range written[desk.Ticket](o) {
			if before.Number == 0 && x.Conversation.State == desk.TicketOpen {
				m.add(keptOpen, entryRef(t.Number, 0))
			}
		}
	}
}

func (m *model) receiveMail(x *desk.IngestMail, at desk.EntryRef, result string) {
	switch {
	case x.Kind != desk.MailHuman, result == desk.ResultVariant, m.closedByRule(x, at):
	case result != desk.ResultSpam:
		m.addMessage(at)
	case !m.blocks(x.Department):
		m.add(ticketQuestion, at)
	}
}

// closedByRule reports whether an email is in a quiet ticket, and a lead's rule allows that.
func (m *model) closedByRule(x *desk.IngestMail, at desk.EntryRef) bool {
	rules := m.s.storedDepartment(m.s.reader().IntakeDepartment(x.Department)).EmailRules
	if m.blocks(x.Department) { // the email may go to another department that it names
		for _, id := range x.Addressees {
			rules = slices.Concat(rules, m.s.storedDepartment(m.s.reader().IntakeDepartment(id)).EmailRules)
		}
	}

	closes := func(r desk.EmailRule) bool {
		return r.Close && strings.EqualFold(r.Sender, x.From) && strings.Contains(strings.ToLower(x.Subject), r.Phrase)
	}

	mayClose := !x.KeepOpen && !x.PassedOn && !isHeld(m.s.storedEntry(at)) && slices.ContainsFunc(rules, closes)
	return mayClose && m.s.storedTicket(at.Ticket).Quiet
}

// blocks reports whether a department has anything to do with a ticket that staff marked as spam.
func (m *model) blocks(department string) bool {
	receiver := m.s.reader().IntakeDepartment(department)
	for number, marked := range m.spam {
		for _, id := range append(slices.Clone(marked), m.s.thread(number).Department) {
			if m.s.reader().IntakeDepartment(id) == receiver {
				return true
			}
		}
	}
	return false
}

// addMessage adds the debt for a message from a patron or team.
func (m *model) addMessage(at desk.EntryRef) {
	e := m.s.storedEntry(at)
	t := m.s.storedTicket(at.Ticket)

	if t.Parent != 0 && !isHeld(e) {
		m.settle(func(d *debt) bool { return d.kind == silentTeam && d.at.Ticket == t.Number })
	}

	switch {
	case m.inSpam(t.Number), e.Auto, e.From != desk.FromPatron:
	case isHeld(e):
		m.add(heldMail, at).from = e.Email
	case t.Parent != 0:
		m.add(teamReply, at)
	case strings.EqualFold(e.Email, t.Email):
		m.add(ticketQuestion, at)
	default:
		m.add(ticketQuestion, at).from = e.Email
	}
}

// inSpam reports whether a message was added to a thread that is already on the Spam list.
func (m *model) inSpam(ticket uint64) bool { return len(m.spam) > 0 && m.s.thread(ticket).Spam }

// decide applies the decisions about tickets, other than replies.
func (m *model) decide(o outcome) {
	switch x := o.Command.(type) {
	case *desk.SetTicketState:
		m.setState(x, o)
	case *desk.MarkSpam:
		if t := m.s.thread(x.Ticket); !x.Not {
			m.spam[t.Number] = append(m.spam[t.Number], t.Department)
			m.settle(func(d *debt) bool { return m.inThread(d, x.Ticket) })
		}
	case *desk.SnoozeTicket:
		m.settle(func(d *debt) bool { return d.kind == snooze && m.inThread(d, x.Ticket) })
		if x.Until != 0 {
			m.snooze(x.Ticket)
		}
	case *desk.UndoTicketChange:
		m.undoChange(x.Ticket)
	case *desk.AbandonForward:
		m.settle(func(d *debt) bool { return d.kind == silentTeam && d.at.Ticket == x.Ticket })
	case *desk.DismissEntry:
		m.settle(func(d *debt) bool {
			return d.kind == keptOpen && m.inThread(d, x.Ticket) && m.s.storedEntry(entryRef(d.at.Ticket, 1)).Held != desk.NotHeld
		})
		m.settle(func(d *debt) bool { return d.at == entryRef(x.Ticket, x.Entry) })
	case *desk.AcceptHeldEntry:
		m.settle(func(d *debt) bool { return d.at == entryRef(x.Ticket, x.Entry) })
		m.addMessage(entryRef(x.Ticket, x.Entry))
	case *desk.SplitTicket:
		m.settle(func(d *debt) bool { return d.at == entryRef(x.Ticket, x.Entry) })
		m.addMessage(entryRef(o.reply.Ticket, o.reply.Entry))
	case *desk.Erase:
		m.erasedPeople[x.Person.Email] = true
		m.settle(func(d *debt) bool { return d.from != "" && d.from == x.Person.Email })
	case *desk.ContinueErasure, *desk.ContinueUndo:
		m.settle(m.erased)
	}

	// A snoozed ticket that has come back is like one that staff keep open.
	for _, d := range m.debts {
		if d.kind == snooze && d.owed() && m.isWaiting(d) {
			d.kind = keptOpen
		}
	}
}

// undoChange settles the debts that staff had chosen to keep, and have now withdrawn with Undo. It never
// settles a message from a patron or a team.
func (m *model) undoChange(ticket uint64) {
	t := m.s.thread(ticket)
	m.settle(func(d *debt) bool {
		withdrawn := (d.kind == snooze && t.SnoozedUntil == 0) || (d.kind == keptOpen && t.List() != desk.TicketOpen) ||
			(d.kind == silentTeam && t.Spam)
		return withdrawn && m.inThread(d, ticket)
	})
}

// snooze defers the debts that a thread has now.
func (m *model) snooze(ticket uint64) {
	for _, d := range m.debts {
		if m.inThread(d, ticket) {
			d.endsSnooze = false
		}
	}
	m.add(snooze, entryRef(m.s.thread(ticket).Number, 0))
}

func (m *model) isWaiting(d *debt) bool {
	waiting := desk.TicketFilter{Waiting: true}
	return waiting.Matches(nil, m.threadOf(d))
}

func (m *model) setState(x *desk.SetTicketState, o outcome) {
	if x.State == desk.TicketOpen {
		t := m.s.thread(x.Ticket)
		previous := t.State
		for before, after := range written[desk.Ticket](o) {
			if after.Number == t.Number {
				previous = before.State
				break
			}
		}

		if previous != desk.TicketOpen { // choosing the current status is not a new decision
			m.add(keptOpen, entryRef(t.Number, 0))
		}
		return
	}

	m.settle(func(d *debt) bool {
		if !m.inThread(d, x.Ticket) || d.kind == heldMail {
			return false
		}
		if d.kind == silentTeam && x.State == desk.TicketPending {
			d.deferred = true
			return false
		}
		return d.owed() || d.kind != ticketQuestion // an answer can still bounce
	})
}

// erased reports whether an admin has removed the conversation of a debt.
func (m *model) erased(d *debt) bool {
	if d.kind == chatQuestion {
		return m.s.storedChat(d.at.Ticket).Erased() || m.ticketOf(d).Erased()
	}
	if d.kind == silentTeam && len(m.s.storedEntry(d.at).Recipients) == 0 { // all who were asked are erased
		return true
	}
	return m.s.ticketErased(d.at.Ticket)
}

func (s *simulation) ticketErased(number uint64) bool {
	t := s.storedTicket(number)
	return t.Number == 0 || t.Erased() || s.storedTicket(t.Parent).Erased()
}
