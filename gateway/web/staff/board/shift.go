// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// maxCountedTickets limits the tickets that are read for a count, which then shows a plus sign.
const maxCountedTickets = 99

// shiftData is what the Chats page shows while no chat is open.
type shiftData struct {
	Heading string // while the user is offline
	Shift   string // the current or next shift, or how to join a department
	Join    joinLink
	Urgent  int
	Counts  []shiftCount
	WrapUp  wrapUpList
	Notices []*desk.Department
	OnDuty  []dutyRow

	StaffNotices []*desk.Department
	AwayUntil    string // the user's return date, if they are out of office
}

// joinLink leads an admin without a department to the page that fixes it.
type joinLink struct{ Label, URL string }

// shiftCount links to a list that needs attention.
type shiftCount struct {
	Name, Link    string
	Count, Detail string
	Late          bool
}

// dutyRow is one of today's shifts.
type dutyRow struct {
	desk.ShiftInterval
	Name, Hours string
	OutOfOffice bool
}

// ShiftStatus handles GET /board/shift, from which the Chats page refreshes its shiftData.
func (b *Board) ShiftStatus(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	view, err := b.readBoard(r.Context(), who)
	if err != nil {
		return err
	}

	shift, err := b.readShift(r, who, view)
	if err != nil {
		return err
	}

	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	return b.Server.Pages().StaffPart(w, "board", "shift-parts", map[string]any{"Shift": shift, "Who": who, "Key": ""})
}

func (b *Board) readShift(r *http.Request, who *session.Identity, view *board) (shiftData, error) {
	data := shiftData{Urgent: view.Urgent}
	err := b.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		next, description := console.NextShift(rd, who.Account, view.Now)
		data.Heading = shiftHeading(next, view.Now)
		data.Shift = labelShift(next, description, view.Now)
		if view.Me.Duty == noDepartment {
			data.explainNoDepartment(rd, who)
		}

		data.WrapUp = b.readWrapUps(rd, who.Account)
		data.OnDuty = slices.DeleteFunc(b.readOnDuty(rd, who.Departments), func(row dutyRow) bool {
			return row.Staff == who.Account && next.Contains(row.From) && row.To <= next.To // shown as data.Shift
		})

		for _, id := range who.Departments {
			if d := session.OrNil(rd.Department(id)); d != nil && !d.Archived && (d.Greeting != "" || d.OutageNotice != "") {
				data.Notices = append(data.Notices, d)
			}
		}

		data.StaffNotices = rd.DepartmentsWithStaffNotice(who.Account)
		if who.Role >= desk.RoleOperator {
			if until := rd.OutOfOffice(who.Account, view.Now).Until; until != 0 {
				data.AwayUntil = until.Std().In(b.Zone(rd, "")).Format("Monday, 2 January")
			}

			data.Counts = []shiftCount{
				b.countMissed(rd, view.Missed),
				b.countTickets(rd, "Your tickets", "mine", desk.TicketFilter{Waiting: true, Checks: true, Assignee: who.Account}),
				b.countTickets(rd, "Unassigned tickets", "nobody", desk.TicketFilter{Waiting: true, Checks: true, Unassigned: true}),
			}
		}
		return nil
	})
	return data, err
}

// explainNoDepartment gives an admin a link, and tells other staff whom to ask.
func (data *shiftData) explainNoDepartment(rd desk.Reader, who *session.Identity) {
	data.Heading = "You are not in a department"
	data.Shift = "Chats won’t ring."

	switch {
	case who.Role < desk.RoleAdmin:
		if me, err := rd.StaffMember(who.Account); err == nil {
			data.Shift += " " + stafftext.HowToJoin(rd, me)
		}
	case len(rd.DepartmentNames()) == 0:
		data.Join = joinLink{"Create a department", "/departments"}
	default:
		data.Join = joinLink{"Join a department", "/people/" + who.Account}
	}
}

func shiftHeading(shift desk.Interval, now desk.Time) string {
	switch wait := shift.From.Sub(now); {
	case shift.Contains(now):
		return "Your shift has started"
	case wait > 0 && wait <= time.Hour:
		return "Your shift starts in " + wording.Count(int((wait+time.Minute-1)/time.Minute), "minute")
	}
	return "Ready to start?"
}

// labelShift says whether a described shift is the current or the next one.
func labelShift(shift desk.Interval, description string, now desk.Time) string {
	switch {
	case description == "":
		return ""
	case shift.Contains(now):
		return "Current shift: " + description
	}
	return "Next shift: " + description
}

// countMissed describes the list of missed chats, which has total entries.
func (b *Board) countMissed(rd desk.Reader, total int) shiftCount {
	count := shiftCount{Name: "Missed chats", Link: "/missed", Count: wording.Number(total), Detail: "None waiting"}
	if total == 0 {
		return count
	}

	var times []desk.Time
	for _, chat := range rd.MissedPage("", desk.PageRequest{Limit: 1}).Rows {
		times = append(times, chat.At)
	}
	for _, t := range rd.TicketPage(desk.TicketFilter{Waiting: true, Missed: true}, desk.PageRequest{Limit: 1}).Rows {
		times = append(times, t.Since())
	}

	count.Detail = "Being followed up"
	if len(times) > 0 {
		count.Detail = "Oldest " + wording.ShortDuration(b.Now().Sub(slices.Min(times)))
	}
	return count
}

// countTickets describes a list of waiting tickets. whose is its filter in the URL.
func (b *Board) countTickets(rd desk.Reader, name, whose string, filter desk.TicketFilter) shiftCount {
	found := rd.TicketPage(filter, desk.PageRequest{Limit: maxCountedTickets})
	more := ""
	if found.After != "" {
		more = "+"
	}

	overdue := 0
	for _, t := range found.Rows {
		if due, err := triage.ReplyDue(rd, t); err == nil && due != 0 && due < b.Now() {
			overdue++
		}
	}

	count := shiftCount{Name: name, Link: "/tickets?whose=" + whose, Count: strconv.Itoa(len(found.Rows)) + more}
	switch {
	case overdue > 0:
		count.Detail = fmt.Sprintf("%d%s overdue", overdue, more)
		count.Late = true
	case len(found.Rows) > 0:
		count.Detail = "Oldest " + wording.ShortDuration(b.Now().Sub(found.Rows[0].Since()))
	default:
		count.Detail = "None waiting"
	}
	return count
}

// readOnDuty lists today's shifts in the given departments, by start time.
func (b *Board) readOnDuty(rd desk.Reader, departments []string) (rows []dutyRow) {
	now := b.Now()
	for _, id := range departments {
		calendar := session.OrNil(rd.Calendar(id))
		grace, err := rd.RotaGrace(id, now)
		if calendar == nil || err != nil {
			continue
		}

		zone := b.Zone(rd, id)
		format := func(t desk.Time, layout string) string { return t.Std().In(zone).Format(layout) }
		for _, shift := range calendar.Shifts {
			today := shift.Contains(now) || format(shift.From, time.DateOnly) == format(now, time.DateOnly)
			if shift.Staff != "" && today && shift.Interval != grace.Interval {
				hours := format(shift.From, "15:04") + "–" + format(shift.To, "15:04")
				away := rd.OutOfOffice(shift.Staff, now).Overlaps(shift.Interval, now)
				rows = append(rows, dutyRow{shift, session.StaffName(rd, shift.Staff), hours, away})
			}
		}
	}

	slices.SortFunc(rows, func(x, y dutyRow) int { return cmp.Or(cmp.Compare(x.From, y.From), cmp.Compare(x.Staff, y.Staff)) })
	return slices.Compact(rows)
}
