// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func (d *reimportDesk) setZone(zone string) {
	var north *desk.Department
	d.check(d.view(context.Background(), func(r desk.Reader) (err error) {
		north, err = r.Department("north")
		return err
	}))
	north.TimeZone = zone
	d.check(d.store.Admin(&desk.SetDepartment{Department: *north}))
}

const zoneHeading = "ID,Date,Email,Question\n"

func TestErasedRowStaysOutAfterZoneChange(t *testing.T) {
	for name, rows := range map[string][2]string{
		"changed":       {"7,2026-09-01 10:01,ida@a.test,An atlas?\n", "7,2026-09-01 10:01,ida@a.test,The old atlas?\n"},
		"without an ID": {",2026-09-01 10:01,ida@a.test,An atlas?\n", ",2026-09-01 10:01,ida@a.test,An atlas?\n"},
		"only a date":   {"7,2026-09-01,ida@a.test,An atlas?\n", "7,2026-09-01,ida@a.test,The old atlas?\n"},
		"own offset":    {"7,2026-09-01T10:01:00+02:00,ida@a.test,An atlas?\n", "7,2026-09-01T10:01:00+02:00,ida@a.test,The old atlas?\n"},
		"clock change":  {"7,2026-09-06 00:30,ida@a.test,An atlas?\n", "7,2026-09-06 00:30,ida@a.test,The old atlas?\n"},
	} {
		for _, zones := range [][2]string{
			{"UTC", "America/Santiago"},
			{"America/Santiago", "Asia/Kathmandu"},
			{"Pacific/Chatham", "Europe/Dublin"},
			{"Pacific/Kiritimati", "Pacific/Pago_Pago"},
		} {
			for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
				t.Run(fmt.Sprint(name, zones, kind), func(t *testing.T) {
					d := newReimportDesk(t, desk.Level)
					d.setZone(zones[0])
					d.importFile(kind, zoneHeading+rows[0])
					d.eraseIda()
					d.setZone(zones[1])
					d.assertSkipsErased(kind, zoneHeading+rows[1], 0)
				})
			}
		}
	}
}

func TestErasedChatWithOnlyADateStaysOutAfterZoneChange(t *testing.T) {
	const start = "ID,Date,Name,Email,Transcript\n7,2026-09-01,Ida,ida@a.test,10:00:01 - Ida: "
	d := newReimportDesk(t, desk.Level)
	d.setZone("Asia/Tokyo")
	d.importFile(desk.ImportedChats, start+"An atlas?\n")
	d.eraseIda()
	d.setZone("America/Denver")
	d.assertSkipsErased(desk.ImportedChats, start+"The old atlas?\n", 0)
}

func TestReusedIDIsImportedInAnyZone(t *testing.T) {
	for name, tc := range map[string]struct {
		zone, erased, other string
		together            bool // the file still has the erased row, with other text
	}{
		"next day":             {erased: "2026-09-01 10:01", other: "2026-09-02 10:01"},
		"day before":           {erased: "2026-09-01 10:01", other: "2026-08-31 10:01"},
		"another minute":       {erased: "2026-09-01 10:01", other: "2026-09-01 12:02"},
		"no zone's offset":     {erased: "2026-09-01 10:01", other: "2026-09-01 11:16"},
		"own offset":           {erased: "2026-09-01T10:01:00Z", other: "2026-09-01T12:01:00Z"},
		"across the date line": {zone: "Pacific/Honolulu", erased: "2026-09-01", other: "2026-09-02"},
		"a better match":       {erased: "2026-09-01 23:00", other: "2026-09-02 09:00", together: true},
	} {
		t.Run(name, func(t *testing.T) {
			d := newReimportDesk(t, desk.Level)
			d.setZone(tc.zone)
			d.importFile(desk.ImportedChats, zoneHeading+"7,"+tc.erased+",ida@a.test,An atlas?\n")
			d.eraseIda()

			file := zoneHeading + "7," + tc.other + ",tom@a.test,Fees?\n"
			if tc.together {
				d.assertSkipsErased(desk.ImportedChats, file+"7,"+tc.erased+",ida@a.test,The old atlas?\n", 1)
				return
			}

			d.importFile(desk.ImportedChats, file)
			if got := d.lastImport().Done; got != 1 {
				t.Errorf("got %d added, want 1", got)
			}
		})
	}
}

func TestErasedRowWithDailyIDStaysOut(t *testing.T) {
	file := zoneHeading
	for n := range 60 {
		file += "1," + time.Date(2026, 7, 3+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly) + " 11:07,tom@a.test,Fees?\n"
	}

	d := newReimportDesk(t, desk.Level)
	d.importFile(desk.ImportedChats, file+"1,2026-09-01 10:01,ida@a.test,An atlas?\n")
	d.eraseIda()
	d.assertSkipsErased(desk.ImportedChats, zoneHeading+"1,2026-09-01 10:01,ida@a.test,The old atlas?\n", 0)
}

func TestChangedRowsStayOutWithoutOthersThatReuseTheirID(t *testing.T) {
	const rows = "Chat No,Date,From,Email,Message\n1,2026-09-01 10:00,Ida,ida@a.test,An atlas?\n" +
		"1,2026-09-01 10:02,Ana,,The atlas is upstairs\n1,2026-09-02 09:13,Ida,ida@a.test,Which atlas"

	for _, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
		d := newReimportDesk(t, desk.Level)
		d.mapColumns("From=author")
		d.importFile(kind, rows+"?\n")
		d.eraseIda()

		d.setZone("Asia/Tokyo")
		d.mapColumns("From=name")
		p := d.importFile(kind, rows+", please?\n1,2026-09-03 10:00,Tom,tom@a.test,Fees?\n")
		if got := d.lastImport().Done; got != 1 || p.Conversations.Erased != 3 {
			t.Errorf("%s: got %d added and %d skipped, want 1 and 3", kind, got, p.Conversations.Erased)
		}
	}
}
