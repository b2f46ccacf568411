// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
)

// mergeParam is the query parameter with the target of a merge that the ticket page asks to confirm.
const mergeParam = "merge"

// mergePreview lists the tickets that a merge would join.
type mergePreview struct {
	Into    uint64
	Tickets []*desk.Ticket
}

// readMergePreview returns nil if all the tickets have the same address, or if the target will be
// refused anyway.
func readMergePreview(rd desk.Reader, number, into uint64) *mergePreview {
	t := session.OrNil(rd.Ticket(number))
	target := session.OrNil(rd.Ticket(into))
	if t == nil || target == nil || target.Number == t.Number || target.Spam || target.Phone != t.Phone {
		return nil
	}

	all := slices.Concat(withParts(rd, t), withParts(rd, target))
	differs := func(other *desk.Ticket) bool {
		return !desk.SameAddress(other.Address(), t.Address()) || !desk.SameAddress(other.Identity(), t.Identity())
	}
	if t.Identity() != "" && !slices.ContainsFunc(all, differs) {
		return nil
	}
	return &mergePreview{Into: target.Number, Tickets: all}
}

// Merge handles POST /tickets/{ticket}/merge, which merges the ticket into another. If the form
// asks for a preview, a merge of different patrons has to be confirmed first.
func (p *Pages) Merge(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	into, err := strconv.ParseUint(strings.TrimPrefix(strings.TrimSpace(r.PostFormValue("into")), "#"), 10, 53)
	if err != nil || into == 0 {
		return p.RedirectWithError(w, r, returnURL(r, n), "Not merged: enter the other ticket’s number.")
	}

	if r.PostForm.Has("preview") {
		preview, err := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) *mergePreview {
			return readMergePreview(rd, n, into)
		})
		if err != nil {
			return err
		}
		if preview != nil {
			return session.Redirect(w, r, withParam(returnURL(r, n), mergeParam, fmt.Sprint(into)))
		}
	}

	result, err := p.ops(r, who).Merge(r.Context(), n, into)
	switch {
	case errors.Is(err, ticketops.ErrNoTarget):
		message := fmt.Sprintf("Not merged: there is no ticket %d that you can access.", into)
		return p.RedirectWithError(w, r, returnURL(r, n), message)
	case errors.Is(err, ticketops.ErrSpamTarget):
		message := fmt.Sprintf("Not merged: ticket %d is spam. Is the number right?", into)
		return p.RedirectWithError(w, r, returnURL(r, n), message)
	case err != nil || result.Ticket == nil:
		return p.finish(w, r, n, "Tickets merged.", err)
	}

	return p.RedirectWithSuccess(w, r, withUndo(returnURL(r, result.Ticket.Number), result.Change), sentences("Tickets merged.", result.Notice))
}

// maxMergeOffers limits the tickets offered for merging. Others can be entered by number.
const maxMergeOffers = 8

// readMergeOffers returns the patron's newest other tickets.
func readMergeOffers(rd desk.Reader, t *desk.Ticket) (offers []otherTicket) {
	found := rd.MergeCandidates(t)
	for _, o := range found[:min(len(found), maxMergeOffers)] {
		offers = append(offers, otherTicket{Ticket: o, Status: statusLabels[o.List()]})
	}
	return offers
}

// Unmerge handles POST /tickets/{ticket}/unmerge, which reverses a merge.
func (p *Pages) Unmerge(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	_, err := p.ops(r, who).Unmerge(r.Context(), n)
	return p.finish(w, r, n, "Ticket unmerged.", err)
}
