// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// TestViewerSeesStatistics: how the desk stands, and nobody's name, address or words.
func TestViewerSeesStatistics(t *testing.T) {
	l := newLibrary(t)
	l.as("vera").get("/figures").assertContains(t, http.StatusOK, "Reference", "closed", "not enough data", "No FAQs have been viewed yet")
	l.openChat("p1", "Mia Lindqvist", "secret question")
	l.openTicket("secret ticket", "nora@example.org")

	l.do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "borrow",
		Question: "How long?",
		Answer:   "Four weeks.",
		State:    desk.FAQPublished,
	}})

	l.do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "draft", Question: "Unsaid?", Answer: "No.", State: desk.FAQDraft}})
	l.do("", &desk.CountFAQViews{Slug: "borrow", Views: 3})
	l.do("", &desk.CountFAQMiss{Query: "3d printer"})
	p := l.as("vera").get("/figures")
	p.assertContains(t, http.StatusOK, "online", "1 published, 1 in draft", "How long?", "3d printer")

	for _, word := range []string{"secret", "Mia", "nora@", "Unsaid"} {
		if strings.Contains(p.body, word) {
			t.Errorf("the page says %q", word)
		}
	}
}

// TestStatisticsOverTime: a period's chats and tickets, by day and hour, as a page and as a file whose
// cells stay text.
func TestStatisticsOverTime(t *testing.T) {
	l := newLibrary(t)
	l.doAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "=1+1",
		Default: true,
		Fields:  []desk.ClosingField{{Name: "read", Label: "READ score", Choices: []string{"1", "2"}}},
	}})

	chat := l.openChat("p1", "Mia Lindqvist", "secret question")
	l.do("ana", &desk.TagChat{Chat: chat, Fields: []desk.Field{{Name: "read", Value: "2"}}})
	l.openTicket("secret ticket", "nora@example.org")
	v := l.as("vera")
	v.get("/figures").assertContains(t, http.StatusOK, "By day", "By weekday", "By hour", "Mon 7 Sep", "Monday", "=1+1", "READ score")
	v.get("/figures?from=2026-01-01&to=2026-12-31").assertContains(t, http.StatusOK, "By month", "September 2026")
	v.get("/figures?from=2025-01-01&to=2025-01-31").assertContains(t, http.StatusOK, "No chats or tickets in this period")
	v.get("/figures?from=1900-01-01&to=2026-12-31").assertContains(t, http.StatusOK, "10 years at most", "September 2026")
	v.get("/figures?from=2026-12-31&to=1900-01-01").assertContains(t, http.StatusOK, "10 years at most", "September 2026")
	v.get("/figures?from=9999-12-31&to=0001-01-01").assertContains(t, http.StatusOK, "10 years at most")
	v.get("/figures?from=soon").assertContains(t, http.StatusOK, "That isn't a date")
	p := v.get("/figures.csv?from=2026-09-01&to=2026-09-30")

	for _, want := range []string{"\nAll,2026-09-01 to 2026-09-30,1,0,", "\nDay,Mon 7 Sep,1,0,", "\nDepartment,'=1+1,1,0,", "\nREAD score,2,1,"} {
		if !strings.Contains(p.body, want) {
			t.Errorf("the file lacks %q:\n%s", want, p.body)
		}
	}

	if strings.Contains(p.body, "secret") || strings.Contains(p.body, "Mia") {
		t.Error("the file has a patron's words")
	}
}

// TestStatisticsUseDepartmentTimeZone: a question at 22:30 in London is one of the next day in
// Tokyo, whatever the node's clock says.
func TestStatisticsUseDepartmentTimeZone(t *testing.T) {
	l := newLibrary(t, func(c *session.Config, _ *Deps) { c.Zone = time.FixedZone("node", -11*60*60) })
	for id, zone := range map[string]string{"reference": "Europe/London", "digital": "Asia/Tokyo"} {
		l.doAsAdmin(&desk.SetDepartment{Department: desk.Department{
			ID:       id,
			Name:     id,
			Default:  id == "reference",
			TimeZone: zone,
		}})
	}

	now := l.store.Now().Std().UTC()
	evening := time.Date(now.Year(), now.Month(), now.Day()+1, 21, 30, 0, 0, time.UTC)
	if err := l.store.Advance(evening.Sub(now)); err != nil {
		t.Fatal(err)
	}

	for _, d := range []string{"reference", "digital"} {
		l.do("", &desk.AskQuestion{ID: "q-" + d, Department: d, Question: "Hello?", Email: "p@patron.example"})
	}

	zones := map[string]string{"": "Europe/London", "reference": "Europe/London", "digital": "Asia/Tokyo"}
	for d, name := range zones {
		zone, err := time.LoadLocation(name)
		if err != nil {
			t.Fatal(err)
		}

		day := evening.In(zone).Format(time.DateOnly)
		v := l.as("vera")
		v.get("/figures?department="+d).assertContains(t, http.StatusOK, "Days and hours are in the time zone "+name)
		tickets := 1
		if d == "" {
			tickets = 2
		}

		want := fmt.Sprintf("\nHour,%s,0,0,,,%d,", evening.In(zone).Format("15:00"), tickets)
		if p := v.get("/figures.csv?department=" + d + "&from=" + day + "&to=" + day); !strings.Contains(p.body, want) {
			t.Errorf("%q on %s: no %q in\n%s", d, day, want, p.body)
		}
	}
}

// TestBrowserStatistics looks at the charts of two busy weeks.
func TestBrowserStatistics(t *testing.T) {
	axe := webtest.Axe(t)
	v := newLive(t)
	ana := desk.StaffActor("ana", "")
	n := 0

	for day := range 14 {
		for range 1 + day*5%7 {
			n++
			chat := v.openChat(fmt.Sprint("p", n), "Mia", "How?")
			if err := v.store.Advance(time.Duration(n%9) * time.Second); err != nil {
				t.Fatal(err)
			}

			if n%6 != 0 { // the others are missed: their patrons leave
				if _, err := v.store.Do(t.Context(), desk.Request{Actor: ana, Command: &desk.ClaimChat{Chat: chat}}); err != nil {
					t.Fatal(err)
				}
			} else if _, err := v.store.Do(t.Context(), desk.Request{Actor: patronActor(fmt.Sprint("p", n)), Command: &desk.LeaveChat{Chat: chat}}); err != nil {
				t.Fatal(err)
			}
		}
		if err := v.store.Advance(23*time.Hour + 10*time.Minute); err != nil {
			t.Fatal(err)
		}
	}

	s := newScreen(t, v)
	s.Inject(axe)
	s.signIn("lena")
	for _, width := range []int64{1280, 360} {
		s.Do(chromedp.EmulateViewport(width, 1600))
		s.open("/figures?from=2026-09-01&to=2026-09-30")
		s.waitFor(`$(".chart rect")`)
		s.Accessible("figures", func(scheme string) {
			s.name = fmt.Sprint(scheme, "-", width)
			s.screenshot("figures")
		})

		if s.evalBool(`document.documentElement.scrollWidth > innerWidth`) {
			t.Errorf("the page is wider than a screen of %d px", width)
		}
	}
}
