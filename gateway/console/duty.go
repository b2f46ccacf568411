// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/ops/practice"
	"refdesk/gateway/stafftext"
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

		before, onUntil := cc.duty()
		response := cc.do(inv, x, "Not changed")
		if !on && before == desk.DutyOn {
			cc.reversal = reversal{
				run:  func(cc *commandContext) Response { return cc.resumeDuty(onUntil) },
				step: cc.step("Go back online", "on", 0),
			}
		}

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

// resumeDuty sets the sender online again, with the time limit that they had. until is 0 if they had none.
func (cc *commandContext) resumeDuty(until desk.Time) Response {
	remaining := ""
	if until != 0 {
		remaining = fmt.Sprintf("%dm", max(until.Sub(cc.now).Round(time.Minute)/time.Minute, 1))
	}
	return cc.run(cc.invocationOf("on", 0, remaining))
}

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
		a.Text, err = stafftext.NoDepartmentWarning(r, cc.me())
		if a.Text != "" || err != nil {
			return err
		}

		a.Text = stafftext.DutyText(r, cc.me(), state, until, cc.now)
		a.Online = state == desk.DutyOn
		if back, ok := stafftext.DutySteps[state]; ok {
			a.Next = []NextStep{{Label: back.Label, Command: back.Command}}
		} else if state == desk.DutyGone && r.StandbyLapsed() {
			back := stafftext.DutySteps[desk.DutyOff]
			a.Next = []NextStep{{Label: back.Label, Command: back.Command}}
		}
		return nil
	})
	return a
}

// OfflineWarning names the open chats of an account that has gone offline, and its departments
// that are left without staff. It returns "" if there are neither. An unresponsive account is
// always told why it is offline.
func OfflineWarning(r desk.Reader, me string, now desk.Time) string {
	if r.Unresponsive(me) {
		return stafftext.DutyText(r, me, desk.DutyOff, 0, now)
	}
	return strings.TrimSpace(stafftext.OfflineWarningText(r, me, now))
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
			wording.Count(len(s.filterChats(chatstate.IsOwner)), "chat"), wording.Count(len(s.tickets), "ticket")))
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
