// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// WordingState is the state of a Wording.
type WordingState string

// The states of a Wording.
const (
	WordingProposed  WordingState = "proposed"
	WordingAdded     WordingState = "added"
	WordingDismissed WordingState = "dismissed"
	WordingMined     WordingState = "mined" // proposed by an FAQScan, for no particular FAQ
)

// wordingsIn selects the wordings in a state, oldest first.
func wordingsIn(state WordingState) Range {
	return Range{Index: byTime, Prefix: string(key("").word(string(state)))}
}

// Wording is a candidate alternative phrasing for an FAQ: a question that staff answered with the
// FAQ, one that an FAQScan found Count times, or a search that found nothing. A question is
// referenced, not copied, so that erasing or masking its chat or ticket is enough.
type Wording struct {
	Slug    string // the FAQ; "" = none in particular
	Number  uint64 // the chat or ticket in which it was asked; 0 = it was a search
	Entry   uint64 // number of the question's last line in the chat, or entry in the ticket
	Query   string // the search, as in FAQMiss
	Count   uint64 // Count and Last are those of the FAQMiss it replaces; 0 = the FAQMiss still exists
	Last    Time
	State   WordingState
	Text    string // the wording added to the FAQ
	By      string `departure:"history"` // who added or dismissed it
	At      Time   // when it was proposed
	Settled Time   // when it was added or dismissed

	Libraries []string `since:"5"` // the libraries removed from the FAQMiss, or that of the FAQScan

	// These record an AddWording, so that it can be undone.
	To       string `since:"7"`
	Replaced string `since:"7"`
	Draft    bool   `since:"7"`
}

// Target returns the slug of the FAQ that the wording is proposed for, or was added to.
func (w *Wording) Target() string { return cmp.Or(w.To, w.Slug) }

func (w *Wording) pending() bool { return w.State == WordingProposed || w.State == WordingMined }

func (w *Wording) table() Table { return "faq-wording" }
func (w *Wording) key() key     { return w.Source().key() }

func (w *Wording) entries() []IndexEntry {
	k := key("").word(string(w.State))
	return []IndexEntry{
		{byTime, string(k.num(uint64(max(w.At, w.Settled))).num(w.Number))},
		{byState, string(k.word(w.Slug).num(uint64(w.At)).num(w.Number))},
	}
}

// Limits on wordings.
const (
	MaxWordings     = 10   // per FAQ for AddWording; SetFAQ accepts twice as many, for imports
	maxWordingsKept = 1000 // in each state; the oldest is dropped first
)

// saveWording stores a wording in a new state, and drops the oldest one in that state if there are
// too many.
func (s *state) saveWording(w *Wording) {
	put(s, w)

	all := find[Wording](s, wordingsIn(w.State))
	if len(all) > maxWordingsKept {
		remove(s, all[0])
	}
}

// ProposeWording proposes a question that staff answered with an FAQ as another wording of it.
// Nodes send it when they see the answer. Nothing is proposed twice, or from a chat that isn't
// stored.
type ProposeWording struct {
	Slug   string
	Number uint64 // chat or ticket
	Entry  uint64 // line or entry
}

func (x *ProposeWording) apply(s *state) (Result, error) {
	if get[FAQ](s, faqKey(x.Slug)) == nil {
		return Result{}, refuseField(NotFound, FieldSlug)
	}

	chat := get[Chat](s, chatKey(x.Number))
	textGone := chat != nil && (chat.NoStore || chat.Masked)
	if textGone || (chat == nil && get[Ticket](s, ticketKey(x.Number)) == nil) {
		return Result{}, refuseField(NotFound, "number")
	}

	w := &Wording{Slug: x.Slug, Number: x.Number, Entry: x.Entry, State: WordingProposed, At: s.now}
	if get[Wording](s, w.key()) == nil {
		s.saveWording(w)
	}
	return Result{}, nil
}

// WordingSource identifies a Wording: by the chat or ticket in which it was asked, or by the search.
type WordingSource struct {
	Slug   string
	Number uint64
	Query  string
}

// Source returns the wording's identifier.
func (w *Wording) Source() WordingSource { return WordingSource{w.Slug, w.Number, w.Query} }

