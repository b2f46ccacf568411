// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"cmp"
	"html/template"
	"net/http"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/format/slugify"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

type faqForm struct {
	Slug, Question, Answer, Also, Topics, Language string
	Library                                        string
	State                                          desk.FAQState
	Owner, Review                                  string
	Proposal                                       uint64        // see desk.SetFAQ
	Source                                         uint64        // the chat or ticket that the text comes from, unless it is a proposal
	Confirmed                                      bool          // the user confirmed that it holds no personal details
	Updated                                        string        // version that the form is based on; see faqForm.version
	Deleted                                        string        // slug of the FAQ that was deleted while this text was being edited
	Was                                            desk.FAQState // visibility of the FAQ when the form was opened

	derivedSlug bool // the user left Slug empty
}

// Dir returns the dir attribute that the answer has on its public page.
func (f faqForm) Dir() string { return ui.DirectionOf(f.Language).Attr() }

type faqData struct {
	form.ValidationError
	*desk.FAQ // as stored; nil for a new one
	Form      faqForm
	Preview   bool
	Rendered  template.HTML // the answer as patrons read it, sanitised
	Editor    editorContent
	MayWrite  bool
	Author    string
	Owners    []form.Choice
	Row       faqRow        // the stored owner and review date
	Public    string        // public URL; "" unless it is published
	Libraries []form.Choice // libraries that the FAQ can be assigned to
	Whose     string        // name of the FAQ's library; "" without libraries
	History   faqHistory
	phrasingsData
}

// FAQsPage handles GET /faqs.
func (p *Pages) FAQsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	var data faqList
	page := session.Page{Title: "FAQs", Section: "/faqs", Data: &data}
	return p.Show(w, r, who, "faqs", page, func(rd desk.Reader) error {
		data = p.readFAQList(rd, r, who)
		return nil
	})
}

// closestFAQs returns the FAQs nearest to question.
func (p *Pages) closestFAQs(rd desk.Reader, question string) (out []*desk.FAQ) {
	libraries := rd.FAQLibraries(0)
	for _, slug := range p.deps.Search.Closest(question, libraries) {
		if q, err := rd.FAQ(slug); err == nil && q.For(libraries) {
			out = append(out, q)
		}
	}
	return out
}

// searchFAQs returns the slugs of the best matches for question in the user's libraries.
func (p *Pages) searchFAQs(rd desk.Reader, question string, limit int) []string {
	slugs, _ := p.deps.Search.Likely(question, rd.FAQLibraries(0), limit)
	return slugs
}

// FAQPage handles GET /faqs/{slug}: the answer as patrons read it, and for leads the form.
func (p *Pages) FAQPage(w http.ResponseWriter, r *http.Request, who *session.Identity, q *desk.FAQ) error {
	zone, err := p.reviewZone(r, who)
	if err != nil {
		return err
	}

	return p.showFAQ(w, r, who, faqData{FAQ: q, Form: newFAQForm(q, zone)}, nil)
}

// FollowFAQLink handles GET /faq/{slug}, where links between FAQs lead on the staff pages.
func (p *Pages) FollowFAQLink(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	name := r.PathValue("slug")
	q, err := desk.Read(r.Context(), p, who.Actor, func(rd desk.Reader) (*desk.FAQ, error) {
		q, err := rd.FAQ(name)
		if err == nil {
			return q, nil
		}

		for _, imported := range listedFAQs(rd, who) {
			if faqops.HadOldName(imported, name) {
				return imported, nil
			}
		}
		return nil, err
	})
	if err != nil {
		return err
	}
	return session.Redirect(w, r, "/faqs/"+q.Slug)
}

// FAQ loads the FAQ named in the request path.
func (p *Pages) FAQ(r *http.Request, who *session.Identity) (*desk.FAQ, error) {
	return p.faq(r, who, r.PathValue("slug"))
}

func (p *Pages) faq(r *http.Request, who *session.Identity, slug string) (*desk.FAQ, error) {
	return session.Read(p.Service, r, who, desk.Reader.FAQ, slug)
}

// newFAQForm returns the unedited form of an FAQ. zone is that of its review date.
func newFAQForm(q *desk.FAQ, zone *time.Location) faqForm {
	f := faqForm{
		Slug:     q.Slug,
		Question: q.Question,
		Answer:   q.Answer,
		Also:     strings.Join(q.Also, "\n"),
		Topics:   strings.Join(q.Topics, "\n"),
		Language: q.Language,
		Library:  q.Library,
		State:    q.State,
		Owner:    q.Owner,
		Review:   formatReviewDate(q.ReviewDue, zone),
	}
	f.Updated = f.version(q)
	return f
}

