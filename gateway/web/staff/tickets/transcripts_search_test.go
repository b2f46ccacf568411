// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestSearchPage(t *testing.T) {
	text := `renew the <script>alert(1)</script> book`
	f := &stafftest.FakeSearcher{Found: desk.SearchResults{
		Total: 3, Relaxed: true, Next: "cursor-2", Remarks: []string{"So this is for “renew”."},
		FAQs: []desk.FAQHit{{
			Slug:     "renew",
			Question: desk.Excerpt{Text: "How do I renew?"},
			Answer:   desk.Excerpt{Text: "In your account."},
		}},
		Hits: []desk.SearchHit{
			{
				Number:     42,
				State:      "closed",
				Department: "reference",
				Name:       "Mia <b>",
				At:         desk.TimeOf(time.Date(2026, 9, 7, 9, 0, 0, 0, time.UTC)),
				Messages: []desk.MatchingMessage{{Text: desk.Excerpt{
					Text:       text,
					Highlights: []desk.Highlight{{Start: 0, End: 5}, {Start: 3, End: 4}, {Start: 900, End: 901}},
					Cut:        true,
					More:       true,
				}}},
			},
			{
				Ticket:     true,
				Number:     57,
				State:      "open",
				Department: "reference",
				Title:      desk.Excerpt{Text: "Lost card"},
				Messages:   []desk.MatchingMessage{{Text: desk.Excerpt{Text: "Lost card"}}},
			},
		},
		Facets: map[string][]desk.FacetCount{"tag": {{Value: "opening hours", Docs: 4}, {Value: "printing", Docs: 1}}, "dept": {{Value: "reference", Docs: 5}}},
	}}

	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher = f })
	ana := l.As("ana")
	ana.Get("/search").AssertContains(t, http.StatusOK, "Try one of these", "late fee", "Search tips")
	if len(f.Asked) != 1 || f.Asked[0] != "" || !f.Opts[0].ByDate {
		t.Errorf("got queries %q with options %+v, want one empty query by date", f.Asked, f.Opts)
	}

	p := ana.Get("/search?q=renwe&tag=printing")
	p.AssertContains(t, http.StatusOK, "Chat #42", "Ticket #57", "Lost card", "Showing partial matches.", "this is for “renew”", "opening hours", "Tag printing", "Reference")
	if strings.Contains(p.Body, "<script>alert") || !strings.Contains(p.Body, "<mark>renew</mark> the &lt;script&gt;") || strings.Contains(p.Body, "Mia <b>") {
		t.Error("the search results are not escaped and highlighted")
	}
	if n := strings.Count(p.Body, "Lost card"); n != 1 {
		t.Errorf("a subject that equals the text is shown %d times, want once", n)
	}

	for _, want := range []string{`href="/chats/42"`, `href="/tickets/57"`, `href="/faqs/renew"`, "How do I renew?", "after=cursor-2", "tag=opening&#43;hours", "sort=date"} {
		if !strings.Contains(p.Body, want) && !strings.Contains(p.Body, strings.ReplaceAll(want, "&#43;", "+")) {
			t.Errorf("the page does not contain %s", want)
		}
	}

	ana.Get("/search?q=a&sort=date&after=cursor-2").AssertContains(t, http.StatusOK, "First page")
	if o := f.Opts[2]; !o.ByDate || o.After != "cursor-2" || !o.Facets {
		t.Errorf("options = %+v, want by date after cursor-2, with facets", o)
	}

	f.Found = desk.SearchResults{}
	for _, q := range []string{"\x00\xff", `"`, "((((", "/x/", "fee:", "tag:", strings.Repeat("word ", 5000), "\u202e<x>", "-", "*"} {
		p := ana.Get("/search?q=" + url.QueryEscape(q))
		if p.Status != http.StatusOK {
			t.Errorf("search for %.20q = %d, want 200", q, p.Status)
		}
	}

	for _, q := range f.Asked {
		if len(q) > 1000 {
			t.Errorf("the query has %d bytes, want at most 1000", len(q))
		}
	}
	stafftest.NewLibrary(t).As("ana").Get("/search?q=x").AssertContains(t, http.StatusOK, "has no search")
}

func TestSearchJoinsConsecutiveReplies(t *testing.T) {
	line := func(role, name, text string) desk.MatchingMessage {
		return desk.MatchingMessage{Role: role, Name: name, Text: desk.Excerpt{Text: text}}
	}
	const reply = string(desk.FromStaff)
	hit := desk.SearchHit{Number: 42, Department: "reference", Messages: []desk.MatchingMessage{
		line(reply, "Ana", "One."), line(reply, "Ana", "Two."), line(desk.FoundInNote, "Ana", "Three."),
		line(reply, "Ana", "Four."), line(string(desk.FromPatron), "Ana", "Five."), line(reply, "Ana", "Six."), line(reply, "Bo", "Seven."),
	}}

	f := &stafftest.FakeSearcher{Found: desk.SearchResults{Total: 1, Hits: []desk.SearchHit{hit}}}
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher = f })
	body := l.As("ana").Get("/search?q=maps").Body
	for _, want := range []string{"One. · Two.", "Three.", "Four.", "Five.", "Six.", "Seven."} {
		if !strings.Contains(body, "<bdi>"+want+"</bdi>") {
			t.Errorf("the page has no excerpt %q", want)
		}
	}
}
