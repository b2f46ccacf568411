// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"html/template"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/faqfile"
	"refdesk/gateway/manage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

type faqsData struct {
	Query    string
	Show     string // "", "draft", "unhelpful"
	FAQs     []*desk.FAQ
	Paging   session.Paging
	Misses   []*desk.FAQMiss // searches without a result
	Search   []wordingRow    // the same for people who write FAQs
	Searches session.Paging
	Whose    func(library string) string // the name of a library; nil on a desk that has none
	wordingsData
}

type faqForm struct {
	Slug, Question, Answer, Also, Topics, Language string
	Library                                        string
	Published                                      bool
	Updated                                        string // version that the form started from, so that later changes aren't overwritten
}

type faqData struct {
	form.Mistake
	*desk.FAQ // as stored; nil for a new one
	Form      faqForm
	Preview   bool
	Rendered  template.HTML // the answer as patrons read it, sanitised
	MayWrite  bool
	Pictures  bool // can be added to the answer
	Author    string
	Public    string        // where patrons read it, "" while it is a draft
	Libraries []form.Choice // for whose patrons it can be; none on a desk without libraries
	Whose     string        // patrons find it; "" on such a desk
	wordingsData
}

// missesShown limits the searches without a result on a page.
const missesShown = 20

// FaqsPage handles GET /faqs.
func (p *Pages) FaqsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	q := r.URL.Query()
	data := faqsData{Query: form.Line(q.Get("q")), Show: q.Get("show")}
	return p.Show(w, r, who, "faqs", session.Page{Title: "FAQs", Section: "/faqs", Data: &data}, func(rd desk.Reader) error {
		words := strings.ToLower(data.Query)
		libraries := rd.FAQLibraries(0)
		if all := rd.Libraries(); len(all) > 0 {
			data.Whose = libraryNames(all)
		}
		found := rd.FAQPage(func(x *desk.FAQ) bool {
			return (x.For(libraries) || who.Admin()) && faqFits(x, words, data.Show)
		}, session.PartOf(r))
		data.FAQs, data.Paging = found.Rows, session.NewPaging(r, "/faqs", found, "Previous", "Next")
		misses := rd.FAQMisses(0)
		misses, data.Searches = session.Cut(r, "/faqs", "searches", misses, missesShown)
		if !who.Lead() {
			data.Misses = misses
			return nil
		}
		for _, m := range misses { // who writes FAQs is offered those that a search may belong to
			x := p.searchRow(m, "", "/faqs")
			x.FAQs = p.likely(rd, m.Query)
			data.Search = append(data.Search, x)
		}
		data.wordingsData = p.readProposed(rd, r, "", "/faqs")
		return nil
	})
}

// likely lists the FAQs that a question may belong to, the likeliest first.
func (p *Pages) likely(rd desk.Reader, question string) (out []form.Choice) {
	for _, slug := range p.search(rd, question, likelyFAQs) {
		if q, err := rd.FAQ(slug); err == nil && rd.WritesFAQs(q.Library) {
			out = append(out, form.NewChoice(slug, q.Question, false))
		}
	}
	return out
}

// search lists the FAQs that a question may belong to, among those that concern the reader.
func (p *Pages) search(rd desk.Reader, question string, limit int) []string {
	slugs, _ := p.deps.FAQSearch.Likely(question, rd.FAQLibraries(0), limit)
	return slugs
}

// faqFits filters the list: an FAQ has to contain all words.
func faqFits(q *desk.FAQ, words, show string) bool {
	if show == "draft" && q.State != desk.FAQDraft || show == "unhelpful" && q.Down <= q.Up {
		return false
	}
	text := strings.ToLower(strings.Join(slices.Concat([]string{q.Slug, q.Question, q.Answer}, q.Also, q.Topics), "\n"))
	return !slices.ContainsFunc(strings.Fields(words), func(w string) bool { return !strings.Contains(text, w) })
}

