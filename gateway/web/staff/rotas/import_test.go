// SPDX-License-Identifier: Apache-2.0

package rotas_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

func TestRotaImportKeepsEndedShiftsWithoutSilencingChats(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true, Hours: rota.AlwaysOpen()}})
	friday := desk.DayOf(l.Store.Now().Std()) - 3
	l.DoAsAdmin(&desk.SetRota{Department: "reference", Shifts: []desk.Shift{
		{Staff: "ana", Every: 1, First: friday, Last: friday, From: 540, To: 780},
	}})

	lena := l.As("lena")
	stafftest.ImportRota(lena, "who,days,from,to\nben,2026-09-01,9,13\nben,2026-10-01,9,13\n").AssertContains(t, http.StatusOK,
		"1 added, 0 removed, 0 unchanged. Past shifts that stay: 1. Past shifts skipped: 1.", "Tue 8 All staff 0:00–24:00")
	lena.Get("/rota/reference?week=2026-09-04").AssertContains(t, http.StatusOK, "Fri 4 Ana Lima 9:00–13:00 , Friday 4 September Sat 5 All staff")

	// Correcting the ended shift does not extend the rota to it.
	lena.PostAndFollow("/rota/reference", "edition", "2", "index", "0", "staff", "ben", "date", "2026-09-04", "from", "9:00", "to", "13:00").
		AssertContains(t, http.StatusOK, "Shift saved", "Tue 8 All staff 0:00–24:00")
}

func countStaged(l *stafftest.Library) (n int) {
	l.Read(func(rd desk.Reader) error {
		n = len(rd.Imports())
		return nil
	})
	return n
}

func TestRefusedRotaIsCorrectedWithoutChoosingItAgain(t *testing.T) {
	const event = "BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Owl\nDTSTART:20990105T090000\nDURATION:PT2H\nEND:VEVENT\nEND:VCALENDAR\n"

	for name, tc := range map[string]struct {
		file    string
		choices []string
	}{
		"date order": {"who,date,from,to\nana,3/2/2099,9,13\n", []string{"dates", "day"}},
		"column":     {"Body,days,from,to\nana,mon,9,13\n", []string{"heading", "Body", "holds", "who"}},
		"encoding":   {"who,days,from,to,place\nana,mon,9,13,Caf\x8e\n", []string{sheet.EncodingKey, "macintosh"}},
		"question":   {"Week commencing 2099-01-05\nwho,days,from,to\nana,mon,9,13\n", []string{sheet.AnswerKey("weekly"), "no"}},
		"title":      {event, []string{sheet.ValueKey("Title", "Owl"), "ana"}},
	} {
		t.Run(name, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			lena := l.As("lena")
			refused := lena.Upload("/rota/reference/import", "", "spring.csv", tc.file, "review", "1")
			refused.AssertContains(t, http.StatusUnprocessableEntity, "spring.csv is used unless you choose another file.")

			fields := append([]string{"review", "1", "staged", refused.Value("staged")}, tc.choices...)
			lena.Post("/rota/reference/preview", fields...).AssertContains(t, http.StatusOK, "1 added", "spring.csv is used")
			lena.PostAndFollow("/rota/reference/import", fields...).AssertContains(t, http.StatusOK, "Rota imported: 1 added")
			if got := countStaged(l); got != 0 {
				t.Errorf("got %d staged files after the import, want 0", got)
			}
		})
	}
}

func TestOnlyTheLastRefusedRotaIsStaged(t *testing.T) {
	const file = "Body,date,from,to\nana,3/2/2099,9,13\n"
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")

	lena.Upload("/rota/reference/preview", "", "r.csv", file)
	if got := countStaged(l); got != 0 {
		t.Errorf("got %d staged files after a script's preview, want 0", got)
	}

	first := lena.Upload("/rota/reference/preview", "", "r.csv", file, "do", "try").Value("staged")
	second := lena.Upload("/rota/reference/import", "", "r.csv", file, "staged", first, "dates", "month")
	if got := countStaged(l); got != 1 || first == "" || !strings.Contains(second.Body, `value="month" selected`) {
		t.Errorf("got %d staged files, first %q, want 1 and the date order selected", got, first)
	}

	const refusal = "Please choose a calendar"
	lena.Post("/rota/reference/import", "staged", first).AssertContains(t, http.StatusUnprocessableEntity, refusal)
	l.As("rosa").Post("/rota/reference/import", "staged", second.Value("staged")).AssertContains(t, http.StatusUnprocessableEntity, refusal)
	l.As("ana").Post("/rota/reference/import", "staged", second.Value("staged")).AssertContains(t, http.StatusForbidden)
}

func TestBrowserRefusedRotaIsKept(t *testing.T) {
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("lena")
	s.Open("/rota/reference?view=import")
	s.Run(`$("#file").files = ` + webtest.Files("spring.csv", "who,date,from,to\nana,3/2/2099,9,13\n") + `.files`)
	s.Run(`$("[data-mapping] .main").click()`)
	s.WaitFor(`$("#file-kept") !== null`)
	s.CheckLayout("rota-import-kept")

	s.Run(`Object.assign($("#date-order"), { value: "day" }).dispatchEvent(new Event("change", { bubbles: true }))`)
	s.WaitFor(`!$("[data-mapping]").hasAttribute("aria-busy") && !$("#rota-mapping").textContent.includes("date order")`)
	s.Run(`$("[data-mapping] .main").click()`)
	s.WaitFor(`document.body.textContent.includes("Rota imported: 1 added")`)
}

func TestBrowserPreviewShowsWhyRotaIsRefused(t *testing.T) {
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("lena")
	s.Open("/rota/reference?view=import")
	s.Run(`$("#file").files = ` + webtest.Files("spring.csv", "who,date,from,to,place,notes\nana,01-Feb,9,13,Desk,\n") + `.files`)
	s.Run(`$("#file").dispatchEvent(new Event("change", { bubbles: true }))`)
	s.WaitFor(`$("#rota-mapping").textContent.includes("the year is missing")`)

	s.Run(`$("[value=try]").scrollIntoView()`)
	s.Run(`$("[value=try]").click()`)
	s.WaitFor(`document.activeElement.id === "wrong"`)
	s.WaitFor(`((box) => document.elementFromPoint(box.x + 9, box.y + 9) === $("#wrong"))($("#wrong").getBoundingClientRect())`)
}
