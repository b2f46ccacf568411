// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/search/analysis"
	"refdesk/search/query"
)

// maxAddressBytes is the longest email address that SMTP allows.
const maxAddressBytes = 254

func inDomain(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '.' || r == '-'
}

func inLocalPart(r rune) bool { return inDomain(r) || strings.ContainsRune("_%+'", r) }

// addressTerms calls add with the byte range and the index term of each email address in text. Unlike
// its words, the term tells ann@example.org from mary.ann@example.org.
func addressTerms(text string, add func(start, end int, term string)) {
	for from := 0; ; {
		before, after, found := strings.Cut(text[from:], "@")
		if !found {
			return
		}

		at := from + len(before)
		local := strings.TrimLeft(before[len(strings.TrimRightFunc(before, inLocalPart)):], ".'")
		domain := strings.TrimRight(after[:len(after)-len(strings.TrimLeftFunc(after, inDomain))], ".-")
		if local != "" && domain != "" && len(local)+len(domain) < maxAddressBytes {
			add(at-len(local), at+1+len(domain), "@"+strings.ToLower(local+"@"+domain))
		}
		from = at + 1
	}
}

// bracketedAddress matches the address of a mailbox as email clients copy it: Name <address>.
var bracketedAddress = lazyregexp.New(`<(?:mailto:)?([^\s<>@]+@[^\s<>@]+)>`)

// maxNameWords is the number of words before an address above which they are not just a name.
const maxNameWords = 8

// withoutDisplayName reduces a pasted "Name <address>" to its address, because the patron may have
// given another name, or none, in other conversations.
func withoutDisplayName(q query.Query) (_ query.Query, remarks []string) {
	for i, f := range q.Filters {
		if m := bracketedAddress().FindStringSubmatch(f.Value); m != nil && f.Key == query.Patron {
			q.Filters[i].Value = m[1]
		}
	}

	at := slices.IndexFunc(q.Clauses, func(c query.Clause) bool { return !c.Not && bracketedAddress().MatchString(c.Text) })
	if at < 0 || at+strings.Count(q.Clauses[at].Text, " ") > maxNameWords {
		return q, nil
	}

	address := bracketedAddress().FindStringSubmatch(q.Clauses[at].Text)[1]
	excluded := slices.DeleteFunc(slices.Clone(q.Clauses[:at]), func(c query.Clause) bool { return !c.Not })
	q.Clauses = slices.Concat(excluded, []query.Clause{{Text: "<" + address + ">"}}, q.Clauses[at+1:])

	// In patron:Ada Okafor <ada@example.org>, the filter holds the start of the name.
	q.Filters = slices.DeleteFunc(q.Filters, func(f query.Filter) bool {
		return f.Key == query.Patron && !f.Not && !strings.Contains(f.Value, "@")
	})

	if len(excluded) < at {
		remarks = []string{fmt.Sprintf("Searched for %s under any name. To narrow the search, add words after the address.", address)}
	}
	return q, remarks
}

// addAddress requires the exact address if text has one in angle brackets, and reports whether it did.
func (p *planner) addAddress(text string) (added bool) {
	addressTerms(bracketedAddress().FindString(text), func(_, _ int, term string) {
		c := &concept{word: text, count: 1, required: true, terms: p.lookup(term, analysis.Latin, 1)}
		p.plan.concepts = append(p.plan.concepts, c)
		added = true
	})
	return added
}
