// SPDX-License-Identifier: Apache-2.0

package privacy

import (
	"fmt"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// eraseForm identifies what to erase. It is only sent in POST bodies, because URLs may be logged.
type eraseForm struct {
	Number, Email, Name, Card string
	Export                    string // the address in the export form
}

// eraseData is the template data for the erasure form and the list of past erasures.
type eraseData struct {
	form.ValidationError
	Form   eraseForm
	Past   []erasureRow
	Paging session.Paging
}

// confirmEraseData is the template data for the preview and confirmation of an erasure.
type confirmEraseData struct {
	form.ValidationError
	Form    eraseForm
	What    string
	Counts  []string
	Records uint64 // 0 if the data remains only in the Raft log or in uploads
	InLog   bool
	Uploads string
	Kept    []adminops.ErasureKeptItem
	Warning string
	Server  string // domain of the library's own XMPP server, if any

	Mentions *desk.ErasureMentions
	Unshown  string
}

// eraseRequest is a parsed erasure form with the number of matching records.
type eraseRequest struct {
	Form eraseForm
	What adminops.Erasure
	Kept []adminops.ErasureKeptItem
	adminops.ErasurePreview
}

// erasureRow describes an erasure without identifying the patron.
type erasureRow struct {
	*desk.Erasure
	What   string
	Counts []string
	State  string
	Over   bool // every node has finished
	Nodes  []nodeProgress
	Away   bool // a node is down
	Server string

	Mailboxes []mailboxProgress
}

// KeptTexts names the library's own records that still mention the person, or returns "".
func (e erasureRow) KeptTexts() string { return wording.KeptTexts(e.Kept.Texts) }

// nodeProgress is one node's progress in an erasure.
type nodeProgress struct {
	ID, State string
	Well      bool
}

// ErasePage handles GET /erase.
func (p *Pages) ErasePage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showErase(w, r, who, eraseForm{}, nil)
}

func (p *Pages) showErase(
	w http.ResponseWriter, r *http.Request, who *session.Identity, f eraseForm, formErr error,
) error {
	data := eraseData{Form: f}
	page := session.Page{Title: "Erase patron data", Section: "/erase", Data: &data, Err: formErr}
	return p.Show(w, r, who, "erase", page, func(rd desk.Reader) error {
		all := rd.ErasurePage(session.RequestedPage(r))
		data.Paging = session.NewPaging(r, "/erase", all, "Newer", "Older")
		for _, e := range all.Rows {
			data.Past = append(data.Past, p.erasureRow(rd, e))
		}
		return nil
	})
}

// parseEraseRequest parses the form and counts the matching records. A number is tried as a chat,
// then as a ticket.
func (p *Pages) parseEraseRequest(r *http.Request, who *session.Identity) (e eraseRequest, err error) {
	e.Form = eraseForm{
		Number: form.Field(r, "number"),
		Email:  form.Field(r, "email"),
		Name:   form.Field(r, "name"),
		Card:   form.Field(r, "card"),
	}

	n, ok := form.Number(e.Form.Number, math.MaxInt64)
	if !ok || (n == 0 && e.Form.Number != "") {
		return e, form.Invalid("Enter the chat or ticket number using digits only.", "number").Err()
	}

	m := p.FormManager(r, who)
	e.What = adminops.Erasure{Chat: n, Person: desk.Person{Email: e.Form.Email, Name: e.Form.Name, Card: e.Form.Card}}
	e.ErasurePreview, e.Kept, err = m.ReviewErasure(r.Context(), e.What, p.deps.Cluster.LogContains)
	if session.Refusal(err, desk.NotFound) != nil {
		e.What = adminops.Erasure{Ticket: n}
		e.ErasurePreview, e.Kept, err = m.ReviewErasure(r.Context(), e.What, p.deps.Cluster.LogContains)
	}

	switch {
	case session.Refusal(err, desk.NotFound) != nil:
		err = form.Invalid("There is no chat or ticket with that number.", "number").Err()
	case err == nil && e.Empty() && len(e.Kept) == 0:
		err = form.Invalid("No matching data was found. It may already have been erased.", "email").Err()
	}
	return e, err
}

// PreviewErase handles POST /erase: it shows what would be erased, and changes nothing yet.
func (p *Pages) PreviewErase(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	e, err := p.parseEraseRequest(r, who)
	if err != nil {
		return p.showErase(w, r, who, e.Form, err)
	}
	return p.showConfirmErase(w, r, who, e, nil)
}

