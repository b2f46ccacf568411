// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"

	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
)

// MarkSpam handles POST /tickets/{ticket}/spam. The form field "not" removes the spam flag.
func (p *Pages) MarkSpam(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	spam := r.PostFormValue("not") == ""
	message := "Ticket restored, including any messages received since."
	if spam {
		message = "Ticket marked as spam."
	}

	result, err := p.ops(r, who).Apply(r.Context(), n, ticketops.SetSpam(spam, seenSeq(r)))
	return p.finish(w, r, n, sentences(message, result.Notice), err)
}

// MarkManySpam handles POST /tickets/spam, the bulk version of MarkSpam.
func (p *Pages) MarkManySpam(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	spam := r.PostFormValue("not") == ""
	return p.editMany(w, r, who, ticketops.SetSpam(spam, seenSeq(r)), "a new message has arrived")
}
