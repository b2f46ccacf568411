// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// markUrgent calls for help in a chat, or lists the urgent ones.
func markUrgent(cc *commandContext, inv invocation) Answer {
	if inv.chat == 0 {
		return listUrgent(cc)
	}
	answer := cc.do(inv, &desk.MarkUrgent{Chat: inv.chat, Why: wording.OneLine(inv.rest)}, "Nobody was called")
	cc.await(answer.Reply)
	c := find(cc, func(r desk.Reader) (desk.HelpCall, error) { return r.HelpCall(inv.chat) })
	return answer.says("%s stay with the patron. If there is danger now, call the emergency services.", calling(c, cc.snapshot().name))
}

// calling says whom a call for help that has just begun goes to, and how to ask for something. Whom it has reached is told
// later.
func calling(c desk.HelpCall, name func(account string) string) string {
	there := wording.List(mapped(c.Connected, name))
	switch {
	case len(c.Connected) == 0 && !c.Open: // an older node may lead
		return "None of your contacts is signed in. Please phone one of them, and"
	case len(c.Connected) == 0:
		return fmt.Sprintf("Nobody is there to help in chat %d: none of your contacts is signed in, and nobody else is either. Please phone somebody, and", c.Chat)
	case c.All:
		return fmt.Sprintf("None of your contacts is signed in, so the desk is calling everybody who is online to chat %d: %s. You'll hear who answers. Please", c.Chat, there)
	case !c.Open:
		return fmt.Sprintf("The desk is calling %s to chat %d. Please", there, c.Chat)
	}
	return fmt.Sprintf("The desk is calling %s to chat %d. You'll hear who answers. Please", there, c.Chat)
}

// listUrgent lists the chats that the sender is told of.
func listUrgent(cc *commandContext) Answer {
	var marks []*desk.UrgentChat
	var lines []string
	var told bool
	s := cc.snapshot()
	cc.view(func(r desk.Reader) error {
		told = r.CanSettle()
		marks = r.UrgentChats()
		for _, u := range marks[:min(len(marks), maxChats)] {
			if chat, err := r.Chat(u.Chat); err == nil {
				lines = append(lines, "\n"+s.chatLine(chat)+", called by "+s.name(u.By)+reason(u))
			}
		}
		return nil
	})
	if !told {
		return cc.tell("Only your safeguarding contacts see the urgent chats. To call them to chat 42: urgent 42 WHY.")
	}
	if len(marks) == 0 {
		return cc.tell("No chat is urgent. To call for help in chat 42: urgent 42 WHY.")
	}
	return cc.tell("%s:%s%s", wording.Count(len(marks), "urgent chat"), strings.Join(lines, ""), andMore(len(marks))).next(cc.step("Settle the first", "settle", marks[0].Chat))
}

// reason returns why a chat is urgent, after a colon.
func reason(u *desk.UrgentChat) string {
	if u.Why == "" {
		return ""
	}
	return ": " + quoted(u.Why, 200)
}
