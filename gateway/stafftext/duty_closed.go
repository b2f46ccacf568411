// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// OutsideHours returns a clause such as "your department is closed until Mon 09:00" if all of an
// account's departments are outside their opening hours, and "" otherwise. While the account is online,
// it also returns "" if chats may ring for it because another department is open.
// changes is when one of these departments next opens or closes, or 0 if that isn't known.
func OutsideHours(r desk.Reader, account string, duty desk.DutyState, now desk.Time) (clause string, changes desk.Time) {
	p, err := r.StaffMember(account)
	if err != nil {
		return "", 0
	}

	own, related := ChatDepartments(r, p)
	open, first, opens := nextHoursChange(r, own, now)
	changes = opens
	if duty == desk.DutyOn {
		open, _, changes = nextHoursChange(r, slices.Concat(own, related), now)
	}
	if open || len(own) == 0 {
		return "", changes
	}

	clause = "your department is closed"
	if len(own) > 1 {
		clause = "your departments are closed"
	}
	if first != nil {
		clause += " until " + FormatTime(first, opens, now)
	}
	return clause, changes
}

// nextHoursChange reports whether any of the departments is within its opening hours, and returns the
// next one to open or close, and when. A department whose calendar cannot be read counts as open.
func nextHoursChange(r desk.Reader, departments []*desk.Department, now desk.Time) (anyOpen bool, first *desk.Department, changes desk.Time) {
	for _, d := range departments {
		calendar, err := r.Calendar(d.ID)
		if err != nil {
			anyOpen = true
			continue
		}

		anyOpen = anyOpen || calendar.OpenAt(now)
		for _, open := range calendar.Open {
			for _, at := range []desk.Time{open.From, open.To} {
				if at > now && (changes == 0 || at < changes) {
					changes = at
					first = d
				}
			}
		}
	}
	return anyOpen, first, changes
}

// ChatDepartments returns p's own departments that have a chat, and the related ones whose opening hours
// can make chats ring for p: those that p answers or is a fallback for, and those that cover p's own.
func ChatDepartments(r desk.Reader, p *desk.Staff) (own, related []*desk.Department) {
	isOwn := func(id string) bool { return slices.Contains(p.Departments, id) }
	isOwnPartner := func(d *desk.Department) bool { return isOwn(d.ID) }
	isOwnFallback := func(name string) bool {
		id, isDepartment := strings.CutPrefix(name, "#")
		return name == p.Account || (isDepartment && isOwn(id))
	}

	for _, view := range r.DepartmentNames() {
		d, err := r.Department(view.ID)
		switch {
		case err != nil || d.Archived || d.TicketsOnly:
		case isOwn(d.ID):
			own = append(own, d)
			related = append(related, r.Partners(d)...)
		case slices.ContainsFunc(d.AnsweredBy, isOwn),
			slices.ContainsFunc(d.Fallbacks, isOwnFallback),
			slices.ContainsFunc(r.Partners(d), isOwnPartner):
			related = append(related, d)
		}
	}
	return own, related
}
