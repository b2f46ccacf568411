// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/ui"
)

func TestChatHours(t *testing.T) {
	pages, errPages := ui.New()
	weekly, _, errHours := rota.ParseHours("mon-thu 8:00-22:00, fri 8:00-20:00")
	special, errSpecial := rota.ParseSpecialHours("2027-01-15 closed")
	if errPages != nil || errHours != nil || errSpecial != nil {
		t.Fatalf("setting up pages, hours and special days: %v, %v, %v", errPages, errHours, errSpecial)
	}

	d := &desk.Department{TimeZone: "America/New_York", Hours: weekly}
	now := time.Date(2027, 1, 13, 21, 0, 0, 0, rota.Zone(d))
	hours := chatHours{pages.Frame(ui.Brand{}, "en", nil), pages.Language("en"), d, special, now}
	for want, v := range map[string]departmentView{
		"Chat is open until 22:00":                      {State: "online"},
		"Chat is closed ":                               {State: "away", Unattended: true},
		"No one is free to chat right now ":             {State: "away"},
		"Chat is closed until 08:00 tomorrow":           {State: "closed", NextOpen: new(now.Add(11 * time.Hour).UTC())},
		"Chat is closed until 21:00 on 18 January 2027": {State: "closed", NextOpen: new(now.AddDate(0, 0, 5))},
	} {
		if got := hours.status(v); got.Status+" "+got.Until != want {
			t.Errorf("got %+v, want %q", got, want)
		}
	}

	const want = "[{Monday to Thursday  [08:00–22:00]} {Friday  [08:00–20:00]} {Saturday to Sunday  [Closed]} {15 January 2027  [Closed]}]"
	if got := fmt.Sprint(hours.status(departmentView{}).Hours); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestHelpCentrePages(t *testing.T) {
	h := newTestDesk(t, options{})
	h.publish(sampleFAQs()...)
	for _, c := range []desk.Command{
		&desk.CountFAQViews{Slug: "renew", Views: 5},
		&desk.SetWidget{Widget: desk.Widget{Department: "reference", Email: "ask@library.example", Phone: "+44 (0)1632 960214"}},
	} {
		if err := h.store.Admin(c); err != nil {
			t.Fatal(err)
		}
	}

	for path, inOrder := range map[string][]string{
		"/faq": {
			"/faq/renew", "/faq/borrow", "Chat is open", `href="/form/reference"`, "mailto:ask@library.example", "441632960214",
			"/faq?topic=Borrowing", "2 answers",
		},
		"/faq?topic=borrowing": {"/faq/renew", "They renew by themselves.", "/faq/borrow"},
		"/faq?view=topics":     {"Borrowing", "Collections"},
		"/faq?q=maps":          {"noindex", "/faq/maps", "/form/reference?q=maps"},
		"/faq/maps?voted=down": {"/faq?topic=Collections", "Sorry about that", "/form/reference", "Still need help?"},
	} {
		rest := string(h.call("GET", path, "", nil).body)
		for _, want := range inOrder {
			var found bool
			if _, rest, found = strings.Cut(rest, want); !found {
				t.Errorf("%s: %q is missing or out of order", path, want)
				break
			}
		}
	}
}

func TestBrowserChatContinuesInHelpCentre(t *testing.T) {
	t.Parallel()
	const question = "Where are the maps?"
	for name, start := range map[string]func(*campus, *browser){
		"help centre": func(c *campus, b *browser) {
			b.Navigate(c.urls[0] + "/faq")
			b.until(`d.readyState === "complete" && !button`)
			b.run(`$("[data-chat]").click()`)
			b.ask(question)
			b.Do(chromedp.Navigate(c.urls[0] + "/faq?view=all"))
		},
		"chat page": func(c *campus, b *browser) {
			b.Navigate(c.urls[0] + "/chat/reference")
			b.ask(question)
			b.Do(chromedp.Navigate(c.urls[0] + "/faq"))
		},
		"library website": func(c *campus, b *browser) {
			b.askOn(c.www, question)
			b.run(`document.querySelector("#unlisted").href = "` + c.urls[0] + `/faq"`)
			b.follow("#unlisted", c.urls[0])
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCampus(t)
			b := newBrowser(t)
			start(c, b)
			b.until(`location.pathname === "/faq" && frame && $(".line.patron")?.textContent.includes("` + question + `")`)
		})
	}
}

func TestBrowserHelpCentreButtonHasSavedText(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.change(&desk.SetWidget{Widget: desk.Widget{Department: "reference", Text: `Ask "us"`}})
	b := newBrowser(t)

	b.Navigate(h.urls[0] + "/faq")
	b.until(`d.readyState === "complete" && !button`)
	b.run(`$("[data-chat]").click()`)
	b.until(`button?.textContent.includes('Ask "us"')`)
}
