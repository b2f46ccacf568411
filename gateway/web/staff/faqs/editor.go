// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// maxLinkTargets limits the FAQs that the Link dialog offers.
const maxLinkTargets = 5

// KeptState returns the visibility that the editor's first button, and therefore Enter, saves.
func (data *faqData) KeptState() desk.FAQState {
	if data.FAQ == nil {
		return desk.FAQDraft
	}
	return data.FAQ.State
}

// LastState returns the visibility that the text has, or had until its FAQ was deleted. It is "" for a
// new FAQ.
func (data *faqData) LastState() desk.FAQState {
	if data.FAQ == nil {
		return data.Form.Was
	}
	return data.FAQ.State
}

// BlocksEnter reports whether Enter would save a visibility that the user did not choose: the form came
// back from a button for another one, or its FAQ had another before it was deleted.
func (data *faqData) BlocksEnter() bool {
	differs := func(state desk.FAQState) bool { return state != "" && state != data.KeptState() }
	return differs(data.Form.State) || differs(data.LastState())
}

// SaveFAQ handles POST /faqs/{slug}.
func (p *Pages) SaveFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	q, err := p.FAQ(r, who)
	if session.Refusal(err, desk.NotFound) != nil {
		return p.showDeletedFAQ(w, r, who, r.PathValue("slug"))
	}
	if err != nil {
		return err
	}
	return p.SetFAQ(w, r, who, q)
}

// isStaleSave reports whether a save was refused because its FAQ was changed or deleted after it was read.
func isStaleSave(err error) bool {
	return errors.Is(err, &desk.Error{Code: desk.Conflict, Field: desk.FieldUpdated}) ||
		errors.Is(err, &desk.Error{Code: desk.NotFound, Field: desk.FieldFAQ})
}

// showStaleSave shows the submitted form again, and says what has become of its FAQ.
func (p *Pages) showStaleSave(w http.ResponseWriter, r *http.Request, who *session.Identity, f faqForm) error {
	current, err := p.faq(r, who, f.Slug)
	if desk.IsNotFound(err) {
		return p.showDeletedFAQ(w, r, who, f.Slug)
	}
	if err != nil {
		return err
	}
	return p.showFAQConflict(w, r, who, f, current)
}

// showDeletedFAQ shows the submitted form as a new FAQ, because its own no longer exists, or has
// moved out of the user's sight. The page must not reveal which.
//
// A draft also moves when it is published, or when an erasure takes a patron's name out of its slug. Its
// old slug and text may quote that patron, so only what the user has changed is shown.
func (p *Pages) showDeletedFAQ(w http.ResponseWriter, r *http.Request, who *session.Identity, slug string) error {
	f := parseFAQForm(r)
	f.Deleted = slug

	text := "Not saved: this FAQ was deleted or moved while you were editing it. "
	if f.Was == desk.FAQDraft {
		f.replaceUnchanged(faqForm{Language: f.Language, Library: f.Library, Topics: f.Topics, Owner: f.Owner, Review: f.Review})
		text += "Only the text that you changed is below. Look for the draft under FAQs, where it may have been renamed or published, before you save this as a new one."
	} else {
		f.Slug = slug
		text += "Your text is below, and you can save it as a new FAQ."
	}
	return p.showFAQ(w, r, who, faqData{Form: f}, form.Conflict(text, "").Err())
}

// PreviewAnswer handles POST /faqs/preview/answer, which renders an answer as an HTML fragment.
func (p *Pages) PreviewAnswer(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	f := parseFAQForm(r)
	return writeFragment(w, fmt.Sprintf(`<div id="rendered" dir="%s">%s</div>`, f.Dir(), p.renderAnswer(f.Answer)))
}

// writeFragment responds with sanitised HTML for a script to read.
func writeFragment(w http.ResponseWriter, fragment string) error {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Security-Policy", "sandbox; default-src 'none'")
	_, err := io.WriteString(w, fragment)
	return err
}

// linkTarget is an FAQ that an answer can link to.
type linkTarget struct {
	Question string `json:"question"`
	Library  string `json:"library"`
	URL      string `json:"url"`
}

// linkTargets is the response to a search in the Link dialog.
type linkTargets struct {
	FAQs []linkTarget `json:"faqs"`
	More bool         `json:"more"` // some matches were left out
}

// FindLinkTargets handles GET /faqs/links/find?q=WORDS&from=SLUG. It lists the published FAQs that
// match, apart from the one that is being edited.
func (p *Pages) FindLinkTargets(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	query := desk.CutBytes(form.Line(r.URL.Query().Get("q")), desk.MaxFAQQuestion)
	from := r.URL.Query().Get("from")

	found := linkTargets{FAQs: []linkTarget{}}
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		matches := slices.DeleteFunc(p.matchFAQs(rd, query), func(q *desk.FAQ) bool {
			return q.State != desk.FAQPublished || q.Slug == from
		})
		found.More = len(matches) > maxLinkTargets

		libraryName := wording.LibraryNames(rd.Libraries())
		for _, q := range matches[:min(len(matches), maxLinkTargets)] {
			target := linkTarget{Question: q.Question, Library: libraryName(q.Library), URL: faqops.PagePath + q.Slug}
			found.FAQs = append(found.FAQs, target)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return session.WriteJSON(w, found)
}

// matchFAQs returns the published FAQs that have all words of a query, starting with those that have
// them in their question. If there are none, it returns the closest FAQs.
func (p *Pages) matchFAQs(rd desk.Reader, query string) []*desk.FAQ {
	if query == "" {
		return nil
	}

	filter := faqFilter{"q": query}
	var byQuestion, others []*desk.FAQ
	for _, q := range rd.FAQsFor(0) {
		switch {
		case q.State != desk.FAQPublished:
		case filter.finds(&desk.FAQ{Question: q.Question}):
			byQuestion = append(byQuestion, q)
		case filter.finds(q):
			others = append(others, q)
		}
	}

	if len(byQuestion)+len(others) == 0 {
		return p.closestFAQs(rd, query)
	}
	return append(byQuestion, others...)
}
