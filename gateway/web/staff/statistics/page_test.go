// SPDX-License-Identifier: Apache-2.0

package statistics_test

import (
	"fmt"
	"net/http"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// Viewers see statistics, but no patron names, addresses, questions or search terms.
func TestViewerSeesStatistics(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.As("vera").Get("/figures").AssertContains(t, http.StatusOK, "Reference", "closed", "not enough data", "No FAQs have been viewed yet")
	l.OpenChat("p1", "Mia Lindqvist", "secret question")
	l.OpenTicket("secret ticket", "nora@example.org")

	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "borrow",
		Question: "How long?",
		Answer:   "Four weeks.",
		State:    desk.FAQPublished,
	}})

	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "draft", Question: "Unsaid?", Answer: "No.", State: desk.FAQDraft}})
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "alarm", Question: "Alarm code?", Answer: "Ask Lena.", State: desk.FAQStaffOnly}})
	l.Do("", &desk.CountFAQViews{Slug: "borrow", Views: 3})
	l.Do("", &desk.CountFAQMiss{Query: "3d printer"})
	p := l.As("vera").Get("/figures")
	p.AssertContains(t, http.StatusOK, "online", "1 published, 1 in draft", "How long?")
	l.As("lena").Get("/figures").AssertContains(t, http.StatusOK, "3d printer")

	for _, word := range []string{"secret", "Mia", "nora@", "Unsaid", "3d printer"} {
		if strings.Contains(p.Body, word) {
			t.Errorf("the page reveals %q", word)
		}
	}
}

// The Statistics page validates the period and groups it by day or month. Its CSV export escapes
// formulas and omits patron data.
func TestStatisticsOverTime(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "=1+1",
		Default: true,
		Fields:  []desk.CustomField{{Name: "read", Label: "READ score", Choices: []string{"1", "2"}}},
	}})

	chat := l.OpenChat("p1", "Mia Lindqvist", "secret question")
	l.Do("ana", &desk.TagChat{Chat: chat, Fields: []desk.FieldValue{{Name: "read", Value: "2"}}})
	l.OpenTicket("secret ticket", "nora@example.org")
	v := l.As("vera")
	v.Get("/figures").AssertContains(t, http.StatusOK,
		"Questions per day", "Questions by weekday and hour", "Mon 7 Sep", "=1+1", "READ score 1 not set", "Untagged 2 100%")
	v.Get("/figures?from=2026-01-01&to=2026-12-31").AssertContains(t, http.StatusOK, "Questions per month", "September 2026")
	v.Get("/figures?from=2025-01-01&to=2025-01-31").AssertContains(t, http.StatusOK, "No questions in this period")
	v.Get("/figures?from=1900-01-01&to=2026-12-31").AssertContains(t, http.StatusOK, "10 years at most", "September 2026")
	v.Get("/figures?from=2026-12-31&to=1900-01-01").AssertContains(t, http.StatusOK, "10 years at most", "September 2026")
	v.Get("/figures?from=9999-12-31&to=0001-01-01").AssertContains(t, http.StatusOK, "10 years at most")
	v.Get("/figures?from=soon").AssertContains(t, http.StatusOK, "That isn't a date")
	p := v.Get("/figures.csv?from=2026-09-01&to=2026-09-30")

	for _, want := range []string{"\nAll,2026-09-01 to 2026-09-30,1,0,", "\nDay,2026-09-07,1,0,", "\nDepartment,'=1+1,1,0,", "\nREAD score,2,1,"} {
		if !strings.Contains(p.Body, want) {
			t.Errorf("the file lacks %q:\n%s", want, p.Body)
		}
	}

	if strings.Contains(p.Body, "secret") || strings.Contains(p.Body, "Mia") {
		t.Error("the export contains patron data")
	}
}

