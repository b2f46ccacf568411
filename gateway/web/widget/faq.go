// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/web"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

// FAQHit is an FAQ found by a search.
type FAQHit struct {
	Slug      string  `json:"slug"`
	Question  string  `json:"question"`
	Snippet   string  `json:"snippet"`            // plain text from the answer
	Preview   string  `json:"preview,omitempty"`  // the answer's opening as plain text; only in suggestions
	Score     float64 `json:"score"`              // comparable only within one search
	Lang      string  `json:"lang,omitempty"`     // BCP 47, if it is known
	Language  string  `json:"language,omitempty"` // language name, if different from the reader's
	Dir       string  `json:"dir,omitempty"`      // "ltr" or "rtl", if the FAQ's stated language decides it
	Weak      bool    `json:"-"`                  // close, but not a likely answer
	SmallTalk bool    `json:"-"`                  // the query has no subject, so only a likely answer is suggested
}

// FAQs is the search over published FAQs.
type FAQs interface {
	// Answer returns up to limit FAQs for a question, best first, from the library's own FAQs and
	// the shared ones. FAQs in lang, which may be empty, rank first. If good is false, the hits are
	// only the closest matches, and must not be presented as answers.
	Answer(ctx context.Context, text, lang, library string, limit int) (hits []FAQHit, good bool, err error)
	// Building reports whether the index is being built, so that a search may miss FAQs.
	Building() bool
	// Nearest returns the slugs of up to limit published FAQs, closest to question first.
	Nearest(question, lang, library string, limit int) []string
}

// Limits of a search.
const (
	minQuery    = 2    // code points
	maxQuery    = 4000 // code points, as many as a chat message; longer queries are cut
	defaultHits = 5
	maxHits     = 20
	faqTTL      = 2 * time.Second        // how long the list of FAQs is cached
	maxSnippet  = 320                    // code points
	searchBurst = 120                    // rate limit per network: burst size
	searchEvery = 100 * time.Millisecond // rate limit per network: refill interval
)

// Patrons who are writing a question see the maxSuggested best titles if the first has minSuggestedScore.
// A title that scores under minScoreRatio of the first is left out. A higher ratio drops right answers.
const (
	maxSuggested      = 3
	minSuggestedScore = 0.3
	minScoreRatio     = 0.1
)

// publishedFAQs returns the FAQs that the patrons of a library may read. Callers must not change them,
// since they are shared.
func (s *Service) publishedFAQs(ctx context.Context, library string) (out []*desk.FAQ, err error) {
	all, err := s.faqCache.get(ctx, s.store, faqTTL, desk.Reader.FAQs)
	for _, q := range all {
		if q.For([]string{library}) {
			out = append(out, q)
		}
	}
	return out, err
}

// findFAQs searches the FAQs. It checks hits against the store, since the index may lag. A query
// that suggests a crisis also sets Danger.
func (s *Service) findFAQs(ctx context.Context, text, lang, library string, limit int) (faqResponse, error) {
	out := faqResponse{Answers: []FAQHit{}}
	text = cleanLine(text)
	if utf8.RuneCountInString(text) < minQuery {
		return out, nil
	}
	if tooLong(text, maxQuery) {
		text = string([]rune(text)[:maxQuery])
	}

	out.Danger = danger.InText(text)

	list, err := s.publishedFAQs(ctx, library)
	if err != nil {
		return out, err
	}

	hits, good, err := s.cfg.FAQs.Answer(ctx, text, lang, library, limit)
	if err != nil {
		return out, err
	}

	var published []FAQHit
	for _, hit := range hits {
		i := slices.IndexFunc(list, func(q *desk.FAQ) bool { return q.Slug == hit.Slug })
		if i >= 0 && len(published) < limit {
			hit.Question = list[i].Question
			hit.Lang = cmp.Or(list[i].Language, hit.Lang)
			hit.Language = otherLanguage(hit.Lang, lang)
			hit.Dir = string(ui.DirectionOf(list[i].Language))
			hit.Snippet = wording.TruncateAtWord(cleanLine(hit.Snippet), maxSnippet)
			published = append(published, hit)
		}
	}

	out.Good = good && len(published) > 0 && !published[0].Weak
	plausible := len(published) > 0 && published[0].Score >= minSuggestedScore && !published[0].SmallTalk && !out.Danger
	if out.Good || plausible {
		out.Suggested = s.suggestions(published, list)
	}

	if out.Good {
		for _, hit := range published {
			if hit.Weak {
				out.Closest = append(out.Closest, hit)
			} else {
				out.Answers = append(out.Answers, hit)
			}
		}
		return out, nil
	}

	out.Closest = published
	out.Indexing = s.cfg.FAQs.Building()
	return out, nil
}

