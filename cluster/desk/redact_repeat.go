// SPDX-License-Identifier: Apache-2.0

package desk

// MarkEntryChecked clears TicketEntry.MayRepeat. Nothing else does: the desk has no copy of what was
// removed, so only staff can tell that a message is free of it.
type MarkEntryChecked struct {
	Ticket uint64
	Entry  uint64 // of Ticket itself, even if that was merged
}

func (x *MarkEntryChecked) apply(s *state) (Reply, error) {
	root, err := s.ticketOrErased(x.Ticket)
	if err != nil {
		return Reply{}, err
	}
	e := get[TicketEntry](s, entryKey(x.Ticket, x.Entry))
	if e == nil {
		return Reply{}, refuseField(NotFound, FieldEntry)
	}

	reply := Reply{Ticket: hostOf(s.tx, root).Number}
	if e.MayRepeat {
		e.MayRepeat = false
		put(s, e)
		reply.Seq = s.emitTicket(s.loadTicket(e.Ticket), Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueChecked}).Seq
	}
	return reply, nil
}

// SubjectMayRepeat reports whether t began with a message that is flagged with MayRepeat. Its subject
// was taken from that message, so emails and webhooks must omit it.
func (r Reader) SubjectMayRepeat(t *Ticket) bool {
	_, err := r.TicketItself(t.Number)
	return err == nil && subjectMayRepeat(r.src, t)
}

func subjectMayRepeat(src Source, t *Ticket) bool {
	return loadOr(src, &TicketEntry{Ticket: t.Number, N: 1}).MayRepeat
}
