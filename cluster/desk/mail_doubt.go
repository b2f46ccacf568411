// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// OutDoubtful is the state of a mail that may have arrived several times or not at all: staff decide whether to send it again.
const OutDoubtful MailState = "doubtful"

// Limits on sending a mail that may have arrived.
const (
	maxFullSends = 3              // how often the whole of it is sent
	maxDoubtTime = 72 * time.Hour // from when it was queued
)

// mailDoubt counts how often a mail was sent again although it may have arrived. It is kept until that is settled.
type mailDoubt struct {
	Mail  uint64
	Again uint64
}

func (d *mailDoubt) table() Table { return "mail-doubt" }
func (d *mailDoubt) key() key     { return key("").num(d.Mail) }

// countDoubtfulSend counts another attempt to send a mail that may have arrived. It returns false if there have been enough.
func (s *state) countDoubtfulSend(m *MailOut) bool {
	if s.meta.Level < level3 {
		return true
	}
	d := loadOr(s.tx, &mailDoubt{Mail: m.ID})
	if d.Again++; d.Again >= maxFullSends || s.now.Sub(m.QueuedAt) >= maxDoubtTime {
		return false
	}
	put(s, d)
	return true
}

// forgetDoubt deletes the count for a mail.
func (s *state) forgetDoubt(mail uint64) { remove(s, &mailDoubt{Mail: mail}) }

// leaveToStaff lets staff decide what to do about a mail that may have arrived.
func (s *state) leaveToStaff(m *MailOut) Reply {
	reply := s.setMailState(m, OutDoubtful)
	s.mailUndelivered(m, mailDoubtful, m.LastError, m.To, false)
	return reply
}

// ConfirmMail records that a mail has arrived after all whose state was OutDoubtful. ResendEntry sends it again instead.
type ConfirmMail struct{ Ticket, Entry uint64 }

func (x *ConfirmMail) apply(s *state) (Reply, error) {
	t, e, err := s.entry(x.Ticket, x.Entry)
	if err != nil {
		return Reply{}, err
	}
	m := s.mailOut(e.MailID)
	if e.Mail != OutDoubtful || m == nil {
		return Reply{}, refuseField(Conflict, "entry")
	}
	m.SentAt = s.now
	s.setMailState(m, OutSent)
	if s.meta.Level >= level4 && e.Purpose == MailAnswer {
		s.restoreAnswer(e)
	}
	reply := s.addSystemEntry(t, "mail-arrived", "", m.ID)
	reply.Entry = e.N
	return reply, nil
}
