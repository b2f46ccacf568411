// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func transferChat(cc *commandContext, inv invocation) Answer {
	if inv.items == nil && inv.rest == "" {
		return cc.listRecipients(inv)
	}
	s := cc.snapshot()
	m := cc.recipient(s, inv)
	x := &desk.TransferChat{Chat: inv.chat, Why: wording.OneLine(m.why)}
	switch {
	case m.dept != nil:
		x.Department = m.dept.ID
		return cc.do(inv, x, "Not transferred").says("Chat %d is in the queue of %s.", inv.chat, s.department(x.Department))
	case m.staff != nil && m.staff.Account == cc.me():
		return cc.tell("That's you. Chat %d stays as it is.", inv.chat)
	case m.staff != nil:
		x.To = m.staff.Account
		return cc.do(inv, x, "Not transferred").says("Chat %d is offered to %s, and stays yours until they accept.", inv.chat, s.public(x.To))
	case len(m.many) > 0:
		return cc.askWho(s, "transfer", inv.chat, m)
	}
	list := cc.step("See who is there", "transfer", inv.chat)
	if n, isNumber := number(m.word); isNumber {
		return cc.tell("Not transferred: the latest list here has no number %d.", n).next(list)
	}
	return cc.tell("Not transferred: no colleague or department is called %s.", typed(m.word)).next(list)
}

// declineChat leaves an offered chat with its owner, or stops a waiting one from ringing for the sender.
func declineChat(cc *commandContext, inv invocation) Answer {
	if chat, _ := cc.chat(inv.chat); chat != nil && chat.State == desk.Waiting {
		answer := cc.do(inv, &desk.DeclineRing{Chat: inv.chat}, "Nothing was done")
		return answer.says("Chat %d won't ring for you again.", inv.chat).next(cc.step("Take it after all", "take", inv.chat))
	}
	return cc.do(inv, &desk.DeclineTransfer{Chat: inv.chat}, "").says("You have declined chat %d. It stays with your colleague.", inv.chat)
}

func (cc *commandContext) listRecipients(inv invocation) Answer {
	l := &numberedList{kind: toList, chat: inv.chat}
	for _, o := range cc.snapshot().recipients(inv.chat) {
		l.entries = append(l.entries, entry{label: o.Label, run: "transfer", value: o.Value})
	}
	if len(l.entries) == 0 {
		return cc.tell("Nobody else is online, and no other department is staffed right now.")
	}
	return cc.offer(l, cc.tell("Who should get chat %d?", inv.chat)).next(cc.ask("Name somebody", "transfer", inv.chat, "NAME"))
}

func transferFields(s *formView) []Field {
	chat := uint64(0)
	if len(s.formChats) == 1 {
		chat = s.formChats[0].Number
	}
	return []Field{
		{Var: varTo, Label: "To", Type: ListSingle, Options: s.recipients(chat), Required: true},
		{Var: varWhy, Label: "Why (for the colleague)", Type: TextSingle},
	}
}
