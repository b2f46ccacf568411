// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// libraryCommands returns the extra commands of a desk that several libraries share.
func libraryCommands() []command {
	return []command{
		profileCommand,
		{
			name:      "wrong",
			topic:     topicColleagues,
			args:      "CORRECTION",
			label:     "Send a correction",
			help:      "sends a correction to the partner who answered your patron",
			longHelp:  "They get a direct message from you, and it is saved as a note in the chat.",
			minRole:   desk.RoleOperator,
			needs:     mayAnnotate,
			scope:     scopeChat,
			needsArgs: true,
			appliesTo: func(chat *desk.Chat, me string) bool {
				return chat.Partner != "" && chat.Owner != me && chat.Owner != ""
			},
			fields: staticFields(textField("Correction", true)),
			run:    correctPartner,
		},
		{
			name:      "move",
			topic:     topicTickets,
			args:      "DEPARTMENT [yes]",
			label:     "Move a ticket to another library",
			help:      "moves a ticket to a partner if the patron asked the wrong library",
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
func correctPartner(cc *commandContext, inv invocation) Response {
	right := wording.OneLine(inv.args)
	chat, d := cc.chat(inv.chat)
	switch {
	case chat == nil:
		notFound := &desk.Error{Code: desk.NotFound, Field: desk.FieldChat, Chat: inv.chat}
		return cc.explainRefusal(notFound, attempt{failure: notSent})
	case !inv.cmd.appliesToChat(chat, cc.me()):
		return cc.refusef(notSent, "chat %d wasn't answered by another library.", inv.chat)
	case right == "":
		return cc.refusef(notSent, "the correction is missing.").withSteps(cc.formStep("Send it to the library", "wrong", inv.chat, "CORRECTION"))
	}

	name := cc.publicName(chat.Owner)
	text := fmt.Sprintf("Thank you for answering chat %d for %s. One correction: %s",
		chat.Number, stafftext.DepartmentName(d, chat.Department), right)
	if tooLong := tooLongReason(text); tooLong != "" {
		return cc.refusef(notSent, "%s.", tooLong)
	}

	response, warning := cc.saveNote(inv, "Sent "+name+" a correction: "+right, "", notSent)
	message := &desk.SendDirectMessage{To: chat.Owner, Body: text}
	if _, refused := cc.propose(message, cc.deriveKey("wrong", chat.Owner)); refused != nil {
		return response.withText("The note was saved, but %s wasn't notified: %s.", name, wording.Refusal(refused, nil))
	}

	response.Text = name + " has been sent your correction, and it is saved as a note. If your library profile was misleading, a lead can update it."
	return response.withWarning(warning).withSteps(cc.step("See the library profile", "profile", inv.chat))
}

// moveTicket permanently moves a ticket to another library, after the sender confirms.
func moveTicket(cc *commandContext, inv invocation) Response {
	m := matchDepartment(inv.args, cc.snapshot().deptViews)
	switch {
	case inv.args == "":
		return cc.refusef("Not moved", "the department is missing.").withSteps(cc.formStep("Choose one", "move", inv.ticket, "DEPARTMENT"))
	case m.dept == nil:
		return cc.refusef("Not moved", "%s.", departmentMatchProblem(m))
	}

	library := get(cc, func(r desk.Reader) string { return r.LibraryName(m.dept.ID) })
	if wording.NormalizeWord(m.rest) != "yes" {
		return cc.answerf("Ticket %d would belong to %s. The staff of %s would see the patron's name and email address, every message, note and file, "+
			"and the chat that it came from. Your library would no longer see it. If you only want their help, assign it.", inv.ticket, library, m.dept.Name).
			withSteps(cc.step("Move it", "move", inv.ticket).withArgs("#" + m.dept.ID + " yes"))
	}

	x := ticketops.Assignment{Department: m.dept.ID, Move: true}
	return cc.editTicket(inv, ticketops.Assign(x), "Not moved").withText("Ticket %d now belongs to %s.", inv.ticket, library)
}

// readTenantScopes loads the tenant scopes of the sender's chats and of the current ticket.
func (s *snapshot) readTenantScopes(r desk.Reader) {
	s.tenantScopes = map[string]desk.TenantScope{}
	if !r.HasLibraries() {
		return
	}
	if s.ticket != nil {
		s.tenantScopes[s.ticket.Department] = r.TenantScope(s.ticket.Department)
	}

	for _, chat := range s.filterChats(chatstate.IsOwner) {
		s.tenantScopes[chat.Department] = r.TenantScope(chat.Department)
	}
}
