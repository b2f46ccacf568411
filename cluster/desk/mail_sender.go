// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// The limits that keep automatic mail from looping.
const (
	floodMails  = 20 // more mails of one sender within floodTime are a flood
	floodTime   = 10 * time.Minute
	sameBodies  = 3 // this many equal ones within sameTime are a loop
	sameTime    = time.Hour
	senderLife  = 24 * time.Hour
	senderMails = 24  // how many of a sender's mails are remembered
	deskAcks    = 200 // automatic mails that all addresses together get in an hour
)

// sender records what an address sent recently, and which automatic mail it got.
type sender struct {
	Email string // lower case
	Mails []sentMail
	Acks  []Time
	Flood uint64 // the ticket that holds the flood
	Last  Time
}

type sentMail struct {
	At     Time
	Body   string
	Ticket uint64 `since:"4"` // that it opened; 0 = none
}

func (f *sender) table() Table     { return "sender" }
func (f *sender) key() key         { return key("").word(f.Email) }
func (f *sender) entries() []Entry { return []Entry{{byTime, string(key("").num(uint64(f.Last)))}} }

func (s *state) sender(email string) *sender {
	f := loadOr(s.tx, &sender{Email: lower(email)})
	f.Last = s.now
	return f
}

// countMail counts a mail from its sender. It returns flood if there are too many, and calm unless it looks like a loop.
func (s *state) countMail(x *IngestMail) (flood, calm bool) {
	f := s.sender(x.From)
	f.Mails = append(f.Mails, sentMail{At: s.now, Body: x.BodyHash})
	if n := len(f.Mails); n > senderMails {
		f.Mails = slices.Clone(f.Mails[n-senderMails:])
	}
	lately, same := 0, 0
	for _, m := range f.Mails {
		if s.now.Sub(m.At) < floodTime {
			lately++
		}
		if x.BodyHash != "" && m.Body == x.BodyHash && s.now.Sub(m.At) < sameTime {
			same++
		}
	}
	put(s, f)
	return lately > floodMails, same < sameBodies
}

// noteQuestion records which ticket a sender's newest mail has opened.
func (s *state) noteQuestion(x *IngestMail, t *Ticket) {
	if f := s.sender(x.From); s.meta.Level >= level4 && len(f.Mails) > 0 {
		f.Mails[len(f.Mails)-1].Ticket = t.Number
		put(s, f)
	}
}

// floodTicket returns the ticket that collects the flood of a sender while it lasts.
func (s *state) floodTicket(email string) *Ticket { return s.ticketForMail(s.sender(email).Flood) }

func (s *state) setFloodTicket(email string, number uint64) {
	f := s.sender(email)
	f.Flood = number
	put(s, f)
}

// allowAutomaticMail reports whether an address may get another automatic mail, and counts it.
func (s *state) allowAutomaticMail(email string, hourly, daily int) bool {
	f := s.sender(email)
	f.Acks = slices.DeleteFunc(slices.Clone(f.Acks), func(at Time) bool { return s.now.Sub(at) >= senderLife })
	lately := 0
	for _, at := range f.Acks {
		if s.now.Sub(at) < time.Hour {
			lately++
		}
	}
	if lately >= hourly || len(f.Acks) >= daily || !s.allowOneMore() {
		return false
	}
	f.Acks = append(f.Acks, s.now)
	put(s, f)
	return true
}

// The keys of the sender records that count automatic mail to all addresses together.
const (
	everybody      = "*"
	allMailSenders = "*mail"
)

// automaticMailBudget returns the budget that the current command draws on. Incoming email has its
// own, so that forged senders cannot block verification codes or acknowledgements of web forms.
func (s *state) automaticMailBudget() string {
	if _, byMail := s.env.Command.(*IngestMail); byMail && s.has(featureMailAckBudget) {
		return allMailSenders
	}
	return everybody
}

// AutomaticMailLimited reports whether the latest automatic mail used up an hourly budget, less than
// an hour before now. It requires ManageDesk.
func (r Reader) AutomaticMailLimited(now Time) bool {
	return slices.ContainsFunc([]string{everybody, allMailSenders}, func(budget string) bool {
		sent := forAdmins(r, &sender{Email: budget}).Acks
		return len(sent) >= deskAcks && now.Sub(sent[len(sent)-1]) < time.Hour
	})
}

// allowOneMore reports whether the desk may send another automatic mail in this hour, to anybody, and counts it: forged senders are all
// different.
func (s *state) allowOneMore() bool {
	if s.meta.Level < level3 {
		return true
	}
	f := s.sender(s.automaticMailBudget())
	f.Acks = slices.DeleteFunc(slices.Clone(f.Acks), func(at Time) bool { return s.now.Sub(at) >= time.Hour })
	if len(f.Acks) >= deskAcks {
		return false
	}
	f.Acks = append(f.Acks, s.now)
	put(s, f)
	return true
}
