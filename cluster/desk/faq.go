// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

// FAQState says who may read an FAQ.
type FAQState string

// The states of an FAQ.
const (
	FAQDraft     FAQState = "draft" // staff only
	FAQPublished FAQState = "published"
)

// FAQ is a frequently asked question with its answer.
type FAQ struct {
	Slug     string
	Question string
	Answer   string   // Markdown, untrusted like any other text until a front end has sanitised it
	Also     []string `text:"item"` // other wordings of the question, some of them by patrons
	Topics   []string
	Language string // BCP 47; "" = the desk's
	State    FAQState
	By       string // who changed it last
	Made     Time
	Updated  Time
	Up       uint64 // votes that it helped
	Down     uint64 // votes that it didn't
	Views    uint64

	Library string `since:"4"` // whose patrons it is for; "" = everybody's
}

func faqKey(slug string) key { return key("").word(slug) }
func (f *FAQ) table() Table  { return "faq" }
func (f *FAQ) key() key      { return faqKey(f.Slug) }

// SetFAQ creates or changes an FAQ. It doesn't change votes, views and times. With New, a slug that exists is refused. If
// FAQ.Updated is set, only that version is replaced: if there is a later one, the refusal is Conflict and says who made it.
type SetFAQ struct {
	FAQ FAQ
	New bool
}

func (x *SetFAQ) apply(s *state) (Reply, error) {
	faq := x.FAQ
	old := get[FAQ](s, faq.key())
	of, moved := []string{faq.Library}, old == nil || old.Library != faq.Library
	if moved && old != nil && !x.New {
		of = append(of, old.Library)
	}
	if err := s.authorizeFAQs(of...); err != nil {
		return Reply{}, err
	}
	bad := func(words []string, n int) bool {
		return len(words) > n || slices.ContainsFunc(words, func(w string) bool { return !plain(w, 500) })
	}
	switch {
	case !name(faq.Slug):
		return Reply{}, refuseField(Invalid, "slug")
	case !plain(faq.Question, 500):
		return Reply{}, refuseField(Invalid, "question")
	case bad(faq.Also, 20):
		return Reply{}, refuseField(Invalid, "also")
	case bad(faq.Topics, 20):
		return Reply{}, refuseField(Invalid, "topics")
	case faq.State != FAQDraft && faq.State != FAQPublished:
		return Reply{}, refuseField(Invalid, "state")
	case moved && faq.Library != "" && get[Library](s, libraryKey(faq.Library)) == nil:
		return Reply{}, refuseField(NotFound, "library")
	}
	if err := firstError(checkBody(faq.Answer, "answer", false), checkShort(faq.Language, "language", 35)); err != nil {
		return Reply{}, err
	}
	if x.New && old != nil {
		return Reply{}, refuseField(Exists, "slug")
	}
	if old != nil && faq.Updated != 0 && faq.Updated != old.Updated && s.meta.Level >= level3 {
		return Reply{}, &Error{Code: Conflict, Field: "updated", Staff: old.By, At: old.Updated}
	}
	old = cmp.Or(old, &FAQ{Made: s.now})
	faq.Up, faq.Down, faq.Views, faq.Made = old.Up, old.Down, old.Views, old.Made
	faq.Updated, faq.By = s.now, s.staffActor()
	put(s, &faq)
	s.keepPictures(old.Answer, faq.Answer)
	return s.faqChanged(faq.Slug), nil
}

// faqChanged emits the event that an FAQ was changed or deleted.
func (s *state) faqChanged(slug string) Reply {
	reply := s.emit(Event{Kind: FAQChanged, Staff: s.staffActor(), Value: slug})
	reply.Value = slug
	return reply
}

// DeleteFAQ removes an FAQ.
type DeleteFAQ struct{ Slug string }

