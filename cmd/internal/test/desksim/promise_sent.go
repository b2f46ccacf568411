// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"

	"refdesk/cluster/desk"
)

// sent checks that a reply leaves once or is shown as failed, and that nothing leaves after Undo or STOP.
type sent struct {
	noHooks
	s       *simulation
	left    map[desk.EntryRef]int  // how often a reply has left
	repeats map[desk.EntryRef]int  // how often a person has asked for it again
	partly  map[desk.EntryRef]bool // it has reached some of its recipients
	stopped map[string]bool        // by phone

	confirmations map[desk.EntryRef]bool // the texts that may follow a STOP
}

func newSent(s *simulation) promise {
	return &sent{
		s:             s,
		left:          map[desk.EntryRef]int{},
		repeats:       map[desk.EntryRef]int{},
		partly:        map[desk.EntryRef]bool{},
		stopped:       map[string]bool{},
		confirmations: map[desk.EntryRef]bool{},
	}
}

func (p *sent) after(o outcome) {
	p.forgetExpired(o)

	switch x := o.Command.(type) {
	case *desk.MailSent:
		if r := p.s.model.mails[x.ID]; r != nil && r.at.Ticket != 0 {
			p.leave(r.at)
		}
	case *desk.MailDeferred:
		if r := p.s.model.mails[x.ID]; r != nil && len(x.To) > 0 && slices.ContainsFunc(r.to, func(a string) bool { return !hasAddress(x.To, a) }) {
			p.partly[r.at] = true
		}
	case *desk.ClaimSMS:
		if o.reply.Value == string(desk.OutClaimed) {
			p.leaveBySMS(entryRef(x.Ref.Ticket, x.Ref.Entry))
		}
	case *desk.ReportSMS:
		if x.State == desk.OutDeferred { // the gateway did not take it
			p.left[entryRef(x.Ref.Ticket, x.Ref.Entry)]--
		}
	case *desk.ConfirmMailArrived:
		at := entryRef(x.Ticket, x.Entry)
		p.left[at] = max(p.left[at], 1)
	case *desk.IngestSMS:
		p.allowConfirmation(x, o)
		p.receiveKeyword(x)
	case *desk.ResendEntry:
		p.repeats[entryRef(x.Ticket, x.Entry)]++
	case *desk.SetTicketRequester:
		for before, e := range written[desk.TicketEntry](o) { // it may have been retried only for a removed Cc address
			if at := entryRef(e.Ticket, e.N); p.partly[at] && before.Mail != desk.OutSent && e.Mail == desk.OutSent {
				p.leave(at)
			}
		}
		for _, n := range x.Resend {
			p.repeats[entryRef(x.Ticket, n)]++
		}
	case *desk.SetContact:
		p.allowRedirect(o)
	case *desk.OpenTicket:
		if x.Email != "" && o.reply.Value == desk.ResultExists {
			p.allowRedirect(o)
		}
	}
}

// forgetExpired drops the finished replies of a ticket whose text has expired, because new entries reuse
// their numbers.
func (p *sent) forgetExpired(o outcome) {
	for _, c := range o.changes {
		e, ok := c.before.(*desk.TicketEntry)
		if !ok || c.after != nil || !p.s.storedTicket(e.Ticket).Masked() {
			continue
		}

		at := entryRef(e.Ticket, e.N)
		finished := func(r *reply) bool {
			return r.at == at && (p.left[at] > 0 || len(r.missed) > 0 || r.undone || r.direct)
		}
		p.s.model.replies = slices.DeleteFunc(p.s.model.replies, finished)
		delete(p.left, at)
		delete(p.repeats, at)
		delete(p.partly, at)
	}
}

// allowRedirect lets a corrected address get the earlier replies.
func (p *sent) allowRedirect(o outcome) {
	for _, e := range written[desk.TicketEntry](o) {
		p.repeats[entryRef(e.Ticket, e.N)]++
	}
}

// allowConfirmation exempts one text if x opts a patron out of a Kannel number.
func (p *sent) allowConfirmation(x *desk.IngestSMS, o outcome) {
	n, err := p.s.reader().SMSNumber(x.Number)
	if err != nil || n.Settings.Gateway != desk.SMSKannel || x.Text != "STOP" || p.stopped[x.Phone] {
		return
	}

	for _, m := range written[desk.SMSOut](o) {
		if m.ConfirmsOptOut {
			p.confirmations[entryRef(m.Ref.Ticket, m.Ref.Entry)] = true
			return
		}
	}
}

func (p *sent) receiveKeyword(x *desk.IngestSMS) {
	switch x.Text {
	case "STOP":
		p.stopped[x.Phone] = true
	case "START":
		delete(p.stopped, x.Phone)
	}
}

func (p *sent) leaveBySMS(at desk.EntryRef) {
	p.leave(at)
	if p.stopped[p.s.storedTicket(at.Ticket).Phone] && !p.confirmations[at] {
		p.s.fail("Sent", "text %v leaves after STOP", at)
	}
}

func (p *sent) leave(at desk.EntryRef) {
	p.s.reached["Sent"]++
	p.left[at]++

	if p.s.model.replyAt(at).undone {
		p.s.fail("Sent", "reply %v leaves after Undo", at)
	}
	if p.left[at] > 1+p.repeats[at] {
		p.s.fail("Sent", "reply %v leaves %d times", at, p.left[at])
	}
}

func (p *sent) check(at phase) {
	if at != queuesDrained {
		return
	}

	for _, r := range p.s.model.replies {
		e := p.s.storedEntry(r.at)
		switch {
		case r.undone, r.direct, p.s.ticketErased(r.at.Ticket):
		case e.Mail == desk.OutFailed, e.Mail == desk.OutUnconfirmed:
		case e.Mail == desk.OutSent && p.left[r.at] > 0:
		case e.Mail == desk.OutSent && p.partly[r.at] && slices.ContainsFunc(r.to, func(a string) bool { return p.s.model.erasedPeople[a] }):
		case e.N == 0 && (p.left[r.at] > 0 || len(r.missed) > 0): // its text has expired
		case (e.Mail == desk.OutUndone || e.N == 0) && !slices.ContainsFunc(r.to, func(a string) bool { return !p.s.model.erasedPeople[a] }):
		default:
			p.s.fail("Sent", "reply %v has left %d times, and is shown as %q", r.at, p.left[r.at], e.Mail)
		}
	}
}
