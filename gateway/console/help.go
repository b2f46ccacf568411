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

func (t topic) includes(cmd *command) bool { return cmd.topic == t }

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

// The commands that help shows first at the bot, in a chat and in a ticket.
var (
	botBasics    = []string{"queue", "mine", "missed", "tickets", "find", "on", "off"}
	chatBasics   = []string{"close", "transfer", "note", "c", "faq", "ticket", "undo"}
	ticketBasics = []string{"send", "undo", "note", "close", "assign", "snooze", "tag"}
)

func showHelp(cc *commandContext, inv invocation) Answer {
	first, more := cutWord(inv.args)
	word := strings.TrimLeft(normalizeWord(first), "!")
	listed := cc.snapshot().inHelp
	cmd := cc.grammar.byName[word]

	switch {
	case inv.args == "":
		return cc.answerf("%s", cc.grammar.overview(listed, cc.in.Place))
	case more != "":
		return cc.answerf("Please ask for one thing at a time: %s close.", cc.syntax("help", 0))
	case word == "all":
		return cc.answerf("%s", cc.explainAll())
	case slices.Contains(topics, topic(word)):
		return cc.answerf("%s", cc.explainTopic(topic(word)))
	case cmd != nil:
		return cc.answerf("%s", cc.snapshot().asOffered(cmd).detailedHelp(cc.atBot()))
	}

	return cc.answerf("%s", wording.Capital(cc.unknownCommandAdvice(word))).
		withSteps(cc.step("See the topics", "help", 0))
}

// overview returns the short introduction that !help shows without arguments.
func (g *grammar) overview(listed func(*command) bool, at Place) string {
	begin := "What you type here goes to the patron. Commands start with !, for example:"
	basics := chatBasics
	switch {
	case at.isBot() && !listed(g.lookup("claim")):
		return "Your role can't answer chats. An admin can change it on the Staff page."
	case at.isBot():
		begin = "To claim a chat, reply with its number, such as 42. Other commands:"
		basics = botBasics
	case at.Ticket != 0:
		begin = "What you type here is saved as a draft. Commands start with !, for example:"
		basics = ticketBasics
	}

	names := mapSlice(topics, func(t topic) string { return string(t) })
	lines := []string{begin}
	for _, name := range basics {
		if cmd := g.lookup(name); listed(cmd) {
			lines = append(lines, cmd.shortUsage(at)+" – "+cmd.helpAt(at))
		}
	}

	lines = append(lines, syntaxAt(at, "help", 0)+" TOPIC – lists the commands for "+wording.Either(names),
		"! – shows what you can do now")
	return strings.Join(lines, "\n")
}

// explainAll lists all commands, grouped by topic.
func (cc *commandContext) explainAll() string {
	var groups []string
	for _, t := range topics {
		if cc.grammar.list(cc.snapshot(), cc.in.Place, t.includes) != "" {
			groups = append(groups, cc.explainTopic(t))
		}
	}
	return strings.Join(groups, "\n\n")
}

// explainTopic lists the commands of a topic.
func (cc *commandContext) explainTopic(t topic) string {
	text := wording.Capital(string(t)) + ":" + cc.grammar.list(cc.snapshot(), cc.in.Place, t.includes)
	switch {
	case t == topicColleagues && cc.in.Rooms != nil:
		if rooms := cc.in.Rooms(); len(rooms) > 0 {
			text += "\nTo ask your colleagues, join a department's room:"
			for _, room := range rooms {
				text += "\n" + jidLink(room) + "?join"
			}
		}
	case t == topicReplies && !cc.atBot():
		text += "\nTo send a message that starts with !, start it with !!."
	case t == topicChats && cc.atBot():
		text += "\nReplace 42 with the chat's number."
	}

	return text
}

// list returns one help line for each command that s.inHelp and want select, and that is usable at a place.
func (g *grammar) list(s *snapshot, at Place, want func(*command) bool) string {
	var b strings.Builder
	for i := range g.table {
		if cmd := s.asOffered(&g.table[i]); s.inHelp(cmd) && cmd.usableAt(at) && want(cmd) {
			fmt.Fprintf(&b, "\n%s – %s", cmd.usage(at.isBot()), cmd.helpAt(at))
		}
	}
	return b.String()
}

// usableAt reports whether the command supports this kind of place: chat, ticket or bot.
func (cmd *command) usableAt(at Place) bool {
	if at.isBot() || cmd.scope == scopeDesk {
		return true
	}
	if at.Ticket != 0 {
		return cmd.ticket.run != nil
	}
	return cmd.run != nil
}

// helpAt returns the command's description, preferring the ticket variant in a ticket.
func (cmd *command) helpAt(at Place) string {
	if at.Ticket != 0 && cmd.ticket.help != "" {
		return cmd.ticket.help
	}
	return cmd.help
}

// shortUsage returns the command name and its first required argument, if any.
func (cmd *command) shortUsage(at Place) string {
	args, _ := cutWord(cmd.args)
	args, _, _ = strings.Cut(args, "|")
	if args == "" || strings.HasPrefix(args, "[") {
		return syntaxAt(at, cmd.name, 0)
	}
	return syntaxAt(at, cmd.name, 0) + " " + args
}

// usage returns the command's full synopsis.
func (cmd *command) usage(bot bool) string {
	parts := []string{"!" + cmd.name}
	if bot {
		switch cmd.scope {
		case scopeChat:
			parts = append(parts, "42")
		case scopeEither:
			parts = append(parts, "[42]")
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
		s += " " + cmd.longHelp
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
