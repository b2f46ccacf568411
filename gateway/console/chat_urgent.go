// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// markUrgent calls for help in a chat, or lists the urgent ones.
func markUrgent(cc *commandContext, inv invocation) Response {
	if inv.chat == 0 {
		return listUrgent(cc)
	}
	response := cc.do(inv, &desk.MarkUrgent{Chat: inv.chat, Why: wording.OneLine(inv.args)}, "Not called")
	cc.waitApplied(response.Reply)
	c := find(cc, func(r desk.Reader) (desk.HelpCall, error) { return r.HelpCall(inv.chat) })
	response = response.withText("%s stay with the patron. If there is danger now, call the emergency services.",
		callStartedText(c, cc.snapshot().nameOrYou))
	return cc.withMentions(response, inv.args)
}

// callStartedText describes whom a new call for help is addressed to. It ends mid-sentence, for
// markUrgent to complete. Later events report whom the call reached.
func callStartedText(c desk.HelpCall, name func(account string) string) string {
	names := wording.List(mapSlice(c.Connected, name))
	switch {
	case len(c.Connected) == 0 && !c.Open:
		return "None of your contacts is signed in. Please phone one of them, and"
	case len(c.Connected) == 0:
		return fmt.Sprintf("Nobody is available to help in chat %d: none of your contacts or colleagues is signed in. Please phone someone, and", c.Chat)
	case c.All:
		return fmt.Sprintf("None of your contacts is signed in, so the desk is calling everyone online to chat %d: %s. You'll be notified when someone responds. Please",
			c.Chat, names)
	case !c.Open:
		return fmt.Sprintf("The desk is calling %s to chat %d. Please", names, c.Chat)
	}

	return fmt.Sprintf("The desk is calling %s to chat %d. You'll be notified when someone responds. Please", names, c.Chat)
}

// listUrgent lists the urgent chats for which the sender is a safeguarding contact.
func listUrgent(cc *commandContext) Response {
	var urgent []*desk.UrgentChat
	var lines []string
	var isContact bool
	s := cc.snapshot()

	cc.view(func(r desk.Reader) error {
		isContact = r.CanResolveUrgent()
		urgent = r.UrgentChats()
		for _, u := range urgent[:min(len(urgent), maxChats)] {
			if chat, err := r.Chat(u.Chat); err == nil {
				lines = append(lines, "\n"+s.chatLine(chat)+", called by "+s.nameOrYou(u.By)+stafftext.UrgentReasonSuffix(u))
			}
		}
		return nil
	})

	call := cc.exampleStep("Call for help in a chat", "urgent", "NUMBER REASON")
	if !isContact {
		return cc.refusef(notDone, "only your safeguarding contacts see the urgent chats.").withSteps(call)
	}
	if len(urgent) == 0 {
		return cc.answerf("There are no urgent chats.").withSteps(call)
	}
	return cc.answerf("%s:%s%s", wording.Count(len(urgent), "urgent chat"), strings.Join(lines, ""), andMore(len(urgent))).
		withSteps(cc.step("Resolve the first", "settle", urgent[0].Chat))
}