// Mined reports whether an FAQScan found the question.
func (x WordingSource) Mined() bool { return x.Slug == "" && x.Number != 0 }

func (x WordingSource) key() key { return key("").word(x.Slug).num(x.Number).word(x.Query) }

// wordingToSettle authorizes adding or dismissing a wording, and returns it with By and Settled set. For a
// search it creates the wording. The caller stores it.
func (s *state) wordingToSettle(x WordingSource) (*Wording, error) {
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

	w := get[Wording](s, x.key())
	m := get[FAQMiss](s, missKey(x.Query))
	switch {
	case w != nil && w.pending() && s.mayHandleMined(x):
	case x.Number != 0:
		return nil, refuseField(NotFound, "number")
	case m == nil || !s.mayHandleMiss(m.Libraries):
		return nil, refuseField(NotFound, "query")
	default:
		w = &Wording{Slug: x.Slug, Query: x.Query, At: s.now, Libraries: s.editableLibraries(m.Libraries)}
		w.Last = m.Last // it expires with the search
	}

	w.By = s.staffActor()
	w.Settled = s.now
	return w, nil
}

// mayHandleMined reports whether the actor may read a mined question's chat and edit the FAQs of its
// library. It is true for other sources.
func (s *state) mayHandleMined(x WordingSource) bool {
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

// takeMiss removes a wording's search from the list of searches without results. It stays on the
// lists of other libraries.
func (s *state) takeMiss(w *Wording) {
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
func (s *state) restoreMiss(w *Wording) {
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

// AddWording accepts a wording and adds Text to the FAQ's alternative phrasings. If the FAQ already
// has MaxWordings and none is replaced, it fails with Busy (Field "also").
type AddWording struct {
	Source WordingSource
	Text   string

	To      string `since:"7"` // the FAQ, if it isn't ReadTx.Slug
	Replace string `since:"7"` // a phrasing to remove if the FAQ is full

	// Draft creates To instead, as a draft of Library with Text as its question.
	Draft   bool   `since:"7"`
	Library string `since:"7"`
}

func (x *AddWording) apply(s *state) (Result, error) {
	w, err := s.wordingToSettle(x.Source)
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

	w.State = WordingAdded
	s.takeMiss(w)
	s.saveWording(w)
	return result, nil
}

// unwrittenAnswer is the answer of a draft that was started from a suggestion.
const unwrittenAnswer = "To be written."

func (x *AddWording) startDraft(s *state, w *Wording) (Result, error) {
	draft := FAQ{Slug: w.Target(), Question: x.Text, Answer: unwrittenAnswer, State: FAQDraft, Library: x.Library}
	return (&SetFAQ{FAQ: draft, New: true}).apply(s)
}

func (x *AddWording) addPhrasing(s *state, w *Wording) (Result, error) {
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
	case len(faq.Also) < MaxWordings:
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

// DismissWording records that a question isn't another wording of an FAQ. A search stays on the
// list of searches without results, unless the slug is empty: then no FAQ needs to answer it.
type DismissWording struct{ Source WordingSource }

func (x *DismissWording) apply(s *state) (Result, error) {
	w, err := s.wordingToSettle(x.Source)
	if err != nil {
		return Result{}, err
	}

	w.State = WordingDismissed
	if w.Slug == "" {
		s.takeMiss(w)
	}

	s.saveWording(w)
	return Result{}, nil
}

// RestoreWording undoes AddWording and DismissWording.
type RestoreWording struct{ Source WordingSource }

func (x *RestoreWording) apply(s *state) (Result, error) {
	if err := s.authorizeFAQs(); err != nil {
		return Result{}, err
	}

	w := get[Wording](s, x.Source.key())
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

	w = &Wording{Slug: w.Slug, Number: w.Number, Entry: w.Entry, Count: w.Count, At: w.At, Libraries: w.Libraries}
	if x.Source.Mined() { // these are limited per library
		w.State = WordingMined
		put(s, w)
		return result, nil
	}

	w.State = WordingProposed
	s.saveWording(w)
	return result, nil
}

// revertFAQ undoes what adding w did to faq, which may be nil. A draft that has been edited is kept.
func (s *state) revertFAQ(faq *FAQ, w *Wording) Result {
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
