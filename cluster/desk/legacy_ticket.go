// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Rules for tickets and their email at earlier feature levels.

// legacyFirstCopy is firstCopy before featureMailCopies. It searches only the same mailbox group and
// does not compare the text.
func (s *state) legacyFirstCopy(x *IngestMail) *TicketEntry {
	m := get[mailID](s, mailIDKey(x.MessageID, x.Group))
	if m == nil || m.From != lower(x.From) || s.now.Sub(m.At) >= duplicateWindow {
		return nil
	}
	return get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
}

// legacyUndoSend withdraws a reply before featureWholeDrafts. It opens the ticket, and adds the text
// to the actor's draft.
func (s *state) legacyUndoSend(t *Ticket, e *TicketEntry) Reply {
	var reply Reply
	var to []string
	for _, c := range s.answerCopies(e) {
		to = append(to, c.Recipients...)
		s.withdraw(c)
		s.revokeAnswer(t, c, nil)
		reply = s.emitMailState(t, c)
	}
	s.updateState(t)

	if me := s.staffActor(); me != "" {
		if d := s.draft(t, me); d.addFor(e.Text, to) {
			d.Formatted = d.Formatted || e.Formatted
			reply = s.saveDraft(t, d)
		}
	}

	reply.Ticket = t.Number
	reply.Entry = e.N
	return reply
}

// legacyUndoReply withdraws a reply before featureTicketParts, when replies had no copies.
func (s *state) legacyUndoReply(t *Ticket, e *TicketEntry) Reply {
	s.withdraw(e)
	if t.State == TicketPending {
		t.setState(TicketOpen, s.now)
		s.saveTicket(t, ValueState, string(t.State))
	}
	return s.emitMailState(t, e)
}

// legacyAdmitHeldEntry applies AdmitEntry before featureTicketWaits.
func (s *state) legacyAdmitHeldEntry(t *Ticket, e *TicketEntry) (Reply, error) {
	if !t.HasParticipant(e.Email) && len(t.Cc) >= MaxCc {
		return Reply{}, refuseField(Busy, FieldCc)
	}

	e.Held = NotHeld
	put(s, e)
	s.releaseMail(e)
	if t.Email == "" {
		t.Email = e.Email
	}

	t.addCc([]string{e.Email})
	if t.State == TicketPending || t.State == TicketClosed {
		t.setState(TicketOpen, s.now)
	}

	reply := s.saveTicket(t, ValueAdmitted, "")
	s.notifyAssignee(t, StaffReplied, e.N)
	reply.Entry = e.N
	return reply, nil
}

// legacyLastReplySent is lastReplySent before featureOpenReasons. allSent is
// false if a reply is still in the outbox, or has failed and was not followed by one that was sent.
func legacyLastReplySent(src Source, t *Ticket, d *Department) (at Time, allSent bool) {
	for _, part := range withMerged(src, t) {
		superseded := false
		for e := range each[TicketEntry](src, Range{Prefix: string(part.key()), Desc: true}) {
			if len(e.answerRecipients()) == 0 {
				continue
			}

			delivery := deliveryOf(src, e)
			if delivery == OutCaptured && e.At >= d.CloseAfterSince {
				delivery = OutSent // only the demo still captures mail
			}

			switch delivery {
			case OutUndone:
			case OutSent, OutNone: // OutNone: sent from a colleague's mail client
				at = max(at, e.At, loadOr(src, &MailOut{ID: e.MailID}).SentAt)
				superseded = superseded || !e.Aside
			case OutFailed, OutDoubtful, OutCaptured, OutExpired:
				if !superseded {
					return 0, false
				}
			default:
				return 0, false
			}
		}
	}
	return at, true
}

// legacyApply sets the state directly, as before featureTicketWaits.
func (x *SetTicketState) legacyApply(s *state, t *Ticket) (Reply, error) {
	if x.State == TicketClosed {
		s.releaseAllMail(t)
	}

	if t.State == x.State {
		return Reply{Ticket: t.Number}, nil
	}

	t.setState(x.State, s.now)
	return s.saveTicket(t, ValueState, string(x.State)), nil
}

// legacyMarkRead is the rule before featurePerStaffUnread: it marks the ticket as read for all
// staff, unless it is assigned to a colleague.
func (s *state) legacyMarkRead(t *Ticket) Reply {
	if t.Unread == 0 || (t.Assignee != "" && t.Assignee != s.env.Actor.ID) {
		return Reply{Ticket: t.Number}
	}

	t.Unread = 0
	put(s, t)
	return s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueSeen})
}

// undelivered reports whether one of a ticket's newest answers did not arrive.
func (s *state) undelivered(t *Ticket) bool {
	return slices.ContainsFunc(s.withMerged(t), func(part *Ticket) bool {
		return slices.ContainsFunc(newestEntries(s.tx, part), func(e *TicketEntry) bool {
			return e.Purpose == MailAnswer && (e.Mail == OutFailed || e.Mail == OutDoubtful)
		})
	})
}