// Days and hours follow the department's time zone, not the node's.
func TestStatisticsUseDepartmentTimeZone(t *testing.T) {
	l := stafftest.NewLibrary(t, func(c *session.Config, _ *staff.Deps) { c.Zone = time.FixedZone("node", -11*60*60) })
	for id, zone := range map[string]string{"reference": "Europe/London", "digital": "Asia/Tokyo"} {
		l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
			ID:       id,
			Name:     id,
			Default:  id == "reference",
			TimeZone: zone,
		}})
	}

	now := l.Store.Now().Std().UTC()
	evening := time.Date(now.Year(), now.Month(), now.Day()+1, 21, 30, 0, 0, time.UTC)
	if err := l.Store.Advance(evening.Sub(now)); err != nil {
		t.Fatal(err)
	}

	for _, d := range []string{"reference", "digital"} {
		l.Do("", &desk.AskQuestion{ID: "q-" + d, Department: d, Question: "Hello?", Email: "p@patron.example"})
	}

	zones := map[string]string{"": "Europe/London", "reference": "Europe/London", "digital": "Asia/Tokyo"}
	for d, name := range zones {
		zone, err := time.LoadLocation(name)
		if err != nil {
			t.Fatal(err)
		}

		day := evening.In(zone).Format(time.DateOnly)
		v := l.As("vera")
		v.Get("/figures?department="+d).AssertContains(t, http.StatusOK, "Days and hours are in "+path.Base(name)+" time.")
		tickets := 1
		if d == "" {
			tickets = 2
		}

		want := fmt.Sprintf("\nHour,%s,0,0,,,%d,", evening.In(zone).Format("15:00"), tickets)
		if p := v.Get("/figures.csv?department=" + d + "&from=" + day + "&to=" + day); !strings.Contains(p.Body, want) {
			t.Errorf("%q on %s: no %q in\n%s", d, day, want, p.Body)
		}
	}
}

func TestStatisticsExplainInvalidSelection(t *testing.T) {
	v := stafftest.NewLibrary(t).As("vera")
	for path, want := range map[string]string{
		"/figures?from=2026-09-07&to=2026-09-01": "they were swapped",
		"/figures?from=2026-02-30":               "That isn't a date",
		"/figures?from=2030-01-01&to=2030-01-02": "in the future",
		"/figures?from=0000-01-01&to=0000-01-02": "No questions",
		"/figures?department=gone":               "That department doesn’t exist",
		"/figures/annual?month=13":               "Choose a month",
		"/figures/annual?year=26":                "four digits",
	} {
		v.Get(path).AssertContains(t, http.StatusOK, want)
	}

	v.Get("/figures.csv?from=soon").AssertContains(t, http.StatusBadRequest, "That isn't a date")
	v.Get("/figures/annual.csv?year=26").AssertContains(t, http.StatusBadRequest, "four digits")
}

func TestStatisticsOfInvitedChat(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.OpenChat("p1", "Mia", "How?")
	open := &desk.OpenChat{ID: "2", Department: "reference", Question: "How?", Node: "n0", Invited: true}
	result, err := l.Store.Do(t.Context(), desk.Request{Actor: stafftest.PatronActor("p2"), Command: open})
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Store.Advance(85 * time.Second); err != nil {
		t.Fatal(err)
	}

	l.Do("ana", &desk.ClaimChat{Chat: result.Chat})
	l.As("vera").Get("/figures").AssertContains(t, http.StatusOK,
		"Chats started by invitation 1", "waited at most 1 min 25 s", "Chats claimed within 1 min 0% Below 80% target")
}

func TestStatisticsFollowRenamedOptionsAndHideFreeText(t *testing.T) {
	l := stafftest.NewLibrary(t)
	field := desk.CustomField{Name: "patron", Label: "Patron type", Choices: []string{"Student", "Visitor"}}
	l.Do("lena", &desk.SetCustomField{Department: "reference", Field: field})
	l.Do("lena", &desk.SetCustomField{Department: "reference", Field: desk.CustomField{Name: "note"}})
	for _, option := range field.Choices {
		values := []desk.FieldValue{{Name: "patron", Value: option}, {Name: "note", Value: "confidential"}}
		l.Do("ana", &desk.TagChat{Chat: l.OpenChat(option, "Mia", "How?"), Fields: values})
	}

	field.Choices = []string{"=Learner"}
	renamed := []desk.FormerChoice{{Was: "Student", Now: "=Learner"}}
	l.Do("lena", &desk.SetCustomField{Department: "reference", Field: field, Renamed: renamed})

	v := l.As("vera")
	v.Get("/figures.csv?table=field-Patron+type").AssertContains(t, http.StatusOK, "'=Learner,1,50", "Visitor,1,50")
	for _, path := range []string{"/figures", "/figures.csv", "/figures.csv?table=field-note"} {
		if strings.Contains(v.Get(path).Body, "confidential") {
			t.Errorf("%s shows free text", path)
		}
	}
}

