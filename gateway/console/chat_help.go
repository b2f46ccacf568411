// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// answerCall answers the call for help in the target chat or, without a target, the only open call.
func answerCall(cc *commandContext, inv invocation) Response {
	if inv.number() == 0 {
		open := read(cc, func(r desk.Reader) ([]desk.HelpCall, error) { return r.HelpCalls(cc.now) })
		switch len(open) {
		case 0:
			return cc.refusef(notDone, "nobody is calling you for help.")
		case 1:
			inv.chat = open[0].Chat
		default:
			l := &numberedList{kind: menuList, pick: "Answer one"}
			for _, c := range open {
				l.entries = append(l.entries, listEntry{
					label: fmt.Sprintf("Chat %d, called by %s %s",
						c.Chat, cc.publicName(c.By), wording.Ago(cc.now, c.At)),
					command: inv.cmd.name,
					target:  c.Chat,
				})
			}

			return cc.withList(l, cc.answerf("Several calls are open:"))
		}
	}

	response := cc.do(inv, &desk.AnswerHelpCall{Chat: inv.chat}, "")
	cc.waitApplied(response.Reply)
	response.Text = fmt.Sprintf("You can read chat %d now. The patron is not notified.", inv.chat)
	switch chat, _ := cc.chat(inv.chat); {
	case chat == nil:
	case chat.State == desk.Claimed:
		return response.withSteps(cc.step("Join the chat", "join", inv.chat))
	case chat.State == desk.Waiting:
		response.Text += " It is currently unassigned."
		return response.withSteps(cc.step("Claim it", "claim", inv.chat))
	default:
		response.Text += " It has ended; you can read the transcript on the staff pages."
		response = cc.withPage(response, inv.chat, 0)
	}

	return response
}

// refersToHelpCall reports whether a bare chat number answers a call for help. If the sender can
// claim the chat, the number means "claim" instead.
func (cc *commandContext) refersToHelpCall(number uint64) bool {
	if chat, _ := cc.chat(number); chat != nil && chat.State != desk.Claimed {
		return false
	}
	c := find(cc, func(r desk.Reader) (desk.HelpCall, error) { return r.HelpCall(number) })
	open := read(cc, func(r desk.Reader) ([]desk.HelpCall, error) { return r.HelpCalls(cc.now) })
	alreadyAnswered := c.By != cc.me() && len(c.Answered) > 0
	return alreadyAnswered || slices.ContainsFunc(open, func(c desk.HelpCall) bool { return c.Chat == number })
}
