// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// OutUnconfirmed is the state of an email whose delivery is still unknown after all retries. Staff
// decide whether to resend it.
const OutUnconfirmed MailState = "doubtful"

// Limits on resending an email that may already have been delivered.
const (
	maxFullSends = 3              // complete transmissions
	maxDoubtTime = 72 * time.Hour // from when it was queued
)

// mailDoubt counts the resends of an email that may already have been delivered. It is deleted when
// the retries end.
type mailDoubt struct {
	Mail  uint64
	Again uint64
}

func (d *mailDoubt) table() Table { return "mail-doubt" }
func (d *mailDoubt) key() key     { return key("").num(d.Mail) }

// countDoubtfulSend counts a resend of an email that may already have been delivered. It returns
// false if a limit has been reached.
func (s *state) countDoubtfulSend(m *MailOut) bool {
	d := loadOr(s.tx, &mailDoubt{Mail: m.ID})
	d.Again++
	if d.Again >= maxFullSends || s.now.Sub(m.QueuedAt) >= maxDoubtTime {
		return false
	}

	put(s, d)
	return true
}

// clearResendCount deletes an email's resend count.
func (s *state) clearResendCount(mail uint64) { remove(s, &mailDoubt{Mail: mail}) }

// markDoubtful sets an email to OutUnconfirmed and reports that in its ticket.
func (s *state) markDoubtful(m *MailOut) Result {
	result := s.setMailState(m, OutUnconfirmed)
	s.mailUndelivered(m, mailDoubtful, m.LastError, m.To, nil)
	return result
}

// ConfirmMailArrived records that an OutUnconfirmed email did arrive. The alternative is ResendEntry.
type ConfirmMailArrived struct{ Ticket, Entry uint64 }

func (x *ConfirmMailArrived) apply(s *state) (Result, error) {
	t, e, err := s.entry(x.Ticket, x.Entry)
	if err != nil {
		return Result{}, err
	}

	if text := get[SMSOut](s, e.key()); text != nil && text.State == OutUnconfirmed {
		return s.setSMSState(text, OutSent), nil
	}

	m := s.mailOut(e.MailID)
	copiedByErasure := e.MailID == 0 && len(e.Recipients) > 0
	if e.Mail != OutUnconfirmed || (m == nil && !copiedByErasure) {
		return Result{}, refuseField(Conflict, FieldEntry)
	}

	if copiedByErasure {
		e.Mail = OutSent
		put(s, e)
		s.emitMailState(t, e)
	} else {
		m.SentAt = s.now
		s.setMailState(m, OutSent)
	}
	if e.Purpose == MailAnswer {
		s.restoreAnswer(e)
	}

	result := s.addSystemEntry(t, "mail-arrived", "", e.MailID)
	result.Entry = e.N
	return result, nil
}
