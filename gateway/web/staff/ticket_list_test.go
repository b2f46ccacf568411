// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// rows lists the tickets on a page, in its order.
func rows(p page) (out []string) {
	for _, m := range regexp.MustCompile(`<tr id="t-(\d+)"`).FindAllStringSubmatch(p.body, -1) {
		out = append(out, m[1])
	}
	return out
}

// to is the address of the first link with these words in it.
func (p page) to(words string) string {
	for _, m := range regexp.MustCompile(`(?s)<a [^>]*href="([^"]*)"[^>]*>(.*?)</a>`).FindAllStringSubmatch(p.body, -1) {
		if text := strings.Join(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(m[2], " ")), " "); strings.HasPrefix(text, words) {
			return strings.ReplaceAll(m[1], "&amp;", "&")
		}
	}
	return ""
}

// The ticket list sorts by longest wait and marks overdue tickets. Its filters show counts and carry
// over to the Next and Back links.
func TestListOfTickets(t *testing.T) {
	l := newLibrary(t)
	l.doAsAdmin(&desk.RaiseLevel{Level: desk.Level})
	l.do("lena", &desk.SetTicketPolicy{Department: "reference", AnswerWithin: 16})
	later := func(d time.Duration) {
		t.Helper()
		if err := l.store.Advance(d); err != nil {
			t.Fatal(err)
		}
	}
	first := l.openTicket("Lost card", "a@example.org")
	later(7 * 24 * time.Hour)
	second := l.openTicket("Scanner", "b@example.org")
	later(time.Hour)
	third := l.openTicket("Parking", "c@example.org")
	l.do("ana", &desk.TagTicket{Ticket: first, Tags: []string{"renewals"}})
	l.do("ben", &desk.AssignTicket{Ticket: second, To: "ben"})
	ana := l.as("ana")
	order := func(at string, want ...uint64) page {
		t.Helper()
		var all []string
		for _, n := range want {
			all = append(all, fmt.Sprint(n))
		}

		p := ana.get(at)
		if diff := cmp.Diff(all, rows(p)); diff != "" {
			t.Errorf("%s: rows (-want +got): %s", at, diff)
		}
		return p
	}
	p := order("/tickets", first, second, third)
	p.assertContains(t, http.StatusOK, "All open 3", "7 days Overdue", "Overdue 1", "Unassigned 2", "Ben Okoro 1", "renewals 1")
	if n := strings.Count(p.body, `class="overdue"`); n != 1 {
		t.Errorf("%d tickets are overdue", n)
	}
	order(p.to("Overdue"), first)
	order(p.to("Ben"), second)
	p = order(p.to("Unassigned"), first, third)
	p = order(p.to("renewals"), first)
	p.assertContains(t, http.StatusOK, "All open 1")

	// From the list into a ticket, on to the next, and back.
	p = ana.get(ana.get("/tickets?whose=nobody").to("Lost card"))
	p.assertContains(t, http.StatusOK, fmt.Sprintf("Next: #%d Parking", third))
	if back := p.link(`accesskey="b"`); back != fmt.Sprintf("/tickets?whose=nobody#t-%d", first) {
		t.Errorf("back leads to %s", back)
	}
	l.do("ana", &desk.ReplyTicket{Ticket: first, Text: "Here it is."})
	p = ana.get(ana.get("/tickets").to("Scanner"))
	l.do("ana", &desk.ReplyTicket{Ticket: second, Text: "Upstairs."})
	ana.get(p.to("Next:")).assertContains(t, http.StatusOK, "Parking")
	p = order("/tickets?state=pending", second, first)
	r := httptest.NewRequest(http.MethodGet, ana.base+p.to("Scanner"), nil)
	r.Header.Set("Referer", ana.base+"/tickets?state=pending")
	ana.send(r).assertContains(t, http.StatusOK, fmt.Sprintf("Next: #%d Lost card", first))
	l.do("ana", &desk.ReplyTicket{Ticket: third, Text: "Behind the house."})
	order("/tickets").assertContains(t, http.StatusOK, "No open tickets.", "Waiting for patron 3")
}

// Staff can reply, close without a reply and move to the next ticket, by mouse or by keyboard.
func TestBrowserMorningOfTickets(t *testing.T) {
	for _, keys := range []bool{false, true} {
		t.Run(map[bool]string{false: "mouse", true: "keyboard"}[keys], func(t *testing.T) {
			t.Parallel()
			v := newLive(t)
			first := v.openTicket("May I renew?", "a@example.org")
			thanks := v.openTicket("Thank you!", "b@example.org")
			last := v.openTicket("Is there a map?", "c@example.org")
			s := newScreen(t, v)
			s.Inject(cannedAnswers)
			s.signIn("ana")
			s.open("/tickets")
			h := &hand{screen: s, keys: keys}

			h.task("answer and go on", func() {
				h.do("tbody a")
				h.do("#open-reply")
				h.write("#text", "Yes, until May.")
				if keys {
					h.acts++
					h.enter(chromedp.ModifierCtrl)
				} else {
					h.do("#reply .main")
				}

				h.waitFor(`$(".flash").textContent.includes("on its way")`)
				h.do("[rel=next]")
				h.waitFor(`$("h1").textContent.includes("Thank you!")`)
			})

			h.task("no answer needed", func() {
				h.do("#needs-none")
				h.waitFor(`$(".flash")`)
				h.do("[rel=next]")
				h.waitFor(`$("h1").textContent.includes("Is there a map?")`)
			})

			h.do("#back-to-list")
			h.waitFor(`all("tbody tr").length === 1`)
			if got := v.states(first, thanks, last); !slices.Equal(got, []desk.TicketState{desk.TicketPending, desk.TicketClosed, desk.TicketNew}) {
				t.Errorf("the tickets are %v", got)
			}

			for _, task := range h.tasks {
				t.Log(task)
			}
		})
	}
}

// After an upgrade, closed tickets whose patron wrote last are listed until staff dismiss the notice.
func TestOverlookedTickets(t *testing.T) {
	store := desktest.NewStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}

	for _, c := range []desk.Command{
		&desk.RaiseLevel{Level: 3},
		&desk.OpenTicket{
			Department: "reference",
			Subject:    "May I renew?",
			Email:      "a@example.org",
			Text:       "May I renew?",
		},
		&desk.SetTicketState{Ticket: 1, State: desk.TicketClosed},
	} {
		if err := store.Admin(c); err != nil {
			t.Fatal(err)
		}
	}

	l := upgradedLibrary(t, store)
	if err := store.Advance(time.Minute); err != nil {
		t.Fatal(err)
	}

	ana := l.as("ana")
	ana.get("/tickets").assertContains(t, http.StatusOK, "their patrons wrote last", "1 May I renew?")
	if p := ana.postAndFollow("/tickets/overlooked"); strings.Contains(p.text(), "wrote last") {
		t.Error("the list stays")
	}
	if got := l.states(1); got[0] != desk.TicketClosed {
		t.Errorf("the ticket is %v", got)
	}
}
