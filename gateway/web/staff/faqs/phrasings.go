// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"crypto/rand"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// Limits for suggesting alternative phrasings.
const (
	phrasingsPerPage  = 10
	maxComparedMisses = 100 // failed searches compared with an FAQ
	maxSuggestedFAQs  = 3   // per suggestion
)

// phrasingRow is a patron's question, proposed as an alternative phrasing of an FAQ.
type phrasingRow struct {
	desk.PhrasingSource
	ID     string // makes the row's element IDs unique
	Key    string // idempotency key
	Back   string // path to return to
	Text   string // proposed phrasing
	Ticket bool   // Number refers to a ticket rather than a chat
	Count  uint64 // how often it was searched for
	When   session.DisplayTime
	Full   bool // the FAQ has reached desk.MaxPhrasings
}

// phrasingsData is one page of proposed phrasings.
type phrasingsData struct {
	Rows []phrasingRow
	Full bool
	Next string // URL of the next page
	Undo *phrasingUndo
}

// phrasingUndo is the undo form for the phrasing that the user last added or dismissed.
type phrasingUndo struct {
	desk.PhrasingSource
	Back, Key, Text, To string
	Added               bool
	Draft               string // slug of the draft that it started
}

func newPhrasingRow(source desk.PhrasingSource, back, text string) phrasingRow {
	id := strconv.FormatUint(source.Number, 10)
	if source.Number == 0 {
		id = form.Fingerprint(source.Query)
	}
	return phrasingRow{PhrasingSource: source, ID: id, Key: rand.Text(), Back: back, Text: text}
}

// readProposedPhrasings returns the questions that staff answered with the given FAQ.
func (p *Pages) readProposedPhrasings(rd desk.Reader, r *http.Request, slug, back string) (data phrasingsData) {
	f := desk.PhrasingFilter{Slug: slug, Limit: phrasingsPerPage + 1}
	if at, number, ok := strings.Cut(r.URL.Query().Get("before"), "-"); ok {
		t, err1 := strconv.ParseInt(at, 10, 64)
		n, err2 := strconv.ParseUint(number, 10, 53)
		if err1 == nil && err2 == nil {
			f.Before = &desk.Phrasing{At: desk.Time(t), Number: n}
		}
	}

	found := rd.ProposedPhrasings(f)
	if len(found) > phrasingsPerPage {
		found = found[:phrasingsPerPage]
		last := found[phrasingsPerPage-1]
		data.Next = fmt.Sprintf("%s?before=%d-%d#wordings", back, last.At, last.Number)
	}

	for _, w := range found {
		x := newPhrasingRow(w.Source(), back, w.Question)
		x.Ticket = w.Ticket
		x.When = p.MomentFor(rd, "", w.At)
		data.Rows = append(data.Rows, x)
	}

	if r.URL.Query().Get("undo") != "" {
		data.Undo = readPhrasingUndo(rd, back)
	}
	return data
}

// readPhrasings returns one FAQ's proposed phrasings, from conversations and failed searches.
func (p *Pages) readPhrasings(rd desk.Reader, r *http.Request, q *desk.FAQ) phrasingsData {
	back := "/faqs/" + q.Slug
	data := p.readProposedPhrasings(rd, r, q.Slug, back)
	if data.Next == "" && q.State == desk.FAQPublished {
		p.addMatchingMisses(rd, q.Slug, back, &data)
	}

	data.Full = len(q.Also) >= desk.MaxPhrasings
	for i := range data.Rows {
		data.Rows[i].Full = data.Full
	}
	return data
}

// readPhrasingUndo returns the user's last added or dismissed phrasing, or nil.
func readPhrasingUndo(rd desk.Reader, back string) *phrasingUndo {
	w, err := rd.LastPhrasing()
	if err != nil {
		return nil
	}

	x := &phrasingUndo{
		PhrasingSource: w.Source(),
		Back:           back,
		Key:            rand.Text(),
		Text:           w.Text,
		Added:          w.State == desk.PhrasingAdded,
	}

	if q, err := rd.FAQ(w.Target()); err == nil {
		x.To = q.Question
		if w.Draft {
			x.Draft = q.Slug
		}
	}
	return x
}

