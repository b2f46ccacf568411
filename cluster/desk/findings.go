// SPDX-License-Identifier: Apache-2.0

package desk

import "context"

// Finder searches what an actor may read of chats and tickets, and the FAQs. It refuses no query.
type Finder interface {
	Find(ctx context.Context, actor Actor, query string, o FindOptions) (Findings, error)
}

// FindOptions are the options of one search.
type FindOptions struct {
	After  string // Findings.Next of the page before
	ByDate bool   // the newest first; otherwise the best first
	Limit  int    // hits on a page
	Facets bool   // count departments, tags, staff and states
}

// Findings are one page of what was found.
type Findings struct {
	Hits    []FindHit
	Total   uint64                  // chats and tickets that match, before rights
	Relaxed bool                    // nothing has all the words; these have some
	Partial bool                    // time was up
	Remarks []string                // sentences that say how the query was understood
	FAQs    []FAQHit                // that are likely to answer it; on the first page of a search without filters
	Facets  map[string][]FacetCount // by key of the query language, the commonest first
	Next    string                  // "" on the last page
}

// FindHit is a chat or a ticket that was found.
type FindHit struct {
	Ticket      bool // Number is a ticket's
	Number      uint64
	State       string
	Department  string // its id
	Name        string // of the patron, as given
	At          Time
	Title, Text Excerpt    // of its part that matches best
	Lines       []FindLine // the best ones, in the order of time
}

// FindLine is a line or an entry that matches.
type FindLine struct {
	At   Time
	Text Excerpt
}

// FAQHit is an FAQ that was found.
type FAQHit struct {
	Slug             string
	Language         string // BCP 47; "" if it can't be told
	Question, Answer Excerpt
	Score            float64 // for comparing within one search
	Likely           bool    // it is likely to answer by itself
}

// Excerpt is a piece of a text, with the places to highlight. Whoever shows it escapes it.
type Excerpt struct {
	Text  string
	Marks []Mark
	Cut   bool // there is more before
	More  bool // there is more behind
}

// Mark is a matching word: bytes of an excerpt.
type Mark struct{ Start, End int }

// FacetCount says how many of the matches have a value.
type FacetCount struct {
	Value string
	Docs  uint64
}

// ProposalKind says where a proposed answer comes from.
type ProposalKind string

// The kinds of proposals.
const (
	ProposedFAQ    ProposalKind = "faq"
	ProposedAnswer ProposalKind = "answer" // of a colleague to somebody else
	ProposedReply  ProposalKind = "reply"  // canned
	ProposedHelp   ProposalKind = "help"   // no answer: the patron may be in danger. Its text is for staff.
)

// Proposal is something that a question may be answered with.
type Proposal struct {
	Kind   ProposalKind
	Title  string // the question that it answers, or the name of the canned reply
	Text   string // from the search, an FAQ's is Markdown and a canned reply's has gaps
	Slug   string // of the FAQ
	Number uint64 // of the chat or ticket in which it was answered
	Ticket bool   // Number is a ticket's
	By     string // the colleague who answered: their account from the search, their public name from the console
	At     Time
	Fit    float64 // 0 to 1: how likely it answers
}