// FaqPage handles GET /faqs/{slug}: the answer as patrons read it, and for leads the form.
func (p *Pages) FaqPage(w http.ResponseWriter, r *http.Request, who *session.Identity, q *desk.FAQ) error {
	return p.showFAQ(w, r, who, faqData{FAQ: q, Form: formOf(q)}, nil)
}

// FAQ reads the FAQ in a page's path.
func (p *Pages) FAQ(r *http.Request, who *session.Identity) (*desk.FAQ, error) {
	return p.faq(r, who, r.PathValue("slug"))
}

func (p *Pages) faq(r *http.Request, who *session.Identity, slug string) (*desk.FAQ, error) {
	return session.Read(p.Service, r, who, desk.Reader.FAQ, slug)
}

func formOf(q *desk.FAQ) faqForm {
	return faqForm{
		Slug: q.Slug, Question: q.Question, Answer: q.Answer, Also: strings.Join(q.Also, "\n"), Topics: strings.Join(q.Topics, "\n"),
		Language: q.Language, Library: q.Library, Published: q.State == desk.FAQPublished, Updated: strconv.FormatInt(int64(q.Updated), 10),
	}
}

func (p *Pages) showFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity, data faqData, formErr error) error {
	data.MayWrite = who.Lead()
	if err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error { data.readLibraries(rd); return nil }); err != nil {
		return err
	}
	if data.Preview || !data.MayWrite {
		data.Rendered = p.Frame.Pages().Markdown(data.Form.Answer, p.deps.Uploads.Base())
	}
	q, page := data.FAQ, session.Page{Title: "New FAQ", Section: "/faqs", Data: &data, Err: formErr}
	if data.Pictures = data.MayWrite && p.deps.Uploads.Ready(r.Context()); data.Pictures {
		page.Scripts = []string{"faqeditor.js"}
	}
	if q == nil {
		return p.Render(w, r, who, "faq", page)
	}
	page.Title = q.Question
	if nodes := p.Frame.Nodes(); q.State != desk.FAQDraft && len(nodes) > 0 {
		data.Public = strings.TrimSuffix(nodes[0], "/") + "/faq/" + q.Slug
	}
	return p.Show(w, r, who, "faq", page, func(rd desk.Reader) error {
		data.Author = session.PublicName(rd, q.By)
		if data.MayWrite {
			data.wordingsData = p.readWordings(rd, r, q)
		}
		return nil
	})
}

// NewFAQPage handles GET /faqs/new, with the question of a search without a result.
func (p *Pages) NewFAQPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showFAQ(w, r, who, faqData{Form: faqForm{Question: form.Line(r.URL.Query().Get("question"))}}, nil)
}

func readFAQ(r *http.Request) faqForm {
	return faqForm{
		Slug: form.Field(r, "slug"), Question: form.Field(r, "question"), Answer: form.Text(r.PostFormValue("answer")),
		Also: form.Text(r.PostFormValue("also")), Topics: form.Text(r.PostFormValue("topics")), Language: form.Field(r, "language"), Library: form.Field(r, "library"),
		Published: r.PostFormValue("state") == string(desk.FAQPublished), Updated: r.PostFormValue("updated"),
	}
}

// PreviewFAQ handles POST /faqs/preview: the form as it was, with the answer as patrons would read it. It stores nothing.
func (p *Pages) PreviewFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := faqData{Form: readFAQ(r), Preview: true}
	if old := r.PostFormValue("old"); old != "" {
		var err error
		if data.FAQ, err = p.faq(r, who, old); err != nil {
			return err
		}
	}
	return p.showFAQ(w, r, who, data, nil)
}

// AddFAQ handles POST /faqs/new.
func (p *Pages) AddFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	f := readFAQ(r)
	if f.Slug == "" {
		f.Slug = faqfile.Slug(f.Question)
		if other, err := p.faq(r, who, f.Slug); err == nil && f.Library != "" && other.Library != f.Library {
			f.Slug = faqfile.SlugFor(f.Library, f.Slug)
		}
	}
	return p.putFAQ(w, r, who, f, nil)
}

