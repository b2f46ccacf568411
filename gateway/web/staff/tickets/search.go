// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Limits of the search page.
const (
	maxQueryBytes = 1000 // longer queries are truncated
	hitsPerPage   = 20
)

// searchData is the template data for the search page.
type searchData struct {
	Query    string
	ByDate   bool
	Asked    bool // the query is not empty
	Here     bool // search is available
	Found    desk.Findings
	FAQs     []faqView
	Hits     []hitView
	Facets   []ticketFilter
	Examples []string
	TipDate  time.Time // a recent date for the search tips
	Next     string
	Again    string // URL of the first page
}

// hitView is a chat or ticket in the search results.
type hitView struct {
	desk.FindHit
	Link  string
	Where string
	When  session.Moment
	Head  []textSpan
	Lines []lineView
}

// faqView is an FAQ in the search results.
type faqView struct {
	Slug             string
	Question, Answer []textSpan
}

// lineView is a matching line of a search result.
type lineView struct {
	When  session.Moment
	Parts []textSpan
}

// textSpan is a run of plain text, highlighted if Mark is set. The template escapes it.
type textSpan struct {
	Text string
	Mark bool
}

// SearchPage handles GET /search?q=…&sort=date&after=….
func (p *Pages) SearchPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	q := r.URL.Query()
	s := searchData{
		Query:   cleanQuery(q.Get("q")),
		ByDate:  q.Get("sort") == "date",
		Here:    p.deps.Finder != nil,
		TipDate: p.Config.Now().AddDate(0, -2, 0),
		Examples: []string{
			"late fee", `"interlibrary loan"`, "renew* -printing", "tag:renewals last:30d",
			"is:missed", "has:rating rating:<3", "patron:lima", "scanner last spring",
		},
	}

	s.Asked = s.Query != ""
	if s.Asked && s.Here {
		if err := p.find(r, who, &s, q.Get("after")); err != nil {
			return err
		}
	}

	title := "Search"
	if s.Asked {
		title = wording.FirstWords(s.Query, 60) + ", search"
	}
	return p.Render(w, r, who, "search", session.Page{Title: title, Section: "/search", Data: s})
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

func (p *Pages) find(r *http.Request, who *session.Identity, s *searchData, after string) error {
	if len(after) > 200 {
		after = ""
	}

	var err error
	s.Found, err = p.deps.Finder.Find(r.Context(), who.Actor, s.Query, desk.FindOptions{
		After: after, ByDate: s.ByDate, Limit: hitsPerPage, Facets: after == "",
	})
	if err != nil {
		return err
	}

	for _, q := range s.Found.FAQs {
		s.FAQs = append(s.FAQs, faqView{q.Slug, highlightSpans(q.Question), highlightSpans(q.Answer)})
	}

	if s.Found.Next != "" {
		s.Next = s.link(s.Query, s.Found.Next)
	}
	if after != "" {
		s.Again = s.link(s.Query, "")
	}

	return p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		departments := session.DepartmentNames(rd.DepartmentNames())
		for _, h := range s.Found.Hits {
			s.Hits = append(s.Hits, p.hit(h, departments))
		}
		s.Facets = s.facets(departments, rd.StaffNames())
		return nil
	})
}

func (p *Pages) hit(h desk.FindHit, names func(string) string) hitView {
	x := hitView{
		FindHit: h,
		Link:    session.ChatURL(h.Number),
		Where:   names(h.Department),
		When:    p.Moment(h.At),
		Head:    highlightSpans(h.Title),
	}

	if h.Ticket {
		x.Link = ticketURL(h.Number)
	}
	if len(h.Lines) == 0 && strings.TrimSpace(h.Text.Text) != "" {
		h.Lines = []desk.FindLine{{At: h.At, Text: h.Text}}
	}

	for _, l := range h.Lines {
		// Skip lines that repeat the title: some imported tickets have only a subject.
		if parts := highlightSpans(l.Text); len(parts) > 0 && l.Text.Text != h.Title.Text {
			v := lineView{When: p.Moment(l.At), Parts: parts}
			if v.When.Text == x.When.Text {
				v.When = session.Moment{} // already shown in the result's heading
			}
			x.Lines = append(x.Lines, v)
		}
	}

	return x
}

// highlightSpans splits an excerpt at its highlights, ignoring invalid ranges.
func highlightSpans(t desk.Excerpt) []textSpan {
	var out []textSpan
	add := func(s string, mark bool) {
		if s != "" {
			out = append(out, textSpan{Text: s, Mark: mark})
		}
	}

	at := 0
	if t.Cut {
		add("… ", false)
	}

	for _, m := range t.Marks {
		inRange := at <= m.Start && m.Start < m.End && m.End <= len(t.Text)
		if !inRange {
			continue
		}
		splitsRune := !utf8.RuneStart(t.Text[m.Start]) || (m.End < len(t.Text) && !utf8.RuneStart(t.Text[m.End]))
		if splitsRune {
			continue
		}

		add(t.Text[at:m.Start], false)
		add(t.Text[m.Start:m.End], true)
		at = m.End
	}

	add(t.Text[at:], false)
	if t.More {
		add(" …", false)
	}
	return out
}

// link returns the search URL for a query and cursor, keeping the sort order.
func (s *searchData) link(query, after string) string {
	q := url.Values{"q": {query}}
	if s.ByDate {
		q.Set("sort", "date")
	}
	if after != "" {
		q.Set("after", after)
	}
	return "/search?" + q.Encode()
}

// Sorted returns the URL of the current search, sorted by date or by relevance.
func (s searchData) Sorted(date bool) string {
	s.ByDate = date
	return s.link(s.Query, "")
}

// Try returns the search URL for an example query.
func (s searchData) Try(query string) string {
	s.ByDate = false
	return s.link(query, "")
}

// facets builds the filters next to the results. Each link toggles a clause in the query.
func (s *searchData) facets(departments, staff func(string) string) (out []ticketFilter) {
	for _, f := range []struct{ key, name string }{
		{"dept", "Department"}, {"tag", "Tag"}, {"staff", "Colleague"}, {"is", "State"}, {"has", "With"},
	} {
		x := ticketFilter{Name: f.name}
		all := s.Found.Facets[f.key]
		for _, c := range all[:min(len(all), maxFilterValues)] {
			v := filterValue{Name: c.Value, Count: strconv.FormatUint(c.Docs, 10)}
			switch f.key {
			case "dept":
				v.Name = departments(c.Value)
			case "staff":
				v.Name = cmp.Or(staff(c.Value), c.Value)
			}

			clause := f.key + ":" + c.Value
			if strings.ContainsRune(c.Value, ' ') {
				clause = f.key + `:"` + strings.ReplaceAll(c.Value, `"`, "") + `"`
			}

			toggled := s.Query + " " + clause
			if rest, found := removeClause(s.Query, clause); found {
				v.On = true
				toggled = rest
			}

			v.Link = s.link(strings.TrimSpace(toggled), "")
			x.Values = append(x.Values, v)
		}

		if len(x.Values) > 0 {
			out = append(out, x)
		}
	}
	return out
}

// removeClause removes the first occurrence of clause from query.
func removeClause(query, clause string) (rest string, found bool) {
	i := strings.Index(" "+query+" ", " "+clause+" ")
	if i < 0 {
		return query, false
	}
	before := query[:i]
	after := query[min(len(query), i+len(clause)):]
	return strings.TrimSpace(strings.TrimSpace(before) + " " + strings.TrimSpace(after)), true
}
