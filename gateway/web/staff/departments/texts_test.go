// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const referencePath = "/departments/reference"

func referenceForm(pairs ...string) []string {
	return slices.Concat([]string{"name", "Reference", "zone", "Asia/Tokyo"}, pairs)
}

func TestLeadWritesTexts(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	const ticked = `name="day_names" value="1" checked`
	texts := []string{
		"notice", "Hello there", "unanswered_text", "Try the phone", "after_chat_text", "See you soon", "form_intro", "Be specific",
		"receipt_text", "Within a day", "email_footer", "Open <daily>",
	}
	assertSaved := func(p stafftest.Page) {
		t.Helper()
		p.AssertContains(t, http.StatusOK, "Reference was saved", "Hello there", "Try the phone", "See you soon", "Be specific",
			"Within a day", "Open <daily>")
		if !strings.Contains(p.Body, ticked) {
			t.Error("the names of holidays are not shown")
		}
	}

	if strings.Contains(lena.Get(referencePath).Body, ticked) {
		t.Error("the names of holidays are shown by default")
	}
	assertSaved(lena.SaveAndFollow(referencePath, referenceForm(append(texts, "day_names", "1")...)...))
	assertSaved(lena.SaveAndFollow(referencePath, referenceForm()...)) // saving again keeps them

	if strings.Contains(lena.SaveAndFollow(referencePath, referenceForm("day_names", "")...).Body, ticked) {
		t.Error("the names of holidays are still shown after the box was unticked")
	}

	lena.Save(referencePath, referenceForm("email_footer", strings.Repeat("x", desk.MaxNotice+1))...).
		AssertContains(t, http.StatusUnprocessableEntity, "at most 1,000 characters")
}

func TestOutageNoticeEndsInDepartmentZone(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	inTokyo := func(after time.Duration) string {
		return l.Store.Now().Add(after + 9*time.Hour).Std().Format("2006-01-02T15:04")
	}
	outage := func(until string) []string {
		return referenceForm("outage_notice", "Printers jammed", "outage_until", until)
	}

	lena.Save(referencePath, outage(inTokyo(-time.Hour))...).AssertContains(t, http.StatusUnprocessableEntity, "already passed", "Printers jammed")
	lena.Save(referencePath, outage("1970-01-01T09:00")...).AssertContains(t, http.StatusUnprocessableEntity, "already passed")
	lena.Save(referencePath, outage("soon")...).AssertContains(t, http.StatusUnprocessableEntity, "as a date and time")

	end := inTokyo(10 * time.Minute)
	lena.SaveAndFollow(referencePath, outage(end)...).AssertContains(t, http.StatusOK, "Reference was saved")
	l.AdvanceClock(8 * time.Minute)
	if got := lena.SaveAndFollow(referencePath, referenceForm()...).Value("outage_until"); got != end {
		t.Errorf("Show until = %q after a form without it, want %q", got, end)
	}

	l.AdvanceClock(2 * time.Minute)
	if p := lena.Get(referencePath); strings.Contains(p.Body, "Printers jammed") || p.Value("outage_until") != "" {
		t.Errorf("the notice or its end %q is still on the page", p.Value("outage_until"))
	}
}
