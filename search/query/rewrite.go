// SPDX-License-Identifier: Apache-2.0

package query

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
)

// keyAliases and valueAliases list the names that other help desks use for our filter keys and
// values, separated by spaces.
var (
	keyAliases = map[Key]string{
		Is:     "type kind status state channel",
		Has:    "with",
		Dept:   "department queue group team",
		Tag:    "tags label topic category",
		Staff:  "owner assignee assigned agent operator librarian colleague by",
		Patron: "from user name customer requester email",
		During: "date on in when year month created",
		Before: "until to",
		Since:  "from",
		Rating: "score stars",
		ID:     "number ticket chat",
	}
	valueAliases = map[string]string{
		"ticket": "tickets", "open": "new pending waiting", "closed": "solved resolved done ended", "missed": "unanswered",
		"file": "files attachment attachments", "email": "e-mail mail address", "sms": "text texts",
	}
)

// filterLike matches key:value tokens. nonFilterPrefixes lists common prefixes that match it but
// are not meant as filters.
var (
	filterLike        = regexp.MustCompile(`^([A-Za-z]{2,12}):([^/:].*)?$`)
	nonFilterPrefixes = strings.Fields("doi isbn issn pmid oclc arxiv urn mailto xmpp re fw fwd aw")
)

// WithCorrectedFilters returns the query with unknown filters replaced by their likely equivalents, such as
// is:ticket for type:ticket. The remarks tell the user how each unknown filter was handled.
func (q Query) WithCorrectedFilters() (out Query, remarks []string) {
	for _, group := range q.AnyOf {
		mended, more := group.WithCorrectedFilters()
		out.AnyOf = append(out.AnyOf, mended)
		remarks = append(remarks, more...)
	}

	out.Filters = slices.Clone(q.Filters)
	for _, c := range q.Clauses {
		m := filterLike.FindStringSubmatch(c.Text)
		if c.Kind != Word || m == nil || slices.Contains(nonFilterPrefixes, strings.ToLower(m[1])) {
			out.Clauses = append(out.Clauses, c)
			continue
		}

		name := strings.ToLower(m[1])
		value := m[2]
		if f, ok := resolveAlias(name, value); ok && len(out.Filters) < MaxFilters {
			f.Not = f.Not != c.Not
			out.Filters = append(out.Filters, f)
			remarks = append(remarks, fmt.Sprintf("There is no filter %s, so this is for %s instead.", c, f))
			continue
		}

		out.Clauses = append(out.Clauses, c)
		if key := Key(name); slices.Contains(keys, key) {
			remarks = append(remarks, fmt.Sprintf("%s was searched for as words: %s.", c.Text, usageHint(key, value)))
		} else if value != "" {
			remarks = append(remarks, fmt.Sprintf(
				"There is no filter %s:, so it was searched for as words. Filters are %s:.", name, keyList()))
		}
	}

	return out, remarks
}

// resolveAlias returns the filter for a key or value that is spelt as an alias.
func resolveAlias(name, typed string) (Filter, bool) {
	for _, key := range slices.Backward(keys) { // date keys first, so that from:2026-03 is not a patron
		value := typed
		namesKey := name == string(key) || slices.Contains(strings.Fields(keyAliases[key]), name)
		if !namesKey || countAlphanumeric(value) == 0 || strings.Contains(value, `"`) {
			continue
		}

		if key == Is || key == Has {
			value = strings.ToLower(value)
			if key == Is && strings.TrimSuffix(value, "s") == "chat" {
				return Filter{Key: Is, Value: "ticket", Not: true}, true
			}

			for canonical, aliases := range valueAliases {
				if slices.Contains(strings.Fields(aliases), value) {
					value = canonical
				}
			}
		}

		if key == Last && isPeriod("last "+value) {
			key = During
			value = "last " + value
		}
		if f, ok := newFilter(key, value); ok {
			return f, true
		}
	}
	return Filter{}, false
}

