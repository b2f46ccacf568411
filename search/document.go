// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/search/analysis"
)

// Kind is the type of record that a document represents.
type Kind string

// The kinds of documents.
const (
	ChatMessage Kind = "line"   // one message of a chat
	Chat        Kind = "chat"   // a whole chat, for matching words across messages
	Entry       Kind = "entry"  // one message or note of a ticket
	Ticket      Kind = "ticket" // a ticket as a whole
)

// Doc is a document to index. It replaces any document with the same ID.
type Doc struct {
	ID     string // at most 128 bytes; breaks ties in Time, so use fixed-width numbers
	Kind   Kind
	Time   time.Time // selects the shard, so it must never change for an ID
	Title  string    // the subject of a ticket
	People []string  // searchable names, email addresses and numbers
	Text   string    // message body
	Chat   uint64    // chat or ticket number, used for grouping
	Dept   string
	Staff  []string // participating accounts; empty strings are ignored
	Patron []string // names and email addresses for the patron: filter
	Role   string   // the author's role, or "note"
	Tags   []string
	Has    []string // file, email, rating
	Is     []string // missed, open, closed, ticket
	Rating int      // 1 to 5, 0 for none
	Bare   bool     // index Text without storing it, so no excerpts or phrase matches
	Unread bool     // the text of its files has not been extracted yet

	hint    languageHint
	author  author
	details []detail // only for a whole chat or ticket
	keys    []string // further terms of keyField, which no filter of a query can name

	checksum string // see changedDocs
	header   string // only for a long thread as a whole; see thread.header
}

// fieldNames lists the scored fields. fieldWeights holds their boosts.
var fieldNames = [...]string{"title", "people", "text", "details"}

var fieldWeights = [...]float64{3, 3, 1, 0.5}

// detailsField is the position of "details" in fieldNames.
const detailsField = 3

const (
	nFields   = len(fieldNames) * int(analysis.Scripts)
	keyField  = "key"  // filter and facet terms, such as "tag=fines"
	wordField = "word" // unstemmed words, for spelling correction
	colField  = "col"  // per-document numbers; see columns
	timeTerm  = "time"
	chatTerm  = "chat"
)

// fieldName returns the name of scored field f. Field numbers are grouped by script.
func fieldName(f int) string {
	return fieldNames[f%len(fieldNames)] + analysis.Script(f/len(fieldNames)).Suffix()
}

func fieldOf(name int, s analysis.Script) int { return int(s)*len(fieldNames) + name }

// shardName returns the shard for documents dated t.
func shardName(t time.Time) string { return strconv.Itoa(t.UTC().Year()) }

const maxIDLength = 128

// filterValues holds the values of a document that filters and facets select by.
type filterValues struct {
	kind                               Kind
	dept, role                         string
	staff, patron, tags, has, is, keys []string
	rating                             int
	unread                             bool
}

func filterValuesOf(d *Doc) filterValues {
	return filterValues{
		kind: d.Kind, dept: d.Dept, role: d.Role,
		staff: d.Staff, patron: d.Patron, tags: d.Tags, has: d.Has, is: d.Is, keys: d.keys,
		rating: d.Rating, unread: d.Unread,
	}
}

// terms returns the terms of keyField.
func (f *filterValues) terms() []string {
	keys := append(make([]string, 0, 16), keyTerm("kind", string(f.kind)))
	keys = append(keys, f.keys...)
	add := func(key string, values ...string) {
		for _, v := range values {
			if v != "" {
				keys = append(keys, keyTerm(key, v))
			}
		}
	}

	add("dept", f.dept)
	add("staff", f.staff...)
	add("patron", patronKeys(f.patron)...)
	add("role", f.role)
	add("tag", f.tags...)
	add("has", f.has...)
	add("is", f.is...)
	if f.rating > 0 {
		add("rating", strconv.Itoa(f.rating))
	}
	if f.unread {
		add("unread", "file")
	}
	return keys
}

// patronKeys returns the values for the patron: filter: each full name or email address, and its
// individual words. A phone number also has its local forms.
func patronKeys(names []string) (out []string) {
	for _, n := range names {
		words := analysis.Words(n)
		out = append(out, strings.Join(words, " "))
		if len(words) > 1 {
			out = append(out, words...)
		}
		out = append(out, localForms(phoneDigits(n))...)
	}

	slices.Sort(out)
	return slices.Compact(out)
}

// keyTerm returns the case-insensitive index term for a filter value.
func keyTerm(key, value string) string {
	return key + "=" + strings.ToLower(analysis.TruncateTerm(value))
}
