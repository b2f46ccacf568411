// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// libraryCommands returns the extra commands of a desk that several libraries share.
func libraryCommands() []command {
	return []command{
		cardCommand,
		{
			name:      "wrong",
			topic:     topicColleagues,
			args:      "WHAT IS RIGHT",
			label:     "Tell a partner what was wrong",
			help:      "tells the partner who answered your patron what is right",
			longHelp:  "They get it as a message from you, and it is kept as a note in the chat.",
			minRole:   desk.RoleOperator,
			scope:     scopeChat,
			needsArgs: true,
			appliesTo: func(chat *desk.Chat, me string) bool {
				return chat.Partner != "" && chat.Owner != me && chat.Owner != ""
			},
			fields: staticFields(textField("What is right", true)),
			run:    correctPartner,
		},
		{
			name:      "move",
			topic:     topicTickets,
			args:      "DEPARTMENT [yes]",
			label:     "Move a ticket to another library",
			help:      "hands a ticket over to a partner, if its patron asked the wrong library",
			minRole:   desk.RoleLead,
			scope:     scopeChat,
			needsArgs: true,
			fields:    staticFields(textField("The partner's department", true)),
			ticket:    ticketCommand{run: moveTicket},
		},
	}
}

// correctPartner sends a correction to the partner library's staff member who answered a chat. It
// writes the note first, so that a retry sends nothing twice.
func correctPartner(cc *commandContext, inv invocation) Answer {
	right := wording.OneLine(inv.args)
	chat, d := cc.chat(inv.chat)
	switch {
	case chat == nil:
		notFound := &desk.Error{Code: desk.NotFound, Field: "chat", Chat: inv.chat}
		return cc.explainRefusal(notFound, attempt{failure: "Nobody was told"})
	case !inv.cmd.appliesToChat(chat, cc.me()):
		return cc.answerf("Nobody was told: it wasn't another library's colleague who answered chat %d.", inv.chat)
	case right == "":
		return cc.answerf("What is right?").withSteps(cc.formStep("Tell them", "wrong", inv.chat, "WHAT IS RIGHT"))
	}

	name := cc.publicName(chat.Owner)
	text := fmt.Sprintf("Thank you for answering chat %d for %s. One thing was not right: %s",
		chat.Number, departmentName(d, chat.Department), right)
	if tooLong := tooLongReason(text); tooLong != "" {
		return cc.answerf("Nobody was told: %s.", tooLong)
	}

	answer := cc.do(inv, cc.noteCommand(inv, "Told "+name+" what is right: "+right, ""), "Nobody was told")
	message := &desk.SendMessage{To: chat.Owner, Body: text}
	if _, refused := cc.propose(message, cc.deriveKey("wrong", chat.Owner)); refused != nil {
		return cc.explainRefusal(refused, attempt{failure: "It is noted, but " + name + " wasn't told"})
	}

	answer.Text = name + " has your message, and it is noted in the chat. Did your card mislead them? Its leads can correct it on the card's page."
	return answer.withSteps(cc.step("See the card", "card", inv.chat))
}

// moveTicket permanently moves a ticket to another library, after the sender confirms.
func moveTicket(cc *commandContext, inv invocation) Answer {
	m := matchDepartment(inv.args, cc.snapshot().deptViews)
	switch {
	case inv.args == "":
		return cc.answerf("To which department?").withSteps(cc.formStep("Name it", "move", inv.ticket, "DEPARTMENT"))
	case m.dept == nil:
		return cc.answerf("Not moved: %s.", departmentMatchProblem(m))
	}

	library := get(cc, func(r desk.Reader) string { return r.LibraryName(m.dept.ID) })
	if normalizeWord(m.rest) != "yes" {
		return cc.answerf("Ticket %d would belong to %s. The staff of %s would read the patron's name and address, every message, note and file, "+
			"and the chat that it came from. Your library would no longer see it. If you only want their help, assign it.", inv.ticket, library, m.dept.Name).
			withSteps(cc.step("Move it", "move", inv.ticket).withArgs("#" + m.dept.ID + " yes"))
	}

	x := &desk.AssignTicket{Ticket: inv.ticket, Department: m.dept.ID, Move: true}
	return cc.do(inv, x, "Not moved").withText("Ticket %d belongs to %s from now on.", inv.ticket, library)
}

// readTenantScopes loads the tenant scopes of the sender's chats and of the current ticket.
func (s *snapshot) readTenantScopes(r desk.Reader) {
	s.tenantScopes = map[string]desk.Border{}
	if !r.HasLibraries() {
		return
	}
	if s.ticket != nil {
		s.tenantScopes[s.ticket.Department] = r.Border(s.ticket.Department)
	}

	for _, chat := range s.filterChats(isOwner) {
		s.tenantScopes[chat.Department] = r.Border(chat.Department)
	}
}
