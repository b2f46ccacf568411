// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/practice"
	"refdesk/gateway/wording"
)

func startPractice(cc *commandContext, inv invocation) Response {
	response := cc.do(inv, &desk.StartPractice{Name: practice.Name, Question: practice.Question()}, "Not started")
	if response.Reply.Value == desk.ResultExists {
		return response.withText("You already have a practice chat: chat %d. When you have finished, close it with any tag.",
			response.Reply.Chat)
	}
	return response.withText("Practice chat %d is ringing. Claim it, reply twice, then close it with any tag. "+
		"Only you and admins can open it, and it is excluded from statistics.", response.Reply.Chat)
}

var durationFields = staticFields(textField("Duration, such as 2h (blank for no limit)", false))

// setDuty returns the run function for !on or !off.
func setDuty(on bool) func(*commandContext, invocation) Response {
	return func(cc *commandContext, inv invocation) Response {
		x := &desk.SetDuty{On: on}
		if inv.args != "" {
			d, ok := parseDuration(trimFullStop(inv.args))
			if !ok || d > 24*time.Hour {
				return cc.refusef("Not changed", "enter a duration of up to 24h, such as 30m, 2h or 1h30.")
			}
			x.For = d
		}

		before, _ := cc.duty()
		response := cc.do(inv, x, "Not changed")
		state := desk.DutyState(response.Reply.Value)
		if state == before { // otherwise the DutyChanged event notifies all of the sender's clients
			_, until := cc.duty()
			response = cc.withDutyText(response, state, until)
		}

		if !on && !inv.fromForm {
			response.Text = strings.TrimSpace(response.Text + cc.unsentDraftsText())
		}
		if on && x.For == 0 && get(cc, func(r desk.Reader) bool { return r.OfflineWhenAsleep(cc.now) }) {
			response.Text = strings.TrimSpace(response.Text + " A phone keeps you online only until it locks or you leave the app.")
			return response.withSteps(cc.step("Stay online while it sleeps", "on", 0).withArgs("2h"))
		}
		return response
	}
}

// unresponsiveText explains why an unresponsive account is offline.
const unresponsiveText = "You have been set offline, because two chats went unclaimed and you did not respond. " +
	"New chats won't ring until you use the desk again or your next shift begins."

// duty returns the sender's duty state and when it expires.
func (cc *commandContext) duty() (state desk.DutyState, until desk.Time) {
	cc.view(func(r desk.Reader) (err error) {
		state, until, err = r.Duty(cc.me(), cc.now)
		return err
	})
	return state, until
}

// withDutyText sets an answer's text to the sender's duty state, with a step to go back on duty.
func (cc *commandContext) withDutyText(a Response, state desk.DutyState, until desk.Time) Response {
	cc.view(func(r desk.Reader) (err error) {
		a.Text, err = NoDepartmentWarning(r, cc.me())
		if a.Text != "" || err != nil {
			return err
		}

		a.Text = dutyText(r, cc.me(), state, until, cc.now)
		a.Online = state == desk.DutyOn
		if back, ok := dutySteps[state]; ok {
			a.Next = []NextStep{back}
		} else if state == desk.DutyGone && r.StandbyLapsed() {
			a.Next = []NextStep{dutySteps[desk.DutyOff]}
		}
		return nil
	})
	return a
}

// dutySteps maps each off-duty state to the step that goes back on duty.
var dutySteps = map[desk.DutyState]NextStep{
	desk.DutyOff:      {Label: "Go back online", Command: "!on"},
	desk.DutyOffShift: {Label: "Go online anyway", Command: "!on 2h"},
}

// dutyText describes a staff member's duty state and its cause.
func dutyText(r desk.Reader, me string, state desk.DutyState, until, now desk.Time) string {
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
			return unresponsiveText + unattendedText(r) + offlineWarning(r, me, now)
		}
		return "You are offline" + span + ": no chats ring for you." + unattendedText(r) + offlineWarning(r, me, now)
	case desk.DutyOffShift:
		reason := cmp.Or(wording.Capitalize(closed), "You aren't on the rota now")
		return reason + ": no chats ring for you." + unattendedText(r) + openChatsText(r, me)
	}

	if r.StandbyLapsed() {
		return "You are offline, because a chat rang on your phone and was not claimed."
	}
	return "You are offline: you have no XMPP client or staff page open."
}

// OfflineWarning names the open chats of an account that has gone offline, and its departments
// that are left without staff. It returns "" if there are neither. An unresponsive account is
// always told why it is offline.
func OfflineWarning(r desk.Reader, me string, now desk.Time) string {
	if r.Unresponsive(me) {
		return dutyText(r, me, desk.DutyOff, 0, now)
	}
	return strings.TrimSpace(offlineWarning(r, me, now))
}

