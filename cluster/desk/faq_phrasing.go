// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// PhrasingState is the state of a Phrasing.
type PhrasingState string

// The states of a Phrasing.
const (
	PhrasingProposed  PhrasingState = "proposed"
	PhrasingAdded     PhrasingState = "added"
	PhrasingDismissed PhrasingState = "dismissed"
	PhrasingMined     PhrasingState = "mined" // proposed by an FAQScan, for no particular FAQ
)

// phrasingsIn selects the phrasings in a state, oldest first.
func phrasingsIn(state PhrasingState) Range {
	return Range{Index: byTime, Prefix: string(key("").word(string(state)))}
}

// Phrasing is a candidate alternative phrasing for an FAQ: a question that staff answered with the
// FAQ, one that an FAQScan found Count times, or a search that found nothing. A question is
// referenced, not copied, so that erasing or masking its chat or ticket is enough.
type Phrasing struct {
	Slug    string // the FAQ; "" = none in particular
	Number  uint64 // the chat or ticket in which it was asked; 0 = it was a search
	Entry   uint64 // number of the question's last message in the chat, or entry in the ticket
	Query   string // the search, as in FAQMiss
	Count   uint64 // Count and Last are those of the FAQMiss it replaces; 0 = the FAQMiss still exists
	Last    Time
	State   PhrasingState
	Text    string // the phrasing added to the FAQ
	By      string `departure:"history"` // who added or dismissed it
	At      Time   // when it was proposed
	Settled Time   // when it was added or dismissed

	Libraries []string `since:"5"` // the libraries removed from the FAQMiss, or that of the FAQScan

	// These record an AddPhrasing, so that it can be undone.
	To       string `since:"7"`
	Replaced string `since:"7"`
	Draft    bool   `since:"7"`
}

// Target returns the slug of the FAQ that the phrasing is proposed for, or was added to.
func (w *Phrasing) Target() string { return cmp.Or(w.To, w.Slug) }

func (w *Phrasing) pending() bool { return w.State == PhrasingProposed || w.State == PhrasingMined }

func (w *Phrasing) table() Table { return "faq-wording" }
func (w *Phrasing) key() key     { return w.Source().key() }

func (w *Phrasing) entries() []IndexEntry {
	k := key("").word(string(w.State))
	return []IndexEntry{
		{byTime, string(k.num(uint64(max(w.At, w.Settled))).num(w.Number))},
		{byState, string(k.word(w.Slug).num(uint64(w.At)).num(w.Number))},
	}
}

// Limits on phrasings.
const (
	MaxPhrasings     = 10   // per FAQ for AddPhrasing; SetFAQ accepts twice as many, for imports
	maxPhrasingsKept = 1000 // in each state; the oldest is dropped first
)

// savePhrasing stores a phrasing in a new state, and drops the oldest one in that state if there are
// too many.
func (s *state) savePhrasing(w *Phrasing) {
	put(s, w)

	all := find[Phrasing](s, phrasingsIn(w.State))
	if len(all) > maxPhrasingsKept {
		remove(s, all[0])
	}
}

// ProposePhrasing proposes a question that staff answered with an FAQ as an alternative phrasing of
// it. Nodes send it when they see the answer. Nothing is proposed twice, or from a chat that isn't
// stored.
type ProposePhrasing struct {
	Slug   string
	Number uint64 // chat or ticket
	Entry  uint64 // message or entry
}

func (x *ProposePhrasing) apply(s *state) (Result, error) {
	if get[FAQ](s, faqKey(x.Slug)) == nil {
		return Result{}, refuseField(NotFound, FieldSlug)
	}

	chat := get[Chat](s, chatKey(x.Number))
	textGone := chat != nil && (chat.NoStore || chat.Masked)
	if textGone || (chat == nil && get[Ticket](s, ticketKey(x.Number)) == nil) {
		return Result{}, refuseField(NotFound, "number")
	}

	w := &Phrasing{Slug: x.Slug, Number: x.Number, Entry: x.Entry, State: PhrasingProposed, At: s.now}
	if get[Phrasing](s, w.key()) == nil {
		s.savePhrasing(w)
	}
	return Result{}, nil
}

// PhrasingSource identifies a Phrasing: by the chat or ticket in which it was asked, or by the search.
type PhrasingSource struct {
	Slug   string
	Number uint64
	Query  string
}

// Source returns the phrasing's identifier.
func (w *Phrasing) Source() PhrasingSource { return PhrasingSource{w.Slug, w.Number, w.Query} }

// Mined reports whether an FAQScan found the question.
func (x PhrasingSource) Mined() bool { return x.Slug == "" && x.Number != 0 }