func (p *Pages) showFAQ(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data faqData, formErr error,
) error {
	data.MayWrite = who.Lead()
	data.Rendered = p.renderAnswer(data.Form.Answer)
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		data.readLibraries(rd)
		if data.MayWrite {
			data.Owners = faqOwners(rd, who, rd.StaffList(), data.Form.Owner)
		}
		return nil
	})
	if err != nil {
		return err
	}

	q := data.FAQ
	page := session.Page{Title: "New FAQ", Section: "/faqs", Data: &data, Err: formErr}
	if data.MayWrite {
		page.Scripts = []string{"faqeditor.js"}
		data.Editor = newEditorContent(data.Form.Answer)
	}
	if q == nil {
		return p.Render(w, r, who, "faq", page)
	}

	page.Title = q.Question
	if q.State == desk.FAQPublished {
		data.Public = p.patronURL(faqops.PagePath + q.Slug)
	}

	return p.Show(w, r, who, "faq", page, func(rd desk.Reader) error {
		rows := []faqRow{{FAQ: q}}
		p.describeFAQs(rd, who, rows)
		data.Row = rows[0]
		data.Author = session.StaffName(rd, q.By)
		if data.MayWrite {
			data.phrasingsData = p.readPhrasings(rd, r, q)
			data.History = readFAQHistory(rd, q)
		}
		return nil
	})
}

// NewFAQPage handles GET /faqs/new. ?question= prefills the form, typically from a failed search,
// and ?proposal= from a proposal. ?deleted= and ?was= reopen the page of showDeletedFAQ.
func (p *Pages) NewFAQPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if number, ok := form.Number(r.URL.Query().Get("proposal"), 1<<53); ok && number != 0 {
		f, err := session.Read(p.Service, r, who, proposalForm, number)
		if err != nil {
			return err
		}
		return p.showFAQ(w, r, who, faqData{Form: f}, nil)
	}

	query := r.URL.Query()
	f := faqForm{Question: form.Line(query.Get("question")), Deleted: query.Get("deleted"), Was: desk.FAQState(query.Get("was"))}
	return p.showFAQ(w, r, who, faqData{Form: f}, nil)
}

func parseFAQForm(r *http.Request) faqForm {
	proposal, _ := form.Number(r.PostFormValue("proposal"), 1<<53)
	source, _ := form.Number(r.PostFormValue("source"), 1<<53)
	return faqForm{
		Slug:     form.Field(r, "slug"),
		Question: form.Field(r, "question"),
		Answer:   form.Text(r.PostFormValue("answer")),
		Also:     form.Text(r.PostFormValue("also")),
		Topics:   form.Text(r.PostFormValue("topics")),
		Language: form.Field(r, "language"),
		Library:  form.Field(r, "library"),
		State:    desk.FAQState(r.PostFormValue("state")),
		Owner:    form.Field(r, "owner"),
		Review:   form.Field(r, "review"),
		Proposal: proposal,
		Updated:  r.PostFormValue("updated"),
		Deleted:  form.Field(r, "deleted"),
		Was:      desk.FAQState(r.PostFormValue("was")),

		Source:    source,
		Confirmed: r.PostFormValue("confirmed") != "",
	}
}

// PreviewFAQ handles POST /faqs/preview. It shows the form again with the rendered answer, without
// saving.
func (p *Pages) PreviewFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := faqData{Form: parseFAQForm(r), Preview: true}
	if old := r.PostFormValue("old"); old != "" {
		var err error
		data.FAQ, err = p.faq(r, who, old)
		if session.Refusal(err, desk.NotFound) != nil {
			return p.showDeletedFAQ(w, r, who, old)
		}
		if err != nil {
			return err
		}
	}

	return p.showFAQ(w, r, who, data, nil)
}

// AddFAQ handles POST /faqs/new.
func (p *Pages) AddFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	f := parseFAQForm(r)
	if err := p.checkFAQSource(r, who, f); err != nil {
		return p.showFAQ(w, r, who, faqData{Form: f}, err)
	}

	if f.Slug == "" {
		slug, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) string {
			return faqops.NewSlugs(rd).ForLibrary(f.Library, slugify.Slug(f.Question))
		})
		if err != nil {
			return err
		}
		f.Slug = slug
		f.derivedSlug = true
	}
	return p.putFAQ(w, r, who, f, nil)
}

// SetFAQ saves the editor's form to an existing FAQ.
func (p *Pages) SetFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity, q *desk.FAQ) error {
	zone, err := p.reviewZone(r, who)
	if err != nil {
		return err
	}

	f := parseFAQForm(r)
	f.Slug = q.Slug
	if f.Answer == form.Text(q.Answer) {
		f.Answer = q.Answer // an import may have stored whitespace that the form trims
	}

	if f.rebase(q, zone) {
		return p.showFAQConflict(w, r, who, f, q)
	}
	return p.putFAQ(w, r, who, f, q)
}

