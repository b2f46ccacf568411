// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// The same email can arrive more than once: through a list as well as directly, through a
// forwarding rule, or at several of the library's addresses. All copies share one entry.

// duplicateWindow is the window in which an email with the same Message-ID and sender counts as a
// duplicate.
const duplicateWindow = 7 * 24 * time.Hour

// maxVariants limits the duplicates stored per entry.
const maxVariants = 10

// firstCopy returns the entry of the email that x duplicates, or nil.
func (s *state) firstCopy(x *IngestMail) *TicketEntry {
	if x.MessageID == "" {
		return nil
	}

	for _, m := range s.sameMessageID(x) {
		e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
		if e == nil || s.now.Sub(m.At) >= duplicateWindow || !x.duplicates(m, e) || s.isSpamElsewhere(e.Ticket, x.Department) {
			continue
		}

		if x.namesOtherPatron(e) || !s.hasSameSubjectAndFiles(x, m, e) {
			continue
		}

		// Each library gets its own ticket for a new question, because it may not see the other's.
		askedElsewhere := e.N == 1 && m.Group != x.Group
		if !askedElsewhere || s.mayCollect(e.Ticket, x.Department) {
			return e
		}
	}
	return nil
}

// duplicates reports whether x duplicates an earlier email with the same Message-ID. Some senders reuse
// one Message-ID for every email, so the text must match too. From may differ if a mailing list
// rewrote it.
func (x *IngestMail) duplicates(m *mailID, e *TicketEntry) bool {
	viaList := x.Kind == MailList || isGroup(x.From, x.Others)
	if m.From != lower(x.From) && (!viaList || e.Auto) {
		return false
	}

	shorter := strings.Join(strings.Fields(e.Text), " ")
	longer := strings.Join(strings.Fields(x.Text), " ")
	if len(shorter) > len(longer) {
		shorter, longer = longer, shorter
	}
	return shorter == longer || (shorter != "" && strings.Contains(longer, shorter)) // lists add footers
}

// namesOtherPatron reports whether x and e have different Reply-To addresses. A copy may lack one, because
// mailing lists replace it.
func (x *IngestMail) namesOtherPatron(e *TicketEntry) bool {
	first := suggestedAddresses(e.Others)
	second := suggestedAddresses(x.Others)
	return len(first) > 0 && len(second) > 0 && !SameAddresses(first, second)
}

// addCopy stores a duplicate email with the first copy's entry. If the first came through a list or
// was unauthenticated, a more trustworthy copy upgrades the entry.
func (s *state) addCopy(x *IngestMail, e *TicketEntry) Result {
	if x.Blob != "" && !e.OriginalGone && len(e.Variants) < maxVariants {
		e.Variants = append(e.Variants, x.Blob)
		put(s, e)
	}

	result := Result{Ticket: e.Ticket, Entry: e.N, Value: ResultVariant}
	own := s.loadTicket(e.Ticket)
	if own == nil {
		return result
	}

	// The record may be of another email with this Message-ID.
	known := get[mailID](s, mailIDKey(x.MessageID, x.Group))
	cameHereBefore := known != nil && known.Ticket == e.Ticket && known.Entry == e.N
	elsewhere := !cameHereBefore && !s.isInDepartment(e.Ticket, x.Department)

	s.rememberMail(x, e.Ticket, e.N)
	s.upgradeFromCopy(x, own, e)
	if elsewhere {
		s.recordOtherDepartment(x, result, x.Department)
	}
	s.recordAddressees(x, result)
	return result
}

// isInDepartment reports whether a ticket is now in the department that receives the email addressed to
// department, or was sorted by one of its email rules. It follows merges.
func (s *state) isInDepartment(ticket uint64, department string) bool {
	t := s.resolveTicket(ticket)
	intake := intakeDepartment(s.tx, department)
	return t != nil && (t.Department == department || t.Department == intake || s.ruleEntry(ticket).Target == intake)
}

// upgradeFromCopy admits a held entry, or clears its Auto flag, if the duplicate x justifies it.
func (s *state) upgradeFromCopy(x *IngestMail, own *Ticket, e *TicketEntry) {
	target := s.resolveTicket(own.Number)
	human := x.Kind == MailHuman && !x.Auth.suspect()
	switch {
	case target == nil || !human || e.From != FromPatron:
	case e.Held == HeldUnverified && x.Auth == AuthPass:
		e.Auto = false
		e.Auth = x.Auth
		own.Verified = own.Verified || sameAddress(own.Email, x.From)
		_, _ = s.admitHeldEntry(target, e) // at the participant limit, it stays held for staff to review
	case e.Auto && e.Held == NotHeld:
		e.Auto = false
		e.Auth = x.Auth
		target.Unread++
		s.updateWaits(own, e)
		put(s, e)
		put(s, own)
		s.updateState(target)
	}
}

// repeatedQuestion returns the unanswered question that x repeats verbatim, because its sender sent it
// twice. A repeat of an answered or closed question counts as new.
func (s *state) repeatedQuestion(x *IngestMail) *TicketEntry {
	if x.Kind != MailHuman || x.From == "" || x.PassedOn || x.Auth.suspect() {
		return nil
	}

	for _, m := range s.sender(x.From).Mails {
		if m.Ticket == 0 || m.Body != x.BodyHash || s.now.Sub(m.At) >= senderTTL {
			continue
		}

		t := s.loadTicket(m.Ticket)
		e := get[TicketEntry](s, entryKey(m.Ticket, 1))
		if t == nil || e == nil {
			continue
		}

		same := t.Subject == x.subject() && e.Name == x.FromName && slices.Equal(e.Files, x.Files)
		unanswered := slices.ContainsFunc(t.Waiting, func(w ReplyWait) bool {
			return w.Entry == e.N && cmp.Or(w.Email, lower(t.Email)) == lower(x.From)
		})
		if same && unanswered && s.hasSameAudience(x, e) {
			return e
		}
	}

	return nil
}

// hasSameAudience reports whether x asks the department that now has the question e, for the same patron
// and Cc recipients.
func (s *state) hasSameAudience(x *IngestMail, e *TicketEntry) bool {
	sameEmail := x.Blob != "" && x.Blob == e.Blob // it went to two departments, and has no Message-ID
	samePeople := SameAddresses(e.Cc, x.Cc) && SameAddresses(suggestedAddresses(e.Others), suggestedAddresses(x.Others))
	return samePeople && (sameEmail || s.isInDepartment(e.Ticket, x.Department))
}
