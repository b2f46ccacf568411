// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"html"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

func TestTranscriptList(t *testing.T) {
	searcher := &stafftest.FakeSearcher{Found: desk.SearchResults{Total: 2, Next: "c2", Hits: []desk.SearchHit{{Number: 1, Name: "Ida"}}}}
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher = searcher })
	l.OpenMissedChat("p1", "Ida", "Where are the maps?")

	ana := l.As("ana")
	first := ana.Get("/search?tag=opening+hours&status=missed&from=2026-09-30&to=2026-09-01")
	first.AssertContains(t, http.StatusOK, "Ida", "Where are the maps?", "Unassigned Missed", "1–1 of 2 chats")
	ana.Get(html.UnescapeString(first.Next())).AssertContains(t, http.StatusOK, "2–2 of 2 chats", "First page")
	for i, got := range searcher.Asked {
		if want := `tag:"opening hours" since:"2026-09-01" -after:"2026-09-30" is:missed`; got != want {
			t.Errorf("query of page %d = %s, want %s", i+1, got, want)
		}
	}

	ana.Get("/search?from=soon").AssertContains(t, http.StatusOK, "An invalid date was ignored")
	for account, want := range map[string]bool{"ana": false, "lena": true} {
		if got := strings.Contains(l.As(account).Get("/search").Body, "/chats.csv?"); got != want {
			t.Errorf("%s is offered the export: got %t, want %t", account, got, want)
		}
	}
	questions := l.As("lena").Get("/search?q=maps&in=questions").Body
	if !strings.Contains(questions, "/record/export.csv?") || strings.Contains(questions, "/chats.csv") {
		t.Error("the Recorded questions tab does not export the questions")
	}
	if got := l.As("dora").Get("/search").Text(); strings.Contains(got, "the maps") {
		t.Errorf("another department got %q, want no question", got)
	}
}

func TestBrowserTranscriptPreviewHighlightsAndAudits(t *testing.T) {
	t.Parallel()
	excerpt := desk.Excerpt{Text: "map", Highlights: []desk.Highlight{{End: 3}}}
	searcher := &stafftest.FakeSearcher{Found: desk.SearchResults{Total: 1, Hits: []desk.SearchHit{{Number: 1, Text: excerpt}}}}
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher = searcher })
	v.OpenChat("p1", "Ida", "Map of <b>maples</b>, or any map?")
	v.Do("ben", &desk.ClaimChat{Chat: 1})

	s := stafftest.NewScreen(t, v)
	s.Do(chromedp.EmulateViewport(1280, 800))
	s.SignIn("ana")
	s.Open("/search?q=map")
	s.WaitFor(`document.readyState === "complete"`)
	s.Click(".hit a")
	s.WaitFor(`$("#match-position").textContent === "Match 1 of 2"`)
	s.WaitFor(`$("#transcript .text").textContent === "Map of <b>maples</b>, or any map?"`)
	s.Click("#match-next")
	s.WaitFor(`$("mark[aria-current]").textContent === "map"`)

	v.As("rosa").Get("/audit?what=read").AssertContains(t, http.StatusOK, "ana read chat 1")
}

func TestBrowserTranscriptFiltersOnPhone(t *testing.T) {
	t.Parallel()
	searcher := &stafftest.FakeSearcher{Found: desk.SearchResults{Total: 1, Hits: []desk.SearchHit{{Number: 1}}}}
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Tickets.Searcher = searcher })
	v.OpenChat("p1", "Ida", "Where are the maps?")

	s := stafftest.NewScreen(t, v)
	s.SignIn("rosa")
	s.Open("/search")
	s.CheckLayout("transcripts")
	s.MenusReachable("transcripts")

	s.Resize(webtest.PhoneWidth, webtest.PhoneHeight)
	if !s.EvalBool(`$("main > .bar").offsetHeight < 70`) {
		t.Fatalf("the toolbar is %s px high, want one row", s.Text(`$("main > .bar").offsetHeight`))
	}
	s.Click(".search-more summary")
	s.WaitInView("filters", "main > .bar summary")
	s.MenusReachable("transcript filters")

	// A filter that is in force stays in sight.
	s.Open("/search?from=2020-01-01")
	s.WaitInView("filtered", "main > .bar .applied")
}
