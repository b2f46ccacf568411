// SPDX-License-Identifier: Apache-2.0

// Package query parses what people type into a search box.
//
// The language is small: words, "exact phrases", -not, prefix*, and filters such as tag:fines or before:2026-09-01.
// No input is an error: whatever is not understood is searched for as plain text. String gives the canonical form, which
// parses to the same query, so a saved search can be kept as text. Mended and Timed go further, and guess what people mean.
package query

import (
	"strconv"
	"strings"
	"time"
)

// Kind says how a clause is matched.
type Kind uint8

// The kinds of clauses.
const (
	Word   Kind = iota // any form of the word
	Phrase             // these words, side by side
	Prefix             // words that begin so
)

// Clause is something to search for or, with Not, to exclude.
type Clause struct {
	Kind Kind
	Text string // without quotes, star and minus
	Not  bool
}

// Key names what a filter checks.
type Key string

// The keys. Each is also the word before the colon.
const (
	Tag    Key = "tag"
	Dept   Key = "dept"
	Staff  Key = "staff"
	Patron Key = "patron"
	Has    Key = "has"
	Is     Key = "is"
	Rating Key = "rating" // 1 to 5, with <, <=, > or >=
	During Key = "during" // a day, month, season or year, see parsePeriod
	Since  Key = "since"
	Before Key = "before"
	After  Key = "after"
	Last   Key = "last" // 12h, 30d, 4w, 6m, 1y
	ID     Key = "id"
)

// keys are all keys, and values all that some of them can have.
var (
	keys   = []Key{Tag, Dept, Staff, Patron, Is, Has, Rating, ID, During, Since, Before, After, Last}
	values = map[Key][]string{Has: {"file", "email", "rating"}, Is: {"missed", "open", "closed", "ticket"}}
)

// dated reports whether the value of a key is a date or a longer period.
func (k Key) dated() bool { return k == During || k == Since || k == Before || k == After }

// Filter narrows the search without any effect on the ranking.
type Filter struct {
	Key   Key
	Op    string // of a rating: "<", "<=", ">", ">=" or ""
	Value string
	Not   bool
}

// Query is a parsed search. The zero Query asks for nothing.
type Query struct {
	Clauses []Clause
	Filters []Filter
}

// Limits of a query; what goes beyond them is left out.
const (
	MaxBytes   = 4096
	MaxClauses = 64
	MaxFilters = 32
)

// String returns the canonical form: the clauses, then the filters, one space between.
func (q Query) String() string {
	var parts []string
	for _, c := range q.Clauses {
		parts = append(parts, c.String())
	}
	for _, f := range q.Filters {
		parts = append(parts, f.String())
	}
	return strings.Join(parts, " ")
}

// String returns the clause as it would be typed.
func (c Clause) String() string {
	s := c.Text
	switch c.Kind {
	case Phrase:
		s = `"` + s + `"`
	case Prefix:
		s += "*"
	}
	if c.Not {
		return "-" + s
	}
	return s
}

// String returns the filter as it would be typed.
func (f Filter) String() string {
	s := string(f.Key) + ":" + f.Op + f.Value
	if strings.ContainsRune(f.Value, ' ') {
		s = string(f.Key) + `:"` + f.Value + `"`
	}
	if f.Not {
		return "-" + s
	}
	return s
}

// Span returns the time that a date filter means, the start included and the end not; a zero end is open. Dates are days of loc.
func (f Filter) Span(now time.Time, loc *time.Location) (from, to time.Time) {
	p, _ := parsePeriod(f.Value, now.In(loc))
	switch f.Key {
	case Last:
		n, unit, _ := lastValue(f.Value)
		return ago(now.In(loc), n, unit), time.Time{}
	case Since:
		return p.from, time.Time{}
	case Before:
		return time.Time{}, p.from
	case After:
		return p.to, time.Time{}
	}
	return p.from, p.to
}

// Number returns the value of a rating.
func (f Filter) Number() int {
	n, _ := strconv.Atoi(f.Value)
	return n
}

func ago(now time.Time, n int, unit byte) time.Time {
	switch unit {
	case 'h':
		return now.Add(-time.Duration(n) * time.Hour)
	case 'd':
		return now.AddDate(0, 0, -n)
	case 'w':
		return now.AddDate(0, 0, -7*n)
	case 'm':
		return now.AddDate(0, -n, 0)
	}
	return now.AddDate(-n, 0, 0)
}

// lastValue parses a length of time such as 30d.
func lastValue(s string) (n int, unit byte, ok bool) {
	if len(s) < 2 || len(s) > 5 || !strings.ContainsRune("hdwmy", rune(s[len(s)-1])) {
		return 0, 0, false
	}
	n, err := strconv.Atoi(s[:len(s)-1])
	if err != nil || n < 1 || s[0] == '+' {
		return 0, 0, false
	}
	return n, s[len(s)-1], true
}
