// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// defaultStatus returns the status of the highlighted Send button for the account me. chosen.State is the
// status of a saved reply, or of a reply that was undone or rejected.
func defaultStatus(rd desk.Reader, t *desk.Ticket, me, text string, chosen desk.ReplyOptions) desk.TicketState {
	if text != "" && rd.DraftStatus(t, text, chosen) == desk.TicketClosed {
		return desk.TicketClosed
	}

	owesAnswer := len(rd.AwaitedForwards(t)) > 0 || t.StaysOpenAfterReply(me) || rd.ContainsHoldingReply(t, text)
	if owesAnswer || chosen.Holding || chosen.State == desk.TicketOpen {
		return desk.TicketOpen
	}
	return desk.TicketPending
}

// hasHoldingReply reports whether a holding reply was inserted into the submitted box.
func hasHoldingReply(r *http.Request) bool { return r.PostFormValue("holding") != "" }

// SendsTo lists the selected recipients, for the label beside the Send buttons.
func (t *ticketData) SendsTo() string {
	return strings.Join(append(t.ticked(), ticketops.SplitAddresses(t.Also)...), ", ")
}

// replyConfirmation names the ticket's actual status, which can be open whichever button was pressed.
func (p *Pages) replyConfirmation(r *http.Request, who *session.Identity, n uint64) string {
	status, _ := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) string { // it is sent even if this fails
		if t := session.OrNil(rd.Ticket(n)); t != nil {
			return wording.StatusAfterReply(rd, t)
		}
		return ""
	})
	return strings.TrimSpace(wording.ReplyQueued(p.replyStalled(r, who, n)) + " " + status)
}
