// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// scenario brings a chat or ticket into a state in which it can rest.
type scenario struct {
	name     string
	lifetime lifetime
	run      func(p *patron)
	erasable bool // TestExportAndErasureCoverEveryMarker plays it too; all its records have the patron's address

	afterDelivery  func(p *patron) // optional; runs once the emails have been sent
	afterRetention func(p *patron) // optional; runs once the conversation is masked

	// The lists that the chat and the ticket are on after a few days; "" = there is none.
	chat   desk.ChatState
	ticket desk.TicketState
}

func scenarios() []scenario {
	// The ban comes last, because all patrons share an IP address.
	ban := scenario{name: "banned patron", chat: desk.Closed, run: func(p *patron) {
		p.openChatWithoutEmail()
		p.answerChat()
		p.as("ana", &desk.BanPatron{Chat: p.chat, Why: p.text("ban reason"), Address: true})
	}}

	all := slices.Concat(chatScenarios(), missedChatScenarios(), notKeptScenarios(), ticketScenarios(), smsScenarios(), openWorkScenarios())
	return append(slices.Concat(all, nameScenarios()), ban)
}

func chatScenarios() []scenario {
	return []scenario{
		{name: "closed and rated chat", chat: desk.Closed, run: func(p *patron) {
			p.openChat()
			p.answerChat()
			p.as("ana", &desk.TransferChat{Chat: p.chat, To: "ben", Why: p.text("transfer reason")})
			p.recordCoverage()
			p.as("ben", &desk.DeclineTransfer{Chat: p.chat})
			p.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: p.text("second reply")})
			p.leave()
			p.closeChat()
			p.inChat("rating", map[string]any{"score": 5, "comment": p.text("rating comment")})
			p.inChat("transcript", map[string]any{"email": p.address("transcript address")})
		}, afterRetention: func(p *patron) {
			p.chooseIdentity()
			p.as("admin", &desk.SetContact{Chat: p.chat, Name: p.name, Email: p.email})
			p.as("admin", &desk.PostChatMessage{Chat: p.chat, Kind: desk.NoteMessage, Text: p.text("late note")})
		}},
		{name: "chat that is never wrapped up", chat: desk.Missed, run: func(p *patron) {
			p.openChat()
			p.answerChat()
			p.leave()
		}},
		{name: "chat that is wrapped up", chat: desk.Closed, run: func(p *patron) {
			p.openChat()
			p.answerChat()
			p.leave()
		}, afterDelivery: (*patron).wrapUp},
		{name: "chat answered by email", erasable: true, chat: desk.Closed, ticket: desk.TicketPending, run: func(p *patron) {
			p.openChat()
			p.answerChat()
			p.leave()
			p.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: p.text("emailed reply")})
			p.closeChat()
		}},
		{name: "settled urgent chat of a renamed patron", chat: desk.Closed, run: func(p *patron) {
			p.openChatWithoutEmail()
			p.answerChat()
			p.as("ana", &desk.MarkUrgent{Chat: p.chat, Why: p.name})
			p.recordCoverage()
			p.as("admin", &desk.ResolveUrgent{Chat: p.chat})
			p.inChat("contact", map[string]any{"name": p.word("new name")})
			p.closeChat()
		}},
	}
}

