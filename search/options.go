// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"time"

	"refdesk/cluster/desk"
)

// Mode says how much of a query a document has to have.
type Mode uint8

// The modes.
const (
	AllOrAny Mode = iota // all words; if nothing has them, any of them
	All
	Any
)

// Options are the options of a search.
type Options struct {
	Limit   int    // hits on a page; default 20, at most 200
	After   string // cursor of the page before
	Order   Order
	Mode    Mode
	Related bool     // if the words find little, those that mean nearly the same count too
	Group   bool     // one hit a chat, with its best lines
	Kinds   []Kind   // nil: all
	Depts   []string // nil: all; the departments whose documents the asker may see
	Staff   string   // an account that may see the chats and tickets of other departments in which it takes part, too; "" = none
	Facets  []string // keys to count: dept, staff, tag, role, kind, is, has
	Now     time.Time
	Zone    *time.Location
	Timeout time.Duration // default 2 s; what was found till then is the result
}

const (
	defaultLimit   = 20
	maxLimit       = 200
	defaultTimeout = 2 * time.Second
	excerptSize    = 200 // characters
	linesPerChat   = 3
	facetValues    = 50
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
	Hits      []Hit
	Total     uint64                       // documents that match; with Group, chats and tickets. Phrases are checked for it only with Facets
	Relaxed   bool                         // nothing has all the words; these have some
	Partial   bool                         // time was up
	Corrected map[string]string            // unknown words and what was searched for instead
	Related   []string                     // words that mean nearly the same, and stand in a match
	Exact     bool                         // something has all the words themselves
	Facets    map[string][]desk.FacetCount // as asked for, the commonest first
	Next      string                       // cursor of the next page, "" on the last
}

// Hit is a document, or the best one of a chat.
type Hit struct {
	ID    string
	Kind  Kind
	Chat  uint64
	Time  time.Time
	Score float64
	Title desk.Excerpt
	Text  desk.Excerpt
	Lines []Hit // with Group: the best lines of the chat, in order of time
}
