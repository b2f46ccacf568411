// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"net/url"

	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
)

// withUndo returns page with the change's token as its "undo" query parameter, if there is anything
// to undo.
func withUndo(page string, change ticketops.Change) string {
	if len(change.Tickets()) == 0 {
		return page
	}

	return withParam(page, "undo", change.String())
}

// withParam returns page with a query parameter set.
func withParam(page, name, value string) string {
	link, _ := url.Parse(page) // built or validated by this package
	q := link.Query()
	q.Set(name, value)
	link.RawQuery = q.Encode()
	return link.String()
}

// undoForm returns the Undo form for the action in the request URL, or nil. It has one extra hidden
// field: "back" (the URL) on a list, or "values" (the fingerprint) on a ticket page.
func undoForm(r *http.Request, field, value string) *session.Undo {
	change := r.URL.Query().Get("undo")
	if len(ticketops.ParseChange(change).Tickets()) == 0 {
		return nil
	}

	fields := map[string]string{"undo": change, field: value}
	return &session.Undo{Path: "/tickets/restore", Fields: fields}
}

// Restore handles POST /tickets/restore, which undoes the change given in the form.
func (p *Pages) Restore(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	change := ticketops.ParseChange(r.PostFormValue("undo"))
	result, err := p.ops(r, who).Undo(r.Context(), change)
	if err != nil {
		return err
	}

	numbers := change.Tickets()
	fromTicketPage := r.PostFormValue("values") != "" && len(numbers) == 1
	switch {
	case !fromTicketPage:
		return p.finishBulk(w, r, listURL(r), result.Done, len(result.Refused), "ticket", "restored", "changed again in the meantime")
	case result.Done == 0:
		return p.RedirectWithError(w, r, returnURL(r, numbers[0]), "That can’t be undone any more: the ticket has changed.")
	}
	return p.RedirectWithSuccess(w, r, returnURL(r, numbers[0]), "Change undone.")
}
