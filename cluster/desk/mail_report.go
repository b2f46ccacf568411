// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// bounceAskWindow is the window after queueing in which a hard bounce makes the widget ask for the address
// again.
const bounceAskWindow = 10 * time.Minute

// receiveOwnCopy handles a copy of an email that the desk sent: it proves that the mail went out.
func (s *state) receiveOwnCopy(x *IngestMail) Result {
	result := Result{Value: ResultOwn}
	if x.MessageID == "" {
		return result
	}

	for _, m := range find[MailOut](s, Range{Index: byMessage, Prefix: string(key("").word(x.MessageID)), Limit: 5}) {
		result.Ticket = m.Ticket
		result.Entry = m.Entry
		if m.State == OutDataSent || m.State == OutOutcomeUnknown {
			m.SentAt = s.now
			result.Seq = cmp.Or(s.setMailState(m, OutSent).Seq, result.Seq)
		}
	}

	return result
}

// receiveReport handles a report about another mail. It is never answered or acknowledged.
func (s *state) receiveReport(x *IngestMail) Result {
	m := s.reportedMail(x)
	if m == nil {
		return s.receiveUnmatchedReport(x)
	}

	// A report may return the notice with its secret link, so it must not become a ticket.
	if m.isDigest() || m.Purpose == MailNotice {
		if x.Kind == MailBounce {
			s.setMailState(m, OutFailed)
			s.revokeLink(s.linkIn(m), x.Kind)
		}
		return Result{Value: ResultReport}
	}

	t := s.resolveTicket(m.Ticket)
	if t == nil {
		return s.receiveUnmatchedReport(x)
	}

	if m.Purpose == MailStaff { // keep reports on staff notifications out of the thread
		if x.Kind == MailBounce {
			s.setMailState(m, OutFailed)
		}
		return Result{Ticket: t.Number, Value: ResultReport}
	}

	var result Result
	switch x.Kind {
	case MailBounce:
		var all, hard []string
		for _, r := range x.Reports {
			if r.Address == "" {
				continue
			}
			all = append(all, r.Address)
			if r.Hard {
				hard = append(hard, r.Address)
			}
		}

		if len(all) == 0 {
			all = s.possiblyBounced(m)
		}
		fails := m.State != OutFailed && !s.missedOnlyCc(m, all)
		if fails {
			s.setMailState(m, OutFailed)
		}
		result = s.mailUndelivered(m, bounced, reportText(x), all, hard)
		if fails {
			s.notifyOfBounce(m)
		}
	case MailComplaint:
		s.noteFailedAddresses(t, s.complainants(m, x.Reports))
		result = s.addSystemEntry(t, string(x.Kind), reportText(x), m.ID)
	default:
		result = s.addSystemEntry(t, string(x.Kind), reportText(x), m.ID)
	}

	result.Value = ResultReport
	return result
}

// complainants returns the recipients who reported an email as spam. Providers often redact the address
// (RFC 6590), which leaves it unknown unless there was only one.
func (s *state) complainants(m *MailOut, reports []MailReport) []string {
	to := m.To
	if e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry)); e != nil && e.MailID == m.ID {
		to = e.Recipients // after a partial delivery, m.To has only the rest
	}
	if len(to) == 1 {
		return to
	}

	return slices.DeleteFunc(slices.Clone(to), func(address string) bool {
		return !slices.ContainsFunc(reports, func(r MailReport) bool { return sameAddress(r.Address, address) })
	})
}

// receiveUnmatchedReport files a report as ordinary email. It may be about a queue notification, so it
// must not cause another.
func (s *state) receiveUnmatchedReport(x *IngestMail) Result {
	s.queuePolicy = queueSilent
	return s.receiveMail(x)
}

// Values of TicketEntry.What for delivery problems.
const (
	bounced      = "bounced"
	mailFailed   = "mail-failed"
	mailDoubtful = "mail-doubtful"
)

// reportText formats a report for staff, with one line per address and its status.
func reportText(x *IngestMail) string {
	var lines []string
	for _, r := range x.Reports {
		lines = append(lines, strings.TrimSpace(r.Address+" "+r.Status))
	}
	return strings.Join(lines, "\n")
}

// reportedMail finds the desk's own mail that a report is about.
func (s *state) reportedMail(x *IngestMail) *MailOut {
	for _, c := range x.Candidates {
		if c.Kind != ByReport && c.Kind != ByOwnID {
			continue
		}
		if m := s.mailOut(c.Mail); m != nil {
			return m
		}

		if e := get[TicketEntry](s, entryKey(c.Ticket, c.Entry)); e != nil && c.Ticket != 0 {
			if m := s.mailOut(e.MailID); m != nil {
				return m
			}
		}
	}

	if x.ReportedID != "" {
		if m := notificationByID(s.tx, x.ReportedID); m != nil {
			return m
		}
	}

	for _, c := range x.Candidates {
		if !c.Kind.strong() {
			continue
		}
		if m := s.lastMailed(c, x.Reports); m != nil {
			return m
		}
	}

	return nil
}

// keepEnvelope stores a sent reply that was just deleted again, without its content, so that a bounce
// from one of the addresses in to still reopens the ticket.
func (s *state) keepEnvelope(m *MailOut, to []string) {
	if m.Purpose != MailAnswer || m.Delivery() != OutSent || len(to) == 0 {
		return
	}

	put(s, &MailOut{
		ID:       m.ID,
		Ticket:   m.Ticket,
		Entry:    m.Entry,
		Purpose:  m.Purpose,
		To:       to,
		Date:     m.Date,
		State:    m.State,
		QueuedAt: m.QueuedAt,
		SentAt:   m.SentAt,
		Redacted: true,
	})
}