// suggestions returns the hits to show unprompted, with their previews. Each hit must be in list.
func (s *Service) suggestions(hits []FAQHit, list []*desk.FAQ) (suggested []FAQHit) {
	for _, hit := range hits[:min(len(hits), maxSuggested)] {
		if hit.Score < hits[0].Score*minScoreRatio {
			continue
		}

		i := slices.IndexFunc(list, func(q *desk.FAQ) bool { return q.Slug == hit.Slug })
		hit.Preview = s.summary(list[i])
		suggested = append(suggested, hit)
	}
	return suggested
}

// faqResponse is the response of GET and POST /faqs.
type faqResponse struct {
	Answers  []FAQHit `json:"answers"`
	Good     bool     `json:"good"`
	Closest  []FAQHit `json:"closest,omitempty"`  // the nearest matches that are not Answers
	More     []FAQHit `json:"more,omitempty"`     // replaces Closest in the API if Good
	Indexing bool     `json:"indexing,omitempty"` // an answer may be missing because the index is being built
	Danger   bool     `json:"danger,omitempty"`   // the query suggests a crisis
	Helpline string   `json:"helpline,omitempty"` // crisis helpline, set with Danger

	Suggested []FAQHit `json:"suggested,omitempty"` // the titles to show unprompted
}

// faqRequest is the body of POST /faqs, or the query of GET /faqs.
type faqRequest struct {
	Text       string `json:"q"`
	Lang       string `json:"lang"`
	Department string `json:"department"`
	Limit      uint64 `json:"limit"`
}

// postFAQs handles POST /faqs, which keeps the patron's text out of the URL and so out of proxies' logs.
func (s *Service) postFAQs(w http.ResponseWriter, r *http.Request) error {
	body := faqRequest{Limit: defaultHits}
	if err := readBody(r, &body); err != nil {
		return err
	}
	return s.searchFAQs(w, r, body)
}

// getFAQs handles GET /faqs.
func (s *Service) getFAQs(w http.ResponseWriter, r *http.Request) error {
	limit, err := uintParam(r, "limit", defaultHits)
	if err != nil {
		return err
	}

	q := r.URL.Query()
	return s.searchFAQs(w, r, faqRequest{Text: q.Get("q"), Lang: q.Get("lang"), Department: q.Get("department"), Limit: limit})
}

func (s *Service) searchFAQs(w http.ResponseWriter, r *http.Request, q faqRequest) error {
	if err := s.allowSearch(r); err != nil {
		return err
	}
	if !utf8.ValidString(q.Text) || !utf8.ValidString(q.Lang) || len(q.Lang) > 35 {
		return web.BadRequest("A parameter is not valid UTF-8, or too long.")
	}

	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	v := all.byID(q.Department)
	f, err := s.findFAQs(r.Context(), q.Text, cleanLine(q.Lang), v.library(), int(min(max(q.Limit, 1), maxHits)))
	if err != nil {
		return err
	}

	if f.Good { // clients take "closest" to mean that there is no answer
		f.More = f.Closest
		f.Closest = nil
	}

	if f.Danger {
		f.Helpline, err = desk.Get(r.Context(), s.store, desk.Actor{}, func(rd desk.Reader) string {
			return rd.Helpline(v.ID)
		})
		if err != nil {
			return err
		}
	}
	return writeJSON(w, http.StatusOK, f)
}

// allowSearch applies the rate limit of searches.
func (s *Service) allowSearch(r *http.Request) error {
	return s.limitNetwork(r, s.searchRate, "", "Too many searches from this network.")
}

// postVote handles POST /faqs/{slug}/vote. Repeats with the same id count once.
func (s *Service) postVote(w http.ResponseWriter, r *http.Request) error {
	var body struct {
		ID string `json:"id"`
		Up *bool  `json:"up"`
	}

	if err := readBody(r, &body); err != nil {
		return err
	}
	if body.Up == nil {
		return web.Invalid("up", "The value must be true or false.")
	}

	if body.ID != "" {
		if err := validateClientID(body.ID); err != nil {
			return err
		}
	}

	if err := s.vote(r, r.PathValue("slug"), body.ID, *body.Up); err != nil {
		return err
	}
	return noContent(w)
}

// keyVote is the idempotency key kind of VoteFAQ. The principal is the FAQ's slug, and the client
// chooses the ID.
const keyVote = "vote"

// vote commits whether an FAQ helped. Voters are anonymous, so the votes of a network on one FAQ
// are limited.
func (s *Service) vote(r *http.Request, slug, id string, up bool) error {
	// An unknown slug must cost neither a bucket nor a log entry.
	if _, err := s.publishedFAQ(r.Context(), slug); err != nil {
		return err
	}
	if err := s.limitNetwork(r, s.voteRate, slug, "Too many votes on this answer from this network."); err != nil {
		return err
	}

	key := desk.IdempotencyKey{}
	if id != "" {
		key = desk.IdempotencyKey{Kind: keyVote, Principal: slug, ID: id}
	}

	_, err := s.commit(r.Context(), desk.Actor{}, key, &desk.VoteFAQ{Slug: slug, Up: up})
	return err
}
