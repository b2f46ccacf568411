// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"
	"sync/atomic"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/safelink"
	"refdesk/search/analysis"
	"refdesk/search/faq"
	"refdesk/search/internal/minilm"
)

// FAQs is an in-memory search over the published FAQs. The Indexer reloads it at startup and
// whenever an FAQ changes.
type FAQs struct {
	languages []*analysis.Language
	plain     func(markdown string) string
	current   atomic.Pointer[faqSet]
	synonyms  atomic.Pointer[synonyms]

	worker      atomic.Pointer[minilm.Worker] // nil unless a Model is loaded
	needVectors lifetime.Flag                 // wakes the Model
}

// DefaultLanguages returns one tag for each language that has a locale, with English first.
func DefaultLanguages() (tags []string) {
	for _, l := range locale.All() {
		if !slices.ContainsFunc(tags, func(tag string) bool { return analysis.SameLanguage(tag, l.Tag) }) {
			tags = append(tags, l.Tag)
		}
	}
	return tags
}

// NewFAQs returns an empty FAQ search. plain converts Markdown answers to text for excerpts and
// the index; if it is nil, they are used unchanged.
func NewFAQs(plain func(markdown string) string) *FAQs {
	if plain == nil {
		plain = func(markdown string) string { return markdown }
	}

	f := &FAQs{plain: plain, needVectors: lifetime.NewFlag()}
	f.synonyms.Store(&synonyms{})
	for _, tag := range DefaultLanguages() {
		f.languages = append(f.languages, analysis.NewLanguage(tag))
	}

	f.Set(nil)
	return f
}

// publishedFAQs returns index entries for all published FAQs.
func publishedFAQs(r desk.Reader) (entries []faq.Entry) {
	for _, q := range r.FAQs() {
		if q.State == desk.FAQPublished {
			entries = append(entries, faq.Entry{
				ID:       q.Slug,
				Question: q.Question,
				Also:     q.Also,
				Answer:   safelink.Unwrap(q.Answer),
				Language: q.Language,
				Library:  q.Library,
			})
		}
	}
	return entries
}

// search queries x with the shared synonyms, plus the library's own if o names exactly one library.
func (f *FAQs) search(x *faq.Index, text string, o faq.Options) faq.Answer {
	s := f.synonyms.Load()
	o.Synonyms = s.shared
	if len(o.Libraries) == 1 {
		o.Synonyms = slices.Concat(s.byLibrary[o.Libraries[0]], s.shared)
	}
	if worker := f.worker.Load(); worker != nil && o.Encoder == nil {
		o.Encoder = worker.Query
	}
	return x.Search(f.withoutOwnName(desk.CutBytes(text, faq.MaxText), o.Libraries...), o)
}

// Answer is the result of a search for FAQs.
type Answer struct {
	Hits       []desk.FAQHit
	Good       bool    // the first hit is likely to answer the question
	Confidence float64 // confidence of the first hit, from 0 to 1
}

// FAQOptions configures an FAQ search.
type FAQOptions struct {
	Limit    int    // maximum number of hits; 0 means 20
	Typing   bool   // treat the last word as a prefix
	Language string // the reader's BCP 47 tag, preferred in ranking; "" if unknown
	Fitting  bool   // omit hits with a confidence below faq.Possible
	Fill     bool   // see faq.Options

	Libraries []string // also search these libraries' FAQs; see desk.Reader.FAQLibraries
}

// Answer searches the FAQs with a free-text question of at least two characters. It returns weak
// hits too, which are the closest matches. Suggest hits unprompted only if Good is set.
func (f *FAQs) Answer(text string, o FAQOptions) Answer { return f.answer(text, o, nil) }

// Closest is Answer for a list that staff have opened. It returns at least the faq.Closest best hits,
// however weak, but none for a greeting or nonsense.
func (f *FAQs) Closest(text string, o FAQOptions) Answer {
	o.Fill = true
	found := f.Answer(text, o)
	if found.Good || (found.Relevant() && f.HasSubject(text)) {
		return found
	}
	return Answer{}
}

// chanceScore is the confidence that even random letters can reach, because every text is closer in
// meaning to some FAQs than to others.
const chanceScore = 0.1

// Relevant reports whether any hit shares a word with the query, or is closer than by chance.
func (a Answer) Relevant() bool {
	return slices.ContainsFunc(a.Hits, func(h desk.FAQHit) bool {
		return h.Score >= chanceScore || len(h.Question.Highlights) > 0 || len(h.Answer.Highlights) > 0
	})
}

// answer implements Answer. If encode is not nil, it replaces the encoder for waiting users.
func (f *FAQs) answer(text string, o FAQOptions, encode faq.Encoder) Answer {
	if utf8.RuneCountInString(strings.TrimSpace(text)) < 2 {
		return Answer{}
	}

	set := f.current.Load()
	found := f.search(set.index, text, faq.Options{
		Limit:     o.Limit,
		Typing:    o.Typing,
		Fill:      o.Fill,
		Language:  o.Language,
		Libraries: o.Libraries,
		Encoder:   encode,
	})

	var out Answer
	if len(found.Matches) > 0 {
		out.Confidence = found.Matches[0].Confidence
		out.Good = out.Confidence >= faq.Likely
	}

	for _, m := range found.Matches {
		if o.Fitting && m.Confidence < faq.Possible {
			continue
		}

		e := set.entries[m.ID]
		a := f.analyzerFor(e.Entry, m.Language)
		out.Hits = append(out.Hits, desk.FAQHit{
			Slug: m.ID, Language: m.Language, Score: m.Confidence, Likely: m.Confidence >= faq.Likely,
			Question: excerpt(a, found.Terms, e.Question, len(e.Question)),
			Answer:   excerpt(a, found.Terms, e.plain, excerptSize),
		})
	}

	return out
}

// analyzerFor returns the analyzer that highlights e, whose language tag is "" if unknown.
func (f *FAQs) analyzerFor(e faq.Entry, tag string) analyzer {
	i := slices.IndexFunc(f.languages, func(l *analysis.Language) bool { return analysis.SameLanguage(l.Code, tag) })
	l := f.languages[max(i, 0)]
	if tag == "" {
		l = analysis.DetectLanguage(f.languages, e.Question+"\n"+e.Answer)
	}
	return analyzer{base: l, languages: []*analysis.Language{l}}
}
