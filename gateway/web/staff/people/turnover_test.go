// SPDX-License-Identifier: Apache-2.0

package people_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// addStudents adds n operators whose accounts sort before those of the other staff.
func addStudents(l *stafftest.Library, n int, disabled bool) {
	for i := range n {
		l.DoAsAdmin(&desk.SetStaff{New: true, Staff: desk.Staff{
			Account: fmt.Sprint("aa", i), Name: fmt.Sprint("Student ", i), PublicName: "Student",
			Role: desk.RoleOperator, Departments: []string{"reference"}, Disabled: disabled,
		}})
	}
}

func TestFormerStaffDoNotFillMenus(t *testing.T) {
	l := stafftest.NewLibrary(t)
	addStudents(l, 600, true)
	l.Do("lena", &desk.SetFAQ{New: true, FAQ: desk.FAQ{Slug: "maps", Question: "Maps?", Answer: "Yes.", State: desk.FAQPublished}})
	chat := l.OpenChat("p1", "Mia", "Is there a map?")
	l.Do("ana", &desk.ClaimChat{Chat: chat})

	for _, c := range []struct{ account, path, prefix string }{
		{"rosa", "/urgent", ""},
		{"lena", "/departments/reference", ""},
		{"lena", "/rota/reference?view=form", ""},
		{"lena", "/faqs", "owner:"},
		{"ana", "/away", ""},
		{"ana", "/chats/" + stafftest.Decimal(chat) + "/do/ticket", "@"},
	} {
		body := l.As(c.account).Get(c.path).Body
		if !strings.Contains(body, `value="`+c.prefix+`ben"`) {
			t.Errorf("%s does not offer Ben", c.path)
		}
		if strings.Contains(body, `value="`+c.prefix+`aa0"`) || strings.Contains(body, "is not listed") {
			t.Errorf("%s offers or counts disabled accounts", c.path)
		}
	}
}

func TestSafeguardingFormOnALargeDesk(t *testing.T) {
	l := stafftest.NewLibrary(t)
	addStudents(l, 101, false)

	rosa := l.As("rosa")
	rosa.Get("/urgent").AssertContains(t, http.StatusOK, "Safeguarding contacts", "Another colleague")
	rosa.PostAndFollow("/urgent/contacts", "name", "ben").AssertContains(t, http.StatusOK, "This alerts Ben")
	if strings.Contains(l.As("lena").Get("/urgent").Body, "/urgent/contacts") {
		t.Error("a lead sees the form")
	}
}

func TestImportFreesAFullRota(t *testing.T) {
	l := stafftest.NewLibrary(t)
	var ended []desk.Shift
	for i := range desk.Day(desk.MaxShifts) {
		ended = append(ended, desk.Shift{Staff: "ana", Every: 1, First: 18000 + i, Last: 18000 + i, From: 540, To: 600})
	}
	l.DoAsAdmin(&desk.SetRota{Department: "reference", Shifts: ended})

	lena := l.As("lena")
	shift := []string{"staff", "ben", "date", "2099-09-11", "from", "9:00", "to", "12:00", "edition"}
	if got := lena.Post("/rota/reference", append(shift, "1")...).Text(); !strings.Contains(got, "is full; a lead can import") {
		t.Fatalf("got %q, want advice to import the rota", got)
	}

	stafftest.ImportRota(lena, "who,days,from,to\nana,mon-fri,9,13\n").AssertContains(t, http.StatusOK, "1 added")
	lena.PostAndFollow("/rota/reference", append(shift, "2")...).AssertContains(t, http.StatusOK, "Shift saved")
}
