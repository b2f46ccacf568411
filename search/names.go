// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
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

	imported bool // a colleague without an account, whose name serves as the ID
}

func readNames(r desk.Reader) (out nameDirectory) {
	for _, d := range r.DepartmentNames() {
		out = append(out, nameEntry{key: query.Dept, id: d.ID, names: []string{d.Name}})
	}
	for _, p := range r.StaffList() {
		out = append(out, nameEntry{key: query.Staff, id: p.Account, names: []string{p.Name, p.PublicName}})
	}
	return out
}

// withImportedStaff adds the colleagues whom only imported conversations name.
func (d nameDirectory) withImportedStaff(snap *snapshot) nameDirectory {
	known := map[string]bool{}
	for _, n := range d {
		known[keyTerm(string(n.key), n.id)] = true
	}

	prefix := keyTerm("staff", "")
	for _, sg := range snap.segments {
		for term := range sg.terms(keyField, prefix) {
			if !known[term] {
				known[term] = true
				name := term[len(prefix):]
				d = append(d, nameEntry{key: query.Staff, id: name, names: []string{name}, imported: true})
			}
		}
	}
	return d
}

// interpret parses a query from a user or an API client, and resolves the names in it. The remarks say
// how it was understood.
func (f *Searcher) interpret(ctx context.Context, d nameDirectory, text string) (q query.Query, remarks []string, err error) {
	if strings.Contains(text, ":") {
		if err := f.index.view(ctx, func(snap *snapshot) { d = d.withImportedStaff(snap) }); err != nil {
			return q, nil, err
		}
	}

	q, remarks = d.parse(text).WithCorrectedFilters()
	q.Filters = d.resolve(q.Filters)
	for i, group := range q.AnyOf {
		q.AnyOf[i].Filters = d.resolve(group.Filters)
	}

	q, more := withoutDisplayName(q)
	return q, slices.Concat(remarks, more, exclusionRemarks(q)), nil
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
			text = pattern.ReplaceAllString(text, strings.ReplaceAll(query.Filter{Key: n.key, Value: n.id}.String(), "$", "$$")+"${1}")
		}
	}
	return query.Parse(quotePhoneFilters(text))
}

// resolve adds an ID filter for every staff member or department whose name matches a filter's
// value. A value that is already an ID is not expanded.
func (d nameDirectory) resolve(filters []query.Filter) []query.Filter {
	out := slices.Clone(filters)
	for _, f := range filters {
		isID := func(n nameEntry) bool { return n.key == f.Key && !n.imported && strings.EqualFold(n.id, f.Value) }
		if slices.ContainsFunc(d, isID) {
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
