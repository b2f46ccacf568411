// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

// MaxFAQQuestion is the maximum length of an FAQ's question, in bytes.
const MaxFAQQuestion = 500

// maxFAQItem is the maximum length of a topic or an alternative phrasing, in bytes.
const maxFAQItem = 500

// FAQState is the publication state of an FAQ.
type FAQState string

// The states of an FAQ.
const (
	FAQDraft     FAQState = "draft" // not yet shown to patrons
	FAQPublished FAQState = "published"
	FAQStaffOnly FAQState = "staff-only" // a desk procedure, which may hold passwords
)

// FAQ is a frequently asked question with its answer.
type FAQ struct {
	Slug     string
	Question string
	Answer   string   // Markdown, untrusted like any other text until a front end has sanitised it
	Also     []string `text:"item"` // alternative phrasings of the question, some from patrons
	Topics   []string
	Language string // BCP 47; "" = the desk's language
	State    FAQState
	By       string `departure:"history"` // who changed it last
	Made     Time
	Updated  Time
	Up       uint64 // "helpful" votes
	Down     uint64 // "not helpful" votes
	Views    uint64

	Library string `since:"4"` // the owning library; "" = shared

	Owner     string `since:"7" departure:"skip"` // the account that keeps it up to date; "" = none
	ReviewDue Time   `since:"7"`                  // 0 = not set
	Reminded  bool   `since:"7"`                  // the review reminder was requested; set by Apply

	// Its origin in the system that it was imported from.
	OldID  string          `since:"7"`
	OldURL string          `since:"7"`
	Copied []CopiedPicture `since:"7"`

	DraftReason DraftReason `since:"8"` // set by Apply; see Withdrawn

	Featured bool `since:"16"` // it comes first on the help centre's home page; set only by FeatureFAQ

	Renames []TopicRename `since:"17"` // the latest ones, oldest first; set only by RenameFAQTopic

	// ProvisionalSlug is set on a new draft whose slug was derived from its question; see settleSlug.
	ProvisionalSlug bool `since:"18"`
}

func faqKey(slug string) key { return key("").word(slug) }
func (f *FAQ) table() Table  { return "faq" }
func (f *FAQ) key() key      { return faqKey(f.Slug) }

// SetFAQ creates or updates an FAQ, keeping its votes, views, creation time and Featured. With New,
// an existing slug is refused. If FAQ.Updated is set, it and LastRename must match the stored version;
// otherwise the error is a Conflict that names the last editor, or NotFound if the FAQ no longer exists.
// Replaced text becomes an FAQVersion.
type SetFAQ struct {
	FAQ FAQ
	New bool

	Proposal uint64 `since:"7"` // FAQProposal.Number of the proposal that the FAQ replaces

	// FinalSlug replaces a provisional slug if the FAQ stops being a draft. If it is taken, it gets a number.
	FinalSlug string `since:"18"`
}

func (x *SetFAQ) apply(s *state) (Result, error) { return x.save(s, draftWithdrawn) }

