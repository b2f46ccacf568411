// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/redaction"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// redactData is the template data for the redaction page.
type redactData struct {
	form.ValidationError
	Ticket uint64
	Back   uint64 // the ticket whose page shows it
	Word   string

	ListQuery string // see forwardsData.ListQuery

	Preview redaction.View // of Word, if the user has yet to confirm it
	Choice  redaction.Choice

	Entry *desk.TicketEntry // the message that the user came from; may be nil
	Items []ticketops.RedactionItem

	Warnings map[string]string // by RedactionItem.ID
}

// RedactPage handles GET /tickets/{ticket}/redact. With ?entry=N, it also offers that message and its
// attachments.
func (p *Pages) RedactPage(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	return p.showRedact(w, r, who, n, nil)
}

func (p *Pages) showRedact(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, formErr error) error {
	data := &redactData{Ticket: n, Word: wordToRedact(r), Warnings: map[string]string{}}
	data.ListQuery = querySuffix(originQuery(r).Encode())
	data.Choice = redaction.ReadChoice(r.PostForm)
	entry, _ := strconv.ParseUint(r.FormValue("entry"), 10, 64)

	_, err := p.ops(r, who).Get(r.Context(), n, func(rd desk.Reader, t *desk.Ticket) error {
		data.Back = cmp.Or(t.Parent, t.Number)
		data.Preview.RedactionPreview = redaction.Preview(rd, n, data.Word)
		data.Entry = session.OrNil(rd.Entry(n, entry))
		if data.Entry != nil {
			data.Items = ticketops.RedactionItems(rd, data.Entry)
		}
		for _, item := range data.Items {
			data.Warnings[item.ID] = ticketops.RedactionWarning(rd, item.ID)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return p.Render(w, r, who, "redact", session.Page{Title: "Redact", Section: "/tickets", Data: data, Err: formErr})
}

// Redact handles POST /tickets/{ticket}/redact. It shows the matches of a word until the user has
// confirmed them.
func (p *Pages) Redact(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	word := wordToRedact(r)
	preview, err := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) *desk.RedactionPreview {
		return redaction.Preview(rd, n, word)
	})
	if err != nil {
		return err
	}

	choice := redaction.ReadChoice(r.PostForm)
	if preview != nil {
		switch problem, ok := choice.Check(preview); {
		case problem != "":
			return p.showRedact(w, r, who, n, form.Invalid(problem, "").Err())
		case !ok:
			return p.showRedact(w, r, who, n, nil)
		}
	}

	result, err := p.ops(r, who).Redact(r.Context(), n, word, r.PostFormValue("item"), choice)
	if problem, ok := errors.AsType[ticketops.RedactionProblem](err); ok {
		return p.showRedact(w, r, who, n, form.Invalid(problem.Error(), "word").Err())
	}

	done := wording.TicketRedacted(result) + choice.DescribeRemaining(preview)
	return p.finish(w, r, cmp.Or(result.Ticket, n), done, err)
}

// wordToRedact returns the submitted word, without the quotes around it.
func wordToRedact(r *http.Request) string { return redaction.Unquote(r.PostFormValue("word")) }

// markChecked clears a message's flag. If the form asks to delete the original email, that comes first,
// so that a failure leaves the message flagged.
func (p *Pages) markChecked(w http.ResponseWriter, r *http.Request, who *session.Identity, entry desk.EntryRef) error {
	ops := p.ops(r, who)
	text := wording.MarkedChecked
	if r.PostFormValue("delete-original") != "" {
		if _, err := ops.DeleteOriginal(r.Context(), entry); err != nil {
			return p.finish(w, r, entry.Ticket, "", err)
		}
		text += " Its original email was deleted."
	}

	_, err := ops.MarkChecked(r.Context(), entry)
	return p.finish(w, r, entry.Ticket, text, err)
}
