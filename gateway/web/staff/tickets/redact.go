// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// redactData is the template data for the redaction page.
type redactData struct {
	form.Mistake
	Ticket uint64
	Back   uint64 // the ticket whose page shows it
	Word   string

	Entry *desk.TicketEntry // the message that the user came from; may be nil
	Items []ticketops.RedactionItem
}

// RedactPage handles GET /tickets/{ticket}/redact. With ?entry=N, it also offers that message and its
// attachments.
func (p *Pages) RedactPage(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	return p.showRedact(w, r, who, n, nil)
}

func (p *Pages) showRedact(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, formErr error) error {
	data := &redactData{Ticket: n, Word: r.PostFormValue("word")}
	entry, _ := strconv.ParseUint(r.FormValue("entry"), 10, 64)

	_, err := p.ops(r, who).Get(r.Context(), n, func(rd desk.Reader, t *desk.Ticket) error {
		data.Back = cmp.Or(t.Parent, t.Number)
		data.Entry = session.OrNil(rd.Entry(n, entry))
		if data.Entry != nil {
			data.Items = ticketops.RedactionItems(rd, data.Entry)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return p.Render(w, r, who, "redact", session.Page{Title: "Redact", Section: "/tickets", Data: data, Err: formErr})
}

// Redact handles POST /tickets/{ticket}/redact.
func (p *Pages) Redact(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	reply, err := p.ops(r, who).Redact(r.Context(), n, r.PostFormValue("word"), r.PostFormValue("item"))
	if problem, ok := errors.AsType[ticketops.RedactionProblem](err); ok {
		return p.showRedact(w, r, who, n, form.Wrong(problem.Error(), "word").Err())
	}
	return p.finish(w, r, cmp.Or(reply.Ticket, n), wording.TicketRedacted(reply), err)
}