func (x PhrasingSource) key() key { return key("").word(x.Slug).num(x.Number).word(x.Query) }

// phrasingToSettle authorizes adding or dismissing a phrasing, and returns it with By and Settled set.
// For a search it creates the phrasing. The caller stores it.
func (s *state) phrasingToSettle(x PhrasingSource) (*Phrasing, error) {
	if err := s.authorizeFAQs(); err != nil {
		return nil, err
	}
	if (x.Number == 0) == (x.Query == "") {
		return nil, refuseField(Invalid, "number")
	}

	if x.Slug != "" {
		faq := s.visibleFAQ(x.Slug)
		if faq == nil {
			return nil, refuseField(NotFound, FieldSlug)
		}
		if err := s.authorizeFAQs(faq.Library); err != nil {
			return nil, err
		}
	}

	w := get[Phrasing](s, x.key())
	m := get[FAQMiss](s, missKey(x.Query))
	switch {
	case w != nil && w.pending() && s.mayHandleMined(x):
	case x.Number != 0:
		return nil, refuseField(NotFound, "number")
	case m == nil || !s.mayHandleMiss(m.Libraries):
		return nil, refuseField(NotFound, "query")
	default:
		w = &Phrasing{Slug: x.Slug, Query: x.Query, At: s.now, Libraries: s.editableLibraries(m.Libraries)}
		w.Last = m.Last // it expires with the search
	}

	w.By = s.staffActor()
	w.Settled = s.now
	return w, nil
}

// mayHandleMined reports whether the actor may read a mined question's chat and edit the FAQs of its
// library. It is true for other sources.
func (s *state) mayHandleMined(x PhrasingSource) bool {
	if !x.Mined() {
		return true
	}

	chat, allowed := s.visibleChat(x.Number, ReadChat)
	if chat == nil || !allowed {
		return false
	}
	library := cmp.Or(libraryOf(s.tx, chat.Department), &Library{})
	return s.authorizeFAQs(library.ID) == nil
}

// editableLibraries filters libraries to those whose FAQs the actor may edit.
func (s *state) editableLibraries(libraries []string) []string {
	return slices.DeleteFunc(slices.Clone(libraries), func(l string) bool {
		return !mayReadMiss(s.tx, s.actor(), []string{l})
	})
}

// mayHandleMiss reports whether the actor may handle a FAQMiss with these libraries.
func (s *state) mayHandleMiss(libraries []string) bool {
	return mayReadMiss(s.tx, s.actor(), libraries)
}

// takeMiss removes a phrasing's search from the list of searches without results. It stays on the
// lists of other libraries.
func (s *state) takeMiss(w *Phrasing) {
	m := get[FAQMiss](s, missKey(w.Query))
	if w.Query == "" || m == nil {
		return
	}

	own := s.editableLibraries(m.Libraries)
	w.Count = m.Count
	w.Last = m.Last
	w.Libraries = own
	if len(own) == len(m.Libraries) {
		remove(s, m)
		return
	}

	m.Libraries = slices.DeleteFunc(m.Libraries, func(l string) bool { return slices.Contains(own, l) })
	w.Count = 1 // counts are not kept per library
	m.Count = max(m.Count, 2) - 1
	put(s, m)
}

// restoreMiss undoes takeMiss.
func (s *state) restoreMiss(w *Phrasing) {
	m := get[FAQMiss](s, missKey(w.Query)) // the search may have occurred again
	if m == nil {
		m = &FAQMiss{Query: w.Query, Libraries: w.Libraries}
	} else {
		m.Libraries = unique(append(missScopes(m.Libraries), missScopes(w.Libraries)...))
	}

	m.Count = m.Count + w.Count
	m.Last = max(m.Last, w.Last)
	put(s, m)
}

// AddPhrasing accepts a Phrasing and adds Text to the FAQ's alternative phrasings. If the FAQ already
// has MaxPhrasings and none is replaced, it fails with Busy (Field "also").
type AddPhrasing struct {
	Source PhrasingSource
	Text   string

	To      string `since:"7"` // the FAQ, if it isn't Source.Slug
	Replace string `since:"7"` // a phrasing to remove if the FAQ is full

	// Draft creates To instead, as a draft of Library with Text as its question.
	Draft   bool   `since:"7"`
	Library string `since:"7"`
}

func (x *AddPhrasing) apply(s *state) (Result, error) {
	w, err := s.phrasingToSettle(x.Source)
	if err != nil {
		return Result{}, err
	}

	w.To = x.To
	w.Draft = x.Draft
	change := x.addPhrasing
	if x.Draft {
		change = x.startDraft
	}
	result, err := change(s, w)
	if err != nil {
		return Result{}, err
	}

	w.State = PhrasingAdded
	s.takeMiss(w)
	s.savePhrasing(w)
	return result, nil
}

