// SPDX-License-Identifier: Apache-2.0

package rotas_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// planWeek gives Reference a rota with overlaps and gaps.
func planWeek(l *stafftest.Library) {
	l.T.Helper()
	hours, _, err := rota.ParseHours("mon-fri 8-20")
	if err != nil {
		l.T.Fatal(err)
	}

	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true, Hours: hours}})
	const shifts = "who,days,from,to,place\nana,mon-fri,8,13,Front desk\nben,mon-thu,13,20,Remote\n" +
		"lena,tue-wed,12,16,Reading room\nana,wed,14,15,\n"
	stafftest.ImportRota(l.As("lena"), shifts).AssertContains(l.T, http.StatusOK, "4 added")
}

func TestRotaCalendar(t *testing.T) {
	l := stafftest.NewLibrary(t)
	planWeek(l)
	lena := l.As("lena")
	for _, week := range []string{"2026-09-09", "2028-03-01"} {
		lena.Get("/rota?week="+week).AssertContains(t, http.StatusOK, "7 h without cover Fri 13:00–20:00",
			"You 12–16 Reading room", "4 shifts 8:00–20:00 8–13 Ana Lima 12–16 You 13–20 Ben Okoro", "You have 2 shifts this week, 8 h in total")
	}
	if got := lena.Get("/rota?week=2026-08-31").Text(); strings.Contains(got, "No cover") {
		t.Errorf("a past week = %q, want no gaps", got)
	}

	lena.PostAndFollow("/rota/reference", "edition", "1", "staff", "ben", "date", "2026-09-11", "from", "19:00", "to", "2:00").
		AssertContains(t, http.StatusOK, "6 h without cover", "Ben Okoro 19:00–24:00", "Sat 12 Ben Okoro 0:00–2:00")
	lena.Post("/rota/reference", "edition", "2", "index", "0", "do", "skip", "date", "2026-09-13").
		AssertContains(t, http.StatusUnprocessableEntity, "doesn’t take place on that date")

	for _, query := range []string{"view=form", "view=import", "view=shifts", "edit=0", "date=2026-09-11"} {
		if p := l.As("vera").Get("/rota?" + query); p.Status != http.StatusOK || strings.Contains(p.Body, `action="/rota`) {
			t.Errorf("?%s for a viewer: got %d %q, want the calendar without forms", query, p.Status, p.Text())
		}
	}
}

func TestBrowserRotaCalendar(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	planWeek(v.Library)
	s := stafftest.NewScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.SignIn("lena")
	s.Resize(1280, 800)
	s.Open("/rota")
	const loaded = `document.readyState === "complete" && `

	s.Click(".calendar .own a")
	s.WaitFor(`$("#panel").textContent.includes("Tue 8 Sep 12:00–16:00")`)
	s.Check("rota shift", 1280)
	s.Click(`#panel [href*="view=swap"]`)
	s.WaitFor(loaded + `$("#swap-shift").selectedOptions[0].text.startsWith("Tue 8 Sep")`)
	s.Run(`$("#swap-with").value = "tia"`)
	s.Click(`[value="ask"]`)
	s.WaitFor(loaded + `$(".calendar .own").textContent.includes("Swap pending")`)
	s.CheckBothWidths("rota week")

	// Empty time starts a shift at that hour.
	s.Resize(1280, 800)
	s.Run(`((day) => day.dispatchEvent(new MouseEvent("click", {bubbles: true, clientY: day.getBoundingClientRect().bottom - 5})))(all(".calendar ul")[1])`)
	s.WaitFor(`$("#from").value === "19:30" && document.activeElement === $("#staff")`)
	s.Do(chromedp.KeyEvent("\x1b"))
	s.WaitFor(`!$("#panel")`)

	s.Click(".calendar .gap a")
	s.WaitFor(`$("#from").value === "13:00" && $("#to").value === "20:00"`)
	s.Run(`$("#staff").value = "ben", $("[name=weekly]").checked = true`)
	s.Check("rota new shift", 1280)
	s.Click(`[value="more"]`)
	s.WaitFor(loaded + `$("[name=on][value='5']").checked && $("#first").value === "2026-09-11" && $("#staff").value === "ben"`)
	s.Click(".rota-sheet .main")
	s.WaitFor(loaded + `$(".calendar") && !$(".calendar .gap")`)

	s.Click(".calendar section:nth-of-type(5) li:last-child a")
	s.WaitFor(`$("#panel").textContent.includes("Ben Okoro")`)
	s.Run(`window.confirm = () => true`)
	s.Click(`[value="skip"]`)
	s.WaitFor(loaded + `$(".calendar .gap")`)
	s.Click(`[aria-label="Next week"]`)
	s.WaitFor(loaded + `$("#week").textContent.startsWith("14–20") && !$(".calendar .gap")`)
}

func TestBrowserGapsBesideAbsentStaff(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	planWeek(v.Library)
	v.Do("ana", &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: desktest.Start.Add((3*24 - 10) * time.Hour)}})
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Resize(1280, 595)
	s.Open("/rota")

	s.WaitFor(`document.querySelectorAll(".calendar .gap").length === 4 && $(".calendar .gap").offsetHeight > 100`)
	s.WaitFor(`$(".calendar .staffed").getBoundingClientRect().right <= $(".calendar .gap").getBoundingClientRect().left + 1`)
	s.Screenshot("rota-absence")
}
