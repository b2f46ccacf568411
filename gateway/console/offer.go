// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// This file decides which commands the menus, forms, help and suggested steps offer. The desk has the
// last word on a command that is typed regardless.

func anyChat(*desk.Chat, string) bool { return true }

// permission is a set of things that the desk lets the sender do in one chat.
type permission uint8

const (
	mayAnnotate permission = 1 << iota
	mayClaim
	mayOpenTicket
	mayInvolveOthers // as in a transfer, which a practice chat refuses
)

func permissionsIn(r desk.Reader, chat *desk.Chat) (granted permission) {
	if chat.Erased() {
		return 0
	}

	if r.CanInChat(chat, desk.AnnotateChat) {
		granted |= mayAnnotate
	}
	if r.CanInChat(chat, desk.ClaimWaiting) {
		granted |= mayClaim
	}
	if r.CanOpenTicket(chat) {
		granted |= mayOpenTicket
	}
	if !chat.Practice() {
		granted |= mayInvolveOthers
	}
	return granted
}

// chatsFor lists the chats in which the sender can use cmd now.
func (s *snapshot) chatsFor(cmd *command) []*desk.Chat {
	return s.filterChats(func(chat *desk.Chat, _ string) bool { return s.worksIn(cmd, chat) })
}

func (s *snapshot) worksIn(cmd *command, chat *desk.Chat) bool {
	return s.role >= cmd.minRole && cmd.appliesToChat(chat, s.me) && s.permissions[chat.Number]&cmd.needs == cmd.needs
}

// worksIn is snapshot.worksIn for the named command and any chat, including a closed one.
func (cc *commandContext) worksIn(name string, chat *desk.Chat) bool {
	s := &snapshot{me: cc.me(), place: Conversation{Chat: chat.Number}, now: cc.now}
	cc.view(s.readPlace)
	return s.worksIn(cc.grammar.byName[name], chat)
}

// canInOwnDepartment reports whether the sender's role allows an action on a colleague's work.
func (s *snapshot) canInOwnDepartment(action desk.Action) bool {
	own := []string{"own"}
	who := desk.AccessSubject{Actor: desk.StaffActor(s.me, ""), Role: s.role, Departments: own}
	return desk.Can(who, action, desk.AccessObject{Departments: own})
}

// hiddenInHelp is like cmd.hidden, but false for !history and !ok, which are only kept out of menus and forms.
func (cmd *command) hiddenInHelp() bool {
	return cmd.hidden && cmd.name != stafftext.HistoryCommand && cmd.name != okCommand
}

// inHelp reports whether help lists cmd. Unlike a menu, it includes commands that will apply later.
func (s *snapshot) inHelp(cmd *command) bool {
	switch {
	case cmd.hiddenInHelp() || s.role < cmd.minRole:
		return false
	case cmd.othersChats: // a trainee has access to one only after a transfer offer or a call for help
		return s.canInOwnDepartment(desk.AnnotateChat) || s.allows(cmd)
	}
	return true
}

// asOffered returns cmd as help describes it to the sender.
func (s *snapshot) asOffered(cmd *command) *command {
	if cmd.name != "ticket" || s.canInOwnDepartment(desk.OpenTickets) {
		return cmd
	}

	limited := *cmd
	limited.args = "[EMAIL] [SUBJECT]"
	limited.longHelp = "For example, !ticket renewing from abroad. The patron is asked for an email address if they " +
		"haven't given one. Your colleagues in the chat's department answer the ticket."
	return &limited
}

// permittedSteps removes the suggested steps that the sender's role does not allow.
func (cc *commandContext) permittedSteps(steps []NextStep) []NextStep {
	if len(steps) == 0 {
		return steps
	}

	sender := find(cc, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(cc.me()) })
	return slices.DeleteFunc(steps, func(step NextStep) bool {
		word, _ := wording.CutWord(step.Command)
		cmd := cc.grammar.lookup(strings.TrimPrefix(word, "!"))
		return sender != nil && cmd != nil && sender.Role < cmd.minRole
	})
}

// needsTarget reports whether the sender has to choose a chat or ticket for cmd at the bot.
func (s *snapshot) needsTarget(cmd *command) bool {
	return cmd.scope == scopeChat || (cmd.name == "ticket" && !s.canInOwnDepartment(desk.OpenTickets))
}

// ticketsFor lists the sender's tickets that a command applies to.
func (s *snapshot) ticketsFor(cmd *command) (out []*desk.Ticket) {
	for _, ticket := range s.tickets {
		if cmd.appliesToTicket(ticket, s.me) {
			out = append(out, ticket)
		}
	}
	return out
}

// offers reports whether menus list cmd. They omit commands for custom fields that don't exist.
func (s *snapshot) offers(cmd *command) bool { return s.allows(cmd) && s.hasFieldsFor(cmd) }

// allows reports whether cmd is available to the sender in the current chat or ticket, or at the
// bot.
func (s *snapshot) allows(cmd *command) bool {
	switch {
	case cmd.hidden || s.role < cmd.minRole:
		return false
	case s.place.isBot():
		works := func(chat *desk.Chat) bool { return cmd.appliesTo != nil && s.worksIn(cmd, chat) }
		return !s.needsTarget(cmd) || slices.ContainsFunc(s.chats, works) || len(s.ticketsFor(cmd)) > 0
	case cmd.scope == scopeDesk:
		return false
	case s.place.Ticket != 0:
		return s.ticket != nil && cmd.appliesToTicket(s.ticket, s.me)
	case cmd.sendsHeld && s.held == nil:
		return false
	}
	return s.chat != nil && s.worksIn(cmd, s.chat)
}

// hasFieldsFor reports whether a possible target's department has the custom fields that cmd needs.
func (s *snapshot) hasFieldsFor(cmd *command) bool {
	onTicket := func(d *desk.Department) bool { return cmd.ticket.offeredIn == nil || cmd.ticket.offeredIn(d) }
	switch {
	case cmd.offeredIn == nil:
		return true
	case s.place.Ticket != 0:
		return onTicket(s.dept)
	case s.place.Chat != 0:
		return cmd.offeredIn(s.dept)
	}

	for _, chat := range s.chatsFor(cmd) {
		if cmd.offeredIn(s.depts[chat.Department]) {
			return true
		}
	}
	for _, ticket := range s.ticketsFor(cmd) {
		if onTicket(s.depts[ticket.Department]) {
			return true
		}
	}
	return false
}
