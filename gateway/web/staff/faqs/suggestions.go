// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// suggestionsPath is outside /faqs/, where it would hide an FAQ with the slug "suggestions".
const suggestionsPath = "/faq-suggestions"

const suggestionsPerPage = 50

// Values of the "source" parameter.
const (
	sourceAnswered = "answered"
	sourceSearches = "searches"
	sourceChats    = "chats"
)

var suggestionSources = []form.Choice{
	{Name: "All"},
	{Value: sourceAnswered, Name: "Answered with an FAQ"},
	{Value: sourceSearches, Name: "Unanswered searches"},
	{Value: sourceChats, Name: "Past chats"},
}

func suggestionSource(s desk.Suggestion) string {
	switch {
	case s.Query != "":
		return sourceSearches
	case s.Mined():
		return sourceChats
	}
	return sourceAnswered
}

// suggestionID identifies a suggestion without putting the patron's words into a URL.
func suggestionID(s desk.PhrasingSource) string {
	if s.Query != "" {
		return form.Fingerprint(s.Query)
	}
	return fmt.Sprintf("%d.%s", s.Number, s.Slug)
}

// suggestionURL returns the URL of a suggestion, keeping the request's source filter.
func suggestionURL(r *http.Request, id string) string {
	q := url.Values{"at": {id}}
	if source := r.URL.Query().Get("source"); source != "" {
		q.Set("source", source)
	}
	return suggestionsPath + "?" + q.Encode()
}

type suggestionsData struct {
	Tabs    faqTabs
	Source  form.Choice
	Sources []form.Choice

	Rows           []suggestionRow
	Previous, Next string // URLs of the neighbouring pages of Rows
	Total          int

	Current *suggestionView // nil if there are no suggestions
	Opened  bool            // phones show Current instead of the list
	Undo    *phrasingUndo
	Problem string // why the form was rejected

	Scan     desk.FAQScan
	MaxMined int
}

type suggestionRow struct {
	URL, Icon, Text, Detail string
	Current                 bool
}

// SuggestionsPage handles GET /faq-suggestions. ?at= selects a suggestion, and ?faq= the first for an
// FAQ. ?source= filters the list, and ?q= searches for another FAQ.
func (p *Pages) SuggestionsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showSuggestions(w, r, who, "")
}

// showSuggestions renders the page. With a problem, it keeps the input of the submitted form.
func (p *Pages) showSuggestions(w http.ResponseWriter, r *http.Request, who *session.Identity, problem string) error {
	q := r.URL.Query()
	source := slices.IndexFunc(suggestionSources, func(c form.Choice) bool { return c.Value == q.Get("source") })
	data := suggestionsData{
		Source:   suggestionSources[max(source, 0)],
		Sources:  suggestionSources,
		Opened:   q.Has("at"),
		Problem:  problem,
		MaxMined: desk.MaxMinedQuestions,
	}

	page := session.Page{Title: "FAQs", Section: "/faqs", Data: &data}
	if problem != "" {
		page.Status = http.StatusUnprocessableEntity
	}

	return p.Show(w, r, who, "suggestions", page, func(rd desk.Reader) error {
		data.Scan = combineScans(rd.FAQScans())
		if q.Has("undo") {
			data.Undo = readPhrasingUndo(rd, suggestionsPath)
		}

		all := rd.Suggestions(rd.FAQs())
		data.Tabs = p.newFAQTabs(rd, who, listedFAQs(rd, who), faqFilter{"show": "suggestions"})
		data.Tabs.Suggestions = faqLink{URL: suggestionsPath, Count: len(all), On: true}

		all = slices.DeleteFunc(all, func(s desk.Suggestion) bool {
			return source > 0 && suggestionSource(s) != data.Source.Value
		})
		if len(all) > 0 {
			p.readSuggestions(rd, r, all, &data)
		}
		return nil
	})
}

// combineScans presents the scans of several libraries as one.
func combineScans(scans []desk.FAQScan) (all desk.FAQScan) {
	for _, scan := range scans {
		all.Number += scan.Number
		all.Percent += scan.Percent
		all.Finished = max(all.Finished, scan.Finished)
		all.Truncated = all.Truncated || scan.Truncated
	}

	all.Percent /= uint64(max(len(scans), 1))
	if slices.ContainsFunc(scans, desk.FAQScan.Running) {
		all.Finished = 0
	}
	return all
}

// readSuggestions fills in the selected suggestion and its page of the list.
func (p *Pages) readSuggestions(rd desk.Reader, r *http.Request, all []desk.Suggestion, data *suggestionsData) {
	var ids []string
	for _, s := range all {
		ids = append(ids, suggestionID(s.PhrasingSource))
	}

	at := slices.Index(ids, r.URL.Query().Get("at"))
	rejected := data.Problem != "" && at >= 0
	if slug := r.URL.Query().Get("faq"); slug != "" {
		at = slices.IndexFunc(all, func(s desk.Suggestion) bool { return s.Slug == slug })
	}
	at = max(at, 0)

	data.Total = len(all)
	data.Current = p.readSuggestion(rd, r, all[at], rejected)
	data.Current.Position = at + 1
	data.Current.NextID = ids[(at+1)%len(ids)]

	start := at - at%suggestionsPerPage
	end := min(start+suggestionsPerPage, len(all))
	for i := start; i < end; i++ {
		row := p.newSuggestionRow(rd, all[i])
		row.URL = suggestionURL(r, ids[i])
		row.Current = i == at
		data.Rows = append(data.Rows, row)
	}

	if start > 0 {
		data.Previous = suggestionURL(r, ids[start-1])
	}
	if end < len(all) {
		data.Next = suggestionURL(r, ids[end])
	}
}

func (p *Pages) newSuggestionRow(rd desk.Reader, s desk.Suggestion) suggestionRow {
	row := suggestionRow{Icon: "chat", Text: cmp.Or(s.Text, s.Query)}
	if s.Ticket {
		row.Icon = "ticket"
	}

	switch suggestionSource(s) {
	case sourceAnswered:
		row.Detail = "Answered with an FAQ · " + p.MomentFor(rd, "", s.At).Text
	case sourceSearches:
		row.Icon = "search"
		row.Detail = "Unanswered search · " + howOften(s.Count)
	default:
		row.Detail = "Past chats · asked " + howOften(s.Count)
	}
	return row
}

func howOften(n uint64) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return fmt.Sprintf("%d times", n)
}

// countSuggestions adds the Suggestions tab, and counts the questions that were answered with each FAQ.
func (list *faqList) countSuggestions(all []desk.Suggestion) {
	list.Tabs.Suggestions = faqLink{URL: suggestionsPath, Count: len(all)}
	for _, s := range all {
		if i := slices.IndexFunc(list.FAQs, func(row faqRow) bool { return row.Slug == s.Slug }); i >= 0 && s.Slug != "" {
			list.FAQs[i].Suggestions++
		}
	}
}
