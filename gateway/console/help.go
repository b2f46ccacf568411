// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// topic groups the commands for help.
type topic string

// topics lists the help topics in display order.
var topics = []topic{topicChats, topicReplies, topicPatrons, topicColleagues, topicTickets, topicShifts}

const (
	topicChats      topic = "chats"
	topicReplies    topic = "replies"
	topicPatrons    topic = "patrons"
	topicColleagues topic = "colleagues"
	topicTickets    topic = "tickets"
	topicShifts     topic = "shifts"
)

// pendingHelp explains the one ticket status that is typed by another name.
const pendingHelp = `In a ticket, !set status=pending sets the status "Waiting for patron".`

func showHelp(cc *commandContext, inv invocation) Response {
	first, more := wording.CutWord(inv.args)
	word := strings.TrimLeft(wording.NormalizeWord(first), "!")
	cmd := cc.grammar.byName[word]

	switch {
	case inv.args == "", more != "" && cmd == nil: // "help me please"
		return cc.overview()
	case word == string(desk.TicketPending):
		return cc.answerf(pendingHelp)
	case word == "all":
		return cc.answerf("%s", cc.explainAll())
	case slices.Contains(topics, topic(word)):
		return cc.answerf("%s", cc.explainTopic(topic(word)))
	case cmd != nil:
		return cc.answerf("%s", cc.snapshot().asOffered(cmd).detailedHelp(cc.atBot()))
	}

	why, next := cc.explainUnknown(word)
	return cc.refusef(notDone, "%s", why).withSteps(next...)
}

// numberHelp explains, at the bot, how a command finds its target.
const numberHelp = "For a chat or ticket, put its number after the command, as in !close 42."

// explainAll lists all commands, grouped by topic. It omits optional arguments in order to fit one message.
func (cc *commandContext) explainAll() string {
	at := cc.in.Conversation
	s := cc.snapshot()
	var groups []string
	for _, t := range topics {
		if lines := cc.grammar.list(s, at, t, (*command).shortUsage); lines != "" {
			groups = append(groups, wording.Capitalize(string(t))+":"+lines)
		}
	}

	text := strings.Join(groups, "\n\n") + "\n"
	if at.isBot() {
		text += "\n" + numberHelp
	}
	return text + "\nMore: !help COMMAND, or a topic such as !help replies"
}

// explainTopic lists the commands of a topic.
func (cc *commandContext) explainTopic(t topic) string {
	usage := func(cmd *command) string { return cmd.usage(cc.atBot()) }
	text := wording.Capitalize(string(t)) + ":" + cc.grammar.list(cc.snapshot(), cc.in.Conversation, t, usage)
	switch {
	case t == topicColleagues && cc.in.Rooms != nil:
		if rooms := cc.in.Rooms(); len(rooms) > 0 {
			text += "\nTo ask your colleagues, join a department's room:"
			for _, room := range rooms {
				text += "\n" + wording.JIDLink(room) + "?join"
			}
		}
	case t == topicReplies && !cc.atBot():
		text += "\nTo start a message with an exclamation mark, type two."
	case t == topicTickets && cc.canOpenTicket(nil):
		text += "\n" + pendingHelp
	}

	return text
}

// list returns one help line for each command of a topic that s.inHelp selects, and that is usable at a place.
func (g *grammar) list(s *snapshot, at Conversation, t topic, usage func(*command) string) string {
	var b strings.Builder
	for i := range g.table {
		if cmd := s.asOffered(&g.table[i]); s.inHelp(cmd) && cmd.usableAt(at) && cmd.topic == t {
			fmt.Fprintf(&b, "\n%s – %s", usage(cmd), cmd.helpAt(at))
		}
	}
	return b.String()
}

// usableAt reports whether the command supports this kind of place: chat, ticket or bot.
func (cmd *command) usableAt(at Conversation) bool {
	if at.isBot() || cmd.scope == scopeDesk {
		return true
	}
	if at.Ticket != 0 {
		return cmd.ticket.run != nil
	}
	return cmd.run != nil
}

// helpAt returns the command's description, preferring the ticket variant in a ticket.
func (cmd *command) helpAt(at Conversation) string {
	if at.Ticket != 0 && cmd.ticket.help != "" {
		return cmd.ticket.help
	}
	return cmd.help
}

// shortUsage returns the command name and its first required argument, if any.
func (cmd *command) shortUsage() string {
	args, _ := wording.CutWord(cmd.args)
	args, _, _ = strings.Cut(args, "|")
	if args == "" || strings.HasPrefix(args, "[") {
		return "!" + cmd.name
	}
	return "!" + cmd.name + " " + args
}

// usage returns the command's full synopsis.
func (cmd *command) usage(bot bool) string {
	parts := []string{"!" + cmd.name}
	if bot {
		switch cmd.scope {
		case scopeChat:
			parts = append(parts, "NUMBER")
		case scopeEither:
			parts = append(parts, "[NUMBER]")
		}
	}

	if cmd.args != "" {
		parts = append(parts, cmd.args)
	}
	return strings.Join(parts, " ")
}

// detailedHelp returns the detailed help for one command.
func (cmd *command) detailedHelp(bot bool) string {
	s := fmt.Sprintf("%s – %s.", cmd.usage(bot), cmd.help)
	if cmd.longHelp != "" {
		s += "\n" + cmd.longHelp
		if !strings.HasSuffix(s, ".") {
			s += "."
		}
	}

	if len(cmd.aliases) > 0 {
		s += fmt.Sprintf(" Alias: !%s.", strings.Join(cmd.aliases, ", !"))
	}
	if cmd.othersChats {
		s += " Trainees can use it only in a chat that is offered to them, or whose call for help they have answered."
	}
	if cmd.minRole > desk.RoleTrainee {
		s += fmt.Sprintf(" For %ss and above.", cmd.minRole)
	}
	return s
}
