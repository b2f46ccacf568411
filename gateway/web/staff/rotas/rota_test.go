// SPDX-License-Identifier: Apache-2.0

package rotas_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// availableStaff are those for whom a chat of the reference desk would ring now: Monday, 7 September 2026, at ten.
func availableStaff(l *stafftest.Library) string {
	var out []string
	l.Read(func(rd desk.Reader) (err error) {
		out, _, err = rd.AvailableStaff("reference", l.Store.Now())
		return err
	})
	return strings.Join(out, " ")
}

func TestRotaOnThePage(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Hours:   rota.AlwaysOpen(),
	}})
	for _, who := range []string{"ana", "ben"} {
		if err := l.Store.Connect(who); err != nil {
			t.Fatal(err)
		}
	}
	if got := availableStaff(l); got != "ana ben" {
		t.Fatalf("available staff without a rota = %q, want ana and ben", got)
	}
	l.As("vera").Get("/rota").AssertContains(t, http.StatusOK, "7–13 September 2026", "All staff 0:00–24:00")
	lead := l.As("lena")
	add := []string{"edition", "0", "staff", "ana", "on", "1", "on", "3", "from", "9", "to", "12:00", "place", "Booking desk", "week", "2026-09-14"}
	lead.PostAndFollow("/rota/reference", add...).AssertContains(t, http.StatusOK, "Shift saved: Mon,Wed 9:00–12:00.", "14–20 September 2026", "Booking desk")
	if got := availableStaff(l); got != "ana ben" {
		t.Errorf("on are %q, want both: the first shift silences nobody", got)
	}
	lead.Post("/rota/reference", add...).AssertContains(t, http.StatusConflict, "The rota has changed since you opened it")
	l.As("ben").Get("/rota/reference").AssertContains(t, http.StatusOK, "9:00–12:00", "Ana Lima", "Mon 7 today", "No cover 12:00–24:00")

	for name, tc := range map[string]struct{ pairs, says string }{
		"nobody":            {"on=2 from=9 to=10", "choose a staff member"},
		"no day":            {"staff=ben from=9 to=10", "tick the days"},
		"days and a date":   {"staff=ben on=2 date=2026-09-08 from=9 to=10", "either weekdays or one date"},
		"no hours":          {"staff=ben on=2 from=9 to=lunch", "Enter times like"},
		"an odd date":       {"staff=ben on=2 from=9 to=10 first=tomorrow", "Enter dates like"},
		"which other weeks": {"staff=ben on=2 from=9 to=10 every=2", "A shift that repeats every few weeks needs a first day"},
		"a stranger":        {"staff=nobody on=2 from=9 to=10", "choose a staff member"},
	} {
		pairs := []string{"edition", "1"}
		for pair := range strings.FieldsSeq(tc.pairs) {
			k, v, _ := strings.Cut(pair, "=")
			pairs = append(pairs, k, v)
		}
		if p := lead.Post("/rota/reference", pairs...); p.Status != http.StatusUnprocessableEntity || !strings.Contains(p.Text(), tc.says) {
			t.Errorf("%s: %d, want %q in %s", name, p.Status, tc.says, p.Text())
		}
	}

	p := lead.Get("/rota/reference?edit=0")
	if p.Value("place") != "Booking desk" || p.Value("from") != "9:00" {
		t.Error("the form does not show the shift being edited")
	}
	lead.PostAndFollow("/rota/reference", "edition", "1", "index", "0", "staff", "ben", "date", "2026-09-07", "from", "9:00", "to", "17:00").
		AssertContains(t, http.StatusOK, "Shift saved: Mon 7 Sep 2026 9:00–17:00.")
	l.Do("ana", &desk.SetDuty{})
	if got := availableStaff(l); got != "ben" {
		t.Errorf("on are %q, want ben alone", got)
	}
	l.Do("ana", &desk.SetDuty{On: true, For: time.Minute})
	if err := l.Store.Advance(time.Minute); err != nil {
		t.Fatal(err)
	}
	lead.PostAndFollow("/rota/reference", "edition", "2", "index", "0", "do", "remove").AssertContains(t, http.StatusOK, "Shift removed")
	if got := availableStaff(l); got != "ana ben" {
		t.Errorf("on are %q, want everybody again", got)
	}
	lead.Post("/rota/digital", add...).AssertContains(t, http.StatusForbidden)
	lead.Post("/rota/nowhere", add...).AssertContains(t, http.StatusNotFound)
}

