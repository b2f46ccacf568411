// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// withStatusAfterReply adds whether a ticket now counts as answered, and how to choose the opposite.
func (cc *commandContext) withStatusAfterReply(answer Answer, number uint64) Answer {
	ticket, _ := cc.ticket(number)
	if ticket == nil || ticket.Parent != 0 {
		return answer
	}

	answer.Text += " " + get(cc, func(r desk.Reader) string { return wording.StatusAfterReply(r, ticket) })
	switch ticket.List() {
	case desk.TicketPending, desk.TicketClosed:
		answer.Next = append(answer.Next, cc.step("Keep the ticket open", "reopen", number))
	case desk.TicketNew, desk.TicketOpen:
		answer.Next = append(answer.Next, cc.step("Mark the ticket as answered", "set", number).withArgs("status=pending"))
	}
	return answer
}

// answerCheckHint tells staff how to respond in a ticket that asks whether it was answered.
const answerCheckHint = "If this was answered: !close. To keep it open: !reopen."
