// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

// answerable checks that staff can reply to every waiting patron who has an address.
type answerable struct {
	noHooks
	s *simulation
}

// answerableInterval is the number of steps between checks, which cost a command for each patron.
const answerableInterval = 40

func (p *answerable) check(at phase) {
	s := p.s
	if at != queuesDrained && s.step%answerableInterval != 0 {
		return
	}

	for _, d := range s.model.owed() {
		address := s.model.addressOf(d)
		if d.kind != ticketQuestion || address == "" {
			continue
		}

		reply := &desk.ReplyTicket{Ticket: d.at.Ticket, Text: "Yes.", State: desk.TicketPending, To: []string{address}}
		if d.from != "" {
			reply.Cc = reply.To // staff may have removed them from the ticket

			if t := s.thread(d.at.Ticket); t.Email == "" && !t.HasParticipant(address) {
				continue // staff have removed both addresses, and must enter one first
			}
		}

		s.reached["Answerable"]++
		refusal := s.try(cliActor, reply)
		if refusal != nil && refusal.Field != desk.FieldSMSOptOut && refusal.Field != desk.FieldSMSNumber {
			s.fail("Answerable", "a reply to %s about %s is refused: %v", address, d, refusal)
		}
	}
}
