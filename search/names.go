// SPDX-License-Identifier: Apache-2.0

package search

import (
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/query"
)

// nameDirectory maps the display names of staff and departments to the IDs used in the index.
type nameDirectory []nameEntry

type nameEntry struct {
	key   query.Key
	id    string
	names []string
}

func readNames(r desk.Reader) (out nameDirectory) {
	for _, d := range r.DepartmentNames() {
		out = append(out, nameEntry{query.Dept, d.ID, []string{d.Name}})
	}
	for _, p := range r.StaffList() {
		out = append(out, nameEntry{query.Staff, p.Account, []string{p.Name, p.PublicName}})
	}
	return out
}

// parse is like query.Parse, but accepts an unquoted full name after staff: or dept:, and an
// unquoted phone number after patron:.
func (d nameDirectory) parse(text string) query.Query {
	for _, n := range d {
		whole := string(n.key) + ":" + strings.ToLower(n.names[0])
		if strings.Contains(whole, " ") && strings.Contains(strings.ToLower(text), whole) {
			// Keep the case of the rest, which distinguishes operators and acronyms.
			name := regexp.QuoteMeta(strings.ToValidUTF8(n.names[0], ""))
			pattern := regexp.MustCompile(`(?i)` + string(n.key) + ":" + name + `([ )]|$)`)
			text = pattern.ReplaceAllString(text, string(n.key)+":"+n.id+"${1}")
		}
	}
	return query.Parse(quotePhoneFilters(text))
}

// resolve adds an ID filter for every staff member or department whose name matches a filter's
// value. A value that is already an ID is not expanded.
func (d nameDirectory) resolve(filters []query.Filter) []query.Filter {
	out := slices.Clone(filters) // keep the originals: imported chats name staff without accounts
	for _, f := range filters {
		if slices.ContainsFunc(d, func(n nameEntry) bool { return n.key == f.Key && strings.EqualFold(n.id, f.Value) }) {
			continue
		}

		words := analysis.Words(f.Value)
		for _, n := range d {
			if n.key != f.Key || len(words) == 0 {
				continue
			}
			has := analysis.Words(strings.Join(n.names, " "))
			if !slices.ContainsFunc(words, func(w string) bool { return !slices.Contains(has, w) }) {
				out = append(out, query.Filter{Key: f.Key, Value: n.id, Not: f.Not})
			}
		}
	}

	return out
}
