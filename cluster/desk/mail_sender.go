// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// Limits that prevent mail loops.
const (
	floodMails               = 20 // more emails than this from one sender within floodWindow are a flood
	floodWindow              = 10 * time.Minute
	loopBodies               = 3 // this many identical bodies within loopWindow are a loop
	loopWindow               = time.Hour
	senderTTL                = 24 * time.Hour
	maxSenderMails           = 24  // emails remembered per sender
	maxAutomaticMailsPerHour = 200 // automatic emails per hour, across all recipients
)

// sender is the rate-limiting state of an address: its recent emails, and the automatic emails sent
// to it.
type sender struct {
	Email string // lower case
	Mails []sentMail
	Acks  []Time
	Flood uint64 // the ticket that holds the flood
	Last  Time

	StaffMails []Time `since:"8"` // see allowStaffMail
}

type sentMail struct {
	At     Time
	Body   string // IngestMail.BodyHash
	Ticket uint64 `since:"4"` // the ticket that it opened; 0 = none
}

func (rec *sender) table() Table { return "sender" }
func (rec *sender) key() key     { return key("").word(rec.Email) }
func (rec *sender) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(rec.Last)))}}
}

func (s *state) sender(email string) *sender {
	rec := loadOr(s.tx, &sender{Email: lower(email)})
	rec.Last = s.now
	return rec
}

// countMail records an email against its sender's limits. It reports whether the sender is
// flooding, and whether the email passes the loop check.
func (s *state) countMail(x *IngestMail) (flood, noLoop bool) {
	rec := s.sender(x.From)
	rec.Mails = append(rec.Mails, sentMail{At: s.now, Body: x.BodyHash})
	if n := len(rec.Mails); n > maxSenderMails {
		rec.Mails = slices.Clone(rec.Mails[n-maxSenderMails:])
	}

	recent, same := 0, 0
	for _, m := range rec.Mails {
		if s.now.Sub(m.At) < floodWindow {
			recent++
		}
		if x.BodyHash != "" && m.Body == x.BodyHash && s.now.Sub(m.At) < loopWindow {
			same++
		}
	}

	put(s, rec)
	return recent > floodMails, same < loopBodies
}

// recordSenderTicket records which ticket a sender's newest mail has opened.
func (s *state) recordSenderTicket(x *IngestMail, t *Ticket) {
	if rec := s.sender(x.From); len(rec.Mails) > 0 {
		rec.Mails[len(rec.Mails)-1].Ticket = t.Number
		put(s, rec)
	}
}

// floodTicket returns the ticket that collects the flood of a sender while it lasts.
func (s *state) floodTicket(email string) *Ticket { return s.ticketForMail(s.sender(email).Flood) }

func (s *state) setFloodTicket(email string, number uint64) {
	rec := s.sender(email)
	rec.Flood = number
	put(s, rec)
}

// allowAutomaticMail reports whether an address may get another automatic mail, and counts it.
func (s *state) allowAutomaticMail(email string, hourly, daily int) bool {
	rec := s.sender(email)
	rec.Acks = slices.DeleteFunc(slices.Clone(rec.Acks), func(at Time) bool { return s.now.Sub(at) >= senderTTL })
	if rec.atLimit(s.now, hourly, daily) || !s.takeAutomaticMailBudget() {
		return false
	}

	rec.Acks = append(rec.Acks, s.now)
	put(s, rec)
	return true
}

// atLimit reports whether Acks, which must have no expired times, has reached either limit.
func (rec *sender) atLimit(now Time, hourly, daily int) bool {
	recent := 0
	for _, at := range rec.Acks {
		if now.Sub(at) < time.Hour {
			recent++
		}
	}
	return recent >= hourly || len(rec.Acks) >= daily
}

// refundStaffMail reverses the allowStaffMail call that was made at a time.
func (s *state) refundStaffMail(email string, at Time) {
	rec := s.sender(email)
	if i := slices.Index(rec.StaffMails, at); i >= 0 {
		rec.StaffMails = slices.Delete(slices.Clone(rec.StaffMails), i, i+1)
		put(s, rec)
	}
}

// allowStaffMail is like allowAutomaticMail, for email that staff have written. It counts separately
// and has no desk-wide budget, so that strangers cannot use up its limit.
func (s *state) allowStaffMail(email string, daily int) bool {
	rec := s.sender(email)
	rec.StaffMails = slices.DeleteFunc(slices.Clone(rec.StaffMails), func(at Time) bool { return s.now.Sub(at) >= senderTTL })
	if len(rec.StaffMails) >= daily {
		return false
	}

	rec.StaffMails = append(rec.StaffMails, s.now)
	put(s, rec)
	return true
}

// The keys of the sender records that count automatic mail to all addresses together.
const (
	defaultBudgetKey = "*"
	inboundBudgetKey = "*mail"
)

// automaticMailBudget returns the budget that the current command draws on. Incoming email has its
// own, so that forged senders cannot block verification codes or acknowledgements of web forms.
func (s *state) automaticMailBudget() string {
	if _, byMail := s.env.Command.(*IngestMail); byMail {
		return inboundBudgetKey
	}
	return defaultBudgetKey
}

// AutomaticMailLimited reports whether the latest automatic mail used up an hourly budget, less than
// an hour before now. It requires ManageDesk.
func (r Reader) AutomaticMailLimited(now Time) bool {
	return slices.ContainsFunc([]string{defaultBudgetKey, inboundBudgetKey}, func(budget string) bool {
		sent := loadForAdmin(r, &sender{Email: budget}).Acks
		return len(sent) >= maxAutomaticMailsPerHour && now.Sub(sent[len(sent)-1]) < time.Hour
	})
}

// takeAutomaticMailBudget takes one automatic email from the desk-wide hourly budget, and reports whether
// there was any left. Per-address limits don't stop forged senders, who are all different.
func (s *state) takeAutomaticMailBudget() bool {
	_, staffByEmail := s.env.Command.(*IngestStaffMail)
	if staffByEmail || s.staffActor() != "" { // what staff send is not limited
		return true
	}

	rec := s.sender(s.automaticMailBudget())
	rec.Acks = slices.DeleteFunc(slices.Clone(rec.Acks), func(at Time) bool { return s.now.Sub(at) >= time.Hour })
	if len(rec.Acks) >= maxAutomaticMailsPerHour {
		return false
	}

	rec.Acks = append(rec.Acks, s.now)
	put(s, rec)
	return true
}
