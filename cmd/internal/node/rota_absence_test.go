// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

func allDayShift(account string) desk.Shift {
	return desk.Shift{Staff: account, Days: 127, Every: 1, To: 24 * 60}
}

// setRota stores the department's first rota, and its calendar.
func (d *agingDesk) setRota(shifts ...desk.Shift) {
	d.t.Helper()
	store := d.node.ReplicatedStore()
	result := d.as("admin", &desk.SetRota{Department: department, Shifts: shifts})
	d.must(rota.Refresh(d.t.Context(), store, store.Actor(), department, result.Seq, d.now().Std()))
}

func TestAbsentStaffAreNoCover(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.setRota(allDayShift("ana"), desk.Shift{Staff: "ben", Days: 1 << time.Tuesday, Every: 1, To: 24 * 60})

	monday := d.now().Std().UTC().AddDate(0, 0, 14)
	monday = monday.AddDate(0, 0, int(time.Monday-monday.Weekday()))
	assertWeek := func(gaps, marked int) {
		t.Helper()
		page := d.staffPage("/rota/"+department+"?week="+monday.Format(time.DateOnly), nil)
		if got := strings.Count(page, " No cover</b>"); got != gaps {
			t.Errorf("got %d gaps, want %d", got, gaps)
		}
		if got := strings.Count(page, ">Out of office<"); got != marked {
			t.Errorf("got %d shifts marked Out of office, want %d", got, marked)
		}
	}

	assertWeek(0, 0)
	d.staffPage("/away?for=ana", url.Values{"date": {monday.AddDate(0, 0, 3).Format(time.DateOnly)}})
	assertWeek(2, 3) // Ben works on Tuesday
	d.staffPage("/away?for=ana", url.Values{"back-now": {"1"}})
	assertWeek(0, 0)
}

func TestAnsweringDepartmentCoversOnlyWithStaff(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()
	hours, _, err := rota.ParseHours("always")
	d.must(err)
	d.admin("department add", desk.Department{ID: "maps", Name: "Maps", Hours: hours})
	d.saveForm("/departments/"+department, url.Values{"answered_by": {"maps"}})
	d.setRota(desk.Shift{Staff: "ben", Days: 1 << time.Tuesday, Every: 1, To: 24 * 60})

	week := d.now().Std().UTC().AddDate(0, 0, 14)
	assertGaps := func(members string, want int) {
		t.Helper()
		page := d.staffPage("/rota/"+department+"?week="+week.Format(time.DateOnly), nil)
		if got := strings.Count(page, " No cover</b>"); got != want {
			t.Errorf("Maps has %s: got %d gaps, want %d", members, got, want)
		}
	}

	assertGaps("no members", 6)
	d.admin("staff add", adminapi.StaffArgs{Account: "vera", Role: "viewer", Departments: []string{"maps"}, NoDevice: true})
	assertGaps("only a viewer", 6)
	d.admin("staff add", adminapi.StaffArgs{Account: "cleo", Departments: []string{"maps"}, NoDevice: true})
	assertGaps("an operator", 0)
	d.staffPage("/away?for=cleo", url.Values{"date": {week.AddDate(0, 0, 14).Format(time.DateOnly)}})
	assertGaps("an operator who is out of office", 6)
}

func TestFormerRotaMemberKeepsTicketsWhileReplying(t *testing.T) {
	testenv.SkipIfShort(t)
	d := &emailDesk{agingDesk: newAgingDesk(t), lastRead: map[desk.MailPurpose]uint64{}}
	d.setUpLibrary()
	ended := allDayShift("ana")
	ended.Last = desk.DayOf(d.now().Std()) - 60
	ended.First = ended.Last - 60
	d.setRota(ended, allDayShift("ben"))
	d.as("ana", &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Deputy: "ben"}})

	n := d.as("ana", &desk.OpenTicket{Department: department, Email: studentAddress, Text: "Tithes?"}).Ticket
	d.as("ana", &desk.ReplyTicket{Ticket: n, Text: "In the Quenby room."})
	d.advance(2 * time.Minute)
	d.relayMail(studentAddress, "To: help@desk.test\nIn-Reply-To: "+d.nextMail(desk.MailAnswer).MessageID, "And on Sundays?")

	ticket := func() *desk.Ticket { return recordsOf[desk.Ticket](d.agingDesk)[0] }
	testenv.Eventually(t, "the reply reopens the ticket", func() bool { return ticket().State == desk.TicketOpen })
	if got := ticket().Assignee; got != "ana" {
		t.Fatalf("got assignee %q, want ana", got)
	}

	d.advance(7 * 24 * time.Hour)
	testenv.Eventually(t, "the deputy has the ticket", func() bool { return ticket().Assignee == "ben" })
}
