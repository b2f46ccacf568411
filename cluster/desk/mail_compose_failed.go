// SPDX-License-Identifier: Apache-2.0

package desk

// FailComposition records that the email for an entry of Reader.MailsToCompose can never be composed, for
// example because its attachment is lost. The outcome is that of a refused email, so the patron is
// waiting again and staff can resend it.
type FailComposition struct {
	Ticket uint64
	Entry  uint64
	From   string
	Why    string
}

func (x *FailComposition) apply(s *state) (Result, error) {
	if err := firstError(checkShort(x.From, "from", 320), checkShort(x.Why, FieldWhy, maxMailErrorLen)); err != nil {
		return Result{}, err
	}

	e := get[TicketEntry](s, entryKey(x.Ticket, x.Entry))
	if e == nil {
		return Result{}, refuseField(NotFound, FieldEntry)
	}
	if m := mailToRevise(s.tx, e); m != nil {
		return s.failMail(m, x.Why, false), nil
	}
	if e.Mail != OutToCompose {
		return Result{}, refuseField(Ended, FieldEntry)
	}

	m := s.queueEnvelope(e, x.From, x.Why)
	result := s.setMailState(m, OutFailed)
	s.mailUndelivered(m, mailFailed, x.Why, m.To, nil)
	return result, nil
}

// queueEnvelope gives an entry an email without content, which the caller must then fail.
func (s *state) queueEnvelope(e *TicketEntry, from, why string) *MailOut {
	m := s.queueMail(MailOut{
		Ticket:    e.Ticket,
		Entry:     e.N,
		Purpose:   e.Purpose,
		From:      from,
		To:        e.Recipients,
		Date:      s.now,
		LastError: why,
	})
	e.MailID = m.ID
	put(s, e)
	return m
}
