// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"iter"
	"slices"
	"strings"
)

// Suggestion is a question that a lead may add to an FAQ, or turn into a new one.
type Suggestion struct {
	PhrasingSource        // Slug is set if staff answered with that FAQ
	Entry          uint64 // the question's message or ticket entry
	Ticket         bool   // Number refers to a ticket, not a chat
	Text           string // filtered by CleanPhrasing
	Count          uint64 // how often it was asked; 0 if Slug is set
	At             Time
	Library        string // where it was asked; "" = outside any library
}

// Suggestions lists what the actor can review: the questions that staff answered with an FAQ, newest
// first, and then failed searches and questions from past chats, most frequent first. It is empty
// without WriteFAQ. faqs is the result of Reader.FAQs.
func (r Reader) Suggestions(faqs []*FAQ) (out []Suggestion) {
	if !Can(*r.who, WriteFAQ, AccessObject{}) {
		return nil
	}

	for _, w := range r.ProposedPhrasings(PhrasingFilter{Limit: maxPhrasingsKept}) {
		out = append(out, r.suggestionFor(w))
	}
	answered := len(out)

	for _, m := range r.FAQMisses(0) {
		x := Suggestion{PhrasingSource: PhrasingSource{Query: m.Query}, Text: CleanPhrasing(m.Query), Count: m.Count, At: m.Last}
		if i := slices.IndexFunc(m.Libraries, r.CanWriteFAQs); i >= 0 {
			x.Library = m.Libraries[i]
		}
		out = append(out, x)
	}

	writable := r.writableFAQLibraries()
	for _, w := range scan[Phrasing](r.src, phrasingsIn(PhrasingMined)) {
		if !overlap(w.Libraries, writable) {
			continue
		}
		if x := r.suggestionFor(r.questionOf(w)); x.Text != "" && r.CanWriteFAQs(x.Library) {
			out = append(out, x)
		}
	}

	slices.SortStableFunc(out[answered:], func(a, b Suggestion) int { return cmp.Compare(b.Count, a.Count) })
	return withoutKnownPhrasings(out, faqs)
}

func (r Reader) suggestionFor(w ProposedPhrasing) Suggestion {
	x := Suggestion{PhrasingSource: w.Source(), Entry: w.Entry, Ticket: w.Ticket, Text: w.Question, Count: w.Count, At: w.At}
	if libraries := r.FAQLibraries(w.Number); len(libraries) > 0 {
		x.Library = libraries[0]
	}
	return x
}

// withoutKnownPhrasings drops the suggestions that a published FAQ already has word for word.
func withoutKnownPhrasings(all []Suggestion, faqs []*FAQ) []Suggestion {
	type phrasing struct{ library, text string }
	known := map[phrasing]bool{}
	for _, faq := range faqs {
		if faq.State == FAQPublished {
			for _, text := range append(faq.Also, faq.Question) {
				known[phrasing{faq.Library, strings.ToLower(text)}] = true
			}
		}
	}

	return slices.DeleteFunc(all, func(x Suggestion) bool {
		text := strings.ToLower(x.Text)
		return known[phrasing{"", text}] || known[phrasing{x.Library, text}]
	})
}

// ReviewedChats returns the chats and tickets whose question a lead has added or dismissed. Nodes only.
func (r Reader) ReviewedChats() map[uint64]bool {
	numbers := map[uint64]bool{}
	for _, state := range []PhrasingState{PhrasingAdded, PhrasingDismissed} {
		for _, w := range scanAuthorized[Phrasing](r, NodeOperations, phrasingsIn(state)) {
			numbers[w.Number] = true
		}
	}
	return numbers
}

// ChatsBefore lists up to limit chats with a lower number, highest first; 0 = from the highest. Nodes
// only.
func (r Reader) ChatsBefore(number uint64, limit int) []*Chat {
	x := Range{Limit: limit, Desc: true}
	if number != 0 {
		x.After = string(chatKey(number))
	}
	return scanAuthorized[Chat](r, NodeOperations, x)
}

// openingMessages is how far into a chat OpeningQuestions looks.
const openingMessages = 8

// OpeningQuestions yields the patron's first turns in a chat, as the number of the last message and
// the phrasing to suggest. It yields nothing for urgent, unstored, erased and practice chats.
func (r Reader) OpeningQuestions(chat *Chat) iter.Seq2[uint64, string] {
	return func(yield func(uint64, string) bool) {
		messages, err := r.ChatMessages(chat.Number, 0, openingMessages)
		if err != nil || chat.Department == PracticeDepartment || !r.mayQuote(chat) {
			return
		}

		for i, m := range messages {
			continues := i+1 < len(messages) && messages[i+1].isPatronText()
			if m.isPatronText() && !continues && !yield(m.Number, r.phrasingOf(chat, messages, m.Number)) {
				return
			}
		}
	}
}
