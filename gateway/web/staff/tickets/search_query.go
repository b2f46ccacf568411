// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// maxQueryBytes limits each search parameter. Longer ones are truncated.
const maxQueryBytes = 1000

// searchParams holds the non-empty parameters of the Transcripts page, except for paging.
type searchParams map[string]string

// statusClauses maps the values of the status filter to the search syntax.
var statusClauses = map[string]string{
	"open":   "is:open",
	"closed": "is:closed -is:missed",
	"missed": "is:missed",
}

// parseSearch reads the page's parameters. problem explains an invalid date, which is ignored.
func parseSearch(values url.Values) (params searchParams, problem string) {
	params = searchParams{}
	for _, name := range []string{"q", "in", "sort", "from", "to", "dept", "staff", "tag", "status"} {
		params = params.with(name, cleanQuery(values.Get(name)))
	}

	if len(values.Get("q")) > maxQueryBytes {
		problem = "The search was too long, so its end was ignored."
	}
	if statusClauses[params["status"]] == "" {
		delete(params, "status")
	}
	if params["q"] == "" || !slices.Contains([]desk.SearchScope{desk.ScopeChats, desk.ScopeTickets, scopeFAQs, scopeQuestions}, desk.SearchScope(params["in"])) {
		delete(params, "in")
	}

	for _, name := range []string{"from", "to"} {
		if _, err := time.Parse(time.DateOnly, params[name]); err != nil && params[name] != "" {
			problem = "An invalid date was ignored. Enter dates as YYYY-MM-DD."
			delete(params, name)
		}
	}
	if params["to"] != "" && params["from"] > params["to"] {
		params["from"], params["to"] = params["to"], params["from"]
	}

	return params, problem
}

// cleanQuery truncates a query, drops invalid UTF-8 and replaces control characters with spaces.
func cleanQuery(s string) string {
	s = strings.ToValidUTF8(s, "")
	s = strings.ToValidUTF8(s[:min(len(s), maxQueryBytes)], "") // truncation may split a rune
	return strings.TrimSpace(strings.Map(func(c rune) rune {
		if c < ' ' || c == 0x7f {
			return ' '
		}
		return c
	}, s))
}

// with returns a copy with one parameter set, or removed if value is empty.
func (s searchParams) with(name, value string) searchParams {
	s = maps.Clone(s)
	s[name] = value
	if value == "" {
		delete(s, name)
	}
	return s
}

func (s searchParams) url() string {
	values := url.Values{}
	for name, value := range s {
		values.Set(name, value)
	}
	return strings.TrimSuffix("/search?"+values.Encode(), "?")
}

// scope returns what the page lists.
func (s searchParams) scope() desk.SearchScope {
	if s["q"] == "" {
		return desk.ScopeTranscripts
	}
	return desk.SearchScope(s["in"])
}

// query returns the filters and the typed text in the search syntax. The text comes last, so that
// an unclosed quote in it cannot swallow a filter.
func (s searchParams) query() string {
	var clauses []string
	for _, key := range []string{"dept", "staff", "tag"} {
		if s[key] != "" {
			clauses = append(clauses, key+`:"`+strings.ReplaceAll(s[key], `"`, "")+`"`)
		}
	}

	if s["from"] != "" {
		clauses = append(clauses, `since:"`+s["from"]+`"`)
	}
	if s["to"] != "" {
		clauses = append(clauses, `-after:"`+s["to"]+`"`)
	}

	clauses = append(clauses, statusClauses[s["status"]], s["q"])
	return strings.TrimSpace(strings.Join(clauses, " "))
}