func (x *DeleteFAQ) apply(s *state) (Reply, error) {
	if err := s.authorizeFAQs(); err != nil {
		return Reply{}, err
	}
	faq := get[FAQ](s, faqKey(x.Slug))
	if faq == nil {
		return Reply{}, refuseField(NotFound, "slug")
	}
	if err := s.authorizeFAQs(faq.Library); err != nil {
		return Reply{}, err
	}
	s.removeFAQ(faq)
	removeAll[Wording](s, Range{Prefix: string(faqKey(faq.Slug))})
	return s.faqChanged(faq.Slug), nil
}

func (s *state) removeFAQ(faq *FAQ) {
	remove(s, faq)
	s.keepPictures(faq.Answer, "")
	if s.meta.Level >= level5 {
		s.auditChange(faq.auditName())
	}
}

// auditName returns what the audit log calls an FAQ: its public address. That of a draft may still be made of a patron's words.
func (f *FAQ) auditName() string {
	if f.State != FAQPublished {
		return "unpublished FAQ"
	}
	return "FAQ " + f.Slug
}

// VoteFAQ records whether an FAQ helped somebody. Anybody can vote; the front end sets a key so that each visitor counts once.
type VoteFAQ struct {
	Slug string
	Up   bool
}

func (x *VoteFAQ) apply(s *state) (Reply, error) {
	faq := get[FAQ](s, faqKey(x.Slug))
	if faq == nil || faq.State != FAQPublished {
		return Reply{}, refuseField(NotFound, "slug")
	}
	if x.Up {
		faq.Up++
	} else {
		faq.Down++
	}
	put(s, faq)
	return Reply{}, nil
}

// CountFAQViews adds the views that a node has counted since its last report.
type CountFAQViews struct {
	Slug  string
	Views uint64
}

func (x *CountFAQViews) apply(s *state) (Reply, error) {
	faq := get[FAQ](s, faqKey(x.Slug))
	if faq == nil {
		return Reply{}, refuseField(NotFound, "slug")
	}
	faq.Views += min(x.Views, 1<<20)
	put(s, faq)
	return Reply{}, nil
}

// FAQMiss is a search that found no good FAQ.
type FAQMiss struct {
	Query string // in lower case, with single spaces
	Count uint64
	Last  Time

	Libraries []string `since:"4"` // on whose pages alone patrons searched for it; none = also on the whole desk's
}

// Limits on stored searches without results.
const (
	maxMiss   = 120  // runes of a query
	maxMisses = 1000 // queries; the oldest is dropped first
)

func missKey(query string) key      { return key("").word(query) }
func (m *FAQMiss) table() Table     { return "faq-miss" }
func (m *FAQMiss) key() key         { return missKey(m.Query) }
func (m *FAQMiss) entries() []Entry { return []Entry{{byTime, string(key("").num(uint64(m.Last)))}} }

// CountFAQMiss counts a search that found no good FAQ. Nodes propose it without saying who searched.
type CountFAQMiss struct {
	Query   string
	Library string `since:"4"` // on whose pages it was; "" = on the whole desk's
}

func (x *CountFAQMiss) apply(s *state) (Reply, error) {
	query := strings.Join(strings.Fields(strings.ToLower(x.Query)), " ")
	if !plain(query, 4*maxMiss) || utf8.RuneCountInString(query) > maxMiss {
		return Reply{}, refuseField(Invalid, "query")
	}
	if x.Library != "" && !name(x.Library) {
		return Reply{}, refuseField(Invalid, "library")
	}
	m := get[FAQMiss](s, missKey(query))
	switch {
	case m == nil:
		m = &FAQMiss{Query: query}
		if x.Library != "" {
			m.Libraries = []string{x.Library}
		}
		if all := find[FAQMiss](s, Range{Index: byTime, Limit: maxMisses}); len(all) >= maxMisses {
			remove(s, all[0])
		}
	case x.Library == "":
		m.Libraries = nil
	case len(m.Libraries) > 0:
		m.Libraries = unique(append(m.Libraries, x.Library))
	}
	m.Count++
	m.Last = s.now
	put(s, m)
	return Reply{}, nil
}
