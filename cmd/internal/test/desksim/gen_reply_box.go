// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// ownDraft returns an actor's draft in a ticket, or an empty one.
func (s *simulation) ownDraft(actor desk.Actor, ticket uint64) *desk.Draft {
	if d, err := s.state.Reader(actor).Draft(ticket); err == nil {
		return d
	}
	return &desk.Draft{}
}

// fillReplyBox returns the autosave of a reply box in which anything may have been chosen.
func (s *simulation) fillReplyBox() *desk.SaveDraft {
	x := &desk.SaveDraft{Ticket: s.ticket(), Text: s.text(), Formatted: s.chance(20)}
	x.Version = s.ownDraft(s.actor(byStaff), x.Ticket).Version
	x.Options = desk.ReplyOptions{Chosen: true, Cc: maybe(s, s.emails()), Quote: s.quoteChoice(x.Ticket), State: s.ticketState()}
	x.Options.MissingFile = s.chance(10)
	x.Options.Holding = s.chance(10)
	x.NoteMissingFile = s.chance(10)
	x.Page = s.upTo(2)
	x.Also = strings.Join(x.Options.Cc, ", ")

	x.To = slices.Clone(x.Options.Cc)
	for _, c := range s.reader().Correspondents(s.thread(x.Ticket)) {
		if s.chance(70) {
			x.To = append(x.To, c.Email)
		}
	}

	if s.flip() {
		x.Options.Files = s.newUpload()
	}
	if s.chance(10) {
		x.NoteFiles = s.newUpload()
	}
	return x
}

// sendAndMaybeUndo applies a command that sends a message, and usually undoes it. Sometimes the
// requester writes in between.
func (s *simulation) sendAndMaybeUndo(actor desk.Actor, send desk.Command) {
	if s.noTarget {
		return
	}
	if sent, refusal := s.do(actor, send); refusal == nil && s.chance(70) {
		if t := s.storedTicket(sent.Ticket); len(t.Cc) > 0 && t.Email != "" && s.chance(30) {
			s.do(nodeActor, s.plainMail(personAt(t.Email), t.Number))
		}
		s.do(actor, &desk.UndoReply{Ticket: sent.Ticket, Entry: sent.Entry})
	}
}

// reviewAndSendDraft does what !reply followed by !send does.
func (s *simulation) reviewAndSendDraft() {
	d := s.draft()
	if s.noTarget {
		return
	}

	actor := s.actor(byStaff)
	if own := s.ownDraft(actor, d.Ticket); own.HasReply() {
		d = *own
	}

	send := &desk.SendDraft{Ticket: d.Ticket}
	if t := s.thread(d.Ticket); s.reader().NeedsRecipients(t, &d) {
		send.To = t.Email
	}
	s.do(actor, &desk.MarkTicketRead{Ticket: d.Ticket, Named: s.reader().DraftRecipients(s.thread(d.Ticket), &d), Draft: d.Version})
	s.sendAndMaybeUndo(actor, send)
}

func (s *simulation) replyBoxGenerators() []generator {
	return []generator{
		{4, byStaff, func() desk.Command { return s.fillReplyBox() }},
		action(4, s.reviewAndSendDraft),
		{1, byStaff, s.sendForwardForm},
		action(2, func() { s.sendAndMaybeUndo(s.actor(byStaff), s.reply()) }),
		action(1, func() {
			forward := s.forwardTicket()
			s.sendAndMaybeUndo(s.actor(byStaff), forward)
		}),
		{1, byStaff, func() desk.Command {
			return &desk.AddToDraft{Ticket: s.ticket(), Text: s.text(), Files: s.newUpload(), ID: maybe(s, s.id()), Formatted: s.chance(10)}
		}},
		{1, byStaff, func() desk.Command {
			x := &desk.SaveForwardDraft{Ticket: s.ticket(), FromReply: s.flip()}
			x.Draft = desk.ForwardDraft{To: oneOf(s, teams...), Subject: s.subject(), Text: s.text(), Files: s.newUpload()}
			x.Draft.MissingFile = s.chance(10)
			x.Draft.Page = s.upTo(2)
			x.ReplyVersion = maybe(s, s.ownDraft(s.actor(byStaff), x.Ticket).Version)
			return x
		}},
		{1, byStaff, func() desk.Command {
			fields := []desk.FieldValue{{Name: "name", Value: s.name()}, {Name: "email", Value: s.email()}, {Name: "text", Value: s.text()}}
			return &desk.SaveNewTicketDraft{Fields: fields, Files: s.newUpload(), Version: rarely(s, s.upTo(2)), Page: maybe(s, s.upTo(2))}
		}},
	}
}