// unwrittenAnswer is the answer of a draft that was started from a suggestion.
const unwrittenAnswer = "To be written."

func (x *AddPhrasing) startDraft(s *state, w *Phrasing) (Result, error) {
	draft := FAQ{Slug: w.Target(), Question: x.Text, Answer: unwrittenAnswer, State: FAQDraft, Library: x.Library, ProvisionalSlug: true}
	return (&SetFAQ{FAQ: draft, New: true}).apply(s)
}

func (x *AddPhrasing) addPhrasing(s *state, w *Phrasing) (Result, error) {
	faq := s.visibleFAQ(w.Target())
	if faq == nil {
		return Result{}, refuseField(NotFound, FieldSlug)
	}
	if err := s.authorizeFAQs(faq.Library); err != nil {
		return Result{}, err
	}

	same := func(other string) bool { return strings.EqualFold(other, x.Text) }
	replaced := slices.Index(faq.Also, x.Replace)
	switch {
	case !isPlainText(x.Text, 500):
		return Result{}, refuseField(Invalid, FieldText)
	case same(faq.Question) || slices.ContainsFunc(faq.Also, same):
		return s.faqChanged(faq.Slug), nil
	case len(faq.Also) < MaxPhrasings:
		faq.Also = append(faq.Also, x.Text)
	case x.Replace == "" || replaced < 0:
		return Result{}, refuseField(Busy, FieldAlso)
	default:
		w.Replaced = x.Replace
		faq.Also[replaced] = x.Text
	}

	w.Text = x.Text
	return s.savePhrasings(faq), nil
}

// savePhrasings stores an FAQ whose phrasings the actor has changed.
func (s *state) savePhrasings(faq *FAQ) Result {
	faq.By = s.staffActor()
	faq.Updated = s.now
	put(s, faq)
	return s.faqChanged(faq.Slug)
}

// DismissPhrasing records that a question isn't an alternative phrasing of an FAQ. A search stays on
// the list of searches without results, unless the slug is empty: then no FAQ needs to answer it.
type DismissPhrasing struct{ Source PhrasingSource }

func (x *DismissPhrasing) apply(s *state) (Result, error) {
	w, err := s.phrasingToSettle(x.Source)
	if err != nil {
		return Result{}, err
	}

	w.State = PhrasingDismissed
	if w.Slug == "" {
		s.takeMiss(w)
	}

	s.savePhrasing(w)
	return Result{}, nil
}

// RestorePhrasing undoes AddPhrasing and DismissPhrasing.
type RestorePhrasing struct{ Source PhrasingSource }

func (x *RestorePhrasing) apply(s *state) (Result, error) {
	if err := s.authorizeFAQs(); err != nil {
		return Result{}, err
	}

	w := get[Phrasing](s, x.Source.key())
	if w == nil || w.pending() || !s.mayHandleMined(x.Source) || (w.Query != "" && !s.mayHandleMiss(w.Libraries)) {
		return Result{}, refuseField(NotFound, FieldUndo)
	}

	faq := s.visibleFAQ(w.Target())
	if faq != nil && s.authorizeFAQs(faq.Library) != nil {
		return Result{}, refuseField(NotFound, FieldUndo)
	}

	result := s.revertFAQ(faq, w)
	if w.Query != "" {
		if w.Count > 0 {
			s.restoreMiss(w)
		}
		remove(s, w)
		return result, nil
	}

	w = &Phrasing{Slug: w.Slug, Number: w.Number, Entry: w.Entry, Count: w.Count, At: w.At, Libraries: w.Libraries}
	if x.Source.Mined() { // these are limited per library
		w.State = PhrasingMined
		put(s, w)
		return result, nil
	}

	w.State = PhrasingProposed
	s.savePhrasing(w)
	return result, nil
}

// revertFAQ undoes what adding w did to faq, which may be nil. A draft that has been edited is kept.
func (s *state) revertFAQ(faq *FAQ, w *Phrasing) Result {
	switch {
	case faq == nil:
		return Result{}
	case w.Draft && faq.State == FAQDraft && faq.Updated == w.Settled:
		s.removeFAQ(faq)
		return s.faqChanged(faq.Slug)
	case w.Text == "" || !slices.Contains(faq.Also, w.Text):
		return Result{}
	case w.Replaced != "":
		faq.Also[slices.Index(faq.Also, w.Text)] = w.Replaced
	default:
		faq.Also = withoutString(faq.Also, w.Text)
	}
	return s.savePhrasings(faq)
}
