// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"

	"refdesk/cluster/desk/internal/mask"
)

// The values of Result.Value for a RedactTicket that leaves messages with MayRepeat.
const (
	ResultFlagged                = "flagged"
	ResultFlaggedProposalDeleted = "flagged-proposal-deleted" // ResultProposalDeleted applies too
)

// flagRepeats sets MayRepeat on the entries that still share words with messages removed from a ticket, and
// reports whether there are any. Their text stays, because an inexact quote may be mixed with new text.
func (s *state) flagRepeats(ticket uint64, messages ...string) (found bool) {
	runs := mask.NewRuns(messages...)
	for _, t := range s.copyHolders(ticket) {
		changed := false
		for _, e := range find[TicketEntry](s, Range{Prefix: string(t.key())}) {
			if !e.Redactable() || e.Mail == OutUndone || !runs.FoundIn(e.FullText()) {
				continue
			}

			found = true
			if !e.MayRepeat {
				e.MayRepeat = true
				put(s, e)
				changed = true
			}
		}
		if changed {
			s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueRedacted})
		}
	}
	return found
}

// flagRepeatsOf calls flagRepeats for the messages that are about to be erased with t. That flags entries
// of t too, some of which move to another patron's ticket.
func (r *eraser) flagRepeatsOf(t *Ticket) {
	if len(relatedTickets(r.tx, t)) == 1 {
		return
	}

	var messages []string
	for _, e := range r.ownMessages(t) {
		if sentToOthers := e.firstCopy() != (EntryRef{}); !sentToOthers {
			messages = append(messages, messageBody(r.tx, e))
		}
	}
	r.flagErasedRepeats(t.Number, messages...)
}

// flagErasedRepeats calls flagRepeats, and records the tickets in which the flagged entries may end up.
func (r *eraser) flagErasedRepeats(ticket uint64, messages ...string) {
	if !r.flagRepeats(ticket, messages...) {
		return
	}
	for _, t := range r.copyHolders(ticket) {
		if !slices.Contains(r.erasure.Flagged, t.Number) {
			r.erasure.Flagged = append(r.erasure.Flagged, t.Number)
		}
	}
}

// flaggedHosts returns the tickets whose pages show the flagged entries of some tickets and forwards.
func flaggedHosts(src ReadTx, numbers []uint64) (hosts []uint64) {
	for _, n := range numbers {
		if host := hostOf(src, mergeRoot(src, n)); host != nil && firstFlagged(src, host) != nil {
			hosts = append(hosts, host.Number)
		}
	}
	slices.Sort(hosts)
	return slices.Compact(hosts)
}

// byFlagged is an index of the entries with MayRepeat that staff can see, by ticket.
const byFlagged Index = "flagged"

// firstFlagged returns a flagged entry of a merge root, its merged tickets or their forwards, or nil.
func firstFlagged(src ReadTx, t *Ticket) *TicketEntry {
	parts := withMerged(src, t)
	for _, part := range append(parts, forwardsOf(src, parts...)...) {
		if e := scanFirst[TicketEntry](src, Range{Index: byFlagged, Prefix: string(part.key())}); e != nil {
			return e
		}
	}
	return nil
}

// FirstPossibleRepeat returns a message on t's page that may repeat redacted text, or nil if there is none.
func (r Reader) FirstPossibleRepeat(t *Ticket) *TicketEntry {
	if e := firstFlagged(r.src, t); e != nil && r.canReadTicket(t) {
		return e
	}
	return nil
}

// MarkEntryChecked clears TicketEntry.MayRepeat. Nothing else does: the desk has no copy of what was
// removed, so only staff can tell that a message is free of it.
type MarkEntryChecked struct {
	Ticket uint64
	Entry  uint64 // of Ticket itself, even if that was merged
}

func (x *MarkEntryChecked) apply(s *state) (Result, error) {
	root, err := s.ticketOrErased(x.Ticket)
	if err != nil {
		return Result{}, err
	}
	e := get[TicketEntry](s, entryKey(x.Ticket, x.Entry))
	if e == nil {
		return Result{}, refuseField(NotFound, FieldEntry)
	}

	host := hostOf(s.tx, root)
	result := Result{Ticket: host.Number}
	if e.MayRepeat {
		e.MayRepeat = false
		put(s, e)
		s.audit(AuditEntry{By: s.staffActor(), What: AuditRedacted, Of: AuditChecked, Ref: host.Number})

		unchecked := func(r OpenReason) bool { return r.Kind == ReasonUnchecked }
		if firstFlagged(s.tx, host) == nil && len(s.endReasons(host.Number, unchecked)) > 0 {
			s.updateState(host)
		}
		result.Seq = s.emitTicket(s.loadTicket(e.Ticket), Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueChecked}).Seq
	}
	return result, nil
}

// SubjectMayRepeat reports whether t began with a message that is flagged with MayRepeat. Its subject
// was taken from that message, so emails and webhooks must omit it.
func (r Reader) SubjectMayRepeat(t *Ticket) bool {
	_, err := r.UnmergedTicket(t.Number)
	return err == nil && subjectMayRepeat(r.src, t)
}

func subjectMayRepeat(src ReadTx, t *Ticket) bool {
	return loadOr(src, &TicketEntry{Ticket: t.Number, N: 1}).MayRepeat
}
