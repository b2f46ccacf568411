// SPDX-License-Identifier: Apache-2.0

package desk

import "context"

// Searcher searches the FAQs and the chats and tickets that an actor may read. Any query string is
// valid.
type Searcher interface {
	Search(ctx context.Context, actor Actor, query string, o SearchOptions) (SearchResults, error)
}

// SearchScope restricts a search to one kind of record. Any other value searches everything.
type SearchScope string

// The scopes.
const (
	ScopeChats       SearchScope = "chats"
	ScopeTickets     SearchScope = "tickets"
	ScopeTranscripts SearchScope = "transcripts" // whole chats, dated by their start; an empty query matches all
)

// SearchOptions are the options of one search.
type SearchOptions struct {
	Scope  SearchScope
	After  string // SearchResults.Next of the previous page
	ByDate bool   // sort newest first instead of by relevance
	Limit  int    // page size
	Facets bool   // count departments, tags, staff and states

	Questions int // maximum length of SearchResults.Questions; 0 = recorded questions are not searched
}

// SearchResults is one page of search results.
type SearchResults struct {
	Hits    []SearchHit
	Total   uint64                  // matching chats and tickets, before permission checks
	Relaxed bool                    // nothing matched all terms, so these match only some
	Partial bool                    // the search timed out
	Remarks []string                // notes for the user on how the query was interpreted
	FAQs    []FAQHit                // likely answers; only on the first page of an unfiltered search
	Facets  map[string][]FacetCount // by filter name, most frequent first
	Next    string                  // "" on the last page

	WithoutExclusions string // if the query excludes words, a query that does not

	Questions     []QuestionHit // newest first
	QuestionTotal int           // including those beyond SearchOptions.Questions
}

// QuestionHit is a recorded question whose text matches.
type QuestionHit struct {
	Question *RecordedQuestion
	Text     Excerpt
}

// SearchHit is a matching chat or ticket.
type SearchHit struct {
	Ticket      bool // Number refers to a ticket
	Number      uint64
	State       string
	Department  string // department ID
	Name        string // the patron's name, unverified
	At          Time
	Title, Text Excerpt           // from the best-matching part
	Messages    []MatchingMessage // the best matches, in chronological order
	Details     []MatchingMessage // matches outside the messages, such as in a custom field or a Cc address
	Replies     []MatchingMessage // the staff's messages after the patron's question; some may be in Messages too
	Reply       *MatchingMessage  // the most informative of Replies, for callers that show only one
}

// MatchingMessage is a chat message or ticket entry that matches.
type MatchingMessage struct {
	At   Time
	Text Excerpt
	Role string // a From, or one of the roles below; "" for a detail
	By   string // account, if staff wrote it
	Name string // the sender of an email, or the label of a detail
}

// Values of MatchingMessage.Role.
const (
	FoundInNote    = "note"
	FoundInForward = "forward"
	FoundInRating  = "rating"
)

// FAQHit is a matching FAQ.
type FAQHit struct {
	Slug             string
	Language         string // BCP 47; "" if unknown
	Question, Answer Excerpt
	Score            float64 // comparable only within one search
	Likely           bool    // the FAQ alone probably answers the query
	StaffOnly        bool
}

// Excerpt is a snippet of plain text with ranges to highlight. The caller must escape it for
// display.
type Excerpt struct {
	Text       string
	Highlights []Highlight
	Cut        bool // truncated at the start
	More       bool // truncated at the end
}

// Highlight is the byte range of a match in Excerpt.Text.
type Highlight struct{ Start, End int }

// FacetCount is the number of matches with a facet value.
type FacetCount struct {
	Value string
	Docs  uint64
}

// SuggestedAnswerSource is the source of a suggested answer.
type SuggestedAnswerSource string

// The sources of suggested answers.
const (
	SuggestedFAQ        SuggestedAnswerSource = "faq"
	SuggestedStaffFAQ   SuggestedAnswerSource = "staff-faq" // to be read, not sent; it has no Text
	SuggestedPastAnswer SuggestedAnswerSource = "answer"    // a colleague's answer to another patron
	SuggestedSavedReply SuggestedAnswerSource = "reply"     // a saved reply
	SuggestedHelp       SuggestedAnswerSource = "help"      // advice for staff, not an answer: the patron may be in danger
)

// SuggestedAnswer is a text that search offers staff as a possible answer to a patron's question.
type SuggestedAnswer struct {
	Kind   SuggestedAnswerSource
	Title  string // the question that it answers, or the name of the saved reply
	Text   string // as returned by search: Markdown for an FAQ, with placeholders for a saved reply
	Slug   string // of the FAQ
	Number uint64 // of the chat or ticket in which it was answered
	Ticket bool   // Number refers to a ticket
	By     string // the author: an account from search, a public name from the console
	At     Time
	Fit    float64 // likelihood that it answers the question, 0 to 1
	Weak   bool    // only among the closest FAQs: list it on request, but do not suggest it unprompted
}
