// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// ticket picks a ticket, and often makes its assignee the actor.
func (s *simulation) ticket() uint64 {
	t := pick(s, func(t *desk.Ticket) bool { return t.Parent == 0 })
	s.account = cmp.Or(maybe(s, t.Assignee), s.account)
	return t.Number
}

func (s *simulation) quoteChoice(ticket uint64) desk.QuoteChoice {
	return rarely(s, desk.QuoteChoice{Omit: s.flip(), Entry: entryRef(ticket, 1)})
}

func (s *simulation) ticketState() desk.TicketState {
	return oneOf(s, desk.TicketOpen, desk.TicketPending, desk.TicketClosed)
}

// outgoingEntry picks a ticket entry whose email is in one of the states.
func (s *simulation) outgoingEntry(states ...desk.MailState) desk.TicketEntry {
	return pick(s, func(e *desk.TicketEntry) bool { return slices.Contains(states, e.Mail) })
}

func (s *simulation) heldEntry() desk.TicketEntry {
	return pick(s, func(e *desk.TicketEntry) bool { return e.Held != desk.NotHeld })
}

// draft picks a draft and makes its author the actor.
func (s *simulation) draft() desk.Draft {
	draft := pick(s, func(d *desk.Draft) bool { return len(d.Lines) > 0 })
	s.account = draft.Account
	return draft
}

func (s *simulation) reply() *desk.ReplyTicket {
	ticket := pickAny[desk.Ticket](s)
	return &desk.ReplyTicket{
		Ticket:    ticket.Number,
		Text:      s.text(),
		Cc:        rarely(s, s.emails()),
		State:     oneOf(s, "", desk.TicketPending, s.ticketState(), s.ticketState()),
		Resend:    rarely(s, s.id()),
		To:        oneOf(s, nil, ticket.Ticked(), s.emails()),
		Seen:      maybe(s, s.seq()),
		Draft:     rarely(s, s.upTo(2)),
		Quote:     s.quoteChoice(ticket.Number),
		Formatted: s.chance(20),
		Holding:   s.chance(10),
	}
}

func (s *simulation) askQuestion() *desk.AskQuestion {
	question := &desk.AskQuestion{
		ID:         s.id(),
		Department: s.department(),
		Question:   s.question(),
		Answers:    s.preChatAnswers(),
		Name:       maybe(s, s.name()),
		Email:      oneOf(s, "", s.email(), s.email(), s.email()),
		Subject:    rarely(s, s.subject()),
		FieldLines: ifUntidy(s, rarely(s, s.upTo(2)), 0),
		ExtraLines: ifUntidy(s, rarely(s, s.upTo(2)), 0),
		Locale:     s.locale(),
		Files:      s.mailFiles(),
		Staff:      maybe(s, s.targetAccount()),
	}
	if len(question.Files) > 0 {
		question.Blob = ifUntidy(s, s.hash(), s.newHash())
		question.BlobSize = 100
	}
	return question
}

