// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/slugify"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// ReviewSuggestion handles POST /faq-suggestions. It adds the phrasing, starts a draft or dismisses
// the suggestion, and goes on to the next one.
func (p *Pages) ReviewSuggestion(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	err := p.settleSuggestion(r, who)
	next := suggestionURL(r, r.PostFormValue("next"))
	switch e := session.Refusal(err, desk.Busy, desk.Invalid, desk.NotFound); {
	case err == nil:
		return session.Redirect(w, r, next+"&undo=1")
	case e == nil:
		return err
	case e.Field == desk.FieldAlso:
		return p.showSuggestions(w, r, who, "This FAQ is full. Choose which phrasing to replace.")
	case e.Code == desk.Invalid:
		return p.showSuggestions(w, r, who, "Please enter a phrasing of up to 500 characters.")
	case e.Field == desk.FieldSlug:
		return p.showSuggestions(w, r, who, "That FAQ has been deleted. Please choose another.")
	case e.Code == desk.NotFound:
		return p.RedirectWithError(w, r, next, phrasingGoneText)
	}
	return err
}

// settleSuggestion carries out the submitted form.
func (p *Pages) settleSuggestion(r *http.Request, who *session.Identity) error {
	ops := p.faqOps(r, who)
	source := parsePhrasingSource(r)
	action := r.PostFormValue("do")
	if action == "dismiss" {
		return ops.DismissSuggestion(r.Context(), source)
	}

	text := form.Field(r, "text")
	library := r.PostFormValue("library")
	slug := r.PostFormValue("faq")
	if action != "draft" && slug != "" {
		return ops.AddPhrasing(r.Context(), source, slug, text, r.PostFormValue("replace-"+slug))
	}

	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		slug = faqops.NewSlugs(rd).Claim(library, slugify.Slug(text))
		return nil
	})
	if err != nil {
		return err
	}
	return ops.StartDraft(r.Context(), source, library, slug, text)
}

// UndoSuggestion handles POST /faq-suggestions/undo, and returns to the restored suggestion.
func (p *Pages) UndoSuggestion(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	source := parsePhrasingSource(r)
	back := suggestionURL(r, suggestionID(source))
	err := p.faqOps(r, who).RestoreSuggestion(r.Context(), source)
	if session.Refusal(err, desk.NotFound) != nil {
		return p.RedirectWithError(w, r, back, "That can no longer be undone.")
	}
	if err != nil {
		return err
	}
	return session.Redirect(w, r, back)
}

// ScanPastChats handles POST /faq-suggestions/scan. It starts a scan for each of the user's libraries.
func (p *Pages) ScanPastChats(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	scans, err := desk.Get(r.Context(), p, who.Actor, desk.Reader.FAQScans)
	if err != nil {
		return err
	}

	for _, scan := range scans {
		if err := p.AdminManager(who.Actor).ScanPastChats(r.Context(), scan.Library); err != nil {
			return err
		}
	}
	return session.Redirect(w, r, suggestionsPath)
}
