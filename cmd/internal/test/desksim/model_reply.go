// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk"
)

// reply is a message from staff to a patron or team.
type reply struct {
	at     desk.EntryRef
	first  desk.EntryRef // shared by its copies for the patrons of merged tickets
	to     []string
	undone bool
	direct bool     // a colleague sent it with a mail client
	missed []string // the recipients that it did not reach
}

func (m *model) replyAt(at desk.EntryRef) *reply {
	for _, r := range m.replies {
		if r.at == at {
			return r
		}
	}
	return &reply{}
}

// chosenState returns the status that a command's author chose for the ticket.
func chosenState(o outcome) desk.TicketState {
	switch x := o.Command.(type) {
	case *desk.ReplyTicket:
		return x.State
	case *desk.ReplyWithFiles:
		return x.Reply.State
	case *desk.SendDraft:
		return cmp.Or(x.State, draftBefore(o).Options.State)
	case *desk.OpenTicket:
		return x.State
	}
	return ""
}

func (m *model) updateReplies(o outcome) {
	for before, e := range written[desk.TicketEntry](o) {
		accepted := e.Held == desk.NotHeld && (before.N == 0 || isHeld(before))
		switch {
		case !accepted || e.From != desk.FromStaff:
		case before.N == 0 && (e.Mail == desk.OutSent || e.Mail == desk.OutUndone) && typeName(o.Command) == "ContinueErasure": // moved, not sent again
		case e.Purpose == desk.MailAnswer:
			m.addReply(e, e.Recipients, chosenState(o))
		case e.Kind == desk.EntryMailIn && len(e.Cc) > 0: // from a colleague's mail client
			m.addReply(e, e.Cc, "")
		case m.s.storedTicket(e.Ticket).Parent != 0 && !e.Auto: // a colleague is on the team
			m.addMessage(entryRef(e.Ticket, e.N))
		}

		if isCorrection(o.Command) && len(e.Recipients) < len(before.Recipients) { // removed, or moved to a copy
			m.replyAt(entryRef(e.Ticket, e.N)).to = e.Recipients
		}
		if before.N != 0 && before.Mail != e.Mail && (e.Mail == desk.OutToCompose || before.Mail == desk.OutUnconfirmed && e.Mail == desk.OutSent) {
			m.replyAt(entryRef(e.Ticket, e.N)).missed = nil // it is resent or confirmed
		}
	}

	m.updateDelivery(o)
}

// addReply records a reply as an answer to the debts that it deals with.
func (m *model) addReply(e *desk.TicketEntry, to []string, state desk.TicketState) {
	at := entryRef(e.Ticket, e.N)
	r := &reply{at: at, first: cmp.Or(e.CopyOf, at), to: to, direct: e.Kind == desk.EntryMailIn}
	m.replies = append(m.replies, r)

	if m.s.storedTicket(e.Ticket).Parent != 0 {
		if !m.inSpam(e.Ticket) {
			m.add(silentTeam, at).cause = r
		}
		return
	}

	for _, d := range m.debts {
		if !m.inThread(d, e.Ticket) {
			continue
		}

		switch d.kind {
		case ticketQuestion, chatQuestion:
			if address := m.addressOf(d); hasAddress(to, address) {
				d.answers = append(d.answers, answer{r, address})
			}
		case teamReply, keptOpen:
			d.answers = append(d.answers, answer{reply: r})
		case silentTeam, snooze:
			// Undo does not bring back a snooze once another reply has chosen a status.
			if state == desk.TicketClosed || (d.kind == snooze && !d.owed()) {
				d.answers = append(d.answers, answer{reply: r})
			}
		}
	}

	if state == desk.TicketOpen && !m.inSpam(e.Ticket) {
		m.add(keptOpen, entryRef(m.s.thread(e.Ticket).Number, 0)).cause = r
	}
}

// updateDelivery records what staff and servers do to replies.
func (m *model) updateDelivery(o outcome) {
	miss := func(mail uint64, addresses []string) {
		if r := m.mails[mail]; r != nil {
			r.missed = append(r.missed, addresses...)
		}
	}

	switch x := o.Command.(type) {
	case *desk.UndoReply:
		if o.reply.Value != desk.UndoneRedirect { // there, the earlier email stands
			m.undo(m.replyAt(entryRef(x.Ticket, x.Entry)).first)
		}
	case *desk.MarkWrongPerson:
		if email := entryRef(x.Ticket, 2); m.s.storedEntry(email).Mail == desk.OutUndone {
			m.undo(m.replyAt(email).first)
		}
	case *desk.ResendEntry:
		r := m.replyAt(entryRef(x.Ticket, x.Entry))
		r.undone = false
		r.missed = nil
		m.answerEarlierQuestions(r)
	case *desk.ComposeMail:
		m.mails[o.reply.Mail] = m.replyAt(entryRef(x.Ticket, x.Entry))
	case *desk.FailComposition:
		r := m.replyAt(entryRef(x.Ticket, x.Entry))
		r.missed = slices.Clone(r.to)
	case *desk.MailSent:
		miss(x.ID, x.Refused)
	case *desk.MailFailed:
		miss(x.ID, m.s.storedMail(x.ID).To)
	case *desk.ClaimMail:
		if o.reply.Value == string(desk.OutUnconfirmed) {
			miss(x.ID, m.s.storedMail(x.ID).To)
		}
	case *desk.IngestMail:
		for _, report := range x.Reports {
			if x.Kind == desk.MailBounce {
				miss(x.Candidates[0].Mail, []string{report.Address})
			}
		}
	}

	for _, e := range written[desk.TicketEntry](o) {
		timer, fired := o.Command.(*desk.FireTimer)
		mailsChatReply := fired && timer.Timer.Kind == desk.TimerAnswer // which a proposal stops
		if (isCorrection(o.Command) || mailsChatReply) && (e.Mail == desk.OutFailed || e.Mail == desk.OutUnconfirmed) {
			r := m.replyAt(entryRef(e.Ticket, e.N))
			r.missed = slices.Clone(r.to)
		}
	}

	for _, text := range written[desk.SMSOut](o) {
		if text.State == desk.OutFailed || text.State == desk.OutUnconfirmed {
			r := m.replyAt(entryRef(text.Ref.Ticket, text.Ref.Entry))
			r.missed = slices.Clone(r.to)
		}
	}
}

func (m *model) undo(first desk.EntryRef) {
	for _, r := range m.replies {
		if r.first == first {
			r.undone = true
			m.settle(func(d *debt) bool { return d.cause == r })
		}
	}
}

// answerEarlierQuestions lets a resent reply answer the messages that were still held when it was written.
func (m *model) answerEarlierQuestions(r *reply) {
	for _, d := range m.debts {
		earlier := d.at.Ticket == r.at.Ticket && d.at.Entry < r.at.Entry
		if address := m.addressOf(d); d.kind == ticketQuestion && earlier && hasAddress(r.to, address) {
			d.answers = append(d.answers, answer{r, address})
		}
	}
}
