// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestOpeningHoursOnTwelveHourClock(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	for _, tt := range []struct{ from, to, want, warning string }{
		{"1", "5pm", "13:00-17:00", ""},
		{"01:00", "05:00", "01:00-05:00", ""},
		{"1:00", "5:00", "01:00-05:00", ""}, // unchanged
		{"02:00", "05:00", "02:00-05:00", ""},
		{"0:00", "2:00", "0:00-02:00", ""},
		{"01:30", "17:00", "01:30-17:00", ""},
		{"8:00", "9:00", "8:00-9:00", "If you meant 8am-9pm"},
		{"8", "10pm", "8:00-22:00", "If you meant 8pm-10pm"},
		{"9", "5pm", "9:00-17:00", ""},
		{"noon", "midnight", "12:00-24:00", ""},
		{"Closed", "", "-", ""},
	} {
		p := lena.PostBlankAndFollow("/departments/reference", "name", "Reference", "from0", tt.from, "to0", tt.to)
		stafftest.AssertWarning(t, p, tt.warning)
		if got := p.Value("from0") + "-" + p.Value("to0"); got != tt.want {
			t.Errorf("%s to %s = %s, want %s", tt.from, tt.to, got, tt.want)
		}
	}

	lena.PostBlank("/departments/reference", "name", "Reference", "from0", "9:00", "to0", "5:00").
		AssertContains(t, http.StatusUnprocessableEntity, "9am-5pm or 9:00-17:00", "9am to 5:30pm")
	lena.PostBlank("/departments/reference", "name", "Reference", "from0", "1:00", "to0", "4:00").
		AssertContains(t, http.StatusUnprocessableEntity, "Sunday: 1:00-4:00", "1pm-4pm or 13:00-16:00", "1am-4am or 01:00-04:00")
}

func TestFormsWarnOfLikelyValidationErrors(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	const dept = "/departments/reference"
	for _, tt := range []struct{ path, fields, warning string }{
		{dept + "/fields", "label=Status=options=Student, Faculty, Staff", "is one option"},
		{dept + "/fields", "label=School=options=Arts, Media\nLaw", ""},
		{dept, "name=Reference=locations=Desk; Phone", "is one location"},
		{dept, "name=Reference=locations=Desk; Phone", ""}, // unchanged
		{"/faqs/new", "slug=a=question=How?=answer=So.=topics=Research, Databases", "is one topic"},
		{"/faqs/a", "question=How?=answer=Like so.=topics=Research, Databases", ""}, // unchanged
		{"/replies", "name=a=text=Hi {first name}", "{first name} is not a placeholder"},
		{"/replies", "name=b=text=Hi=text.fr=Salut {prénom}", "{prénom} is not a placeholder"},
		{"/replies", `name=c=text=Hi {name|dear reader}, use \emph{et al} by {date}`, ""},
	} {
		stafftest.AssertWarning(t, lena.PostBlankAndFollow(tt.path, strings.Split(tt.fields, "=")...), tt.warning)
	}

	lena.Get("/figures?from=0026-01-01&to=0026-02-01").AssertContains(t, http.StatusOK, "four digits")
}

func TestRefusedWidgetKeepsInput(t *testing.T) {
	rosa := stafftest.NewLibrary(t).As("rosa")
	for field, typed := range map[string]string{"phone": "ask at the desk", "email": "ask", "text": strings.Repeat("a", 41)} {
		p := rosa.Save("/widget?department=reference", field, typed)
		if got := p.Value(field); got != typed {
			t.Errorf("%s = %q, want %q", field, got, typed)
		}
		p.AssertContains(t, http.StatusUnprocessableEntity)
	}
}

func TestBrowserTypedHoursAndRetention(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("rosa")
	s.Open("/departments/reference#section-hours")
	retype := func(field, keys string) {
		s.Click(field)
		s.Run(`document.activeElement.select()`)
		s.Press(keys)
	}

	retype("[name=from1]", "8:00 AM")
	retype("[name=to1]", "9:00 PM")
	s.Click(`[href="#section-privacy"]`)
	s.Run(`window.confirm = (text) => (window.asked = text, false)`)
	retype("#retention", "2")
	s.Enter()
	s.WaitFor(`window.asked?.includes("from 90 to 2 days")`)

	retype("#retention", "730")
	s.Enter()
	s.WaitFor(`$(".flash") && $("#retention")?.value === "730" && $("[name=to1]").value === "21:00"`)
}

func TestBrowserDoubleClickSubmitsOnce(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("lena")
	s.Open("/departments/reference")

	// Outside a dialog, this method submits without leaving the page.
	s.Run(`$("#department-form").method = "dialog"`)
	got := s.Text(`[1, 2, 1].map((detail) =>
		$("#department-form .main").dispatchEvent(new MouseEvent("click", {detail, bubbles: true, cancelable: true})))`)
	if want := "true,false,true"; got != want {
		t.Errorf("accepted clicks = %s, want %s", got, want)
	}
}

func TestBrowserChosenLibraryColourIsSaved(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetLibrary{Library: desk.Library{ID: "elm", Name: "Elm", Departments: []string{"reference"}}})
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	s.Open("/libraries/elm")

	s.Run(`$("#color").value = "#003366", $("#color").dispatchEvent(new Event("input")), $("#color").form.requestSubmit()`)
	s.WaitFor(`$(".flash") && $("#color")`)
	if got, want := s.Text(`$("#color").value`), "#003366"; got != want {
		t.Errorf("colour = %s, want %s", got, want)
	}
}