func missedChatScenarios() []scenario {
	return []scenario{
		{name: "missed chat", chat: desk.Missed, run: func(p *patron) {
			p.openChatWithoutEmail()
			p.leave()
		}, afterRetention: func(p *patron) {
			p.as("admin", &desk.OpenTicket{Chat: p.chat, Subject: p.word("late pending subject")})
		}},
		{name: "dismissed chat", chat: desk.Dismissed, ticket: desk.TicketClosed, run: func(p *patron) {
			p.openChat()
			p.leave()
			p.as("ana", &desk.DismissChat{Chat: p.chat, Why: p.text("dismissal reason")})
		}},
		{name: "missed chat answered in its ticket", erasable: true, chat: desk.Ticketed, ticket: desk.TicketPending, run: func(p *patron) {
			p.openChat()
			p.leave()
			p.findTicket()
			p.answerTicket()
		}},
		{name: "ticket that never gets an address", chat: desk.Missed, run: func(p *patron) {
			p.openChatWithoutEmail()
			p.answerChat()
			p.as("ana", &desk.OpenTicket{Chat: p.chat, Subject: p.word("pending subject")})
			p.closeChat()
		}},
		{name: "patron found in the directory", chat: desk.Ticketed, ticket: desk.TicketPending, run: func(p *patron) {
			p.openChatWithoutEmail()
			p.leave()
			p.chooseIdentity()
			p.as("ana", &desk.ContactPatron{Chat: p.chat, Name: p.name, Email: p.email})
		}},
	}
}

func notKeptScenarios() []scenario {
	return []scenario{
		{name: "not kept, with a late goodbye", lifetime: notKept, chat: desk.Closed, run: func(p *patron) {
			p.openChat()
			p.answerChat()
			p.leave()
			p.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: p.text("goodbye")})
			p.closeChat()
		}},
		{name: "not kept, and wrapped up", lifetime: notKept, chat: desk.Closed, run: func(p *patron) {
			p.openChat()
			p.answerChat()
			p.leave()
		}, afterDelivery: (*patron).wrapUp},
		{name: "not kept, and never wrapped up", lifetime: notKeptButListed, chat: desk.Missed, run: func(p *patron) {
			p.openChat()
			p.answerChat()
			p.leave()
		}},
		{name: "not kept, and missed", lifetime: notKeptButListed, chat: desk.Missed, run: func(p *patron) {
			p.openChat()
			p.leave()
		}, afterRetention: func(p *patron) {
			p.as("admin", &desk.DismissChat{Chat: p.chat, Why: p.text("late dismissal reason")})
		}},
	}
}