func TestPerPersonStatistics(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("ana", &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelDesk})
	l.Do("ben", &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelDesk})
	l.Do("dora", &desk.RecordQuestion{Department: "digital", Channel: desk.ChannelDesk})

	assertHidden := func(accounts ...string) {
		t.Helper()
		for _, account := range accounts {
			v := l.As(account)
			p := v.Get("/figures?staff=ana")
			p.AssertContains(t, http.StatusOK, "Only a department’s leads", "Questions 3")
			if strings.Contains(p.Body, "By staff member") {
				t.Errorf("%s sees per-person statistics", account)
			}

			v.Get("/figures.csv?table=staff").AssertContains(t, http.StatusNotFound)
			v.Get("/figures.csv?table=summary&staff=ana").AssertContains(t, http.StatusBadRequest)
		}
	}

	assertHidden("vera", "ana", "lena", "rosa")
	lena := l.As("lena")
	lena.Post("/settings/statistics.per-person", "value", "on").AssertContains(t, http.StatusForbidden)
	l.As("rosa").PostAndFollow("/settings/statistics.per-person", "value", "on").AssertContains(t, http.StatusOK, "By staff member")
	assertHidden("vera", "ana")

	lena.Get("/figures?staff=ana").AssertContains(t, http.StatusOK, "Questions 1")
	lena.Get("/figures?staff=dora").AssertContains(t, http.StatusOK, "No questions")
	if got := fetchStatsCSV(t, lena, "/figures.csv?table=staff")[1:]; len(got) != 2 {
		t.Errorf("got %q, want the two members of the lead's department", got)
	}
}

// TestBrowserStatistics checks the layout and accessibility of four busy weeks.
func TestBrowserStatistics(t *testing.T) {
	axe := webtest.Axe(t)
	v := stafftest.NewLive(t)
	m := newQuestionMaker(v.Library)
	for day := range 28 {
		m.advanceTo(time.Date(2026, 9, 8+day, 7, 0, 0, 0, time.UTC))
		for range 4 + day*5%13 {
			m.pause(3600)
			m.ask()
		}
	}

	s := stafftest.NewScreen(t, v)
	s.Inject(axe)
	s.SignIn("lena")
	for _, width := range []int64{1280, 360} {
		s.Do(chromedp.EmulateViewport(width, webtest.LaptopHeight))
		for name, path := range map[string]string{"figures": "/figures?from=2026-09-21&to=2026-10-04", "annual": "/figures/annual"} {
			s.Open(path)
			s.WaitFor(`$(".stats-number")`)
			s.WaitFor(`[...document.querySelectorAll("#topics details")].every(d => d.open = true)`)
			s.Accessible(name, func(scheme string) {
				s.Name = fmt.Sprint(scheme, "-", width)
				s.Screenshot(name)
			})

			if s.EvalBool(`[document.documentElement, document.querySelector(".stats")].some(e => e.scrollWidth > e.clientWidth)`) {
				t.Errorf("%s is wider than a screen of %d px", name, width)
			}
			if name == "figures" && !s.EvalBool(labelsUnderBars) {
				t.Errorf("at %d px, an axis label is not under its bar", width)
			}
			s.Reachable(name)
			s.MenusReachable(name)
		}
	}

	s.Do(chromedp.EmulateViewport(720, 2000))
	s.Open("/figures")
	s.OnPaper()
	s.Screenshot("print")
	if !s.EvalBool(`$(".stats-selection").checkVisibility() && !document.querySelector(".stats-toolbar").checkVisibility()`) {
		t.Error("in print, the selection does not replace the toolbar")
	}
}

// labelsUnderBars is true if each visible axis label is centred under the bar that it names.
const labelsUnderBars = `(() => {
	const centre = (e) => e.getBoundingClientRect().x + e.getBoundingClientRect().width / 2;
	const labels = [...document.querySelectorAll(".stats-chart g text")].filter((e) => e.getBoundingClientRect().width);
	return labels.length > 1 && labels.every((e) =>
		e.parentNode.querySelector("title").textContent.startsWith(e.textContent) &&
		Math.abs(centre(e) - centre(e.parentNode.querySelector("rect"))) < 2);
})()`