// save stores the FAQ. reason is recorded if that turns an existing FAQ into a draft.
func (x *SetFAQ) save(s *state, reason DraftReason) (Result, error) {
	faq := x.FAQ
	old := s.visibleFAQ(faq.Slug)
	libraries := []string{faq.Library}
	moved := old == nil || old.Library != faq.Library
	if moved && old != nil && !x.New {
		libraries = append(libraries, old.Library)
	}
	if err := s.authorizeFAQs(libraries...); err != nil {
		return Result{}, err
	}

	bad := func(words []string, n int) bool {
		return len(words) > n || slices.ContainsFunc(words, func(w string) bool { return !isPlainText(w, maxFAQItem) })
	}

	switch {
	case !validName(faq.Slug), x.FinalSlug != "" && !validName(x.FinalSlug):
		return Result{}, refuseField(Invalid, FieldSlug)
	case !isPlainText(faq.Question, MaxFAQQuestion):
		return Result{}, refuseField(Invalid, "question")
	case bad(faq.Also, 20):
		return Result{}, refuseField(Invalid, FieldAlso)
	case bad(faq.Topics, 20):
		return Result{}, refuseField(Invalid, FieldTopics)
	case faq.State != FAQDraft && faq.State != FAQPublished && faq.State != FAQStaffOnly:
		return Result{}, refuseField(Invalid, FieldState)
	case len(faq.OldID) > MaxOldFAQID || len(faq.OldURL) > MaxOldFAQURL:
		return Result{}, refuseField(Invalid, "url")
	case moved && faq.Library != "" && get[Library](s, libraryKey(faq.Library)) == nil:
		return Result{}, refuseField(NotFound, FieldLibrary)
	}

	if err := firstError(checkBody(faq.Answer, "answer", false), checkShort(faq.Language, "language", 35)); err != nil {
		return Result{}, err
	}
	if x.New && old != nil {
		return Result{}, refuseField(Exists, FieldSlug)
	}
	if old == nil && faq.Updated != 0 && !x.New {
		return Result{}, refuseField(NotFound, FieldFAQ)
	}

	stale := old != nil && faq.Updated != 0 && (faq.Updated != old.Updated || faq.LastRename() != old.LastRename())
	if stale {
		return Result{}, &Error{Code: Conflict, Field: FieldUpdated, Staff: old.By, At: old.Updated}
	}

	old = cmp.Or(old, &FAQ{Made: s.now})
	if err := s.checkFAQReview(old, &faq); err != nil {
		return Result{}, err
	}
	if x.Proposal != 0 { // fails after an erasure, so that an open form cannot restore the text
		if _, err := (&DiscardFAQProposal{Number: x.Proposal}).apply(s); err != nil {
			return Result{}, err
		}
	}
	if old.Slug == "" {
		s.vacateSlug(faq.Slug)
	}

	s.keepFAQVersion(old, &faq)
	s.settleSlug(old, &faq, x.FinalSlug)
	s.scheduleFAQReview(old, &faq)
	faq.keepOrigin(old)
	faq.DraftReason = draftReason(old, faq.State, reason)
	faq.Up = old.Up
	faq.Down = old.Down
	faq.Views = old.Views
	faq.Featured = old.Featured
	faq.Renames = old.Renames
	faq.Made = old.Made
	faq.Updated = s.now
	faq.By = s.staffActor()
	put(s, &faq)
	s.updatePictureExpiry(old.Answer, faq.Answer)
	return s.faqChanged(faq.Slug), nil
}

// faqChanged emits the event that an FAQ was changed or deleted.
func (s *state) faqChanged(slug string) Result {
	result := s.emit(Event{Kind: FAQChanged, Staff: s.staffActor(), Value: slug})
	result.Value = slug
	return result
}

// DeleteFAQ removes an FAQ and frees its slug. It leaves a DeletedFAQ; see Reader.KeepsFAQText.
type DeleteFAQ struct{ Slug string }

func (x *DeleteFAQ) apply(s *state) (Result, error) {
	faq, err := s.editableFAQ(x.Slug)
	if err != nil {
		return Result{}, err
	}

	s.keepDeletedFAQ(faq)
	s.removeFAQ(faq)
	removeAll[Phrasing](s, Range{Prefix: string(faqKey(faq.Slug))})
	return s.faqChanged(faq.Slug), nil
}

// editableFAQ returns an FAQ if the actor may edit it.
func (s *state) editableFAQ(slug string) (*FAQ, error) {
	if err := s.authorizeFAQs(); err != nil {
		return nil, err
	}

	faq := s.visibleFAQ(slug)
	if faq == nil {
		return nil, refuseField(NotFound, FieldSlug)
	}
	if err := s.authorizeFAQs(faq.Library); err != nil {
		return nil, err
	}
	return faq, nil
}

// removeFAQ is discardFAQ with an entry in the audit log.
func (s *state) removeFAQ(faq *FAQ) {
	s.discardFAQ(faq)
	s.auditFAQ(faq, AuditRemoved)
}

// discardFAQ removes an FAQ and its versions, and keeps no copy.
func (s *state) discardFAQ(faq *FAQ) {
	remove(s, faq)
	removeAll[FAQVersion](s, faqHistory{slug: faq.Slug}.versions())
	s.updatePictureExpiry(faq.Answer, "")
}

// VoteFAQ records whether an FAQ was helpful. Anyone can vote; the front end sets an idempotency
// key so that each visitor counts once.
type VoteFAQ struct {
	Slug string
	Up   bool

	Changed bool `since:"18"` // it replaces the visitor's opposite vote
}