// The rota preview shows who would be on duty and any uncovered hours, without saving.
func TestRotaPreview(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Hours:   rota.AlwaysOpen(),
	}})

	if err := l.Store.Connect("ben"); err != nil {
		t.Fatal(err)
	}

	lead := l.As("lena")
	shift := []string{"edition", "0", "staff", "ana", "on", "2", "from", "9", "to", "12:00"}
	lead.Post("/rota/reference/preview", shift...).AssertContains(t, http.StatusOK,
		"If you save this", "On now: Ben Okoro. Until the first shift begins, chats ring for everyone.", "Tue 8 Sep 0:00-9:00 everybody 9:00-12:00 Ana Lima",
		"Opening hours without cover: Tue 8 Sep 12:00-24:00, Wed 9 Sep all day")

	lead.Post("/rota/reference/preview", "edition", "0", "staff", "ana").AssertContains(t, http.StatusUnprocessableEntity, "tick the days")
	lead.Post("/rota/reference/preview", "edition", "77", "staff", "ana").AssertContains(t, http.StatusUnprocessableEntity, "The rota has changed since you opened it")
	lead.Upload("/rota/reference/preview", "", "rota.csv", "who,days,from,to\nana,mon-sun,0,24\nnobody,mon,9,10\n").
		AssertContains(t, http.StatusOK, "1 added, 0 removed, 0 unchanged.", "«days» as days", "Line 3: «nobody» does not match a staff member; skipped.", "Ana Lima")
	lead.Get("/rota").AssertContains(t, http.StatusOK, "Tue 8 All staff 0:00–24:00")
	l.As("ana").Post("/rota/reference/preview", shift...).AssertContains(t, http.StatusForbidden)
	lead.PostAndFollow("/rota/reference", shift...).AssertContains(t, http.StatusOK,
		"Mon 7 today All staff", "without cover Tue 12:00–24:00")
}

// The rota preview updates as the form is filled in.
func TestBrowserRotaPreview(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Hours:   rota.AlwaysOpen(),
	}})

	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Open("/rota/reference?view=form")
	s.Run(`Object.assign($("#staff"), { value: "ana" }) && $("[name=on][value='2']").click()`)
	s.Run(`Object.assign($("#from"), { value: "9:00" }) && Object.assign($("#to"), { value: "13:00" })`)
	s.Run(`$("#to").dispatchEvent(new Event("input", { bubbles: true }))`)
	s.WaitFor(`$("#outlook-shift").textContent.includes("Opening hours without cover: Tue 8 Sep 13:00-24:00")`)
	s.Run(`$("#outlook-shift").scrollIntoView({ block: "end" })`)
	s.CheckLayout("rota-outlook")
	s.Run(`Object.assign($("#to"), { value: "" }).dispatchEvent(new Event("input", { bubbles: true }))`)
	s.WaitFor(`$("#outlook-shift").textContent === ""`)
}

