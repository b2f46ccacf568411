// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"encoding/json"
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// keptDraft is what somebody has typed in a ticket, as scripts read it.
type keptDraft struct {
	Version uint64 `json:"version"`
	Text    string `json:"text"`
	Note    string `json:"note"`
	Newer   bool   `json:"newer"` // it was changed on another page or device, and isn't what was sent here
}

// notTheirs is said if a page that somebody has left open comes from a browser in which somebody else has signed in since.
const notTheirs = "Not sent: somebody else wrote this before you signed in here. It is still in their drafts."

// writtenBy reports whether a form is from a page that was made for the person who is signed in.
func writtenBy(r *http.Request, who *session.Identity) bool {
	by := r.PostFormValue("by")
	return by == "" || by == who.Account
}

// KeepDraft is POST /tickets/{ticket}/kept: what the person has typed so far. If they have gone on elsewhere, the answer is what stands there.
func (p *Pages) KeepDraft(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if !writtenBy(r, who) {
		return web.NewProblem(http.StatusForbidden, web.CodeForbidden, "Somebody else has signed in here.")
	}
	x := &desk.KeepDraft{
		Ticket: n, Text: form.Text(r.PostFormValue("text")), Note: form.Text(r.PostFormValue("note")), Version: draftVersion(r), Seen: seen(r),
		Also: form.Field(r, "cc"),
	}
	x.To, _ = named(r)
	reply, err := p.Do(r.Context(), who.Actor, desk.Key{}, x)
	kept := keptDraft{Newer: session.Refusal(err, desk.Conflict) != nil}
	switch {
	case kept.Newer:
		d, err := session.Optional(session.Read(p.Service, r, who, desk.Reader.Draft, n))
		if err != nil {
			return err
		}
		if d != nil {
			kept.Version, kept.Text, kept.Note = d.Version, d.Text(), d.Note
		}
	case err != nil:
		return err
	case x.Text+x.Note != "": // else there is no draft
		kept.Version, kept.Text, kept.Note = reply.Seq, x.Text, x.Note
	}
	return session.WriteJSON(w, kept)
}

// draftVersion is the version of the draft that a form was made with; 0 = there was none.
func draftVersion(r *http.Request) uint64 {
	n, _ := form.Number(r.PostFormValue("draft"), 1<<53)
	return n
}

// newsRunes is how much of a new entry stands beside an answer that waits for it.
const newsRunes = 2000

// readNews reads what has come in since somebody began the answer that is in the field.
func (p *Pages) readNews(rd desk.Reader, t *ticketData) {
	since := t.seen
	if since == 0 && t.Draft.Text() != "" {
		since = t.Draft.Seen
	}
	if since == 0 {
		return
	}
	for _, e := range rd.News(t.Ticket, since) {
		e.Text = wording.Cut(e.Text, newsRunes) // the thread has all of it
		t.News = append(t.News, p.entryView(rd, t, e))
	}
}

// writersView says who is writing in a ticket. Scripts go on from there.
type writersView struct {
	Text string
	Now  string // JSON: names, and for how many seconds they count as writing
}

type writer struct {
	By      string `json:"by"`
	Seconds int    `json:"seconds"`
}

func (p *Pages) readWriters(rd desk.Reader, t *desk.Ticket) writersView {
	found := rd.Writers(t, p.Now())
	if len(found) == 0 {
		return writersView{}
	}
	writers, names := make([]writer, len(found)), make([]string, len(found))
	for i, x := range found {
		names[i] = session.PublicName(rd, x.Account)
		writers[i] = writer{names[i], int(x.Until.Sub(p.Now())/time.Second) + 1}
	}
	now, _ := json.Marshal(writers) // texts and numbers can be encoded
	is := " is writing…"
	if len(names) > 1 {
		is = " are writing…"
	}
	return writersView{wording.List(names) + is, string(now)}
}