func (x *VoteFAQ) apply(s *state) (Result, error) {
	faq := get[FAQ](s, faqKey(x.Slug))
	if faq == nil || faq.State != FAQPublished {
		return Result{}, refuseField(NotFound, FieldSlug)
	}

	chosen, other := &faq.Down, &faq.Up
	if x.Up {
		chosen, other = other, chosen
	}

	*chosen++
	if x.Changed && *other > 0 {
		*other--
	}

	put(s, faq)
	return Result{}, nil
}

// CountFAQViews adds the views that a node has counted since its last report.
type CountFAQViews struct {
	Slug  string
	Views uint64
}

func (x *CountFAQViews) apply(s *state) (Result, error) {
	faq := get[FAQ](s, faqKey(x.Slug))
	if faq == nil {
		return Result{}, refuseField(NotFound, FieldSlug)
	}
	faq.Views += min(x.Views, 1<<20)
	put(s, faq)
	return Result{}, nil
}

// FAQMiss is a search that found no good FAQ.
type FAQMiss struct {
	Query string // in lower case, with single spaces
	Count uint64
	Last  Time

	Libraries []string `since:"4"` // libraries on whose pages it occurred; none or "" = desk-wide
}

// Limits on stored searches without results.
const (
	maxMissRunes = 120  // runes of a query
	maxMisses    = 1000 // queries; the oldest is dropped first
)

func missKey(query string) key  { return key("").word(query) }
func (m *FAQMiss) table() Table { return "faq-miss" }
func (m *FAQMiss) key() key     { return missKey(m.Query) }
func (m *FAQMiss) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(m.Last)))}}
}

// CountFAQMiss counts a search that found no good FAQ. Nodes propose it, so the searcher stays
// anonymous.
type CountFAQMiss struct {
	Query   string
	Library string `since:"4"` // the library whose pages were searched; "" = desk-wide

	At Time `since:"18"` // when it was searched for; nodes report searches only once a minute
}

func (x *CountFAQMiss) apply(s *state) (Result, error) {
	query := strings.Join(strings.Fields(strings.ToLower(x.Query)), " ")
	if !isPlainText(query, 4*maxMissRunes) || utf8.RuneCountInString(query) > maxMissRunes {
		return Result{}, refuseField(Invalid, "query")
	}
	if x.Library != "" && !validName(x.Library) {
		return Result{}, refuseField(Invalid, FieldLibrary)
	}
	if x.At != 0 && personErasedSince(s.tx, x.At) { // it may name them, and their name is no longer known
		return Result{}, nil
	}

	m := get[FAQMiss](s, missKey(query))
	if m == nil {
		m = &FAQMiss{Query: query}
		if x.Library != "" {
			m.Libraries = []string{x.Library}
		}
		if all := find[FAQMiss](s, Range{Index: byTime, Limit: maxMisses}); len(all) >= maxMisses {
			remove(s, all[0])
		}
	} else {
		m.Libraries = unique(append(missScopes(m.Libraries), x.Library))
	}

	m.Count++
	m.Last = s.now
	put(s, m)
	return Result{}, nil
}

// auditFAQImport is the AuditEntry.Of for an import of FAQs, and for undoing one.
const auditFAQImport = "FAQ import"

// auditFAQ records that an FAQ was deleted or restored. It appends the entry at once, because deferred
// entries with the same name are combined, and one command can delete many FAQs.
func (s *state) auditFAQ(faq *FAQ, how string) {
	s.appendAudit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: faq.auditName(), How: how})
}

// auditName returns an FAQ's name in the audit log. It omits the slug, which may name a patron,
// because erasure cannot change the log.
func (f *FAQ) auditName() string {
	if f.State == FAQPublished {
		return "published FAQ"
	}
	return "unpublished FAQ"
}

// FeatureFAQ sets FAQ.Featured without counting as an edit.
type FeatureFAQ struct {
	Slug     string
	Featured bool
}

func (x *FeatureFAQ) apply(s *state) (Result, error) {
	faq, err := s.editableFAQ(x.Slug)
	if err != nil {
		return Result{}, err
	}

	faq.Featured = x.Featured
	put(s, faq)
	return s.faqChanged(faq.Slug), nil
}
