// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestFieldEditor(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	add := []string{"label", " Patron  type", "options", "Student\r\n\r\nstudent\r\n<b>Staff"}
	lena.PostAndFollow(stafftest.ReferenceFields, add...).AssertContains(t, http.StatusOK, "patron-type", "1 of 10", "<b>Staff")
	lena.Post(stafftest.ReferenceFields, add...).AssertContains(t, http.StatusUnprocessableEntity, "already has that name")
	lena.Post(stafftest.ReferenceFields, "label", " ").AssertContains(t, http.StatusUnprocessableEntity, "Enter a label.")
	lena.Post(stafftest.ReferenceFields, "label", "Long", "options", strings.Repeat("x", 101)).
		AssertContains(t, http.StatusUnprocessableEntity, "An option is too long.")

	seen := lena.Get(stafftest.ReferenceFields).Value("seen")
	receipt := recordAtDesk(t, lena)
	lena.PostAndFollow(receipt, "field.patron-type", "Student").AssertContains(t, http.StatusOK, "Details saved.")

	rename := []string{"name", "patron-type", "label", "Who", "was", "Student", "option", "Learner", "options", "", "seen", seen}
	lena.PostAndFollow(stafftest.ReferenceFields, rename...).AssertContains(t, http.StatusOK, "Field saved.")
	lena.PostAndFollow(stafftest.ReferenceFields, rename...).AssertContains(t, http.StatusOK, "Nothing was changed")
	lena.PostAndFollow(stafftest.ReferenceFields, "name", "patron-type", "do", "remove").AssertContains(t, http.StatusOK, "0 of 10")

	if got := lena.Get("/record/export.csv").Body; !strings.Contains(got, "patron-type: Learner") {
		t.Errorf("got export %q, want the past value under its new name", got)
	}
}

// recordAtDesk records a question and returns the path of its details form.
func recordAtDesk(t *testing.T, v *stafftest.Visitor, more ...string) string {
	t.Helper()
	p := v.Post("/record", append([]string{"department", "reference", "question", "desk:printing"}, more...)...)
	location, _, _ := strings.Cut(p.Header.Get("Location"), "#")

	p = v.Get(location)
	p.AssertContains(t, http.StatusOK, "Printing, at the desk")
	return regexp.MustCompile(`/record/\d+`).FindString(p.Body)
}

func TestRecordBackdateAndUndo(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	for at, want := range map[string]string{"2099-01-01T09:00": "past two years", "Tuesday": "a date and a time"} {
		ana.PostAndFollow("/record", "department", "reference", "question", "desk:printing", "at", at).
			AssertContains(t, http.StatusOK, "Not saved", want)
	}

	receipt := recordAtDesk(t, ana, "at", "2026-09-01T14:30")
	exported := func() int { return strings.Count(l.As("lena").Get("/record/export.csv").Body, "2026-09-01T14:30:00Z") }
	if got := exported(); got != 1 {
		t.Errorf("got %d backdated questions, want 1", got)
	}

	l.As("ben").Post(receipt+"/undo").AssertContains(t, http.StatusForbidden)
	ana.PostAndFollow(receipt+"/undo").AssertContains(t, http.StatusOK, "no longer counted")
	if got := exported(); got != 0 {
		t.Errorf("after Undo: got %d questions, want 0", got)
	}
}

func TestRecordNoteOnlyPrefillsTicket(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	receipt := recordAtDesk(t, ana)
	ana.PostAndFollow(receipt, "note", "Tithe maps").AssertContains(t, http.StatusOK, "The note was not saved")

	p := ana.Post(receipt, "note", "Tithe maps", "spent", "2", "do", "ticket")
	p.AssertContains(t, http.StatusOK, "Create ticket", "Tithe maps")
	ana.PostAndFollow("/tickets/new", "department", "reference", "text", "Tithe maps", "question", p.Value("question")).
		AssertContains(t, http.StatusOK, "Ticket 1 created.")

	const want = ",desk,printing,,5–15 min,no,,1\n"
	if got := l.As("lena").Get("/record/export.csv").Body; !strings.HasSuffix(got, want) {
		t.Errorf("got export %q, want it to end with %q", got, want)
	}
}

func TestRecordText(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{
		ID: "reference", Name: "Reference", Tags: []string{"printing"}, RecordsText: true,
	}})

	assertShown := func(account, path, text string, want bool) {
		t.Helper()
		if got := strings.Contains(l.As(account).Get(path).Body, text); got != want {
			t.Errorf("%s, %s: shows %q = %t, want %t", account, path, text, got, want)
		}
	}

	ana := l.As("ana")
	receipt := recordAtDesk(t, ana)
	ana.PostAndFollow(receipt, "note", "=Tithe maps 4111111111111111").AssertContains(t, http.StatusOK, "payment card was removed")
	assertShown("ben", "/record", "Tithe", true)
	assertShown("tia", "/record", "Tithe", false)
	assertShown("lena", "/record/export.csv", "Tithe", false)
	assertShown("lena", "/record/export.csv?text=1", "'=Tithe maps [card number]", true)

	olderTab := ana.Get(strings.Replace(receipt, "/record/", "/record?id=", 1))
	ana.Post(receipt, "note", "")
	ana.Post(receipt, "note", olderTab.Value("note"), "seen", olderTab.Value("seen"))
	assertShown("ana", "/record", "Tithe", false)

	ana.Post(receipt, "note", "Tithe maps", "do", "ticket").AssertContains(t, http.StatusOK, "Tithe maps")
	assertShown("ana", "/record", "Tithe", false)
}

