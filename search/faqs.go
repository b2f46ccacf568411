// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"
	"sync/atomic"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/search/analysis"
	"refdesk/search/faq"
)

// FAQs searches the published FAQs for answers. It is filled from the records at the start and whenever one changes, and keeps nothing on
// the disk.
type FAQs struct {
	languages []*analysis.Language
	plain     func(markdown string) string
	now       atomic.Pointer[collection]
	synonyms  atomic.Pointer[synonyms]
}

// collection is a searchable set of FAQs.
type collection struct {
	index   *faq.Index
	entries map[string]faq.Entry
	plain   map[string]string // their answers without Markdown
	public  contacts          // that stand in the answers
}

// DefaultLanguages returns the languages in which questions are understood by default: those that patrons can read, the usual one first.
func DefaultLanguages() (tags []string) {
	for _, l := range locale.All() {
		if !slices.ContainsFunc(tags, func(tag string) bool { return analysis.SameLanguage(tag, l.Tag) }) {
			tags = append(tags, l.Tag)
		}
	}
	return tags
}

// NewFAQs returns a search without FAQs. Excerpts of answers are what plain makes of their Markdown; nil leaves it.
func NewFAQs(plain func(markdown string) string) *FAQs {
	if plain == nil {
		plain = func(markdown string) string { return markdown }
	}
	f := &FAQs{plain: plain}
	f.synonyms.Store(&synonyms{})
	for _, tag := range DefaultLanguages() {
		f.languages = append(f.languages, analysis.NewLanguage(tag))
	}
	f.Set(nil)
	return f
}

// Set replaces the FAQs.
func (f *FAQs) Set(entries []faq.Entry) {
	l := &collection{index: faq.New(entries, f.languages), entries: map[string]faq.Entry{}, plain: map[string]string{}, public: contacts{}}
	for _, e := range entries {
		l.entries[e.ID], l.plain[e.ID] = e, f.plain(e.Answer)
		l.public.read(e.Answer)
	}
	f.now.Store(l)
}

// publishedFAQs returns the FAQs of the records that patrons may find.
func publishedFAQs(r desk.Reader) (entries []faq.Entry) {
	for _, q := range r.FAQs() {
		if q.State == desk.FAQPublished {
			entries = append(entries, faq.Entry{ID: q.Slug, Question: q.Question, Also: q.Also, Answer: q.Answer, Language: q.Language, Library: q.Library})
		}
	}
	return entries
}

// search searches an index with the synonyms that hold for the libraries of the options.
func (f *FAQs) search(x *faq.Index, text string, o faq.Options) faq.Answer {
	s := f.synonyms.Load()
	o.Synonyms = s.shared
	if len(o.Libraries) == 1 {
		o.Synonyms = slices.Concat(s.own[o.Libraries[0]], s.shared)
	}
	return x.Search(text, o)
}

// Answer is the result of a search for FAQs.
type Answer struct {
	Hits       []desk.FAQHit
	Good       bool    // the first hit is likely to answer the question
	Confidence float64 // 0 to 1: how likely
}

// FAQOptions are the options of a search for FAQs.
type FAQOptions struct {
	Limit    int    // at most so many hits; 0 means 20
	Typing   bool   // the last word isn't finished
	Language string // BCP 47: the reader's, in which FAQs come first; "" if it isn't known
	Fitting  bool   // leave out what hardly fits

	Libraries []string // whose FAQs are found beside the shared ones, see desk.Reader.FAQLibraries
}

// Answer searches the FAQs for the answer to a question in somebody's own words. Fewer than two characters ask nothing. Hits are there even
// when none is good, for staff; patrons are shown them only if Good.
func (f *FAQs) Answer(text string, o FAQOptions) Answer {
	if utf8.RuneCountInString(strings.TrimSpace(text)) < 2 {
		return Answer{}
	}
	l := f.now.Load()
	found := f.search(l.index, text, faq.Options{Limit: o.Limit, Typing: o.Typing, Language: o.Language, Libraries: o.Libraries})
	var out Answer
	if len(found.Matches) > 0 {
		out.Confidence = found.Matches[0].Confidence
		out.Good = out.Confidence >= faq.Likely
	}
	for _, m := range found.Matches {
		if o.Fitting && m.Confidence < faq.Possible {
			continue
		}
		e := l.entries[m.ID]
		out.Hits = append(out.Hits, desk.FAQHit{
			Slug: m.ID, Language: m.Language, Score: m.Confidence, Likely: m.Confidence >= faq.Likely,
			Question: excerpt(f.languages, found.Terms, e.Question, len(e.Question)),
			Answer:   excerpt(f.languages, found.Terms, l.plain[m.ID], excerptSize),
		})
	}
	return out
}
