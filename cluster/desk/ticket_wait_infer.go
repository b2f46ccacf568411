// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// inferWaits fills in the waits of a ticket that has none recorded: an imported one, or one from
// before level 4.
func (s *state) inferWaits(t *Ticket) {
	if t.LeftAs != "" {
		return
	}

	t.LeftAs = t.State
	t.LeftAt = t.Updated
	if t.State != TicketNew {
		t.AnsweredAt = t.Updated
	}
	if (t.State != TicketNew && t.State != TicketOpen) || t.Merged != 0 {
		return
	}

	t.LeftAs = TicketOpen // stay open even if no wait is found
	t.Waiting, _ = s.unanswered(t)
	t.WaitingSince = t.Updated
	for _, w := range t.Waiting {
		t.WaitingSince = min(t.WaitingSince, w.Since)
	}
}

// unanswered returns the waits for messages since the last staff reply, and the time of the newest
// such message, or 0.
func (s *state) unanswered(t *Ticket) (waits []ReplyWait, last Time) {
	found := &Ticket{Email: t.Email}
	for _, e := range find[TicketEntry](s, Range{Prefix: string(ticketKey(t.Number)), Limit: maxPastEntries, Desc: true}) {
		if e.isAnswer() {
			break
		}
		if e.needsAnswer() {
			last = max(last, e.At)
			found.addWait(ReplyWait{Email: found.waitKey(e.Email), Entry: e.N, Last: e.Seq, Since: e.At})
		}
	}

	return found.Waiting, last
}

// isAnswer reports whether an entry is an answer by staff that hasn't failed.
func (e *TicketEntry) isAnswer() bool {
	return e.From == FromStaff && e.Held == NotHeld && (e.Kind == EntryPublic || e.Kind == EntryMailIn) &&
		!slices.Contains([]MailState{OutUndone, OutFailed, OutUnconfirmed}, e.Mail)
}
