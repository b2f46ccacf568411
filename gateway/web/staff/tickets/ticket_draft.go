// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"encoding/json"
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/richtext"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// draftResponse is the JSON response to a draft autosave.
type draftResponse struct {
	Version uint64 `json:"version"`
	Text    string `json:"text"`
	Note    string `json:"note"`
	Newer   bool   `json:"newer"` // conflict: this is a newer draft from another page or device

	DefaultStatus desk.TicketState `json:"defaultStatus,omitempty"` // see defaultStatus

	// The files of a newer draft.
	Files     []uploadView `json:"files,omitempty"`
	NoteFiles []uploadView `json:"noteFiles,omitempty"`
}

// wrongAuthorMessage is shown if a form is submitted after a different user has signed in to the
// same browser.
const wrongAuthorMessage = "Not sent: another user wrote this before you signed in. It is still in their drafts."

// isFormAuthor reports whether the submitted form was rendered for the current user.
func isFormAuthor(r *http.Request, who *session.Identity) bool {
	by := r.PostFormValue("by")
	return by == "" || by == who.Account
}

// wrongAuthorProblem is the response to an autosave after a different user has signed in.
func wrongAuthorProblem() error {
	return web.NewProblem(http.StatusForbidden, web.CodeForbidden, "Another user has signed in to this browser.")
}

// readDraft returns the user's draft in a ticket, or an empty one.
func readDraft(rd desk.Reader, n uint64) *desk.Draft {
	return cmp.Or(session.OrNil(rd.Draft(n)), &desk.Draft{})
}

// SaveDraft handles POST /tickets/{ticket}/kept, which autosaves the user's draft. On a version
// conflict it responds with the stored draft.
func (p *Pages) SaveDraft(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if !isFormAuthor(r, who) {
		return wrongAuthorProblem()
	}

	d := postedReply(r)
	if r.PostForm.Has("only-note") { // the page has no reply box
		stored, err := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) *desk.Draft { return readDraft(rd, n) })
		if err != nil {
			return err
		}
		d = ticketops.Draft{Text: stored.Text(), To: stored.To, Also: stored.Also, Formatted: stored.Formatted, Options: stored.Options}
	}

	d.Ticket = n
	d.Note = form.Text(r.PostFormValue("note"))
	d.NoteFiles = r.PostForm["note-file"]
	d.NoteMissingFile = r.PostForm.Has("note-missing-file")
	d.Page = pageID(r)
	d.Version = draftVersion(r)
	d.Seen = seenSeq(r)

	version, err := p.ops(r, who).SaveDraft(r.Context(), d)
	response := draftResponse{Version: version, Text: d.Text, Note: d.Note}
	if session.Refusal(err, desk.Conflict) != nil {
		response, err = desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) draftResponse {
			stored := readDraft(rd, n)
			return draftResponse{
				Newer:     true,
				Version:   stored.Version,
				Text:      stored.Text(),
				Note:      stored.Note,
				Files:     p.readUploads(rd, stored.Options.Files),
				NoteFiles: p.readUploads(rd, stored.NoteFiles),
			}
		})
	} else if err == nil {
		err = p.Store.View(r.Context(), who.Actor, func(rd desk.Reader) error {
			t, err := rd.Ticket(n)
			if err == nil {
				response.DefaultStatus = defaultStatus(rd, t, who.Account, d.Text, d.Options)
			}
			return err
		})
	}
	if err != nil {
		return err
	}
	return session.WriteJSON(w, response)
}

// postedReply reads the reply box for an autosave. Only what differs from the page's defaults counts as
// the user's choice.
func postedReply(r *http.Request) ticketops.Draft {
	d := ticketops.Draft{Text: form.Text(r.PostFormValue("text")), Also: form.Field(r, "cc"), Formatted: isFormatted(r)}
	d.To, _ = formRecipients(r)
	d.Options.Files = r.PostForm["file"]
	d.Options.MissingFile = hasMissingFile(r)
	d.Options.Holding = hasHoldingReply(r) && d.Text != ""
	d.Options.State = desk.TicketState(r.PostFormValue("state"))
	if r.PostFormValue("closes") != "" && d.Text != "" { // not in "state", which would win over the highlighted button
		d.Options.State = desk.TicketClosed
	}

	defaults := ticketops.SplitAddresses(r.PostFormValue("to-default"))
	d.Options.Chosen = r.PostForm.Has("to-default") && !desk.SameAddresses(d.To, defaults)
	if hasReply := d.Text != "" || len(d.Options.Files) > 0; hasReply && mustChoose(r) {
		d.Options.Chosen = true // otherwise the desk would fill in its defaults
	}

	if quote := formQuote(r); !quote.Omit || r.PostFormValue("quote-default") == "on" {
		d.Options.Quote = quote
	}
	return d
}

// draftVersion returns the draft version that the form is based on, or 0 if there was no draft.
func draftVersion(r *http.Request) uint64 {
	n, _ := form.Number(r.PostFormValue("draft"), 1<<53)
	return n
}

// newEntryRunes limits the preview of a new entry shown next to an unsent reply.
const newEntryRunes = 300

// readNewEntries loads the entries added since the user started the current reply.
func (p *Pages) readNewEntries(rd desk.Reader, t *ticketData) {
	since := t.seen
	if since == 0 && t.Draft.HasReply() {
		since = t.Draft.Seen
	}
	if since == 0 {
		return
	}

	for _, e := range rd.EntriesSince(t.Ticket, since) {
		e.Text = wording.Truncate(richtext.Text(e.Text, e.Formatted), newEntryRunes) // the thread has all of it
		t.News = append(t.News, p.entryView(rd, t, e))
	}
}

// writersView is the initial state of a ticket's typing indicator, which the page's script updates.
type writersView struct {
	Text string
	Now  string // JSON-encoded []writer
}

type writer struct {
	By      string `json:"by"`
	Seconds int    `json:"seconds"`
}

func (p *Pages) readWriters(rd desk.Reader, t *desk.Ticket) writersView {
	found := rd.Typists(t, p.Now())
	if len(found) == 0 {
		return writersView{}
	}

	writers := make([]writer, len(found))
	names := make([]string, len(found))
	for i, x := range found {
		names[i] = session.PublicName(rd, x.Account)
		writers[i] = writer{names[i], int(x.Until.Sub(p.Now())/time.Second) + 1}
	}

	encoded, _ := json.Marshal(writers) // cannot fail for strings and ints
	suffix := " is writing…"
	if len(names) > 1 {
		suffix = " are writing…"
	}
	return writersView{wording.List(names) + suffix, string(encoded)}
}
