// SPDX-License-Identifier: Apache-2.0

package rotas_test

import (
	"net/http"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestShiftsOnTwelveHourClock(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	for _, tt := range []struct{ index, from, to, want, warning string }{
		{"", "9:00", "05:00", "9:00–5:00", ""},
		{"0", "9:00", "5:00", "9:00–5:00", ""}, // unchanged
		{"", "22:00", "6:00", "22:00–6:00", ""},
		{"", "18:00", "8:00", "18:00–8:00", ""},
		{"", "8:00", "9:00", "8:00–9:00", ""},
		{"", "7", "9pm", "19:00–21:00", ""},
	} {
		edition := lena.Get("/rota/reference?view=form").Value("edition")
		p := lena.PostAndFollow("/rota/reference",
			"edition", edition, "index", tt.index, "staff", "ana", "on", "1", "from", tt.from, "to", tt.to)
		stafftest.AssertWarning(t, p, tt.warning)
		p.AssertContains(t, http.StatusOK, "Shift saved: Mon "+tt.want)
	}

	edition := lena.Get("/rota/reference?view=form").Value("edition")
	for _, tt := range []struct{ index, from, to, want string }{
		{"", "9:00", "5:00", "write 9am-5pm or 9:00-17:00; for night hours, write 9am-5am or 09:00-05:00"},
		{"0", "9:30", "5:00", "9:30am-5pm"},
		{"", "1pm", "5", "1pm-5pm"},
	} {
		for _, path := range []string{"/rota/reference", "/rota/reference/preview"} {
			lena.Post(path, "edition", edition, "index", tt.index, "staff", "ana", "on", "1", "from", tt.from, "to", tt.to).
				AssertContains(t, http.StatusUnprocessableEntity, tt.want)
		}
	}
}

func TestShiftSubmittedTwice(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	page := lena.Get("/rota/reference?view=form")
	post := func(to string) stafftest.Page {
		return lena.Post("/rota/reference",
			"key", page.Value("key"), "edition", page.Value("edition"), "staff", "ana", "on", "1", "from", "9:00", "to", to)
	}

	post("13:00").AssertContains(t, http.StatusSeeOther)
	post("13:00").AssertContains(t, http.StatusSeeOther)
	post("14:00").AssertContains(t, http.StatusConflict, "The rota has changed")
	if got := lena.Get("/rota/reference?edit=1").Value("to"); got != "" {
		t.Errorf("got a second shift until %s, want none", got)
	}
}