// usageHint tells the user which values key accepts.
func usageHint(key Key, value string) string {
	_, err := rota.ParseDate(value)
	var ambiguous *rota.AmbiguousDates
	switch {
	case key.takesDate() && errors.As(err, &ambiguous):
		dayFirst := rota.DateOf(ambiguous.Day).Format(time.DateOnly)
		monthFirst := rota.DateOf(ambiguous.Month).Format(time.DateOnly)
		return fmt.Sprintf("%s, so write %s:%s or %[2]s:%[4]s", err, key, dayFirst, monthFirst)
	case key.takesDate():
		return fmt.Sprintf("write a date, such as %s:2026-05-31", key)
	case enumValues[key] != nil:
		return fmt.Sprintf("%s: takes one of %s", key, strings.Join(enumValues[key], ", "))
	}

	hints := map[Key]string{Rating: "write rating:5 or rating:<3", Last: "write last:30d, or h, w, m or y for d"}
	return cmp.Or(hints[key], "write the value right after the colon")
}

func keyList() string {
	var all []string
	for _, key := range keys {
		all = append(all, string(key))
	}
	return strings.Join(all, ": ")
}

// prepositions maps the word before a date to the filter that it implies.
var prepositions = map[string]Key{
	"in": During, "on": During, "from": During, "during": During, "between": During,
	"since": Since, "before": Before, "after": After,
}

// minYear is the earliest year that WithDateFilters turns into a filter. An earlier date such as "March 1918"
// is the subject of a chat, not its date.
const minYear = 1995

// WithDateFilters returns the query with date expressions such as "last week" replaced by filters, and a
// remark for the user about each. Future periods stay search words. Dates are interpreted in now's
// location.
func (q Query) WithDateFilters(now time.Time) (out Query, remarks []string) {
	out.Filters = slices.Clone(q.Filters)
	out.AnyOf = slices.Clone(q.AnyOf)
	words := make([]string, len(q.Clauses))
	for i, c := range q.Clauses {
		words[i] = "-"
		if c.Kind == Word && !c.Not {
			words[i] = strings.ToLower(strings.TrimRight(c.Text, ",;?!"))
		}
	}

	for i := 0; i < len(words); i++ {
		from, key := i, During
		if k, ok := prepositions[words[i]]; ok {
			from, key = i+1, k
		}
		if _, err := rota.ParseDate(words[i]); numeric.MatchString(words[i]) && errors.As(err, new(*rota.AmbiguousDates)) {
			remarks = append(remarks, fmt.Sprintf("Not narrowed by time: %s.", usageHint(During, words[i])))
		}

		end := from + leadingPeriod(words[from:])
		text := strings.Join(words[from:end], " ")
		p, ok := parsePeriod(text, now)
		plausible := ok && p.from.Year() >= minYear && !p.from.After(now)
		isFilter := plausible && (key != During || impliesDateFilter(text, from > i))
		if !isFilter || len(out.Filters) == MaxFilters {
			out.Clauses = append(out.Clauses, q.Clauses[i])
			continue
		}

		out.Filters = append(out.Filters, Filter{Key: key, Value: text})
		when := map[Key]string{
			During: p.String(), Since: "since " + days(p.from, 1).String(),
			Before: "before " + days(p.from, 1).String(), After: "since " + days(p.to, 1).String(),
		}[key]

		remarks = append(remarks, fmt.Sprintf(
			"Narrowed by time: %s. To search for “%s” as words, use quotation marks.",
			when, strings.Join(words[i:end], " ")))
		i = end - 1
	}

	return out, remarks
}

// impliesDateFilter reports whether a date expression refers to when a chat took place rather than
// to its subject. A bare year or month needs a preposition. A bare weekday or season never
// qualifies: "open on Sunday" asks about any Sunday.
func impliesDateFilter(text string, preposition bool) bool {
	_, last, _ := cutRange(text)
	numericDate := len(last) >= len("2026-03") && strings.ContainsAny(last, "-/.")
	if strings.Contains(last, " ") || last == "today" || last == "yesterday" || numericDate {
		return true
	}

	_, length := parseMonthOrSeason(textutil.Fold(last))
	_, year := parseYear(last)
	return preposition && (length == 1 || year)
}
