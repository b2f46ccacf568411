// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"html"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

func TestTranscriptList(t *testing.T) {
	finder := &fakeFinder{found: desk.Findings{Total: 2, Next: "c2", Hits: []desk.FindHit{{Number: 1, Name: "Ida"}}}}
	l := newLibrary(t, func(_ *session.Config, d *Deps) { d.Tickets.Finder = finder })
	l.openMissedChat("p1", "Ida", "Where are the maps?")

	ana := l.as("ana")
	first := ana.get("/search?tag=opening+hours&status=missed&from=2026-09-30&to=2026-09-01")
	first.assertContains(t, http.StatusOK, "Ida", "Where are the maps?", "Unassigned Missed", "1–1 of 2 chats")
	ana.get(html.UnescapeString(first.next())).assertContains(t, http.StatusOK, "2–2 of 2 chats", "First page")
	for i, got := range finder.asked {
		if want := `tag:"opening hours" since:"2026-09-01" -after:"2026-09-30" is:missed`; got != want {
			t.Errorf("query of page %d = %s, want %s", i+1, got, want)
		}
	}

	ana.get("/search?from=soon").assertContains(t, http.StatusOK, "An invalid date was ignored")
	for account, want := range map[string]bool{"ana": false, "lena": true} {
		if got := strings.Contains(l.as(account).get("/search").body, "/chats.csv?"); got != want {
			t.Errorf("%s is offered the export: got %t, want %t", account, got, want)
		}
	}
	if got := l.as("dora").get("/search").text(); strings.Contains(got, "the maps") {
		t.Errorf("another department got %q, want no question", got)
	}
}

func TestBrowserTranscriptPreviewHighlightsAndAudits(t *testing.T) {
	excerpt := desk.Excerpt{Text: "map", Marks: []desk.Mark{{End: 3}}}
	finder := &fakeFinder{found: desk.Findings{Total: 1, Hits: []desk.FindHit{{Number: 1, Text: excerpt}}}}
	v := newLive(t, func(_ *session.Config, d *Deps) { d.Tickets.Finder = finder })
	v.openChat("p1", "Ida", "Map of <b>maples</b>, or any map?")
	v.do("ben", &desk.ClaimChat{Chat: 1})

	s := newScreen(t, v)
	s.Do(chromedp.EmulateViewport(1280, 800))
	s.signIn("ana")
	s.open("/search?q=map")
	s.waitFor(`document.readyState === "complete"`)
	s.click(".hit a")
	s.waitFor(`$("#match-position").textContent === "Match 1 of 2"`)
	s.waitFor(`$("#transcript .text").textContent === "Map of <b>maples</b>, or any map?"`)
	s.click("#match-next")
	s.waitFor(`$("mark[aria-current]").textContent === "map"`)

	v.as("rosa").get("/audit?what=read").assertContains(t, http.StatusOK, "ana read chat 1")
}
