// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"

	"refdesk/cluster/desk"
)

// TicketRedacted confirms a desk.RedactTicket, and says what it could not reach.
func TicketRedacted(reply desk.Reply) string {
	text := fmt.Sprintf("Redacted from ticket %d. Copies in mailboxes and on phones remain.", reply.Ticket)
	if reply.Value == desk.ResultProposalDeleted {
		text += " The FAQ proposed from this ticket was deleted, because it may quote the message."
	}
	return text
}
