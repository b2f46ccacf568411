// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// searchFilter is a drop-down menu on the Transcripts page.
type searchFilter struct {
	Name    string
	Value   string // label of the current choice
	Applied bool
	Choices []searchChoice
	Hint    string // set if Choices is incomplete
}

// maxSearchChoices limits a filter menu to its most frequent values.
const maxSearchChoices = 50

// searchChoice is a link in a searchFilter, or a tab.
type searchChoice struct {
	Label, URL string
	Count      string // "" if unknown
	Current    bool
}

// filter returns the menu for a parameter: "All", then the values in alphabetical order.
func (s searchParams) filter(name, key string, values []desk.FacetCount, label func(string) string) searchFilter {
	var choices []searchChoice
	for _, v := range values[:min(len(values), maxSearchChoices)] {
		choice := s.choice(cmp.Or(label(v.Value), v.Value), key, v.Value)
		if v.Docs > 0 {
			choice.Count = wording.Number(int(v.Docs))
		}
		if v.Value != "" {
			choices = append(choices, choice)
		}
	}
	slices.SortFunc(choices, func(a, b searchChoice) int { return strings.Compare(a.Label, b.Label) })

	f := searchFilter{Name: name, Value: "All", Choices: slices.Insert(choices, 0, s.choice("All", key, ""))}
	if more := len(values) - maxSearchChoices; more > 0 {
		f.Hint = fmt.Sprintf("%d more are not listed. Search for %s:NAME.", more, key)
	}
	if s[key] != "" {
		f.Applied = true
		f.Value = cmp.Or(label(s[key]), s[key])
	}
	return f
}

func (s searchParams) choice(label, key, value string) searchChoice {
	return searchChoice{Label: label, URL: s.with(key, value).url(), Current: s[key] == value}
}

func (s searchParams) statusFilter() searchFilter {
	var values []desk.FacetCount
	for status := range statusClauses {
		values = append(values, desk.FacetCount{Value: status})
	}
	return s.filter("Status", "status", values, wording.Capitalize)
}

func (s searchParams) sortMenu() searchFilter {
	f := searchFilter{
		Name:    "Sort",
		Value:   "Best match",
		Choices: []searchChoice{s.choice("Best match", "sort", ""), s.choice("Newest", "sort", "date")},
	}
	if s["sort"] == "date" {
		f.Value = "Newest"
	}
	return f
}

func (s searchParams) periodFilter(today time.Time) searchFilter {
	f := searchFilter{Value: s["from"] + " to " + s["to"], Applied: s["from"] != "" || s["to"] != ""}
	switch {
	case s["to"] == "":
		f.Value = "Since " + s["from"]
	case s["from"] == "":
		f.Value = "Until " + s["to"]
	}

	daysAgo := func(n int) string { return today.AddDate(0, 0, -n).Format(time.DateOnly) }
	for _, preset := range []struct{ label, from string }{
		{"All time", ""},
		{"Today", daysAgo(0)},
		{"Last 7 days", daysAgo(6)},
		{"Last 30 days", daysAgo(29)},
		{"Last 12 months", daysAgo(364)},
	} {
		choice := s.with("to", "").choice(preset.label, "from", preset.from)
		choice.Current = choice.Current && s["to"] == ""
		if choice.Current {
			f.Value = preset.label
		}
		f.Choices = append(f.Choices, choice)
	}

	return f
}

// exportLink is a file in the Export CSV menu.
type exportLink struct{ Label, URL string }

// exportLinks returns the tab's exports, with the filters that they support. Without a start date, they
// ask for the longest period that an export allows.
func (s searchParams) exportLinks() []exportLink {
	query := url.Values{
		"from":       {cmp.Or(s["from"], "1970-01-01")},
		"to":         {s["to"]},
		"department": {s["dept"]},
	}
	if s.scope() == scopeQuestions {
		query.Set("text", "1")
		return []exportLink{{"Download", "/record/export.csv?" + query.Encode()}}
	}

	query.Set("tag", s["tag"])
	chats := exportLink{"Download chats", "/chats.csv?" + query.Encode()}
	tickets := exportLink{"Download tickets", "/tickets.csv?" + query.Encode()}
	switch s.scope() {
	case desk.ScopeTickets:
		return []exportLink{tickets, chats}
	case "":
		return []exportLink{chats, tickets}
	}
	return []exportLink{chats}
}

// ExportsQuestions reports whether Export links to the recorded questions.
func (s searchData) ExportsQuestions() bool { return s.Params.scope() == scopeQuestions }