// A shift swap takes effect only when the colleague accepts. It can be declined or withdrawn.
func TestShiftsAreSwappedOnThePage(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Hours:   rota.AlwaysOpen(),
	}})

	stafftest.ImportRota(l.As("lena"), "who,days,from,to\nana,tue,9,13\nben,wed,9,13\n").AssertContains(t, http.StatusOK, "2 added")
	ana := l.As("ana")
	ben := l.As("ben")
	ana.Get("/rota?view=swap").AssertContains(t, http.StatusOK, "Swap shifts", "Tue 8 Sep 9:00-13:00", "Ben Okoro, Wed 9 Sep 9:00-13:00")
	day := desk.DayOf(l.Store.Now().Std())
	mine := fmt.Sprintf("ana/%d/540", day+1)
	theirs := fmt.Sprintf("ben/%d/540", day+2)
	ana.Post("/rota/reference/swap", "do", "ask", "shift", mine).AssertContains(t, http.StatusUnprocessableEntity, "Please choose one of your shifts, and a colleague.")

	for do, answers := range map[string]*stafftest.Visitor{"no": ben, "withdraw": ana} {
		ana.PostAndFollow("/rota/reference/swap", "do", "ask", "shift", mine, "with", "ben").AssertContains(t, http.StatusOK, "You have asked Ben to take your shift")
		answers.PostAndFollow("/rota/reference/swap", "do", do, "shift", mine)
		if p := ben.Get("/rota"); strings.Contains(p.Text(), "asks you") {
			t.Errorf("the swap request is still shown after %s", do)
		}
	}

	ana.PostAndFollow("/rota/reference/swap", "do", "ask", "shift", mine, "with", theirs).
		AssertContains(t, http.StatusOK, "You have asked Ben Okoro to swap your shift Tue 8 Sep 9:00-13:00 for Wed 9 Sep 9:00-13:00.", "Withdraw")
	ben.Get("/rota").AssertContains(t, http.StatusOK, "Ana Lima asks you to swap: you would have Tue 8 Sep 9:00-13:00 instead of Wed 9 Sep 9:00-13:00.")
	ana.Post("/rota/reference/swap", "do", "yes", "shift", mine).AssertContains(t, http.StatusUnprocessableEntity, "Not changed: that request was withdrawn or has already been answered.")
	ben.PostAndFollow("/rota/reference/swap", "do", "yes", "shift", mine).AssertContains(t, http.StatusOK, "is now yours",
		"You 9:00–13:00 , Tuesday 8 September", "Ana Lima 9:00–13:00 , Wednesday 9 September")
	if p := l.As("vera").Get("/rota"); strings.Contains(p.Text(), "Swap shifts") {
		t.Error("a user without shifts is offered to swap shifts")
	}
}

func TestRotaFromAFile(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lead := l.As("lena")
	stafftest.ImportRota(lead, "who,days,from,to\nana,mon-fri,9,13\nnobody,mon,9,10\nben,mon-fri,13,17\n").
		AssertContains(t, http.StatusOK, "2 added, 0 removed, 0 unchanged", "Line 3: «nobody» does not match a staff member; skipped.", "Ana Lima", "Ben Okoro")
	stafftest.ImportRota(lead, "who,days,from,to\nana,mon-fri,9,13\n").AssertContains(t, http.StatusOK, "0 added, 1 removed, 1 unchanged")
	stafftest.ImportRota(lead, "hello").AssertContains(t, http.StatusUnprocessableEntity, "the column «who» is missing")
	stafftest.ImportRota(lead, "who,date,from,to\nana,3/2/2099,9,13\n").AssertContains(t, http.StatusUnprocessableEntity, "line 2:", "choose the date order")
	stafftest.ImportRota(lead, "who,days,from,to\n").AssertContains(t, http.StatusUnprocessableEntity, "this file has no future shifts")
	lead.Post("/rota/reference/import").AssertContains(t, http.StatusUnprocessableEntity, "Please choose a calendar")
	lead.Get("/rota").AssertContains(t, http.StatusOK, "Ana Lima")
}