// addMatchingMisses appends the failed searches whose best match is the given FAQ.
func (p *Pages) addMatchingMisses(rd desk.Reader, slug, back string, data *phrasingsData) {
	for _, m := range rd.FAQMisses(maxComparedMisses) {
		if len(data.Rows) >= phrasingsPerPage {
			break
		}
		if likely := p.searchFAQs(rd, m.Query, 1); len(likely) == 0 || likely[0] != slug {
			continue
		}
		if !rd.IsPhrasingDismissed(slug, m.Query) {
			data.Rows = append(data.Rows, p.missRow(rd, m, slug, back))
		}
	}
}

func (p *Pages) missRow(rd desk.Reader, m *desk.FAQMiss, slug, back string) phrasingRow {
	x := newPhrasingRow(desk.PhrasingSource{Slug: slug, Query: m.Query}, back, desk.CleanPhrasing(m.Query))
	x.Count = m.Count
	x.When = p.MomentFor(rd, "", m.Last)
	return x
}

// parsePhrasingSource returns the conversation or search that the form refers to.
func parsePhrasingSource(r *http.Request) desk.PhrasingSource {
	number, err := strconv.ParseUint(r.PostFormValue("number"), 10, 53)
	if err != nil {
		number = 0
	}
	return desk.PhrasingSource{Slug: r.PostFormValue("slug"), Number: number, Query: r.PostFormValue("query")}
}

// faqsPath returns the form's "back" path if it is an FAQ page, and the Suggestions view otherwise.
func faqsPath(r *http.Request) string {
	u, err := url.Parse(session.LocalPath(r.PostFormValue("back")))
	if err != nil || !strings.HasPrefix(u.Path, "/faqs/") {
		return suggestionsPath
	}
	return u.EscapedPath()
}

// AddPhrasing handles POST /faqs/wordings/add, which adds an alternative phrasing to an FAQ.
func (p *Pages) AddPhrasing(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	from := parsePhrasingSource(r)
	err := p.faqOps(r, who).AddPhrasing(r.Context(), from, from.Slug, form.Field(r, "text"), "")
	switch e := session.Refusal(err, desk.Busy, desk.Invalid); {
	case e == nil:
		return p.finishPhrasingChange(w, r, err)
	case e.Code == desk.Busy:
		return p.RedirectWithError(w, r, "/faqs/"+url.PathEscape(from.Slug), "Not added: "+phrasingsFullText)
	}

	return p.RedirectWithError(w, r, faqsPath(r), "Not added: please enter a question of up to 500 characters.")
}

// Error messages for exceeding desk.MaxPhrasings.
var (
	phrasingsFullText    = fmt.Sprintf("this FAQ already has %d alternative phrasings. Remove one and save before adding another.", desk.MaxPhrasings)
	tooManyPhrasingsText = fmt.Sprintf("An FAQ can have up to %d alternative phrasings. Keep the most distinct ones.", desk.MaxPhrasings)
)

// DismissPhrasing handles POST /faqs/wordings/dismiss, which dismisses a proposal for one FAQ or,
// with ?all=, for all of them.
func (p *Pages) DismissPhrasing(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	from := parsePhrasingSource(r)
	if r.URL.Query().Get("all") != "" {
		from.Slug = ""
	}
	err := p.faqOps(r, who).DismissSuggestion(r.Context(), from)
	return p.finishPhrasingChange(w, r, err)
}

const phrasingGoneText = "That question is no longer listed. A colleague handled it, or the chat was erased."

// finishPhrasingChange redirects to the list, which offers to undo the change.
func (p *Pages) finishPhrasingChange(w http.ResponseWriter, r *http.Request, err error) error {
	if session.Refusal(err, desk.NotFound) != nil {
		return p.RedirectWithError(w, r, faqsPath(r), phrasingGoneText)
	}
	if err != nil {
		return err
	}
	return session.Redirect(w, r, faqsPath(r)+"?undo=1#wordings")
}

// RestorePhrasing handles POST /faqs/wordings/restore, which undoes AddPhrasing or DismissPhrasing.
func (p *Pages) RestorePhrasing(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	err := p.faqOps(r, who).RestoreSuggestion(r.Context(), parsePhrasingSource(r))
	return p.FinishDelete(w, r, faqsPath(r), "Undone: the question is on the list again.", err)
}
