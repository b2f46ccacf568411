// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const periodPath = referencePath + "/period"

// mondaysAndFridays is a department form with regular hours on those days.
func mondaysAndFridays(pairs ...string) []string {
	return slices.Concat([]string{"name", "Reference", "zone", "UTC", "from1", "9:00", "to1", "17:00", "from5", "9:00", "to5", "17:00"}, pairs)
}

// autumnBreak is a period form that opens only on Friday mornings. pairs take precedence.
func autumnBreak(pairs ...string) []string {
	return slices.Concat(pairs, []string{"name", "Autumn break", "first", "2026-09-14", "last", "2026-09-27", "from5", "9am", "to5", "1pm"})
}

func assertOmits(t *testing.T, p stafftest.Page, words ...string) {
	t.Helper()
	for _, word := range words {
		if strings.Contains(p.Body, word) {
			t.Errorf("the page has %q, want it left out", word)
		}
	}
}

func TestLeadAddsChangesAndRemovesAPeriod(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	assertOpenOnMonday := func(want bool) {
		t.Helper()
		l.Read(func(rd desk.Reader) error {
			calendar, err := rd.Calendar("reference")
			if err == nil && calendar.OpenAt(desktest.Start.Add(7*24*time.Hour)) != want {
				t.Errorf("open on 14 September = %v, want %v", !want, want)
			}
			return err
		})
	}

	assertOmits(t, lena.Get(referencePath), periodPath)
	lena.PostBlank(periodPath, autumnBreak()...).AssertContains(t, http.StatusUnprocessableEntity, "no opening hours")

	before := lena.PostBlankAndFollow(referencePath, mondaysAndFridays("special", "25 Sep 2026 closed Stocktake")...)
	if got := lena.Get(before.LinkTo("Add period")).Value("to5"); got != "17:00" {
		t.Errorf("a new period closes on Friday at %q, want the regular 17:00", got)
	}
	assertOpenOnMonday(true)

	lena.PostBlankAndFollow(periodPath, autumnBreak("key", "period-001")...)
	lena.PostBlankAndFollow(periodPath, autumnBreak("key", "period-001")...).InOrder(t, "Autumn break was saved for 14 to 27 Sep 2026.",
		"11 Sep 9:00–17:00 12 Sep", "14 Sep Closed Autumn break", "18 Sep 9:00–13:00 Autumn break", "25 Sep Closed Stocktake", "28 Sep 9:00–17:00")
	lena.Get(periodPath+"?number=2").AssertContains(t, http.StatusNotFound)
	assertOpenOnMonday(false)

	// The department's form, opened earlier, neither conflicts with the period nor removes it.
	lena.PostBlankAndFollow(referencePath, mondaysAndFridays("seen", before.Value("seen"))...)
	assertOpenOnMonday(false)

	const first = periodPath + "?number=1"
	seen := lena.Get(first).Value("seen")
	lena.PostBlankAndFollow(first, autumnBreak("seen", seen, "first", "2025-09-14", "last", "2025-09-27")...).
		AssertContains(t, http.StatusOK, "already ended", "14 to 27 Sep 2025, ended")
	assertOpenOnMonday(true)
	lena.PostBlank(first, autumnBreak("seen", seen)...).AssertContains(t, http.StatusConflict, "Someone else has changed this period")
	lena.PostBlankAndFollow(first, "seen", seen, "do", "remove").AssertContains(t, http.StatusOK, "Nothing was removed")

	lena.PostBlankAndFollow(first, autumnBreak()...)
	lena.PostBlankAndFollow(first, "do", "remove").AssertContains(t, http.StatusOK, "Autumn break was removed.")
	assertOpenOnMonday(true)
	lena.PostBlank(first, autumnBreak()...).AssertContains(t, http.StatusConflict, "removed in the meantime")
}

func TestPeriodFormRefusals(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	lena.PostBlankAndFollow(referencePath, mondaysAndFridays()...)
	for want, pairs := range map[string][]string{
		"Enter a name":             {"name", " "},
		"Enter the first day":      {"first", "0026-09-14"},
		"Enter the last day":       {"last", ""},
		"before the first day":     {"last", "2026-09-13"},
		"Monday: enter hours such": {"from1", "soon", "to1", "late"},
	} {
		p := lena.PostBlank(periodPath, autumnBreak(pairs...)...)
		p.AssertContains(t, http.StatusUnprocessableEntity, want)
		if got := p.Value("to5"); got != "1pm" {
			t.Errorf("%s: Friday closes at %q, want the typed 1pm", want, got)
		}
	}

	for range desk.MaxPeriods {
		lena.PostBlankAndFollow(periodPath, autumnBreak()...)
	}
	lena.Get(referencePath).AssertContains(t, http.StatusOK, "up to 20 periods")
	lena.PostBlank(periodPath, autumnBreak()...).AssertContains(t, http.StatusUnprocessableEntity, "up to 20 periods")

	lena.PostBlank("/departments/digital/period", autumnBreak()...).AssertContains(t, http.StatusForbidden)
}