func (p *Pages) showConfirmErase(
	w http.ResponseWriter, r *http.Request, who *session.Identity, e eraseRequest, formErr error,
) error {
	data := confirmEraseData{
		Form:     e.Form,
		Counts:   formatTally(e.Tally),
		Records:  e.Tally.Records(),
		InLog:    e.InLog,
		Kept:     e.Kept,
		Warning:  e.Warning,
		Mentions: e.Mentions,
		Unshown:  e.UnshownMentions(),
		Uploads:  adminops.DescribeErasedUploads(e.Uploads),
		Server:   p.deps.StaffDomain,
	}

	switch {
	case e.What.Chat != 0:
		data.What = "chat " + e.Form.Number
	case e.What.Ticket != 0:
		data.What = "ticket " + e.Form.Number
	default:
		known := slices.DeleteFunc([]string{e.Form.Email, e.Form.Name, e.Form.Card}, func(s string) bool {
			return s == ""
		})
		data.What = strings.Join(known, ", ")
	}

	return p.Render(w, r, who, "erasesure", session.Page{
		Title:   "Erase permanently?",
		Section: "/erase",
		Confirm: "password",
		Data:    &data,
		Err:     formErr,
	})
}

// Erase handles POST /erase/now. The user must confirm by typing the record count from the preview
// and by reauthenticating.
func (p *Pages) Erase(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	e, err := p.parseEraseRequest(r, who)
	if err != nil {
		return p.showErase(w, r, who, e.Form, err)
	}

	if n, ok := form.Number(r.PostFormValue("records"), math.MaxInt64); !ok || n != e.Tally.Records() {
		message := fmt.Sprintf("There are %d records now. Please type that number.", e.Tally.Records())
		err = form.Invalid(message, "records").Err()
	} else {
		err = p.VerifyReauth(w, r, who, auth.ChangeOwnCredentials, "password")
	}

	if err != nil {
		return p.showConfirmErase(w, r, who, e, err)
	}

	id, err := p.FormManager(r, who).Erase(r.Context(), e.What)
	if err != nil {
		return p.showErase(w, r, who, e.Form, err)
	}

	return p.RedirectWithSuccess(w, r, fmt.Sprint("/erase/", id), "The erasure has begun.")
}

// ErasurePage handles GET /erase/{id}, which shows an erasure's progress and the copies that it
// cannot delete.
func (p *Pages) ErasurePage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id, err := strconv.ParseUint(r.PathValue("id"), 10, 64)
	if err != nil {
		return &desk.Error{Code: desk.NotFound}
	}

	var row erasureRow
	page := session.Page{Title: fmt.Sprintf("Erasure %d", id), Section: "/erase", Data: &row}
	return p.Show(w, r, who, "erasure", page, func(rd desk.Reader) error {
		e, err := rd.Erasure(id)
		if err == nil {
			row = p.erasureRow(rd, e)
			row.Mailboxes = p.erasedMailboxes(rd, e)
		}
		return err
	})
}

// erasureRow describes an erasure for a page.
func (p *Pages) erasureRow(rd desk.Reader, e *desk.Erasure) erasureRow {
	row := erasureRow{
		Erasure: e,
		What:    "a person",
		Counts:  formatTally(e.Tally),
		State:   "removing records",
		Server:  p.deps.StaffDomain,
	}

	if e.Number != 0 {
		row.What = fmt.Sprintf("%s %d", e.Kind, e.Number)
	}
	if e.Done == 0 {
		return row
	}

	var waiting []string
	for _, s := range e.Progress(rd.Nodes()) {
		n := nodeProgress{ID: s.ID, State: "clearing its disk", Well: s.Done != 0}
		if n.Well {
			n.State = "done " + p.MomentFor(rd, "", s.Done).Text
		} else {
			waiting = append(waiting, s.ID)
			if s.Away != 0 {
				row.Away = true
				n.State = "down since " + p.MomentFor(rd, "", s.Away).Text
			}
		}

		row.Nodes = append(row.Nodes, n)
	}

	row.State = "done"
	row.Over = len(waiting) == 0
	if !row.Over {
		row.State = "waiting for " + strings.Join(waiting, ", ")
	}
	return row
}

// formatTally formats the non-zero counts of an erasure, such as "3 chats".
func formatTally(t desk.ErasureTally) (out []string) {
	for _, c := range []struct {
		n    uint64
		what string
	}{
		{t.Chats, "chat"},
		{t.Messages, "message"},
		{t.Tickets, "ticket"},
		{t.Entries, "entry"},
		{t.Mails, "email"},
		{t.Files, "file"},
		{t.Mentions, "mention"},
		{t.EmailRules, "email rule"},
	} {
		if c.n > 0 {
			out = append(out, wording.CountPlain(int(c.n), c.what))
		}
	}
	return out
}