// offlineWarning is OfflineWarning with a space before each sentence.
func offlineWarning(r desk.Reader, me string, now desk.Time) string {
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
			unstaffed = append(unstaffed, departmentName(d, id))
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
		if isOwner(chat, me) && !chat.Practice() {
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
	waiting := chatsIn(r, desk.Waiting)
	switch n := len(slices.DeleteFunc(waiting, func(c *desk.Chat) bool { return !c.Unattended })); n {
	case 0:
		return ""
	case 1:
		return " 1 patron is still waiting, and has been told that the chat has closed."
	default:
		return fmt.Sprintf(" %d patrons are still waiting, and have been told that the chat has closed.", n)
	}
}

func showStatus(cc *commandContext, _ invocation) Response {
	s := cc.snapshot()
	state, until := cc.duty()
	response := cc.withDutyText(cc.answerf(""), state, until)
	out := []string{response.Text}

	cc.view(func(r desk.Reader) error {
		for _, v := range s.activeDepartments() {
			out = append(out, s.departmentLine(r, v))
		}
		return nil
	})

	out = append(out,
		fmt.Sprintf("You have %s and %s.",
			wording.Count(len(s.filterChats(isOwner)), "chat"), wording.Count(len(s.tickets), "ticket")))
	response.Text = strings.Join(out, "\n")
	return response
}

// departmentLine formats a department's state, queue length and estimated wait.
func (s *snapshot) departmentLine(r desk.Reader, v desk.DepartmentView) string {
	if v.TicketsOnly {
		return s.departmentRow(v.ID, []string{"tickets only"})
	}

	state := map[desk.DepartmentState]string{
		desk.StateOnline: "online",
		desk.StateAway:   "away",
		desk.StateClosed: "closed",
	}[v.State]
	if v.State == desk.StateClosed && v.NextOpen > s.now {
		state += ", opens in " + wording.Duration(v.NextOpen.Sub(s.now))
	}

	parts := []string{state, fmt.Sprintf("%d waiting", v.Waiting)}
	if n := r.WaitMinutes(v.ID, s.now); n > 0 {
		parts = append(parts, fmt.Sprintf("about %d min wait", n))
	}
	return s.departmentRow(v.ID, parts)
}

const notHandedOver = "Not handed over"

func handOver(cc *commandContext, inv invocation) Response {
	s := cc.snapshot()
	to := inv.args
	if len(inv.items) == 1 {
		to = inv.items[0]
	}

	m := matchRecipient(to, s.staff, nil)
	switch {
	case to == "":
		return cc.refusef(notHandedOver, "your chats need a colleague to take them.").withSteps(cc.formStep("Offer them", "handover", 0, "NAME"))
	case len(m.candidates) > 0:
		return cc.refusef(notHandedOver, "several colleagues match %s.", echoInput(m.word))
	case m.staff == nil:
		return cc.refusef(notHandedOver, "no colleague is called %s.", echoInput(to))
	case m.staff.Account == cc.me():
		return cc.refusef(notHandedOver, "that's you.")
	}

	var offered, kept []string
	for _, chat := range s.filterChats(isOwner) {
		x := &desk.TransferChat{Chat: chat.Number, To: m.staff.Account, Why: "handed over"}
		_, refused := cc.propose(x, cc.deriveKey("handover", fmt.Sprint(chat.Number)))
		switch {
		case refused == nil:
			offered = append(offered, fmt.Sprint(chat.Number))
		case refused.Code == desk.Offline:
			return cc.refusef(notHandedOver, "%s is not online.", wording.OneLine(m.staff.PublicName))
		default:
			kept = append(kept, fmt.Sprint(chat.Number))
		}
	}

	left := ""
	if len(kept) > 0 {
		left = fmt.Sprintf(" Not offered: %s.", wording.List(kept))
	}
	if n := len(s.tickets); n > 0 {
		left += fmt.Sprintf(" You keep your %s.", wording.Count(n, "ticket"))
	}
	left += cc.unsentDraftsText()
	if len(offered) == 0 {
		return cc.refusef(notHandedOver, "you have no chats to offer.%s", left)
	}

	return cc.answerf("Offered to %s: %s. Each stays yours until they accept.%s",
		wording.OneLine(m.staff.PublicName), wording.List(offered), left)
}

// maxAdmins limits the number of admins that howToJoin names.
const maxAdmins = 3

// NoDepartmentWarning returns a warning, with instructions, if the account may claim chats but belongs to
// no department. Otherwise it returns "".
func NoDepartmentWarning(r desk.Reader, me string) (string, error) {
	p, err := r.StaffMember(me)
	if err != nil || len(p.Departments) > 0 || p.Role < desk.RoleTrainee {
		return "", err
	}
	return "You aren't in a department, so no chats ring for you. " + howToJoin(r, p), nil
}

// howToJoin explains how p can join a department: admins add themselves, other staff ask an admin.
func howToJoin(r desk.Reader, p *desk.Staff) string {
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