func TestTicketsOnlyPeriodStartsFromWorkingHours(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	lena.PostBlankAndFollow(referencePath, referenceForm("tickets_only", "1", "team_email", "")...).AssertContains(t, http.StatusOK, "Add period")
	if p := lena.Get(periodPath); p.Value("from1") != "9:00" || p.Value("from6") != "" {
		t.Errorf("got Monday from %q and Saturday from %q, want 9:00 and closed", p.Value("from1"), p.Value("from6"))
	}
	lena.PostBlankAndFollow(periodPath, autumnBreak()...).InOrder(t, "11 Sep 9:00–17:00", "14 Sep Closed Autumn break")
}

func TestHolidaysRefuseNewRangeThatOpensClosedDays(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	const line = "11-14 Sep 2026 10am-4pm Reading week"
	lena.PostBlank(referencePath, mondaysAndFridays("special", line)...).
		AssertContains(t, http.StatusUnprocessableEntity, "normally closed, such as Saturday 12 September 2026", "Add period")
	lena.PostBlank(referencePath, mondaysAndFridays("special", "31 May Memorial Day")...).
		AssertContains(t, http.StatusUnprocessableEntity, "add the year")

	// A stored line only gets a warning once the weekend is closed.
	weekend := []string{"from6", "9:00", "to6", "17:00", "from0", "9:00", "to0", "17:00", "special", line}
	lena.PostBlankAndFollow(referencePath, mondaysAndFridays(weekend...)...).AssertContains(t, http.StatusOK, "Reference was saved")
	lena.PostBlankAndFollow(referencePath, mondaysAndFridays("special", line+"\n25 Dec")...).InOrder(t, "Reference was saved",
		"Your saved hours", "11-14 Sep 2026 10am-4pm Reading week", "also opens days that are normally closed, starting with Saturday 12 September",
		"11 Sep 10:00–16:00 Reading week", "12 Sep 10:00–16:00 Normally closed", "1 Sep 2027", "5 Sep Closed")

	for _, word := range []string{"summer", "break"} {
		lena.Get("/settings?q="+word).AssertContains(t, http.StatusOK, "Opening hours, holidays")
	}
}

func TestBrowserAddsPeriod(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.As("lena").PostBlankAndFollow(referencePath, mondaysAndFridays()...)
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Open(periodPath)
	s.TypeIn("#name", "Autumn break")
	s.Run(`$("#first").value = "2026-09-14", $("#last").value = "2026-09-27"`)
	s.Click("#copy-hours")
	s.WaitFor(`$("[name=to3]").value === "17:00"`)
	s.CheckLayout("period")

	s.Click("#department-form .main")
	s.WaitFor(`$(".holidays-periods li")?.offsetWidth && $("[data-section=general]").hidden`)
	s.WaitFor(`document.querySelectorAll(".holidays-period span").length === 10`)
	s.CheckLayout("holidays")
}

func TestBrowserKeepsCalendarCompactWithLongPeriodName(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	lena := v.As("lena")
	lena.PostBlankAndFollow(referencePath, mondaysAndFridays()...)
	lena.PostBlankAndFollow(periodPath, autumnBreak("name", "Autumn break, with fewer staff while the second floor is being refurbished")...)

	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Open(referencePath + "#section-holidays")
	s.WaitFor(`$(".holidays-period")?.offsetHeight > 0`)
	s.WaitFor(`$(".holidays-period").offsetHeight < $(".holidays-calendar").offsetHeight / 4`)
}

func TestBrowserScrollsCalendarToSavedPeriod(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.As("lena").PostBlankAndFollow(referencePath, mondaysAndFridays()...)
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Open(periodPath)
	s.TypeIn("#name", "Summer")
	s.Run(`$("#first").value = "2027-06-02", $("#last").value = "2027-08-20"`)
	s.Click("#department-form .main")

	// The period's first week lies just below the calendar's headings, and the page has not scrolled.
	s.WaitFor(`$(".holidays-period")?.offsetHeight > 0`)
	s.WaitFor(`Math.abs($(".holidays-period").getBoundingClientRect().top - $(".holidays-calendar th").getBoundingClientRect().bottom) < 3`)
	s.WaitFor(`scrollY === 0`)
}

func TestBrowserShowsHowHolidaysWereRead(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.As("lena").PostBlankAndFollow(referencePath, mondaysAndFridays("special", "Jul 5 Staff day")...)
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Open(referencePath + "#section-holidays")
	s.WaitFor(`$("[data-section=holidays]").innerText.includes("5 Jul, every year: closed")`)
}
