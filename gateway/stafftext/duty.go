// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/wording"
)

// UnresponsiveText explains why an unresponsive account is offline.
const UnresponsiveText = "You have been set offline, because two chats went unclaimed and you did not respond. " +
	"New chats won't ring until you use the desk again or your next shift begins."

// DutySteps maps each off-duty state to the step that goes back on duty.
var DutySteps = map[desk.DutyState]Step{
	desk.DutyOff:      {Label: "Go back online", Command: "!on"},
	desk.DutyOffShift: {Label: "Go online anyway", Command: "!on 2h"},
}

// DutyText describes a staff member's duty state and its cause.
func DutyText(r desk.Reader, me string, state desk.DutyState, until, now desk.Time) string {
	span := ""
	if until > now {
		span = " for " + wording.Duration(until.Sub(now))
	} else if state == desk.DutyOn {
		span = currentShiftsText(r, me, now)
	}

	closed, _ := OutsideHours(r, me, state, now)
	switch state {
	case desk.DutyOn:
		if closed != "" {
			return "You are online" + span + ", but " + closed + ". Going online doesn't change the opening hours."
		}
		return "You are online" + span + ": chats ring for you."
	case desk.DutyAway:
		return "Your status is away or busy, so chats ring for you only if nobody else claims them."
	case desk.DutyOff:
		if r.Unresponsive(me) {
			return UnresponsiveText + unattendedText(r) + OfflineWarningText(r, me, now)
		}
		return "You are offline" + span + ": no chats ring for you." + unattendedText(r) + OfflineWarningText(r, me, now)
	case desk.DutyOffShift:
		reason := cmp.Or(wording.Capitalize(closed), "You aren't on the rota now")
		return reason + ": no chats ring for you." + unattendedText(r) + openChatsText(r, me)
	}

	if r.StandbyLapsed() {
		return "You are offline, because a chat rang on your phone and was not claimed."
	}
	return "You are offline: you have no XMPP client or staff page open."
}

// OfflineWarningText is OfflineWarning with a space before each sentence.
func OfflineWarningText(r desk.Reader, me string, now desk.Time) string {
	p, err := r.StaffMember(me)
	if err != nil {
		return ""
	}

	var unstaffed []string
	for _, id := range p.Departments {
		available, _, err := r.AvailableStaff(id, now)
		hours, errHours := r.Calendar(id)
		if err == nil && errHours == nil && len(available) == 0 && hours.OpenAt(now) {
			d, _ := r.Department(id)
			unstaffed = append(unstaffed, DepartmentName(d, id))
		}
	}

	text := openChatsText(r, me)
	if len(unstaffed) > 0 {
		text += " Nobody else is online for " + wording.ListWithOr(unstaffed) + "."
	}
	return text
}

// openChatsText returns a sentence that names the account's open chats, or "" if it has none.
func openChatsText(r desk.Reader, me string) string {
	var names []string
	for _, chat := range r.Chats(desk.ChatFilter{Owner: me}) {
		if chatstate.IsOwner(chat, me) && !chat.Practice() {
			names = append(names, fmt.Sprintf("%d %s", chat.Number, patronName(chat)))
		}
	}

	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf(" You still have %s: %s.", wording.Count(len(names), "open chat"), wording.List(names))
}

// unattendedText returns a sentence that counts the patrons queued with no staff on duty, or "" if
// there are none.
func unattendedText(r desk.Reader) string {
	waiting := chatstate.ChatsIn(r, desk.Waiting)
	switch n := len(slices.DeleteFunc(waiting, func(c *desk.Chat) bool { return !c.Unattended })); n {
	case 0:
		return ""
	case 1:
		return " 1 patron is still waiting, and has been told that the chat has closed."
	default:
		return fmt.Sprintf(" %d patrons are still waiting, and have been told that the chat has closed.", n)
	}
}

// maxAdmins limits the number of admins that HowToJoin names.
const maxAdmins = 3

// NoDepartmentWarning returns a warning, with instructions, if the account may claim chats but belongs to
// no department. Otherwise it returns "".
func NoDepartmentWarning(r desk.Reader, me string) (string, error) {
	p, err := r.StaffMember(me)
	if err != nil || len(p.Departments) > 0 || p.Role < desk.RoleTrainee {
		return "", err
	}
	return "You aren't in a department, so no chats ring for you. " + HowToJoin(r, p), nil
}

// HowToJoin explains how p can join a department: admins add themselves, other staff ask an admin.
func HowToJoin(r desk.Reader, p *desk.Staff) string {
	if p.Role < desk.RoleAdmin {
		var names []string
		for _, o := range r.StaffList() {
			if o.Role >= desk.RoleAdmin && !o.Disabled && len(names) < maxAdmins {
				names = append(names, wording.OneLine(o.Name))
			}
		}

		if len(names) == 0 {
			return "To join one, ask an admin."
		}
		return fmt.Sprintf("To join one, ask %s.", wording.ListWithOr(names))
	}

	if len(r.DepartmentNames()) == 0 {
		return "There are none yet: create one on the Departments page."
	}
	return "To join one, edit your account on the Staff page."
}