func ticketScenarios() []scenario {
	return []scenario{
		{name: "answered email", erasable: true, ticket: desk.TicketPending, run: func(p *patron) {
			p.sendEmail()
			p.sendEmail()
			p.answerTicket()
		}, afterRetention: func(p *patron) {
			p.chooseIdentity()
			p.as("admin", &desk.SetTicketRequester{Ticket: p.ticket, Name: p.name, Email: p.email})
			p.as("admin", &desk.SetTicketSubject{Ticket: p.ticket, Subject: p.text("late subject")})
			p.as("admin", &desk.AddNote{Ticket: p.ticket, Text: p.text("late note")})
		}},
		{name: "answered web form", erasable: true, ticket: desk.TicketPending, run: func(p *patron) {
			p.askByForm()
			p.answerTicket()
		}},
		{name: "question closed without a reply", ticket: desk.TicketClosed, run: func(p *patron) {
			p.askByAPI()
			p.as("admin", &desk.AssignTicket{Ticket: p.ticket, To: "ben", Why: p.text("assignment reason")})
			p.closeTicket()
		}},
		{name: "draft for a former address", ticket: desk.TicketClosed, run: func(p *patron) {
			p.sendEmail()
			p.as("ben", &desk.AddDraftLine{Ticket: p.ticket, Text: p.word("draft")})
			p.as("admin", &desk.SetTicketRequester{Ticket: p.ticket, Name: p.name, Email: p.address("corrected address")})
			p.as("ben", &desk.AddDraftLine{Ticket: p.ticket, Text: p.word("continued draft")})
			p.recordCoverage()
			p.closeTicket()
		}},
		{name: "ticket from the staff API", erasable: true, ticket: desk.TicketClosed, run: func(p *patron) {
			p.askByStaffAPI()
			p.closeTicket()
		}},
		{name: "ticket by staff with a corrected patron", ticket: desk.TicketPending, run: func(p *patron) {
			p.ticket = p.as("admin", &desk.OpenTicket{Department: department, Name: p.name, Email: p.email, Text: p.question()}).Ticket
			p.chooseIdentity()
			p.as("admin", &desk.SetTicketRequester{Ticket: p.ticket, Name: p.name, Email: p.email})
			p.answerTicket()
		}},
		{name: "merged tickets", ticket: desk.TicketPending, run: func(p *patron) {
			other := p.newPatron(p.lifetime)
			other.sendEmail()
			p.as("admin", &desk.SetTicketFields{Ticket: other.ticket, Fields: []desk.FieldValue{{Name: "remark", Value: p.word("carried field")}}})
			p.sendEmail()
			p.as("admin", &desk.MergeTickets{Ticket: other.ticket, Into: p.ticket})
			p.as("admin", &desk.AddNote{Ticket: p.ticket, Text: other.text("note on the merged ticket")})
			p.as("admin", &desk.ReplyTicket{Ticket: p.ticket, Text: p.text("reply to both"), To: []string{p.email, other.email}})
		}},
		{name: "forwarded ticket", erasable: true, ticket: desk.TicketClosed, run: func(p *patron) {
			p.sendEmail()
			p.forwardEverything()
		}, afterDelivery: func(p *patron) {
			p.receiveForwardReplies()
			p.closeTicket()
		}},
		{name: "ticket in a queue notification", erasable: true, ticket: desk.TicketClosed, run: func(p *patron) {
			p.askByForm()
		}, afterDelivery: func(p *patron) {
			p.waitForQueueNotification()
			p.closeTicket()
		}},
		{name: "imported chat and its ticket", erasable: true, chat: desk.Closed, ticket: desk.TicketClosed, run: (*patron).importChatAndTicket},
		{name: "split ticket", erasable: true, ticket: desk.TicketClosed, run: func(p *patron) {
			p.sendEmail()
			p.sendEmail()
			p.as("admin", &desk.SplitTicket{Ticket: p.ticket, Entry: p.lastEmailEntry()})
			p.closeTicket()
			p.findTicket()
			p.closeTicket()
		}},
		{name: "admitted and dismissed emails", ticket: desk.TicketClosed, run: func(p *patron) {
			p.sendEmail()
			p.as("admin", &desk.DismissEntry{Ticket: p.ticket, Entry: p.receiveFromStranger()})
			p.as("admin", &desk.AcceptHeldEntry{Ticket: p.ticket, Entry: p.receiveFromStranger()})
			p.recordCoverage()
			p.closeTicket()
		}},
		{name: "closed after a failed reply", ticket: desk.TicketClosed, run: func(p *patron) {
			p.email = strings.Replace(p.email, "patron.test", unknownDomain, 1)
			p.sendEmail()
			p.answerTicket()
		}, afterDelivery: (*patron).closeTicket},
		{name: "spam", erasable: true, ticket: desk.ListSpam, run: func(p *patron) {
			p.sendEmail()
			p.as("admin", &desk.MarkSpam{Ticket: p.ticket})
		}},
		{name: "FAQ searches without a result", run: func(p *patron) {
			self := p.node.ReplicatedStore().Actor() // the widget commits searches only periodically
			p.do(self, &desk.CountFAQMiss{Query: p.name})
			p.do(self, &desk.CountFAQMiss{Query: p.email})
			p.as("admin", &desk.DismissPhrasing{Source: desk.PhrasingSource{Query: p.email}})
		}},
	}
}

