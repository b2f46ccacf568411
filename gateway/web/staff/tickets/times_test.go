// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestLastYearsMessageHasTimeOfDay(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("Maps", "mia@example.org")
	l.AdvanceClock(120 * 24 * time.Hour)

	page := l.As("ana").Get(stafftest.TicketURL(n))
	if want := ">7 Sep 2026 10:00<"; !strings.Contains(page.Body, want) {
		t.Errorf("the ticket page lacks %q", want)
	}
}

func TestBrowserWaitingTimesAdvance(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.IngestPatronMail("1", "May I renew?")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Inject(`{
		const real = setInterval, timers = [];
		window.setInterval = (f, ms) => (ms === 60000 ? -timers.push(f) : real(f, ms));
		window.nextMinute = () => timers.forEach((f) => f());
	}`)
	s.Open("/tickets")
	s.WaitFor(`$("#duty").textContent`)

	// The focus postpones refetching.
	s.Run(`$("#ticket-list a").focus(), Date.now = ((now) => () => now() + 300_000)(Date.now), nextMinute()`)
	s.WaitFor(`$("td.since time").textContent === "5 min" && $("#list-changed").hidden`)

	s.Run(`$("td.since").classList.add("outdated"), document.activeElement.blur()`)
	s.Click(".page-title") // moves the pointer off the list
	s.WaitFor(`!$("td.outdated")`)
}

func TestBrowserPrintedTicketHasValuesAndDates(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.IngestPatronMail("1", "May I renew?")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))

	s.OnPaper()
	s.WaitFor(`/Status\s+New\s+Assigned to\s+Unassigned/.test($(".values").innerText) && !$("main").innerText.includes("today")`)
	s.WaitFor(`getComputedStyle($(".entry time"), "::after").content.includes("7 Sep 2026 10:00")`)
}
