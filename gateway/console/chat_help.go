// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// answerCall answers the call for help in a chat, or the only call that there is.
func answerCall(cc *commandContext, inv invocation) Answer {
	if inv.number() == 0 {
		open := read(cc, func(r desk.Reader) ([]desk.HelpCall, error) { return r.HelpCalls(cc.now) })
		switch len(open) {
		case 0:
			return cc.tell("Nobody is calling you for help.")
		case 1:
			inv.chat = open[0].Chat
		default:
			l := &numberedList{kind: menuList}
			for _, c := range open {
				l.entries = append(l.entries, entry{label: fmt.Sprintf("Chat %d, called by %s %s", c.Chat, cc.publicName(c.By), wording.Ago(cc.now, c.At)), run: inv.row.name, about: c.Chat})
			}
			return cc.offer(l, cc.tell("Which call are you answering?"))
		}
	}
	answer := cc.do(inv, &desk.AnswerUrgent{Chat: inv.chat}, "")
	cc.await(answer.Reply)
	answer.Text = fmt.Sprintf("Thank you. You can read chat %d now; its patron doesn't see that.", inv.chat)
	switch chat, _ := cc.chat(inv.chat); {
	case chat == nil:
	case chat.State == desk.Claimed:
		return answer.next(cc.step("Write to them too", "join", inv.chat))
	case chat.State == desk.Waiting:
		answer.Text += " Nobody has it at the moment."
		return answer.next(cc.step("Take it", "take", inv.chat))
	default:
		answer.Text += " It is over; you can read it on the staff pages."
	}
	return answer
}

// meansCall reports whether the number of a chat alone answers the call for help in it. For those who can take the chat it
// means that instead.
func (cc *commandContext) meansCall(number uint64) bool {
	if chat, _ := cc.chat(number); chat != nil && chat.State != desk.Claimed {
		return false
	}
	c := find(cc, func(r desk.Reader) (desk.HelpCall, error) { return r.HelpCall(number) })
	open := read(cc, func(r desk.Reader) ([]desk.HelpCall, error) { return r.HelpCalls(cc.now) })
	return c.By != cc.me() && len(c.Answered) > 0 || slices.ContainsFunc(open, func(c desk.HelpCall) bool { return c.Chat == number })
}

// UrgentWords says who called for help in an urgent chat, why, and whether the call was answered.
func UrgentWords(r desk.Reader, u *desk.UrgentChat) string {
	name := Names(r)
	called := name(u.By) + " called for help" + reason(u)
	c, err := r.HelpCall(u.Chat)
	switch {
	case err != nil:
	case c.Open:
		return fmt.Sprintf("Nobody has answered yet. %s. %s", called, wording.Capital(reached(c, name)))
	case len(c.Answered) > 0:
		return fmt.Sprintf("%s has answered. %s", name(c.Answered[len(c.Answered)-1]), called)
	}
	return called
}

// reached says whom a call for help has reached, as part of a sentence. Accepted doesn't mean read.
func reached(c desk.HelpCall, name func(account string) string) string {
	var who, sent []string
	how := map[string][]string{}
	for _, x := range c.Reached {
		switch x.By {
		case "xmpp", "web":
			if how[x.Staff] == nil {
				who = append(who, x.Staff)
			}
			how[x.Staff] = append(how[x.Staff], map[string]string{"xmpp": "chat program", "web": "staff page"}[x.By])
		case "mail":
			to := "the address for alarms"
			if x.Staff != "" {
				to = name(x.Staff)
			}
			sent = append(sent, "an e-mail to "+to)
		default:
			sent = append(sent, "a message to "+cmp.Or(placeNames[x.By], x.By))
		}
	}
	for i, a := range who {
		who[i] = fmt.Sprintf("%s (%s)", name(a), wording.List(how[a]))
	}
	text := "the call has reached nobody yet"
	if len(who) > 0 {
		text = "the call has reached " + wording.List(who)
	}
	if len(sent) > 0 {
		text += ". Sent, but perhaps not read: " + wording.List(sent)
	}
	return text
}

// placeNames are what people call the kinds of alarm targets.
var placeNames = map[string]string{"matrix": "the Matrix room", "teams": "Teams", "slack": "Slack", "webhook": "the webhook"}

// urgencyText tells those who are called to help, and whoever called about the progress of the call.
func urgencyText(v eventView) string {
	switch v.e.Value {
	case "marked", desk.HelpRepeated, desk.HelpCalled:
		switch {
		case v.own():
			return callGoesOn(v)
		case v.named() && (v.e.Value != "marked" || v.isContact()):
			return Call(v.r, desk.HelpCall{Chat: v.e.Chat, By: v.e.Staff, All: v.e.Value != "marked"}) + v.hint(callHint)
		}
	case desk.HelpReported:
		c, err := v.r.HelpCall(v.e.Chat)
		if !v.own() || err != nil || !c.Open {
			return ""
		}
		return v.say("Chat $chat: ") + reached(c, Names(v.r)) + "."
	case desk.HelpAnswered:
		switch {
		case v.toMe():
			return v.say("$staff has answered your call for help in chat $chat, and can read it.")
		case v.named() && !v.own():
			return v.say("$staff has answered the call for help in chat $chat.")
		}
	case "settled":
		if v.named() && !v.own() {
			return v.say("$staff has settled chat $chat: it is no longer urgent.")
		}
	}
	return ""
}

// callGoesOn tells whoever called that nobody has answered yet. How the call began was said at once.
func callGoesOn(v eventView) string {
	waited := time.Duration(v.e.Ref) * time.Second
	switch {
	case v.e.Value != desk.HelpCalled || waited == 0:
		return ""
	case v.e.N == 0:
		return v.say("Nobody has answered your call for help in chat $chat, and nobody else is there. Please phone somebody. The desk keeps calling.")
	case waited > time.Minute:
		return v.say("Nobody has answered your call for help in chat $chat for ") + wording.Duration(waited) + ". The desk keeps calling."
	}
	return v.say("Nobody has answered your call for help in chat $chat yet. The desk is calling everybody who is online.")
}

const callHint = " To answer, reply $chat."

// CallLine is Call for chat programs, with the command that answers it.
func CallLine(r desk.Reader, c desk.HelpCall) string {
	return Call(r, c) + strings.ReplaceAll(callHint, "$chat", fmt.Sprint(c.Chat))
}

// Call returns the message that calls a member of staff to a chat. Only who may read it learns more than its number and who
// called.
func Call(r desk.Reader, c desk.HelpCall) string {
	text := fmt.Sprintf("URGENT in chat %d: %s needs your help.", c.Chat, Names(r)(c.By))
	chat, errChat := r.Chat(c.Chat)
	u, errUrgent := r.Urgent(c.Chat)
	if errChat == nil && errUrgent == nil {
		d, _ := r.Department(chat.Department)
		text += fmt.Sprintf(" %s – %s%s.", inline(caller(chat), 40), inline(departmentName(d, chat.Department), 40), reason(u))
	}
	if c.All {
		text += " Nobody has answered yet."
	}
	return text
}
