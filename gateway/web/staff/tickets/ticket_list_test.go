// SPDX-License-Identifier: Apache-2.0

package tickets_test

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
	"refdesk/gateway/web/internal/olddesktest"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// rows lists the tickets on a page, in its order.
func rows(p stafftest.Page) (out []string) {
	for _, m := range regexp.MustCompile(`<tr id="t-(\d+)"`).FindAllStringSubmatch(p.Body, -1) {
		out = append(out, m[1])
	}
	return out
}

// The ticket list sorts by longest wait and marks overdue tickets. Its filters show counts and carry
// over to the Next and Back links.
func TestListOfTickets(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("lena", &desk.SetTicketPolicy{Department: "reference", ResponseTargetHours: 16})
	later := func(d time.Duration) {
		t.Helper()
		if err := l.Store.Advance(d); err != nil {
			t.Fatal(err)
		}
	}
	first := l.OpenTicket("Lost card", "a@example.org")
	later(7 * 24 * time.Hour)
	second := l.OpenTicket("Scanner", "b@example.org")
	later(time.Hour)
	third := l.OpenTicket("Parking", "c@example.org")
	l.Do("ana", &desk.TagTicket{Ticket: first, Tags: []string{"renewals"}})
	l.Do("ben", &desk.AssignTicket{Ticket: second, To: "ben"})
	ana := l.As("ana")
	order := func(at string, want ...uint64) stafftest.Page {
		t.Helper()
		var all []string
		for _, n := range want {
			all = append(all, fmt.Sprint(n))
		}

		p := ana.Get(at)
		if diff := cmp.Diff(all, rows(p)); diff != "" {
			t.Errorf("%s: rows (-want +got): %s", at, diff)
		}
		return p
	}
	p := order("/tickets", first, second, third)
	p.AssertContains(t, http.StatusOK, "All open 3", "7 days Overdue", "Overdue 1", "Unassigned 2", "Ben Okoro 1", "renewals 1")
	if n := strings.Count(p.Body, `class="overdue"`); n != 1 {
		t.Errorf("got %d overdue tickets, want 1", n)
	}
	order(p.LinkTo("Overdue"), first)
	order(p.LinkTo("Ben"), second)
	p = order(p.LinkTo("Unassigned"), first, third)
	p = order(p.LinkTo("renewals"), first)
	p.AssertContains(t, http.StatusOK, "All open 1")

	// From the list into a ticket, on to the next, and back.
	p = ana.Get(ana.Get("/tickets?whose=nobody").LinkTo("Lost card"))
	p.AssertContains(t, http.StatusOK, fmt.Sprintf("Next: #%d Parking", third))
	if back := p.Link(`accesskey="b"`); back != fmt.Sprintf("/tickets?whose=nobody#t-%d", first) {
		t.Errorf("back link = %s, want the ticket's row in the unassigned list", back)
	}
	l.Do("ana", &desk.ReplyTicket{Ticket: first, Text: "Here it is."})
	p = ana.Get(ana.Get("/tickets").LinkTo("Scanner"))
	l.Do("ana", &desk.ReplyTicket{Ticket: second, Text: "Upstairs."})
	ana.Get(p.LinkTo("Next:")).AssertContains(t, http.StatusOK, "Parking")
	p = order("/tickets?state=pending", second, first)
	r := httptest.NewRequest(http.MethodGet, ana.Base+p.LinkTo("Scanner"), nil)
	r.Header.Set("Referer", ana.Base+"/tickets?state=pending")
	ana.Send(r).AssertContains(t, http.StatusOK, fmt.Sprintf("Next: #%d Lost card", first))
	l.Do("ana", &desk.ReplyTicket{Ticket: third, Text: "Behind the house."})
	order("/tickets").AssertContains(t, http.StatusOK, "No open tickets.", "Waiting for patron 3")
}

// Staff can reply, close without a reply and move to the next ticket, by mouse or by keyboard.
func TestBrowserMorningOfTickets(t *testing.T) {
	t.Parallel()
	for _, keys := range []bool{false, true} {
		t.Run(map[bool]string{false: "mouse", true: "keyboard"}[keys], func(t *testing.T) {
			t.Parallel()
			v := stafftest.NewLive(t)
			first := v.OpenTicket("May I renew?", "a@example.org")
			thanks := v.OpenTicket("Thank you!", "b@example.org")
			last := v.OpenTicket("Is there a map?", "c@example.org")
			s := stafftest.NewScreen(t, v)
			s.Inject(stafftest.SavedReplies)
			s.SignIn("ana")
			s.Open("/tickets")
			h := &stafftest.User{Screen: s, Keyboard: keys}

			h.Task("answer and go on", func() {
				h.Activate("tbody a")
				h.Activate("#open-reply")
				h.Write("#text", "Yes, until May.")
				if keys {
					h.Actions++
					h.Enter(chromedp.ModifierCtrl)
				} else {
					h.Activate("#reply .main")
				}

				h.WaitFor(`$(".flash").textContent.includes("on its way")`)
				h.Activate("[rel=next]")
				h.WaitFor(`$("h1").textContent.includes("Thank you!")`)
			})

			h.Task("no answer needed", func() {
				h.Activate("#needs-none")
				h.WaitFor(`$(".flash")`)
				h.Activate("[rel=next]")
				h.WaitFor(`$("h1").textContent.includes("Is there a map?")`)
			})

			h.Activate("#back-to-list")
			h.WaitFor(`all("tbody tr").length === 1`)
			if got := v.TicketStates(first, thanks, last); !slices.Equal(got, []desk.TicketState{desk.TicketPending, desk.TicketClosed, desk.TicketNew}) {
				t.Errorf("ticket statuses = %v, want pending, closed, new", got)
			}

			for _, task := range h.Tasks {
				t.Log(task)
			}
		})
	}
}

// After an upgrade, closed tickets whose patron wrote last are listed until staff dismiss the notice.
func TestOverlookedTickets(t *testing.T) {
	l := stafftest.UpgradedLibrary(t, olddesktest.Open(t, "tickets"))
	ana := l.As("ana")
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "their patrons wrote last", "1 May I renew?")
	if p := ana.PostAndFollow("/tickets/overlooked"); strings.Contains(p.Text(), "wrote last") {
		t.Error("overlooked tickets are still listed after dismissal")
	}
	if got := l.TicketStates(1); got[0] != desk.TicketClosed {
		t.Errorf("ticket status = %v, want closed", got)
	}
}

func TestDraftBannerOmitsOpenTickets(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("Is it open?", "mia@patron.example")
	ana := l.As("ana")
	ana.Post(stafftest.TicketURL(n)+"/kept", "text", "Dear Mia")
	if got := ana.Get("/tickets").Text(); strings.Contains(got, "You have a draft") {
		t.Errorf("list = %q, want no banner for an open ticket", got)
	}

	l.Do("lena", &desk.ReplyTicket{Ticket: n, Text: "Until five."})
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "You have a draft in #1")
}
