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
		{1, byStaff, func() desk.Command {
			e := pick(s, func(e *desk.TicketEntry) bool { return e.MayRepeat })
			return &desk.MarkEntryChecked{Ticket: e.Ticket, Entry: e.N}
		}},
		action(1, s.saveAttachments),
		action(1, s.redactWhileComposing),
		{2, byStaff, s.mergeTickets},
		{2, byStaff, s.writeInMergedThread},
	}
}

// unmergeAndErase follows the advice of a refused erasure by number.
func (s *simulation) unmergeAndErase() {
	part := pick(s, func(t *desk.Ticket) bool { return t.Merged != 0 })
	if s.noTarget {
		return
	}

	target := part.Merged
	s.do(cliActor, &desk.UnmergeTicket{Ticket: part.Number})
	s.do(cliActor, &desk.Erase{Ticket: oneOf(s, target, target, part.Number)})
	s.finishJob(&desk.ContinueErasure{})
}

// redactWhileComposing redacts a reply after the bridge has rendered its email.
func (s *simulation) redactWhileComposing() {
	e := s.outgoingEntry(desk.OutToCompose)
	if s.noTarget {
		return
	}

	rendered := s.compose(&e)
	s.do(cliActor, &desk.RedactTicket{Ticket: e.Ticket, Entry: e.N})
	s.asNode(rendered)
}

// importAndErase imports a row whose ID and start time recur, and may erase it between two messages or at
// the end.
func (s *simulation) importAndErase() {
	id := s.newID()
	kind := oneOf(s, desk.ImportedChats, desk.ImportedTickets)
	s.do(cliActor, &desk.SetImport{ID: id, Kind: kind, Name: "export.csv", File: s.hash()})
	s.do(cliActor, &desk.BeginImport{ID: id})
	s.asNode(&desk.ReserveImport{ID: id, Count: 1})

	at := desktest.Start.Add(-day)
	row := desk.Conversation{
		Department: departments[0],
		Opened:     at,
		Ended:      at,
		State:      desk.TicketClosed,
		Subject:    s.subject(),
		Email:      s.email(),
		Refs:       []desk.SourceRef{3},
	}

	number := lookUp(s, func(i *desk.Import) bool { return i.ID == id }).First
	for n := range uint64(2) {
		messages := []desk.ImportedMessage{{At: at, From: desk.FromPatron, Text: s.text()}}
		s.asNode(&desk.ImportConversation{Import: id, After: n, Last: n == 1, Conversation: row, Messages: messages})
		if s.chance(30) {
			s.do(cliActor, &desk.Erase{Chat: s.storedChat(number).Number, Ticket: s.storedTicket(number).Number})
			s.finishJob(&desk.ContinueErasure{})
		}
	}
	s.asNode(&desk.EndImport{ID: id})
}

func (s *simulation) redactTicket() desk.Command {
	if e := optional(s, (*desk.TicketEntry).HasTrimmedText); e.HasTrimmedText() && s.flip() { // few entries have any
		return &desk.RedactTicket{Ticket: e.Ticket, Entry: e.N, Original: true, Trimmed: true}
	}

	e := pick(s, (*desk.TicketEntry).Redactable)
	if words := markersIn(e.Text); len(words) > 0 && s.flip() {
		return &desk.RedactTicket{Ticket: e.Ticket, Word: oneOf(s, words...), WholeWords: s.flip(), ThisTicket: s.chance(10)}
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
