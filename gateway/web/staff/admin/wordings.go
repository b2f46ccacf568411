// SPDX-License-Identifier: Apache-2.0

package admin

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

// Limits of the lists of questions, and the number of searches without a result that are compared with an FAQ.
const (
	wordingsShown  = 10
	missesCompared = 100
	likelyFAQs     = 3 // offered for a search without a result
)

// wordingRow is a question that may be another wording of an FAQ's.
type wordingRow struct {
	desk.WordingSource
	ID     string // distinguishes its fields from those of other rows
	Key    string // makes it harmless to send its form twice
	Back   string // the page that it is on
	Text   string // as it would be added
	FAQ    string // question of the FAQ that answered it, unless this is that FAQ's page
	Ticket bool   // Number is a ticket's
	Count  uint64 // how often it was searched for
	When   session.Moment
	FAQs   []form.Choice // the FAQs that it may belong to; none on an FAQ's page
	Full   bool          // the FAQ can't have more wordings
}

// wordingsData is a list of such questions.
type wordingsData struct {
	Rows []wordingRow
	Full bool
	Next string // URL of older ones
	Undo *undoRow
}

// undoRow is the question that the reader has just added or dismissed.
type undoRow struct {
	desk.WordingSource
	Back, Key, Text, To string
	Added               bool
}

func newRow(source desk.WordingSource, back, text string) wordingRow {
	id := strconv.FormatUint(source.Number, 10)
	if source.Number == 0 {
		id = form.Fingerprint(source.Query)
	}
	return wordingRow{WordingSource: source, ID: id, Key: rand.Text(), Back: back, Text: text}
}

// readProposed lists the questions that staff answered with an FAQ, or with any FAQ if slug is "".
func (p *Pages) readProposed(rd desk.Reader, r *http.Request, slug, back string) (data wordingsData) {
	f := desk.WordingFilter{Slug: slug, Limit: wordingsShown + 1}
	if at, number, ok := strings.Cut(r.URL.Query().Get("before"), "-"); ok {
		t, err1 := strconv.ParseInt(at, 10, 64)
		n, err2 := strconv.ParseUint(number, 10, 53)
		if err1 == nil && err2 == nil {
			f.Before = &desk.Wording{At: desk.Time(t), Number: n}
		}
	}
	found := rd.ProposedWordings(f)
	if len(found) > wordingsShown {
		found = found[:wordingsShown]
		last := found[wordingsShown-1]
		data.Next = fmt.Sprintf("%s?before=%d-%d#wordings", back, last.At, last.Number)
	}
	for _, w := range found {
		x := newRow(w.Source(), back, w.Question)
		x.Ticket, x.When = w.Ticket, p.Moment(w.At)
		if q, err := rd.FAQ(w.Slug); slug == "" && err == nil {
			x.FAQ = q.Question
		}
		data.Rows = append(data.Rows, x)
	}
	if r.URL.Query().Get("undo") != "" {
		data.Undo = readUndo(rd, back)
	}
	return data
}

// readWordings lists the questions that may belong to one FAQ.
func (p *Pages) readWordings(rd desk.Reader, r *http.Request, q *desk.FAQ) wordingsData {
	back := "/faqs/" + q.Slug
	data := p.readProposed(rd, r, q.Slug, back)
	if data.Next == "" && q.State == desk.FAQPublished {
		p.readSearches(rd, q.Slug, back, &data)
	}
	data.Full = len(q.Also) >= desk.MaxWordings
	for i := range data.Rows {
		data.Rows[i].Full = data.Full
	}
	return data
}

// readUndo reads what the reader last added or dismissed; nil if there is nothing.
func readUndo(rd desk.Reader, back string) *undoRow {
	w, err := rd.LastWording()
	if err != nil {
		return nil
	}
	x := &undoRow{WordingSource: w.Source(), Back: back, Key: rand.Text(), Text: w.Text, Added: w.State == desk.WordingAdded}
	if q, err := rd.FAQ(w.Slug); err == nil {
		x.To = q.Question
	}
	return x
}

