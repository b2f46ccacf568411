// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestStaffNoticeReachesOnlyMembers(t *testing.T) {
	const text = "Fire drill <at noon>"
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{Account: "dora", Name: "Dora", PublicName: "Dora", Role: desk.RoleLead, Departments: []string{"digital"}}})
	lena := l.As("lena")
	notice := func(until string) []string {
		return referenceForm("notice", "Welcome", "staff_notice", text, "staff_notice_until", until)
	}

	lena.Save(referencePath, notice("")...).AssertContains(t, http.StatusUnprocessableEntity, "needs an end. Under", text)
	lena.Save(referencePath, notice("2026-09-07T18:00")...).AssertContains(t, http.StatusUnprocessableEntity, "in the future")
	lena.SaveAndFollow(referencePath, notice("2026-09-07T19:10")...) // in ten minutes, in Tokyo
	if got := lena.SaveAndFollow(referencePath, referenceForm()...).Value("staff_notice_until"); got != "2026-09-07T19:10" {
		t.Errorf("Show to staff until = %q after a form without it, want it unchanged", got)
	}

	tia := l.As("tia")
	tia.Get("/board/shift").InOrder(t, "Notice for staff", text, "Notice shown to patrons", "Welcome")
	dora := l.As("dora")
	for _, p := range []stafftest.Page{dora.Get("/board/shift"), dora.Get(referencePath), dora.PostBlank(referencePath, referenceForm("within", "x")...)} {
		assertOmits(t, p, "Fire drill")
	}

	l.AdvanceClock(10 * time.Minute)
	assertOmits(t, tia.Get("/board/shift"), "Notice for staff")
	assertOmits(t, lena.Get(referencePath), "Fire drill")
}

func TestStaffNoticeWarnsWithoutMembers(t *testing.T) {
	const warning = "to read a notice"
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps"}})
	rosa := l.As("rosa")
	rosa.Get("/departments/maps").AssertContains(t, http.StatusOK, warning)
	assertOmits(t, rosa.Get(referencePath), warning)
}
