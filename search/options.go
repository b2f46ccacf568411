// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"time"

	"refdesk/cluster/desk"
)

// Mode determines how many query words a document must match.
type Mode uint8

// The modes.
const (
	AllOrAny Mode = iota // all words, falling back to any word if nothing matches
	All
	Any
)

// Options configures a search.
type Options struct {
	Limit   int    // hits per page; default 20, maximum 200
	After   string // Result.Next of the previous page
	Order   Order
	Mode    Mode
	Related bool     // if there are few matches, also search for similar words and parts of names
	Group   bool     // return one hit per chat or ticket, with its best messages
	Kinds   []Kind   // nil means all
	Depts   []string // departments that the user may see; nil means all
	Staff   string   // if set, also include this account's chats and tickets outside Depts
	Facets  []string // keys to count: dept, staff, tag, role, kind, is, has
	Now     time.Time
	Zone    *time.Location
	Timeout time.Duration // default 2 s; on expiry the result is Partial

	Questions int // for Searcher.Search; see desk.SearchOptions

	period *desk.OpenedFilter // if set, only conversations opened within its From and To

	tagRenames tagRenames

	// shownKinds is like Kinds, but applies after the fallbacks to related words and partial matches, so
	// that the results are a subset of those without it.
	shownKinds []Kind

	visibleKinds []Kind   // what the user may see, whatever Kinds asks for; nil means all
	otherDepts   []string // what the user may see besides Depts

	memberOf     []string // also include the tickets that a partner has asked these departments to answer
	ratedIn      []string // departments whose ratings the user may see; nil means all
	messagesOnly bool     // ignore details and rating comments, as the staff API does
}

const (
	defaultLimit    = 20
	maxLimit        = 200
	defaultTimeout  = 2 * time.Second
	excerptSize     = 200 // characters
	messagesPerChat = 3
)

func (o Options) withDefaults() Options {
	if o.Limit <= 0 {
		o.Limit = defaultLimit
	}

	o.Limit = min(o.Limit, maxLimit)
	if o.Timeout <= 0 {
		o.Timeout = defaultTimeout
	}
	if o.Now.IsZero() {
		o.Now = time.Now()
	}

	o.Zone = cmp.Or(o.Zone, time.UTC)
	return o
}

// Result is a page of results.
type Result struct {
	Hits []Hit
	// Total counts the matching documents or, with Group, chats and tickets. For phrase queries it
	// is an upper bound unless Facets were requested, and then a lower bound if the result is Partial.
	Total uint64

	Relaxed   bool                         // no document has all the words, so the hits have only some
	Partial   bool                         // the search timed out
	Truncated []string                     // prefixes and words with more expansions than were searched
	TooLong   bool                         // the last words of the query were ignored
	Corrected map[string]string            // misspelt word → correction
	Related   []string                     // similar words that produced a match
	NameParts []string                     // words and patron: values that matched only as part of a name or address
	Exact     bool                         // a document has all the words, without using Related
	Facets    map[string][]desk.FacetCount // counts per requested key, most frequent first
	Next      string                       // cursor of the next page; "" on the last page
}

// Hit is a matching document or, with Group, the best document of a chat or ticket.
type Hit struct {
	ID       string
	Kind     Kind
	Chat     uint64
	Time     time.Time
	Score    float64
	Title    desk.Excerpt
	Text     desk.Excerpt
	Messages []Hit // with Group, the best messages in chronological order

	Role, By, Name string                 // who wrote Text; see desk.MatchingMessage
	Details        []desk.MatchingMessage // see desk.SearchHit
}
