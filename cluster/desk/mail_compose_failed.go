// SPDX-License-Identifier: Apache-2.0

package desk

// FailComposition records that the email for an entry in state OutWanted can never be composed, for
// example because its attachment is lost. The outcome is that of a refused email, so the patron is
// waiting again and staff can resend it.
type FailComposition struct {
	Ticket uint64
	Entry  uint64
	From   string
	Why    string
}

func (x *FailComposition) apply(s *state) (Reply, error) {
	if err := firstError(checkShort(x.From, "from", 320), checkShort(x.Why, FieldWhy, maxMailErrorLen)); err != nil {
		return Reply{}, err
	}

	e := get[TicketEntry](s, entryKey(x.Ticket, x.Entry))
	switch {
	case e == nil:
		return Reply{}, refuseField(NotFound, FieldEntry)
	case e.Mail != OutWanted:
		return Reply{}, refuseField(Over, FieldEntry)
	}

	m := s.queueMail(MailOut{
		Ticket:    x.Ticket,
		Entry:     x.Entry,
		Purpose:   e.Purpose,
		From:      x.From,
		To:        e.Recipients,
		Date:      s.now,
		LastError: x.Why,
	})
	e.MailID = m.ID
	put(s, e)

	reply := s.setMailState(m, OutFailed)
	s.mailUndelivered(m, mailFailed, x.Why, m.To, nil)
	return reply, nil
}