// SetFAQ handles POST /faqs/{slug}.
func (p *Pages) SetFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity, q *desk.FAQ) error {
	f := readFAQ(r)
	f.Slug = q.Slug
	if f.Updated != formOf(q).Updated && f.Updated != "" {
		return p.changedMeanwhile(w, r, who, f, q)
	}
	return p.putFAQ(w, r, who, f, q)
}

// changedMeanwhile keeps what was typed, and says that somebody else has changed the FAQ in the meantime.
func (p *Pages) changedMeanwhile(w http.ResponseWriter, r *http.Request, who *session.Identity, f faqForm, now *desk.FAQ) error {
	f.Updated = formOf(now).Updated
	return p.showFAQ(w, r, who, faqData{FAQ: now, Form: f}, form.Late(
		now.By+" has changed this FAQ in the meantime. Your words are still here: look at the FAQ in another tab, then save again to replace it.", "answer",
	).Err())
}

func (p *Pages) putFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity, f faqForm, old *desk.FAQ) error {
	x := desk.FAQ{
		Slug: f.Slug, Question: f.Question, Answer: f.Answer, Also: form.Lines(f.Also), Topics: form.Lines(f.Topics),
		Language: f.Language, Library: f.Library, State: desk.FAQDraft,
	}
	text := "The FAQ was saved as a draft: only staff see it."
	if f.Published {
		x.State, text = desk.FAQPublished, "The FAQ is published: patrons find it."
	}
	most := desk.MaxWordings
	if old != nil {
		x.Updated, most = old.Updated, max(most, len(old.Also))
	}
	var err error
	switch {
	case len(x.Also) > most:
		err = form.Wrong(tooManyWordings, "also").Err()
	case reservedSlug(x.Slug):
		err = faqMistake(&desk.Error{Code: desk.Exists, Field: "slug"}).Err()
	default:
		_, err = p.Submit(r, who, &desk.SetFAQ{FAQ: x, New: old == nil})
	}
	if e := session.Refusal(err, desk.Conflict); e != nil && e.Field == "updated" {
		now, err := p.faq(r, who, x.Slug)
		if err != nil {
			return err
		}
		return p.changedMeanwhile(w, r, who, f, now)
	}
	if err != nil {
		return p.showFAQ(w, r, who, faqData{FAQ: old, Form: f}, session.Explain(err, faqMistake, desk.Invalid, desk.Exists, desk.NotFound))
	}
	return p.Done(w, r, "/faqs/"+x.Slug, text)
}

// reservedSlug reports whether a short name is the path of another page.
func reservedSlug(s string) bool { return slices.Contains([]string{"new", "preview", "import"}, s) }

// faqMistake explains in the form's words why the desk refused an FAQ.
func faqMistake(e *desk.Error) form.Mistake {
	if e.Field == "slug" && e.Code == desk.Exists {
		return form.Wrong("There is an FAQ with that short name already. Please choose another.", "slug")
	}
	words := map[string]string{
		"slug":     manage.BadShortName,
		"question": "Please write the question, of at most 500 characters.",
		"answer":   "Please write an answer, of at most 32,000 characters.",
		"also":     "Each wording can have at most 500 characters.",
		"topics":   "At most 20 lines, of at most 500 characters each.",
		"language": "A language is a short code such as en or fr.",
		"library":  "Please choose a library. This one has been removed.",
	}
	return form.Wrong(cmp.Or(words[e.Field], wording.RefusalSentence(e)), e.Field)
}

// DeleteFAQ handles POST /faqs/{slug}/delete.
func (p *Pages) DeleteFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	_, err := p.Submit(r, who, &desk.DeleteFAQ{Slug: r.PathValue("slug")})
	return p.removed(w, r, "/faqs", "The FAQ was removed.", err)
}
