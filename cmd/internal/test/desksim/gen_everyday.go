// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"time"

	"refdesk/cluster/desk"
)

// plainMail returns an authenticated email. It replies to a ticket or forward unless that is 0.
func (s *simulation) plainMail(from person, ticket uint64) *desk.IngestMail {
	mail := &desk.IngestMail{
		Group:      "help",
		DedupeKey:  s.newHash(),
		Department: departments[0],
		From:       from.email,
		FromName:   from.name,
		Subject:    s.subject(),
		MessageID:  s.messageID(),
		Text:       s.text() + "\n" + from.name,
		Blob:       s.newHash(),
		BlobSize:   100,
		BodyHash:   s.newHash(),
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
	}
	if ticket != 0 {
		mail.Candidates = []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}}
	}
	return mail
}

// participantMail returns an email from one of the people in a ticket or forward.
func (s *simulation) participantMail(t desk.Ticket) desk.Command {
	address := oneOf(s, append([]string{t.Email}, t.Cc...)...)
	if address == "" {
		return nil
	}
	return s.plainMail(personAt(address), t.Number)
}

// everydayGenerators keep questions and answers flowing in every history.
func (s *simulation) everydayGenerators() []generator {
	return []generator{
		{4, byNode, func() desk.Command {
			mail := s.plainMail(s.person, 0)
			mail.Department = s.department()
			mail.Cc = s.emails()
			mail.Files = s.mailFiles()
			return mail
		}},
		{3, byNode, func() desk.Command { return s.participantMail(pickAny[desk.Ticket](s)) }},
		{6, byStaff, func() desk.Command {
			return &desk.ReplyTicket{Ticket: s.ticket(), Text: s.text(), State: oneOf(s, desk.TicketPending, s.ticketState())}
		}},
		{3, byStaff, func() desk.Command {
			entry := s.outgoingEntry(desk.OutFailed, desk.OutUnconfirmed)
			return &desk.ResendEntry{Ticket: entry.Ticket, Entry: entry.N}
		}},
		{3, byNode, s.anyBounce},
		action(1, s.failDelivery),
		action(3, func() {
			s.outgoingEntry(desk.OutToCompose, desk.OutQueued, desk.OutDeferred)
			if !s.noTarget {
				s.deliverAll()
			}
		}),
	}
}

func (s *simulation) timeGenerators() []generator {
	return []generator{
		action(2, func() { s.pass(oneOf(s, time.Minute, 3*time.Minute, 16*time.Minute, time.Hour)) }),
		action(2, func() { s.pass(oneOf[time.Duration](s, 1, 15, 15, 31, 100, 400) * day) }),
	}
}

func (s *simulation) mergeTickets() desk.Command {
	into := s.ticket()
	other := pick(s, func(t *desk.Ticket) bool { return t.Number != into && t.Merged == 0 && t.Parent == 0 })
	return &desk.MergeTickets{Ticket: other.Number, Into: into}
}

// writeInMergedThread returns a note, a forward, or a reply to all patrons.
func (s *simulation) writeInMergedThread() desk.Command {
	t := pick(s, func(t *desk.Ticket) bool { return len(t.Parts) > 0 })
	switch {
	case s.noTarget:
		return nil
	case s.chance(30):
		return &desk.AddNoteWithFiles{Note: desk.AddNote{Ticket: t.Number, Text: s.text()}, Files: s.newUpload()}
	case s.flip():
		return s.forwardOf(t.Number)
	}

	reply := &desk.ReplyTicket{Ticket: t.Number, Text: s.text(), State: s.ticketState()}
	for _, c := range s.reader().Correspondents(&t) {
		reply.To = append(reply.To, c.Email)
	}
	return reply
}

func (s *simulation) mergeGenerators() []generator {
	return []generator{
		{5, byStaff, s.mergeTickets},
		{5, byStaff, s.writeInMergedThread},
		action(1, s.unmergeAndErase),
		{1, byAdmin, func() desk.Command {
			t := pick(s, func(t *desk.Ticket) bool { return len(t.Links) > 0 && t.Email != "" })
			return &desk.Erase{Person: desk.Person{Email: t.Email}}
		}},
		{3, byStaff, func() desk.Command {
			return &desk.UnmergeTicket{Ticket: pick(s, func(t *desk.Ticket) bool { return t.Merged != 0 }).Number}
		}},
		{2, byStaff, func() desk.Command {
			entry := pick(s, func(e *desk.TicketEntry) bool { return e.From == desk.FromPatron && e.N > 1 })
			return &desk.SplitTicket{Ticket: entry.Ticket, Entry: entry.N}
		}},
	}
}
