// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"

	"refdesk/cluster/desk"
)

// OutsideHours returns a clause such as "your department is closed until Mon 09:00" if all the
// departments whose chats an account answers are outside their opening hours, and "" otherwise.
// changes is when one of them next opens or closes, or 0 if that isn't known.
func OutsideHours(r desk.Reader, account string, now desk.Time) (clause string, changes desk.Time) {
	p, err := r.StaffMember(account)
	if err != nil {
		return "", 0
	}

	var first *desk.Department // the next one to open or close
	closed := 0
	anyOpen := false
	for _, d := range chatDepartments(r, p) {
		calendar, err := r.Calendar(d.ID)
		if err != nil {
			continue
		}

		if calendar.OpenAt(now) {
			anyOpen = true
		} else {
			closed++
		}

		for _, open := range calendar.Open {
			for _, at := range []desk.Time{open.From, open.To} {
				if at > now && (changes == 0 || at < changes) {
					changes = at
					first = d
				}
			}
		}
	}
	if anyOpen || closed == 0 {
		return "", changes
	}

	clause = "your department is closed"
	if closed > 1 {
		clause = "your departments are closed"
	}
	if first != nil {
		clause += " until " + formatTime(first, changes, now)
	}
	return clause, changes
}

// chatDepartments returns the departments whose chats p answers: their own, and those that these answer for.
func chatDepartments(r desk.Reader, p *desk.Staff) (departments []*desk.Department) {
	isOwn := func(id string) bool { return slices.Contains(p.Departments, id) }
	for _, view := range r.DepartmentNames() {
		d, err := r.Department(view.ID)
		if err == nil && !d.Archived && !d.TicketsOnly && slices.ContainsFunc(d.AnsweringDepartments(), isOwn) {
			departments = append(departments, d)
		}
	}
	return departments
}