// lastMailed finds the email for a report that identifies only a ticket: the newest sent to a
// reported address, or else the newest of all, because after forwarding a report names a different
// address.
func (s *state) lastMailed(c MailCandidate, reports []MailReport) (newest *MailOut) {
	recent := Range{Index: byChat, Prefix: string(ticketKey(c.Ticket)), Desc: true, Limit: maxNewEntries}
	for _, m := range find[MailOut](s, recent) {
		if m.State == OutQueued || m.State == OutClaimed || m.isDigest() || (m.Purpose == MailStaff) != c.Staff {
			continue
		}
		if slices.ContainsFunc(reports, func(r MailReport) bool { return containsAddress(m.To, r.Address) }) {
			return m
		}
		newest = cmp.Or(newest, m)
	}
	return newest
}

// mailUndelivered adds a delivery problem to an email's ticket, and reopens the ticket if the email
// was a reply (but see missedOnlyCc). hard lists those addresses in to that are invalid. They are
// recorded, and a widget that is still open asks for another.
func (s *state) mailUndelivered(m *MailOut, what, why string, to, hard []string) Result {
	if what == mailFailed {
		s.markLinkRejected(m)
	}

	t := s.resolveTicket(m.Ticket)
	if t == nil || m.Purpose == MailStaff {
		return Result{}
	}
	if hard != nil {
		s.noteFailedAddresses(t, hard)
	}

	t.Unread++
	switch {
	case m.Purpose != MailAnswer:
	case s.missedOnlyCc(m, to):
		if what == mailDoubtful { // staff must still confirm or resend it
			s.replyFailed(t, &TicketEntry{Ticket: m.Ticket, N: m.Entry}, nil) // no wait resumes
		}
	default:
		s.replyFailed(t, get[TicketEntry](s, entryKey(m.Ticket, m.Entry)), to)
	}

	result := s.addEntry(t, TicketEntry{
		Kind: EntrySystem,
		From: FromSystem,
		What: what,
		Text: CutBytes(strings.TrimSpace(strings.Join(to, ", ")+"\n"+why), MaxBody),
		Ref:  m.ID,
	})

	chat := get[Chat](s, chatKey(t.Chat))
	if hard != nil && chat != nil && containsAddress(t.Failed, t.Email) && s.now.Sub(m.QueuedAt) < bounceAskWindow {
		s.askContact(chat)
		result.Seq = s.emitChat(chat, true, Event{Kind: ContactWanted, Staff: t.Assignee}).Seq
	}
	return result
}

// HasUndeliveredReply reports whether a ticket is open because a reply failed, and has been neither resent
// nor followed by another reply.
func (r Reader) HasUndeliveredReply(t *Ticket) bool {
	undelivered := func(part *Ticket) bool { return part.isOpenFor(ReasonUndelivered) }
	if t.Spam || (t.LeftAs != TicketOpen && !slices.ContainsFunc(withMerged(r.src, t), undelivered)) {
		return false
	}

	var failed []uint64 // MailOut IDs
	answered := false
	for _, e := range r.Thread(t, PageRequest{Limit: maxNewEntries}).Rows {
		switch {
		case !answered && (e.What == bounced || e.What == mailFailed) && e.Ref != 0:
			failed = append(failed, e.Ref)
		case e.Purpose == MailAnswer && slices.Contains(failed, e.MailID):
			return true
		case e.Purpose == MailAnswer && t.BySMS() && e.Mail == OutFailed && !answered:
			return true
		case e.What == noAnswer, len(e.answerRecipients()) > 0 && !e.Aside && !e.Unseen && e.Mail != OutUndone:
			answered = true
		}
	}

	return false
}

// noteFailedAddresses records addresses that mail can't be delivered to.
func (s *state) noteFailedAddresses(t *Ticket, addrs []string) {
	for _, a := range addrs {
		if t.HasParticipant(a) && !containsAddress(t.Failed, a) && len(t.Failed) < MaxCc {
			t.Failed = append(slices.Clone(t.Failed), a)
		}
	}
	put(s, t)
}

// missedOnlyCc reports whether a reply still counts as delivered although it did not reach the
// addresses in missed: all of them were in Cc, and none was waiting for it. An unknown address may be
// where the requester's email is forwarded to, so it does not qualify.
func (s *state) missedOnlyCc(m *MailOut, missed []string) bool {
	if m.Purpose != MailAnswer || len(missed) == 0 {
		return false
	}

	t := get[Ticket](s, ticketKey(m.Ticket))
	e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
	if t == nil || e == nil || !containsAddress(e.Recipients, t.Email) {
		return false
	}
	if t.Parent != 0 { // every recipient of a forward is asked for an answer
		return false
	}

	cc := withoutAddress(e.Recipients, t.Email)
	cc = withoutAddress(cc, e.Recipients[0]) // the requester may have changed since it was sent
	for _, w := range e.Ended {
		if w.Email != "" {
			cc = withoutAddress(cc, w.Email)
		} else if other := get[Ticket](s, ticketKey(w.Ticket)); other != nil { // a merged ticket's requester
			cc = withoutAddress(cc, other.Email)
		}
	}
	return !slices.ContainsFunc(missed, func(address string) bool { return !containsAddress(cc, address) })
}

// possiblyBounced returns the addresses that a bounce may refer to if it names none. After a partial
// delivery, MailOut.To no longer lists them all.
func (s *state) possiblyBounced(m *MailOut) []string {
	if s.missedOnlyCc(m, m.To) {
		return get[TicketEntry](s, entryKey(m.Ticket, m.Entry)).Recipients
	}
	return m.To
}