// readSearches adds the searches without a result that fit an FAQ best.
func (p *Pages) readSearches(rd desk.Reader, slug, back string, data *wordingsData) {
	for _, m := range rd.FAQMisses(missesCompared) {
		if len(data.Rows) >= wordingsShown {
			break
		}
		if likely := p.search(rd, m.Query, 1); len(likely) == 0 || likely[0] != slug {
			continue
		}
		if !rd.DismissedFor(slug, m.Query) {
			data.Rows = append(data.Rows, p.searchRow(m, slug, back))
		}
	}
}

func (p *Pages) searchRow(m *desk.FAQMiss, slug, back string) wordingRow {
	x := newRow(desk.WordingSource{Slug: slug, Query: m.Query}, back, desk.RemovePersonalData(m.Query))
	x.Count, x.When = m.Count, p.Moment(m.Last)
	return x
}

// source returns the question that a form is about.
func source(r *http.Request) desk.WordingSource {
	number, err := strconv.ParseUint(r.PostFormValue("number"), 10, 53)
	if err != nil {
		number = 0
	}
	return desk.WordingSource{Slug: r.PostFormValue("slug"), Number: number, Query: r.PostFormValue("query")}
}

// faqsPath returns the path of the page from which a form was sent.
func faqsPath(r *http.Request) string {
	u, err := url.Parse(session.OwnPath(r.PostFormValue("back")))
	if err != nil || u.Path != "/faqs" && !strings.HasPrefix(u.Path, "/faqs/") {
		return "/faqs"
	}
	return u.EscapedPath()
}

// AddWording handles POST /faqs/wordings/add: it adds a question to an FAQ, worded as in the form.
func (p *Pages) AddWording(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	from := source(r)
	_, err := p.Submit(r, who, &desk.AddWording{Source: from, Text: form.Line(r.PostFormValue("text"))})
	switch e := session.Refusal(err, desk.Busy, desk.Invalid); {
	case e == nil:
		return p.wordingDone(w, r, err)
	case e.Code == desk.Busy:
		return p.NotDone(w, r, "/faqs/"+url.PathEscape(from.Slug), "Not added: "+fullText)
	}
	return p.NotDone(w, r, faqsPath(r), "Not added: please write the question, in at most 500 characters.")
}

// What to do about an FAQ with more wordings than are useful.
var (
	fullText        = fmt.Sprintf("this FAQ has %d other wordings already. Remove one that hardly differs from another, save, and then add this one.", desk.MaxWordings)
	tooManyWordings = fmt.Sprintf("An FAQ can have %d other wordings. Keep those that differ most from one another.", desk.MaxWordings)
)

// DismissWording handles POST /faqs/wordings/dismiss: a question doesn't belong to an FAQ, or needs none.
func (p *Pages) DismissWording(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	from := source(r)
	if r.URL.Query().Get("all") != "" {
		from.Slug = ""
	}
	_, err := p.Submit(r, who, &desk.DismissWording{Source: from})
	return p.wordingDone(w, r, err)
}

// wordingDone redirects to the list, which offers to undo the change.
func (p *Pages) wordingDone(w http.ResponseWriter, r *http.Request, err error) error {
	if session.Refusal(err, desk.NotFound) != nil {
		return p.NotDone(w, r, faqsPath(r), "That question is off the list already: a colleague was first, or the chat was erased.")
	}
	if err != nil {
		return err
	}
	return session.Redirect(w, r, faqsPath(r)+"?undo=1#wordings")
}

// RestoreWording handles POST /faqs/wordings/restore: it puts a question that was added or dismissed back on the list.
func (p *Pages) RestoreWording(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	_, err := p.Submit(r, who, &desk.RestoreWording{Source: source(r)})
	return p.removed(w, r, faqsPath(r), "Undone: the question is on the list again.", err)
}
