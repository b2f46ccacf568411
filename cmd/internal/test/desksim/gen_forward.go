// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"time"

	"refdesk/cluster/desk"
)

// teams are the outside recipients of forwards.
var teams = []string{"it@campus.example", "support@vendor.example"}

func (s *simulation) forward() desk.Ticket {
	return pick(s, func(t *desk.Ticket) bool { return t.Parent != 0 })
}

func (s *simulation) forwardTicket() desk.Command { return s.forwardOf(s.ticket()) }

func (s *simulation) forwardOf(ticket uint64) desk.Command {
	forward := &desk.ForwardTicket{
		Ticket:    ticket,
		To:        oneOf(s, teams[:1], teams[:1], teams[1:], teams, []string{s.email()}),
		Subject:   rarely(s, s.subject()),
		UTCOffset: rarely(s, time.Hour),
		Text:      s.text(),
		Formatted: s.chance(10),
		AsDraft:   s.chance(10),
		Resend:    rarely(s, s.id()),
	}
	if s.chance(10) {
		forward.Files = s.newUpload()
	}

	percent := oneOf(s, 0, 50, 100, 100)
	for _, item := range s.reader().ForwardItems(s.thread(forward.Ticket)) {
		if s.chance(percent) {
			forward.Include = append(forward.Include, item.ID)
		}
	}
	return forward
}

// sendForwardForm sends a Forward form that was saved as a draft.
func (s *simulation) sendForwardForm() desk.Command {
	d := pick(s, func(d *desk.Draft) bool { return d.Forward.Text != "" })
	s.account = d.Account

	form := d.Forward
	return &desk.ForwardTicket{Ticket: d.Ticket, To: []string{form.To}, Text: form.Text, Files: form.Files, Draft: form.Version}
}

func (s *simulation) forwardGenerators() []generator {
	return []generator{
		{4, byStaff, s.forwardTicket},
		{1, byStaff, func() desk.Command { return &desk.AbandonForward{Ticket: s.forward().Number} }},
		{3, byNode, func() desk.Command { return s.participantMail(s.forward()) }},
		{1, byStaff, func() desk.Command {
			return &desk.ReplyTicket{Ticket: s.forward().Number, Text: s.text(), State: desk.TicketPending}
		}},
	}
}
