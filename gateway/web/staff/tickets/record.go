// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"net/url"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// localTimeLayout is the format of a datetime-local input.
const localTimeLayout = "2006-01-02T15:04"

// recordURL returns the URL of Record a question. at keeps the page backdated, and id shows that
// question's receipt. Both may be empty.
func recordURL(department, at, id string) string {
	query := url.Values{"department": {department}}
	if at != "" {
		query.Set("at", at)
	}
	if id != "" {
		query.Set("id", id)
	}
	return "/record?" + query.Encode()
}

// RecordQuestion handles POST /record.
func (p *Pages) RecordQuestion(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	d, err := session.Read(p.Service, r, who, desk.Reader.Department, r.PostFormValue("department"))
	if err != nil {
		return p.notRecorded(w, r, "/record", err)
	}

	channel, tag, _ := strings.Cut(r.PostFormValue("question"), ":")
	cmd := &desk.RecordQuestion{
		Department: d.ID,
		Channel:    desk.Channel(channel),
		Tag:        tag,
		Location:   form.Field(r, "location"),
	}

	at := form.Field(r, "at")
	if at != "" {
		asked, err := time.ParseInLocation(localTimeLayout, at, rota.Zone(d))
		if err != nil {
			return p.RedirectWithError(w, r, recordURL(d.ID, "", ""), "Not saved: enter both a date and a time.")
		}
		cmd.At = max(desk.TimeOf(asked), 1) // 0 would mean now
	}

	result, err := p.Submit(r, who, cmd)
	if err != nil {
		return p.notRecorded(w, r, recordURL(d.ID, at, ""), err)
	}
	return session.Redirect(w, r, recordURL(d.ID, at, result.Value))
}

// notRecorded redirects to page with the reason for a refusal. It returns other errors.
func (p *Pages) notRecorded(w http.ResponseWriter, r *http.Request, page string, err error) error {
	if refusal := session.Refusal(err, desk.Invalid, desk.NotFound, desk.Conflict); refusal != nil {
		return p.RedirectWithError(w, r, page, "Not saved: "+wording.Refusal(refusal, nil)+".")
	}
	return err
}

// SetRecordDetails handles POST /record/{question}. With do=ticket, it goes on to the Create ticket
// form, and the note is stored only in the ticket.
func (p *Pages) SetRecordDetails(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	q, err := session.Read(p.Service, r, who, desk.Reader.RecordedQuestion, r.PathValue("question"))
	if err != nil {
		return p.notRecorded(w, r, "/record", err)
	}

	at := form.Field(r, "at")
	spent, ok := form.Number(r.PostFormValue("spent"), uint64(desk.TimeSpentLong))
	if !ok {
		return p.RedirectWithError(w, r, recordURL(q.Department, at, q.ID), "Not saved: choose the time spent from the list.")
	}

	details := desk.QuestionDetails{
		Fields:       postedFields(r),
		Spent:        desk.TimeSpent(spent),
		Consultation: r.PostFormValue("consultation") != "",
	}

	view, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) questionTextView {
		return readQuestionText(rd, q, p.Config.Now())
	})
	if err != nil {
		return err
	}

	note := form.Field(r, "note")
	forTicket := r.PostFormValue("do") == "ticket" && who.Operator()

	// An untouched box must not restore text that has since been changed or erased.
	edited := r.PostForm.Has("note") && note != view.Text && form.Fingerprint(note) != r.PostFormValue("seen")
	cmd := &desk.SetQuestionDetails{ID: q.ID, QuestionDetails: details}
	if edited && !forTicket && (view.StoresText || note == "") {
		cmd.SetText = true
		cmd.Text = note
	}

	result, err := p.Submit(r, who, cmd)
	if err != nil {
		return p.notRecorded(w, r, recordURL(q.Department, at, q.ID), err)
	}
	if forTicket {
		return p.showNewTicket(w, r, who, ticketops.NewTicket{Department: q.Department, Text: note, Question: q.ID}, nil)
	}

	message := "Details saved."
	if edited && !cmd.SetText {
		message += " The note was not saved: " + view.whyNot + "."
	}
	if result.CardMasked {
		message += " A number that looked like a payment card was removed."
	}
	return p.RedirectWithSuccess(w, r, recordURL(q.Department, at, ""), message)
}

// UndoRecord handles POST /record/{question}/undo.
func (p *Pages) UndoRecord(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	page := "/record"
	q, err := session.Read(p.Service, r, who, desk.Reader.RecordedQuestion, r.PathValue("question"))
	if err == nil {
		page = recordURL(q.Department, form.Field(r, "at"), "")
		_, err = p.Submit(r, who, &desk.DeleteQuestion{ID: q.ID})
	}
	if err != nil {
		return p.notRecorded(w, r, page, err)
	}
	return p.RedirectWithSuccess(w, r, page, "The question is no longer counted.")
}
