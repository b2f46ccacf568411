// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

// otherLanguage returns the name of a language, or "" if it is the reader's or one of them isn't known.
func otherLanguage(lang, readerLang string) string {
	a, _, _ := strings.Cut(strings.ToLower(lang), "-")
	b, _, _ := strings.Cut(strings.ToLower(readerLang), "-")
	if lang == "" || readerLang == "" || a == b {
		return ""
	}
	return locale.NameOf(lang)
}

// publishedFAQ reads a published FAQ.
func (s *Service) publishedFAQ(ctx context.Context, slug string) (*desk.FAQ, error) {
	if len(slug) > 64 || strings.ContainsRune(slug, 0) {
		return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldFAQ}
	}
	return desk.Read(ctx, s.store, desk.Actor{}, func(rd desk.Reader) (*desk.FAQ, error) { return rd.FAQ(slug) })
}

// faqPage handles GET /faq/{slug}, the page of one FAQ.
func (s *Service) faqPage(w http.ResponseWriter, r *http.Request) error {
	q, err := s.publishedFAQ(r.Context(), r.PathValue("slug"))
	if desk.IsNotFound(err) {
		return s.redirectOldFAQ(w, r)
	}
	if err != nil {
		return err
	}

	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	query := r.URL.Query()
	v, err := all.forFAQ(q, query.Get("department"))
	if err != nil {
		return err
	}

	zone, err := desk.Get(r.Context(), s.store, desk.Actor{}, func(rd desk.Reader) *time.Location {
		return rota.ZoneFor(rd, v.ID)
	})
	if err != nil {
		return err
	}

	p := ui.FAQPage{
		Slug:     q.Slug,
		Question: q.Question,
		Summary:  s.summary(q),
		Answer:   s.server.Pages().Markdown(q.Answer, s.cfg.Files.Base()),
		Lang:     q.Language,
		Dir:      ui.DirectionOf(q.Language),
		Updated:  q.Updated.Std().In(zone),
	}

	if voted := query.Get("voted"); voted == "up" || voted == "down" {
		p.Voted = voted
		p.Uncounted = query.Has(uncountedParam)
	}

	// The page that follows a vote was counted when the voter opened it.
	if r.Method == http.MethodGet && p.Voted == "" && !isCrawler(r.UserAgent()) {
		s.faqCounts.addView(q.Slug)
	}

	if len(q.Topics) > 0 {
		list, err := s.publishedFAQs(r.Context(), v.library())
		if err != nil {
			return err
		}

		topic := q.Topics[0]
		p.Topic = wording.FAQTopic(faqops.PreferredSpelling(topic, faqops.FindTopic(list, topic)))
	}

	p.Related, err = s.relatedFAQs(r.Context(), q, v.library())
	if err != nil {
		return err
	}

	p.Frame, err = s.helpFrame(r, v)
	if err != nil {
		return err
	}

	p.Keep = p.Help.URL("")
	p.Help.Canonical = s.publicURL("/faq/" + q.Slug)
	p.Help.Ask.Heading = p.T["centre.still"]
	p.ID, p.Stamp = s.forms.issue("vote " + q.Slug)
	return s.writePage(w, http.StatusOK, "answer", p)
}

// uncountedParam marks the page that follows a vote over the limit.
const uncountedParam = "uncounted"

// votePage handles POST /faq/{slug}, a vote by form, and redirects back to the page.
func (s *Service) votePage(w http.ResponseWriter, r *http.Request) error {
	q, err := s.publishedFAQ(r.Context(), r.PathValue("slug"))
	if err != nil {
		return err
	}
	if err := readForm(r); err != nil {
		return err
	}

	up := r.PostForm.Get("up") == "1"
	id := r.PostForm.Get("id")
	voted := "up"
	if !up {
		voted = "down"
	}

	back := r.URL.Query()
	back.Set("voted", voted)

	// Silently drop a vote from an expired form; it isn't worth asking again. Fast submissions
	// count, since readers may already know the page.
	if ok, _ := s.forms.check("vote "+q.Slug, id, r.PostForm.Get("stamp")); ok {
		err = s.vote(r, q.Slug, id, up)
	}
	if errors.Is(err, &desk.Error{Code: desk.Conflict, Field: desk.FieldKey}) {
		err = s.changeVote(r.Context(), q.Slug, id, up)
	}

	if err != nil && web.AsProblem(err).Code != web.CodeThrottled {
		return err
	}
	if err != nil {
		back.Set(uncountedParam, "1")
	}
	http.Redirect(w, r, "/faq/"+url.PathEscape(q.Slug)+"?"+back.Encode(), http.StatusSeeOther)
	return nil
}

// changeVote replaces the opposite vote that came from the same form. A form's vote can be changed once.
func (s *Service) changeVote(ctx context.Context, slug, id string, up bool) error {
	key := desk.IdempotencyKey{Kind: keyVote, Principal: slug, ID: id + " changed"}
	_, err := s.commit(ctx, desk.Actor{}, key, &desk.VoteFAQ{Slug: slug, Up: up, Changed: true})
	return err
}