func openWorkScenarios() []scenario {
	return []scenario{
		{name: "unanswered email", lifetime: openWork, ticket: desk.TicketNew, run: (*patron).sendEmail},
		{name: "patron wrote again", lifetime: openWork, ticket: desk.TicketOpen, run: func(p *patron) {
			p.sendEmail()
			p.answerTicket()
			p.sendEmail()
		}},
		{name: "held email", lifetime: openWork, ticket: desk.TicketOpen, run: func(p *patron) {
			p.sendEmail()
			p.answerTicket()
			p.receiveFromStranger()
		}},
		{name: "failed reply", lifetime: openWork, ticket: desk.TicketOpen, run: func(p *patron) {
			p.email = strings.Replace(p.email, "patron.test", unknownDomain, 1)
			p.sendEmail()
			p.answerTicket()
		}},
		{name: "snoozed ticket", lifetime: openWork, ticket: desk.ListSnoozed, run: func(p *patron) {
			p.sendEmail()
			p.answerTicket()
			p.as("admin", &desk.SnoozeTicket{Ticket: p.ticket, Until: p.now().Add(300 * day)})
		}},
		{name: "unsettled urgent chat", lifetime: openWork, chat: desk.Missed, run: func(p *patron) {
			p.openChatWithoutEmail()
			p.leave()
			p.as("ben", &desk.MarkUrgent{Chat: p.chat, Why: p.text("urgency reason")})
		}},
	}
}

func (p *patron) wrapUp() {
	for _, chat := range recordsOf[desk.Chat](p.agingDesk) {
		if chat.Number == p.chat && chat.FollowUp != desk.WaitInWrapUp {
			p.t.Errorf("got a %s chat, want one to wrap up", chat.List())
		}
	}
	p.closeChat()
}

func (p *patron) forwardEverything() {
	forward := &desk.ForwardTicket{
		Ticket:  p.ticket,
		To:      []string{p.address("third party"), p.address("third party on Cc")},
		Subject: p.text("forward subject"),
		Text:    p.text("forward"),
		Files:   p.upload("forward attachment"),
	}
	p.must(p.node.ReplicatedStore().View(p.t.Context(), desk.StaffActor("admin", ""), func(r desk.Reader) error {
		ticket, err := r.Ticket(p.ticket)
		if err != nil {
			return err
		}
		for _, item := range r.ForwardItems(ticket) {
			forward.Include = append(forward.Include, item.ID)
		}
		return nil
	}))
	p.forward = p.as("admin", forward).Ticket
	p.as("ben", &desk.SaveDraft{Ticket: p.forward, Text: p.word("draft of a forward")})
}

// receiveForwardReplies lets the team answer a forward, from its own address and from another one.
func (p *patron) receiveForwardReplies() {
	team := &patron{agingDesk: p.agingDesk, lifetime: p.lifetime, name: p.word("third party's name"), ticket: p.forward}
	for _, m := range recordsOf[desk.MailOut](p.agingDesk) {
		if m.Ticket == p.forward {
			team.messageID = m.MessageID
		}
	}
	for _, t := range recordsOf[desk.Ticket](p.agingDesk) {
		if t.Number == p.forward {
			team.email = t.Email
		}
	}

	team.sendEmail()
	p.as("admin", &desk.AcceptHeldEntry{Ticket: p.forward, Entry: team.receiveFromStranger()})
}

func (p *patron) waitForQueueNotification() {
	testenv.Eventually(p.t, "the queue notification is composed", func() bool {
		return slices.ContainsFunc(recordsOf[desk.MailOut](p.agingDesk), func(m *desk.MailOut) bool {
			return slices.Contains(m.Tickets, p.ticket)
		})
	})
}

// receiveFromStranger lets another person reply to the patron's email, and returns the held entry.
func (p *patron) receiveFromStranger() uint64 {
	stranger := p.newPatron(p.lifetime)
	stranger.messageID = p.messageID
	stranger.sendEmail()
	return p.lastEmailEntry()
}

func (p *patron) lastEmailEntry() (n uint64) {
	for _, e := range recordsOf[desk.TicketEntry](p.agingDesk) {
		if e.Ticket == p.ticket && e.Kind == desk.EntryMailIn {
			n = e.N
		}
	}
	return n
}
