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

// Bounds of the search page.
const (
	maxQuery   = 1000 // bytes of a query that are looked at
	hitsOnPage = 20
)

// searchData is the search page.
type searchData struct {
	Query    string
	ByDate   bool
	Asked    bool // something was asked for
	Here     bool // this desk has a search
	Found    desk.Findings
	FAQs     []faqView
	Hits     []hitView
	Facets   []ticketFilter
	Examples []string
	TipDate  time.Time // a recent date for the search tips
	Next     string
	Again    string // the first page
}

// hitView is a chat or ticket that was found, as the page shows it.
type hitView struct {
	desk.FindHit
	Link  string
	Where string
	When  session.Moment
	Head  []piece
	Lines []lineView
}

// faqView is an FAQ that was found.
type faqView struct {
	Slug             string
	Question, Answer []piece
}

// lineView is a line that was found.
type lineView struct {
	When  session.Moment
	Parts []piece
}

// piece is a part of a text. The template escapes it.
type piece struct {
	Text string
	Mark bool
}

// SearchPage is GET /search?q=…&sort=date&after=….
func (p *Pages) SearchPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	q := r.URL.Query()
	s := searchData{
		Query: cleanQuery(q.Get("q")), ByDate: q.Get("sort") == "date", Here: p.deps.Finder != nil,
		TipDate: p.Config.Now().AddDate(0, -2, 0),
		Examples: []string{
			"late fee", `"interlibrary loan"`, "renew* -printing", "tag:renewals last:30d", "is:missed", "has:rating rating:<3", "patron:lima", "scanner last spring",
		},
	}
	if s.Asked = s.Query != ""; s.Asked && s.Here {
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

// cleanQuery keeps what may be shown again in a box and given to the search.
func cleanQuery(s string) string {
	s = strings.ToValidUTF8(s, "")
	s = strings.ToValidUTF8(s[:min(len(s), maxQuery)], "") // the cut may split a letter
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
		After: after, ByDate: s.ByDate, Limit: hitsOnPage, Facets: after == "",
	})
	if err != nil {
		return err
	}
	for _, q := range s.Found.FAQs {
		s.FAQs = append(s.FAQs, faqView{q.Slug, pieces(q.Question), pieces(q.Answer)})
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
	x := hitView{FindHit: h, Link: session.ChatURL(h.Number), Where: names(h.Department), When: p.Moment(h.At), Head: pieces(h.Title)}
	if h.Ticket {
		x.Link = ticketURL(h.Number)
	}
	if len(h.Lines) == 0 && strings.TrimSpace(h.Text.Text) != "" {
		h.Lines = []desk.FindLine{{At: h.At, Text: h.Text}}
	}
	for _, l := range h.Lines {
		if parts := pieces(l.Text); len(parts) > 0 && l.Text.Text != h.Title.Text { // some imported tickets are only a subject
			v := lineView{When: p.Moment(l.At), Parts: parts}
			if v.When.Text == x.When.Text {
				v.When = session.Moment{} // it stands above already
			}
			x.Lines = append(x.Lines, v)
		}
	}
	return x
}

// pieces cuts a text at its marks. Marks that don't fit the text are left out.
func pieces(t desk.Excerpt) []piece {
	var out []piece
	add := func(s string, mark bool) {
		if s != "" {
			out = append(out, piece{Text: s, Mark: mark})
		}
	}
	at := 0
	if t.Cut {
		add("… ", false)
	}
	for _, m := range t.Marks {
		if m.Start < at || m.End <= m.Start || m.End > len(t.Text) || !utf8.RuneStart(t.Text[m.Start]) ||
			m.End < len(t.Text) && !utf8.RuneStart(t.Text[m.End]) {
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

// link is this page with another query, or further down.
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

// Sorted is this page in the other order.
func (s searchData) Sorted(date bool) string {
	s.ByDate = date
	return s.link(s.Query, "")
}

// Try is the page of an example.
func (s searchData) Try(query string) string {
	s.ByDate = false
	return s.link(query, "")
}

// facets are the filters beside the results, each a link that adds it to the query or takes it off.
func (s *searchData) facets(departments, staff func(string) string) (out []ticketFilter) {
	for _, f := range []struct{ key, name string }{
		{"dept", "Department"}, {"tag", "Tag"}, {"staff", "Colleague"}, {"is", "State"}, {"has", "With"},
	} {
		x, all := ticketFilter{Name: f.name}, s.Found.Facets[f.key]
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
			with := s.Query + " " + clause
			if rest, found := without(s.Query, clause); found {
				v.On, with = true, rest
			}
			v.Link = s.link(strings.TrimSpace(with), "")
			x.Values = append(x.Values, v)
		}
		if len(x.Values) > 0 {
			out = append(out, x)
		}
	}
	return out
}

// without takes a clause out of a query.
func without(query, clause string) (rest string, found bool) {
	i := strings.Index(" "+query+" ", " "+clause+" ")
	if i < 0 {
		return query, false
	}
	before, after := query[:i], query[min(len(query), i+len(clause)):]
	return strings.TrimSpace(strings.TrimSpace(before) + " " + strings.TrimSpace(after)), true
}