func TestRecordedQuestionsStayInTheirDepartment(t *testing.T) {
	l := stafftest.NewLibrary(t)
	id := l.Do("dora", &desk.RecordQuestion{Department: "digital", Channel: desk.ChannelDesk, Tag: "technology"}).Value

	lena := l.As("lena")
	for _, path := range []string{"/record?department=digital&id=" + id, "/record/export.csv"} {
		if got := lena.Get(path).Body; strings.Contains(got, "echnology") {
			t.Errorf("%s: got %q, want no question of another department", path, got)
		}
	}
	lena.PostAndFollow("/record/"+id+"/undo").AssertContains(t, http.StatusOK, "Not saved")
	lena.Post("/record", "department", "digital", "question", "desk:").AssertContains(t, http.StatusForbidden)
}

func TestStaffAnswerPreChatOptions(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	lena.Post(stafftest.ReferenceFields, "pre_chat", "1", "label", "Role", "options", "Student\nVisitor")
	lena.Post(stafftest.ReferenceFields, "pre_chat", "1", "label", "Login")

	receipt := recordAtDesk(t, lena)
	lena.PostAndFollow(receipt, "field.login", "iwells").AssertContains(t, http.StatusOK, "Not saved", "Visitor")
	lena.PostAndFollow(receipt, "field.role", "Visitor").AssertContains(t, http.StatusOK, "Details saved.")
	lena.Get("/figures.csv?table=field-Role").AssertContains(t, http.StatusOK, "Visitor,1,100")
}

func TestStatisticsIgnoreTagCase(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps", Tags: []string{"Research"}}})
	l.Do("rosa", &desk.RecordQuestion{Department: "maps", Channel: desk.ChannelDesk, Tag: "Research"})
	l.Do("rosa", &desk.RecordQuestion{Department: "digital", Channel: desk.ChannelDesk, Tag: "research"})

	for _, query := range []string{"table=tags", "table=tags&tag=RESEARCH"} {
		l.As("rosa").Get("/figures.csv?"+query).AssertContains(t, http.StatusOK, "Research,2,100")
	}
}

func TestSettingsSearchFindsCustomFields(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	for _, query := range []string{"custom+fields", "READ+scale", "pre-chat", "locations"} {
		lena.Get("/settings?q="+query).AssertContains(t, http.StatusOK, "Departments")
	}
}

// A second click in the same place must not record a different channel.
func TestBrowserRecordingKeepsTilesInPlace(t *testing.T) {
	t.Parallel()
	l := stafftest.NewLive(t)
	maps := desk.Department{ID: "maps", Name: "Maps"}
	for i := range 24 {
		maps.Tags = append(maps.Tags, fmt.Sprint("topic", i))
	}
	l.DoAsAdmin(&desk.SetDepartment{Department: maps})

	s := stafftest.NewScreen(t, l)
	s.SignIn("rosa")
	for _, width := range []int64{390, 1280} {
		s.Resize(width, 800)
		s.Open("/record?department=maps")
		s.Click(`[value="desk:topic0"]`)
		s.WaitFor(`document.activeElement.id === "receipt" && $("#recorded").getBoundingClientRect().bottom <= innerHeight`)
		if got := s.Text(`$(".record-canvas").scrollTop + $(".panes.record").scrollTop`); got != "0" {
			t.Errorf("width %d: the tiles scrolled by %s px, want 0", width, got)
		}
	}
}

func TestBrowserFieldEditorWarnsOfUnsavedInput(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("lena")
	s.Open(stafftest.ReferenceFields)
	s.WaitFor(`document.readyState === "complete" && !` + stafftest.WarnsOnLeave)

	s.Click("#staff-fields summary")
	s.TypeIn("#new-field-label", "Faculty")
	s.TypeIn("#new-field-options", strings.Repeat("x", desk.MaxLabel+1))
	s.WaitFor(stafftest.WarnsOnLeave)

	s.Click("#new-field-form .main")
	s.WaitFor(`$("#wrong") && ` + stafftest.WarnsOnLeave)

	s.TypeIn("#new-field-options", "Law")
	s.Click("#new-field-form .main")
	s.WaitFor(`$(".flash") && !` + stafftest.WarnsOnLeave)
}
