// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// erasureGenerators fill shared threads with attachments, and then erase and redact in them.
func (s *simulation) erasureGenerators() []generator {
	return []generator{
		{4, byNode, func() desk.Command {
			command := s.participantMail(pickAny[desk.Ticket](s))
			if mail, ok := command.(*desk.IngestMail); ok {
				mail.Cc = s.emails()
				mail.Files = []desk.MailFile{{Name: s.fileName(), Type: "application/pdf", Size: 100}}
			}
			return command
		}},
		{2, byStaff, s.forwardTicket},
		{2, byAdmin, func() desk.Command {
			return &desk.Erase{Person: desk.Person{Email: oneOf(s, s.email(), s.email(), s.email(), oneOf(s, teams...))}}
		}},
		{1, byAdmin, s.redactTicket},
		{1, byStaff, s.redactTicket},
		action(1, s.saveAttachments),
	}
}

func (s *simulation) redactTicket() desk.Command {
	e := pick(s, (*desk.TicketEntry).Redactable)
	if words := markersIn(e.Text); len(words) > 0 && s.flip() {
		return &desk.RedactTicket{Ticket: e.Ticket, Word: oneOf(s, words...)}
	}
	return &desk.RedactTicket{Ticket: e.Ticket, Entry: e.N, File: maybe[uint64](s, 1), Original: s.chance(10)}
}

// saveAttachments plays the bridge's part in deleting original emails.
func (s *simulation) saveAttachments() {
	for _, m := range s.reader().DiscardedMails(0) {
		x := &desk.SaveAttachments{Mail: m.Hash}
		for _, part := range m.Parts {
			x.Parts = append(x.Parts, desk.SavedPart{Part: part, Hash: desktest.FileHash(fmt.Sprint(m.Hash, part))})
		}
		s.asNode(x)
	}
}
