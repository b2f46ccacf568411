// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// DescribeUrgentChat describes an urgent chat: who called for help, why, and whether the call was
// answered.
func DescribeUrgentChat(r desk.Reader, u *desk.UrgentChat) string {
	name := PublicNames(r)
	called := name(u.By) + " called for help" + UrgentReasonSuffix(u)
	c, err := r.HelpCall(u.Chat)
	switch {
	case err != nil:
	case c.Open:
		return fmt.Sprintf("Nobody has answered yet. %s. %s", called, wording.Capitalize(callDeliveryText(c, name)))
	case len(c.Answered) > 0:
		return fmt.Sprintf("%s has answered. %s", name(c.Answered[len(c.Answered)-1]), called)
	}

	return called
}

// callDeliveryText returns a clause that lists whom a call for help has reached. Emails and alerts
// are listed separately, because a server accepting them doesn't mean that they were read.
func callDeliveryText(c desk.HelpCall, name func(account string) string) string {
	var who, sent []string
	channels := map[string][]string{}
	for _, x := range c.Reached {
		switch x.By {
		case "xmpp", "web":
			if channels[x.Staff] == nil {
				who = append(who, x.Staff)
			}
			channels[x.Staff] = append(channels[x.Staff],
				map[string]string{"xmpp": "XMPP client", "web": "staff page"}[x.By])
		case "mail":
			to := "the alert address"
			if x.Staff != "" {
				to = name(x.Staff)
			}
			sent = append(sent, "an email to "+to)
		default:
			sent = append(sent, "a message to "+cmp.Or(alertTargetNames[x.By], x.By))
		}
	}

	for i, a := range who {
		who[i] = fmt.Sprintf("%s (%s)", name(a), wording.List(channels[a]))
	}

	text := "the call hasn't reached anyone yet"
	if len(who) > 0 {
		text = "the call has reached " + wording.List(who)
	}
	if len(sent) > 0 {
		text += ". Sent, but possibly unread: " + wording.List(sent)
	}
	return text
}

// alertTargetNames maps the kinds of alert targets to their display names.
var alertTargetNames = map[string]string{
	"matrix":     "the Matrix room",
	"teams":      "Teams",
	"slack":      "Slack",
	"googlechat": "Google Chat",
	"webhook":    "the webhook",
}

// urgencyText renders UrgencyChanged: the call itself for its recipients, and progress reports for
// the caller.
func urgencyText(v eventView) string {
	switch v.e.Value {
	case desk.ValueMarked, desk.HelpRepeated, desk.HelpCalled:
		switch {
		case v.byMe():
			return callUnansweredText(v)
		case v.inAudience() && (v.e.Value != desk.ValueMarked || v.isContact()):
			return HelpCallText(v.r, desk.HelpCall{
				Chat: v.e.Chat,
				By:   v.e.Staff,
				All:  v.e.Value != desk.ValueMarked,
			}) + v.hint(callHint)
		}
	case desk.HelpReported:
		c, err := v.r.HelpCall(v.e.Chat)
		if !v.byMe() || err != nil || !c.Open {
			return ""
		}
		return v.expand("Chat $chat: ") + callDeliveryText(c, PublicNames(v.r)) + "."
	case desk.HelpAnswered:
		switch {
		case v.toMe():
			return v.expand("$staff has answered your call for help in chat $chat, and can read it.")
		case v.inAudience() && !v.byMe():
			return v.expand("$staff has answered the call for help in chat $chat.")
		}
	case desk.ValueSettled:
		if v.inAudience() && !v.byMe() {
			return v.expand("$staff has resolved chat $chat: it is no longer urgent.")
		}
	}
	return ""
}

// callUnansweredText tells the caller that the call is still unanswered. It skips the first round,
// which the answer to !urgent has already described.
func callUnansweredText(v eventView) string {
	waited := time.Duration(v.e.Ref) * time.Second
	switch {
	case v.e.Value != desk.HelpCalled || waited == 0:
		return ""
	case v.e.N == 0:
		return v.expand("Nobody has answered your call for help in chat $chat, and nobody else is online. Please phone someone. The desk will keep calling.")
	case waited > time.Minute:
		return v.expand("Nobody has answered your call for help in chat $chat for ") + wording.ShortDuration(waited) +
			". The desk will keep calling."
	}

	return v.expand("Nobody has answered your call for help in chat $chat yet. The desk is calling everyone who is online.")
}

const callHint = "\nReply $chat to answer"

// HelpCallWithCommand is like HelpCallText, but adds the command that answers the call, for XMPP clients.
func HelpCallWithCommand(r desk.Reader, c desk.HelpCall) string {
	return HelpCallText(r, c) + strings.ReplaceAll(callHint, "$chat", fmt.Sprint(c.Chat))
}

// HelpCallText returns the text of a call for help. Recipients who may not read the chat see only its
// number and the caller's name.
func HelpCallText(r desk.Reader, c desk.HelpCall) string {
	text := fmt.Sprintf("URGENT in chat %d: %s needs your help.", c.Chat, PublicNames(r)(c.By))
	chat, errChat := r.Chat(c.Chat)
	u, errUrgent := r.Urgent(c.Chat)
	if errChat == nil && errUrgent == nil {
		d, _ := r.Department(chat.Department)
		text += fmt.Sprintf(" %s, %s%s.",
			wording.InlineName(patronName(chat)), wording.Inline(DepartmentName(d, chat.Department), 40), UrgentReasonSuffix(u))
	}
	if c.All {
		text += " Nobody has answered yet."
	}

	return text
}

// UrgentReasonSuffix returns ": " and the quoted reason why a chat is urgent, or "" if none was
// given.
func UrgentReasonSuffix(u *desk.UrgentChat) string {
	if u.Why == "" {
		return ""
	}
	return ": " + wording.Quoted(u.Why, 200)
}