// showFAQConflict shows the submitted form again after a concurrent edit.
func (p *Pages) showFAQConflict(
	w http.ResponseWriter, r *http.Request, who *session.Identity, f faqForm, current *desk.FAQ,
) error {
	mayWrite, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) bool { return rd.CanWriteFAQs(current.Library) })
	if err != nil {
		return err
	}
	if !mayWrite { // the FAQ has moved, and its read-only page would show the unsaved text as its answer
		return &desk.Error{Code: desk.NotAllowed, Field: desk.FieldLibrary}
	}

	zone, err := p.reviewZone(r, who)
	if err != nil {
		return err
	}

	f.rebase(current, zone)
	return p.showFAQ(w, r, who, faqData{FAQ: current, Form: f}, form.Conflict(
		current.By+" has changed this FAQ in the meantime. Your edits are still here. Review the FAQ in another tab, then save again to overwrite it.", "answer",
	).Err())
}

func (p *Pages) putFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity, f faqForm, old *desk.FAQ) error {
	zone, err := p.reviewZone(r, who)
	if err != nil {
		return err
	}

	due, validDate := parseReviewDate(f.Review, old, zone)
	patch := faqops.Patch{
		Question:  &f.Question,
		Answer:    &f.Answer,
		Also:      new(form.Lines(f.Also)),
		Topics:    new(form.Lines(f.Topics)),
		Language:  &f.Language,
		Library:   &f.Library,
		State:     new(desk.FAQDraft),
		Owner:     &f.Owner,
		ReviewDue: &due,
	}

	text := "The FAQ was saved as a draft: only staff see it."
	switch f.State {
	case desk.FAQStaffOnly:
		patch.State = &f.State
		text = "The FAQ was saved for staff only."
	case desk.FAQPublished:
		patch.State = &f.State
		text = "The FAQ is published."
	}

	maxPhrasings := desk.MaxPhrasings
	if old != nil {
		maxPhrasings = max(maxPhrasings, len(old.Also))
	}

	slug := f.Slug
	switch {
	case !validDate:
		err = form.Invalid("Enter the review date as year-month-day, or leave it empty.", "review").Err()
	case len(*patch.Also) > maxPhrasings:
		err = form.Invalid(tooManyPhrasingsText, "also").Err()
	case old == nil:
		err = p.faqOps(r, who).Create(r.Context(), patch.Apply(desk.FAQ{Slug: f.Slug, ProvisionalSlug: f.derivedSlug}), f.Proposal)
	default:
		slug, err = p.faqOps(r, who).Update(r.Context(), old, patch)
	}

	if old != nil && isStaleSave(err) {
		return p.showStaleSave(w, r, who, f)
	}
	if err != nil {
		if f.derivedSlug && session.Refusal(err, desk.Exists) == nil { // otherwise it would come back as typed
			f.Slug = ""
		}
		err = session.Explain(err, faqFormError, desk.Invalid, desk.Exists, desk.NotFound)
		return p.showFAQ(w, r, who, faqData{FAQ: old, Form: f}, err)
	}

	var storedTopics []string
	if old != nil {
		storedTopics = old.Topics
	}
	kept, brokenLinks := p.faqSaveNotes(r, who, old, slug)
	topicList := form.OneLineListWarning("topic", storedTopics, *patch.Topics)
	return p.DoneWithWarnings(w, r, "/faqs/"+slug, text+kept, p.missingPictureWarning(r, who, f.Answer), topicList, brokenLinks)
}

// faqOps returns the FAQ operations of the user, with the form's idempotency key.
func (p *Pages) faqOps(r *http.Request, who *session.Identity) faqops.Ops {
	return faqops.Ops{Commit: p.Service.Manager(who.Actor, who.Key(r.PostFormValue("key"))).Submit}
}

// faqFormError converts a rejected SetFAQ command to a validation error.
func faqFormError(e *desk.Error) form.ValidationError {
	if e.Field == desk.FieldSlug && e.Code == desk.Exists {
		return form.Invalid("There is an FAQ with that short name already. Please choose another.", "slug")
	}
	if e.Field == markdown.Field {
		return form.Invalid(wording.RefusalSentence(e), "answer")
	}

	messages := map[string]string{
		"slug":     adminops.BadShortName,
		"question": "Please enter a question of up to 500 characters.",
		"answer":   "Please enter an answer of up to 32,000 characters.",
		"also":     "Each phrasing can have at most 500 characters.",
		"topics":   "Enter up to 20 lines of up to 500 characters each.",
		"language": "Enter a language code such as en or fr.",
		"owner":    "The owner must be an enabled staff member of the FAQ’s library.",
		"faq":      "This proposal has been accepted, discarded or deleted in the meantime.",
		"library":  "Please choose a library. This one has been removed.",
	}

	return form.Invalid(cmp.Or(messages[e.Field], wording.RefusalSentence(e)), e.Field)
}
