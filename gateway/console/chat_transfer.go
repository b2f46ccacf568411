// SPDX-License-Identifier: Apache-2.0

package console

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func transferChat(cc *commandContext, inv invocation) Response {
	if inv.items == nil && inv.args == "" {
		return cc.listRecipients(inv)
	}

	s := cc.snapshot()
	m := cc.resolveRecipient(s, inv)
	x := &desk.TransferChat{Chat: inv.chat, Why: wording.OneLine(m.rest)}
	switch {
	case m.dept != nil:
		x.Department = m.dept.ID
		response := cc.do(inv, x, "Not transferred").
			withText("Chat %d was transferred to the %s queue.", inv.chat, s.departmentName(x.Department))
		return cc.withMentions(response, x.Why)
	case m.staff != nil && m.staff.Account == cc.me():
		return cc.refusef("Not transferred", "you can't transfer chat %d to yourself.", inv.chat)
	case m.staff != nil:
		x.To = m.staff.Account
		response := cc.do(inv, x, "Not transferred").
			withText("Chat %d is offered to %s, and stays yours until they accept.", inv.chat, s.publicName(x.To))
		return cc.withMentions(response, x.Why)
	case len(m.candidates) > 0:
		return cc.askForRecipient(s, "transfer", inv.chat, m)
	}

	list := cc.step("See who is available", "transfer", inv.chat)
	if n, isNumber := parseNumber(m.word); isNumber {
		return cc.refusef("Not transferred", "the last list has no number %d.", n).withSteps(list)
	}
	return cc.refusef("Not transferred", "no colleague or department is called %s.", echoInput(m.word)).withSteps(list)
}

// declineChat leaves an offered chat with its owner, or stops a waiting one from ringing for the sender.
func declineChat(cc *commandContext, inv invocation) Response {
	if chat, _ := cc.chat(inv.chat); chat != nil && chat.State == desk.Waiting {
		response := cc.do(inv, &desk.DeclineRing{Chat: inv.chat}, "Not declined")
		return response.withText("Chat %d won't ring for you again.", inv.chat).
			withSteps(cc.step("Claim it anyway", "claim", inv.chat))
	}
	return cc.do(inv, &desk.DeclineTransfer{Chat: inv.chat}, "Not declined").
		withText("You have declined chat %d. It stays with your colleague.", inv.chat)
}

func (cc *commandContext) listRecipients(inv invocation) Response {
	l := &numberedList{kind: recipientList, target: inv.chat}
	for _, o := range cc.snapshot().transferOptions(inv.chat) {
		l.entries = append(l.entries, listEntry{label: o.Label, command: "transfer", value: o.Value})
	}
	if len(l.entries) == 0 {
		return cc.answerf("Nobody else is online, and no other department is staffed right now.")
	}
	return cc.withList(l, cc.answerf("Chat %d can go to:", inv.chat)).
		withSteps(cc.formStep("Choose someone else", "transfer", inv.chat, "NAME"))
}

func transferFields(s *formView) []Field {
	chat := uint64(0)
	if len(s.formChats) == 1 {
		chat = s.formChats[0].Number
	}
	return []Field{
		{Var: varTo, Label: "To", Type: ListSingle, Options: s.transferOptions(chat), Required: true},
		{Var: varWhy, Label: "Note for your colleague", Type: TextSingle},
	}
}