func TestRotaImportKeepsEarlierShifts(t *testing.T) {
	const (
		header  = "who,days,from,to\n"
		october = header + "ben,2026-10-01,9,13\n"
	)
	lead := stafftest.NewLibrary(t).As("lena")
	stafftest.ImportRota(lead, header+"ana,2026-09-10,9,13\n").AssertContains(t, http.StatusOK, "1 added")
	stafftest.ImportRota(lead, october).AssertContains(t, http.StatusUnprocessableEntity, "chats would not ring from 11 September 2026 to 30 September 2026")
	stafftest.ImportRota(lead, header+"ana,2026-09-29,9,13\nana,2026-09-30,9,13\nana,2026-09-10,9,13\n").AssertContains(t, http.StatusOK, "2 added, 0 removed, 1 unchanged.")

	const summary = "1 added, 0 removed, 0 unchanged. Shifts that stay before 1 October 2026: 3."
	lead.Upload("/rota/reference/preview", "", "rota.csv", october).AssertContains(t, http.StatusOK, summary, "9:00-13:00 Ana Lima")
	stafftest.ImportRota(lead, october).AssertContains(t, http.StatusOK, summary)
	stafftest.ImportRota(lead, october).AssertContains(t, http.StatusOK, "0 added, 0 removed, 1 unchanged.")

	correction := header + "ben,2026-09-30,9,13\n"
	unanswered := stafftest.ImportRota(lead, correction)
	unanswered.AssertContains(t, http.StatusUnprocessableEntity, "other shifts after that, on 1 October 2026")
	if !strings.Contains(unanswered.Body, sheet.AnswerKey("later-shifts")+`" required>`) {
		t.Error("got an optional answer, want a required one, so that the browser keeps the file")
	}
	lead.Upload("/rota/reference/import", "", "rota.csv", correction, sheet.AnswerKey("later-shifts"), "keep").AssertContains(t, http.StatusSeeOther)
	lead.Get("/rota/reference?view=shifts").AssertContains(t, http.StatusOK,
		"Ana Lima Thu 10 Sep 2026", "Ben Okoro Wed 30 Sep 2026", "Ben Okoro Thu 1 Oct 2026")
}

// The Chats page lists the user's shifts and updates when the rota changes.
func TestBrowserBoardTellsOfShifts(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Hours:   rota.AlwaysOpen(),
	}})

	put := func(edition uint64, shifts ...desk.Shift) {
		t.Helper()
		v.DoAsAdmin(&desk.SetRota{Department: "reference", Version: edition, Shifts: shifts})
		if err := rota.Refresh(t.Context(), v.Store, desk.NodeActor("n0"), "reference", 0, v.Store.Now().Std()); err != nil {
			t.Fatal(err)
		}
	}

	put(0, desk.Shift{Staff: "ana", Location: "Booking desk", Days: 127, Every: 1, From: 540, To: 1020})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`$("#shift-hours").textContent.startsWith("Current shift: 09:00–17:00") && $("main").innerText.split("09:00–17:00").length === 2`)
	s.Screenshot("shifts")

	put(1, desk.Shift{Staff: "ana", Days: 127, Every: 1, From: 1200, To: 1260})
	s.WaitFor(`$("#shift-hours").textContent.startsWith("Next shift: 20:00–21:00")`)

	put(2)
	s.WaitFor(`$("#shift-hours").textContent === ""`)
}

// The rota shows a holiday as closed instead of listing its recurring shifts.
func TestRotaOnAClosedDay(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID:      "reference",
		Name:    "Reference",
		Default: true,
		Hours:   rota.AlwaysOpen(),
	}})

	l.DoAsAdmin(&desk.SetSpecialHours{Department: "reference", Text: "9 September 2026 Staff day"})
	l.DoAsAdmin(&desk.SetRota{Department: "reference", Shifts: []desk.Shift{{Staff: "ana", Days: 127, Every: 1, From: 540, To: 780}}})
	p := l.As("ana").Get("/rota/reference")
	p.AssertContains(t, http.StatusOK, "Wed 9 Closed Thu 10")
	if got := strings.Count(p.Text(), "9:00–13:00"); got != 6 {
		t.Errorf("%d days with a shift, want 6: %s", got, p.Text())
	}
}
