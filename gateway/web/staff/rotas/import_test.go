// SPDX-License-Identifier: Apache-2.0

package rotas_test

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/internal/stafftest"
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