func (s *simulation) ticketGenerators() []generator {
	return []generator{
		{2, byStaff, func() desk.Command {
			open := &desk.OpenTicket{
				Question:   maybe(s, optional[desk.RecordedQuestion](s, nil).ID),
				Draft:      rarely(s, s.upTo(2)),
				Assignee:   rarely(s, s.anyAccount()),
				Department: s.department(),
				Subject:    maybe(s, s.subject()),
				Name:       maybe(s, s.name()),
				Email:      oneOf(s, "", s.email(), s.email()),
				Text:       s.text(),
				Tags:       s.tags(),
				Answer:     maybe(s, s.text()),
				For:        oneOf(s, "", desk.ForCreator, desk.ForDepartment),
				State:      maybe(s, s.ticketState()),
				Formatted:  s.chance(20),
				Holding:    s.chance(10),
			}
			if open.Answer != "" && s.chance(30) {
				open.Cc = s.emails()
				open.Files = s.newUpload()
			}
			return open
		}},
		{2, byPatron, func() desk.Command { return s.askQuestion() }},

		// Entries
		{5, byStaff, func() desk.Command { return s.reply() }},
		{1, byStaff, func() desk.Command {
			return &desk.ReplyWithFiles{Reply: *s.reply(), Files: s.newUpload()}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.AddNote{
				DraftReply: s.chance(20),
				Formatted:  s.chance(20),
				Ticket:     s.ticket(),
				Text:       s.text(),
				Resend:     rarely(s, s.id()),
				Draft:      rarely(s, s.upTo(2)),
			}
		}},
		{3, byStaff, func() desk.Command {
			entry := pick(s, func(e *desk.TicketEntry) bool { return e.HoldUntil > s.now })
			s.account = entry.By
			return &desk.UndoReply{Ticket: entry.Ticket, Entry: entry.N}
		}},
		{2, byStaff, func() desk.Command {
			entry := s.heldEntry()
			return &desk.AcceptHeldEntry{Ticket: entry.Ticket, Entry: entry.N}
		}},
		{1, byStaff, func() desk.Command {
			entry := s.heldEntry()
			return &desk.DismissEntry{Ticket: entry.Ticket, Entry: entry.N}
		}},
		{1, byStaff, func() desk.Command {
			note := desk.AddNote{Ticket: s.ticket(), Text: s.text(), DraftReply: s.flip(), Formatted: s.flip()}
			return &desk.AddNoteWithFiles{Note: note, Files: s.newUpload()}
		}},

		// Drafts
		{3, byStaff, func() desk.Command {
			return &desk.AddDraftLine{Ticket: s.ticket(), Text: s.text(), Resend: rarely(s, s.id()), ID: s.id(), State: s.savedReplyStatus()}
		}},
		{1, byStaff, func() desk.Command {
			draft := s.draft()
			return &desk.ChangeDraftLine{
				Ticket: draft.Ticket,
				ID:     cmp.Or(draft.IDs...),
				Text:   maybe(s, s.text()),
			}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.SaveDraft{
				Ticket:    s.ticket(),
				Text:      maybe(s, s.text()),
				Note:      maybe(s, s.text()),
				Version:   rarely(s, s.upTo(2)),
				Seen:      s.seq(),
				To:        s.emails(),
				Also:      rarely(s, s.email()),
				Formatted: s.chance(20),
			}
		}},
		{2, byStaff, func() desk.Command {
			ticket := s.draft().Ticket
			return &desk.SendDraft{Ticket: ticket, State: maybe(s, s.ticketState()), Quote: s.quoteChoice(ticket)}
		}},
		{1, byStaff, func() desk.Command {
			draft := s.draft()
			return &desk.DiscardDraft{Ticket: draft.Ticket, Last: s.flip(), File: maybe(s, cmp.Or(draft.Options.Files...))}
		}},
		{1, byStaff, func() desk.Command { return &desk.SetDraftOmitted{Ticket: s.ticket(), Count: s.upTo(2)} }},
		{1, byStaff, func() desk.Command { return &desk.SetTicketTyping{Ticket: s.ticket(), On: s.flip()} }},
	}
}

func (s *simulation) triageGenerators() []generator {
	return []generator{
		{4, byStaff, func() desk.Command {
			return &desk.AssignTicket{
				Ticket:     s.ticket(),
				To:         oneOf(s, "", s.anyAccount(), s.anyAccount()),
				Department: maybe(s, s.department()),
				Why:        maybe(s, s.text()),
				Move:       s.chance(25),
			}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.AssignTicket{Ticket: s.ticket(), To: maybe(s, s.anyAccount()), Undo: true, KeptFor: maybe(s, s.anyAccount())}
		}},
		{2, byStaff, func() desk.Command {
			ticket := s.ticket()
			return &desk.UndoTicketChange{Ticket: ticket, Seq: s.storedTicket(ticket).LastChange.To}
		}},
		{3, byStaff, func() desk.Command {
			return &desk.SetTicketState{
				Ticket:      s.ticket(),
				State:       s.ticketState(),
				NoAnswer:    s.flip(),
				ResumeCheck: s.chance(10),
				Seen:        maybe(s, s.seq()),
			}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.TagTicket{Ticket: s.ticket(), Tags: s.tags(), Untag: maybe(s, s.tags())}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.SetTicketSubject{Ticket: s.ticket(), Subject: s.subject()}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.SetTicketRequester{
				Ticket:   s.ticket(),
				Name:     maybe(s, s.name()),
				Email:    maybe(s, s.email()),
				AddCc:    s.emails(),
				RemoveCc: s.emails(),
			}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.MarkTicketRead{Ticket: s.ticket(), Seen: maybe(s, s.seq()), Named: s.emails()}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.SnoozeTicket{
				Ticket: s.ticket(),
				Until:  oneOf(s, 0, s.now.Add(time.Minute), s.now.Add(day), s.now.Add(200*day)),
				Seen:   maybe(s, s.seq()),
			}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.MarkSpam{Ticket: s.ticket(), Not: s.flip(), Seen: maybe(s, s.seq())}
		}},
		{1, byStaff, func() desk.Command { return &desk.LinkTickets{Ticket: s.ticket(), Other: s.ticket()} }},

		{1, byStaff, func() desk.Command {
			s.noTarget = len(s.reader().OverlookedTickets()) == 0
			return &desk.DismissOverlooked{}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.SetOutOfOffice{
				OutOfOffice: maybe(s, desk.OutOfOffice{Until: s.now.Add(time.Hour), Deputy: maybe(s, s.anyAccount())}),
				Account:     maybe(s, s.anyAccount()),
			}
		}},
	}
}
