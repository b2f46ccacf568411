// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// resentParam is the query parameter and form field that lists the replies that accepting an address
// has resent, as entry numbers separated by spaces.
const resentParam = "resent"

// proposalView is an address that was given in a ticket's chat, and awaits a decision.
type proposalView struct {
	desk.AddressProposal
	Resends []entryView
}

func (p *Pages) readProposals(rd desk.Reader, t *ticketData) error {
	for _, proposal := range rd.AddressProposals(t.Ticket) {
		view := proposalView{AddressProposal: proposal}
		for _, e := range proposal.Replies {
			x := p.entryView(rd, t, e)
			if err := p.addTranscriptAndFiles(rd, &x); err != nil {
				return err
			}
			view.Resends = append(view.Resends, x)
		}
		t.Proposals = append(t.Proposals, view)
	}
	return nil
}

// entryNumbers parses a value of resentParam, skipping anything invalid.
func entryNumbers(list string) (numbers []uint64) {
	for word := range strings.FieldsSeq(list) {
		if n, err := strconv.ParseUint(word, 10, 53); err == nil {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

// acceptAddress applies a proposal, provided that its address and replies are those that the form showed.
func (p *Pages) acceptAddress(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	shown := strings.Join(r.PostForm["resend"], " ")
	replies := entryNumbers(shown)
	result, err := p.ops(r, who).AcceptAddress(r.Context(), n, r.PostFormValue("accept"), replies)
	if e := session.Refusal(err, desk.Conflict); e != nil && e.Field == desk.FieldProposal {
		return p.RedirectWithError(w, r, returnURL(r, n), "Nothing was changed: the proposed address or the replies are no longer those that you saw.")
	}

	text := withCancelledMail("Address changed.", result)
	if err != nil || len(replies) == 0 {
		return p.finish(w, r, n, text, err)
	}

	text += " Resending " + wording.CountPlain(len(replies), "email") + "."
	return p.RedirectWithSuccess(w, r, withParam(returnURL(r, n), resentParam, shown), text)
}

// withCancelledMail extends the confirmation of an address change, if that cancelled an unsent reply.
func withCancelledMail(text string, result desk.Result) string {
	switch result.Value {
	case desk.ResultMailCancelled:
		return text + " " + wording.MailCancelled
	case desk.ResultCcCancelled:
		return text + " Unsent copies to the removed Cc recipients were cancelled."
	}
	return text
}

// undoResendForm returns one Undo form for all the replies that were just resent in a ticket, or nil.
func undoResendForm(r *http.Request, ticket uint64) *session.Undo {
	list := r.URL.Query().Get(resentParam)
	replies := entryNumbers(list)
	if len(replies) == 0 {
		return nil
	}

	undo := undoEntryForm(ticket, replies[len(replies)-1])
	undo.Fields = map[string]string{resentParam: list}
	return undo
}

// undoResend cancels as many of the resent replies as it can. The address stays changed.
func (p *Pages) undoResend(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	ops := p.ops(r, who)
	missed := 0
	for _, entry := range entryNumbers(r.PostFormValue(resentParam)) {
		_, err := ops.UnsendStep(r.Context(), fmt.Sprint(entry), n, entry)
		if session.Refusal(err, desk.Ended, desk.Conflict) != nil {
			missed++
		} else if err != nil {
			return p.finish(w, r, n, "", err)
		}
	}

	const kept = " The ticket keeps the new address. If that is wrong, edit the patron."
	if missed > 0 {
		return p.RedirectWithError(w, r, returnURL(r, n), wording.CountPlain(missed, "email")+" could no longer be cancelled."+kept)
	}
	return p.RedirectWithSuccess(w, r, returnURL(r, n), "Sending cancelled."+kept)
}
