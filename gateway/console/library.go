// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// libraryCommands are the commands that only desks have which several libraries share.
func libraryCommands() []command {
	return []command{
		cardCommand,
		{
			name: "wrong", topic: aboutColleagues, args: "WHAT IS RIGHT", label: "Tell a partner what was wrong", help: "tells the partner who answered your patron what is right",
			more: "They get it as a message from you, and it is kept as a note in the chat.",
			role: desk.RoleOperator, about: aboutChat, needsArgs: true, fits: func(chat *desk.Chat, me string) bool {
				return chat.Partner != "" && chat.Owner != me && chat.Owner != ""
			},
			fields: only(textField("What is right", true)), run: tellWrong,
		},
		{
			name: "move", topic: aboutMail, args: "DEPARTMENT [yes]", label: "Move a ticket to another library", help: "hands a ticket over to a partner, if its patron asked the wrong library",
			role: desk.RoleLead, about: aboutChat, needsArgs: true, fields: only(textField("The partner's department", true)),
			ticket: ticketCommand{run: moveTicket},
		},
	}
}

// tellWrong tells the partner who answered a chat what is right. The note comes first, so that a repeat sends nothing twice.
func tellWrong(cc *commandContext, inv invocation) Answer {
	right := wording.OneLine(inv.rest)
	chat, d := cc.chat(inv.chat)
	switch {
	case chat == nil:
		return cc.refused(&desk.Error{Code: desk.NotFound, Field: "chat", Chat: inv.chat}, attempt{not: "Nobody was told"})
	case !inv.row.fitsChat(chat, cc.me()):
		return cc.tell("Nobody was told: it wasn't another library's colleague who answered chat %d.", inv.chat)
	case right == "":
		return cc.tell("What is right?").next(cc.ask("Tell them", "wrong", inv.chat, "WHAT IS RIGHT"))
	}
	name := cc.publicName(chat.Owner)
	text := fmt.Sprintf("Thank you for answering chat %d for %s. One thing was not right: %s", chat.Number, departmentName(d, chat.Department), right)
	if size := overlong(text); size != "" {
		return cc.tell("Nobody was told: %s.", size)
	}
	answer := cc.do(inv, cc.noteOn(inv, "Told "+name+" what is right: "+right, ""), "Nobody was told")
	if _, refused := cc.propose(&desk.SendMessage{To: chat.Owner, Body: text}, cc.keyFor("wrong", chat.Owner)); refused != nil {
		return cc.refused(refused, attempt{not: "It is noted, but " + name + " wasn't told"})
	}
	answer.Text = name + " has your message, and it is noted in the chat. Did your card mislead them? Its leads can correct it on the card's page."
	return answer.next(cc.step("See the card", "card", inv.chat))
}

// moveTicket gives a ticket to another library for good, once the sender has read what that means.
func moveTicket(cc *commandContext, inv invocation) Answer {
	m := matchDepartment(inv.rest, cc.snapshot().views)
	switch {
	case inv.rest == "":
		return cc.tell("To which department?").next(cc.ask("Name it", "move", inv.ticket, "DEPARTMENT"))
	case m.dept == nil:
		return cc.tell("Not moved: %s.", unclearDepartment(m))
	}
	library := get(cc, func(r desk.Reader) string { return r.LibraryName(m.dept.ID) })
	if plainWord(m.why) != "yes" {
		return cc.tell("Ticket %d would belong to %s. The staff of %s would read the patron's name and address, every message, note and file, "+
			"and the chat that it came from. Your library would no longer see it. If you only want their help, assign it.", inv.ticket, library, m.dept.Name).
			next(cc.step("Move it", "move", inv.ticket).with("#" + m.dept.ID + " yes"))
	}
	x := &desk.AssignTicket{Ticket: inv.ticket, Department: m.dept.ID, Move: true}
	return cc.do(inv, x, "Not moved").says("Ticket %d belongs to %s from now on.", inv.ticket, library)
}

// readBorders reads the borders around the chats and tickets that a command may be about.
func (s *snapshot) readBorders(r desk.Reader) {
	s.borders = map[string]desk.Border{}
	if !r.HasLibraries() {
		return
	}
	if s.ticket != nil {
		s.borders[s.ticket.Department] = r.Border(s.ticket.Department)
	}
	for _, chat := range s.chatsThat(isOwner) {
		s.borders[chat.Department] = r.Border(chat.Department)
	}
}
