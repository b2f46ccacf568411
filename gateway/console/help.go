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

// topics are all of them, in the order in which help names them.
var topics = []topic{aboutChats, aboutReplies, aboutPatrons, aboutColleagues, aboutMail, aboutShifts}

const (
	aboutChats      topic = "chats"
	aboutReplies    topic = "replies"
	aboutPatrons    topic = "patrons"
	aboutColleagues topic = "colleagues"
	aboutMail       topic = "tickets"
	aboutShifts     topic = "shifts"
)

// The commands that help shows first at the bot, in a chat and in a ticket.
var (
	botBasics    = []string{"queue", "mine", "missed", "tickets", "find", "on", "off"}
	chatBasics   = []string{"close", "transfer", "note", "c", "faq", "ticket", "undo"}
	ticketBasics = []string{"send", "undo", "note", "close", "assign", "putoff", "tag"}
)

func showHelp(cc *commandContext, inv invocation) Answer {
	first, more := token(inv.rest)
	word := strings.TrimLeft(plainWord(first), "!")
	role, row := cc.snapshot().role, cc.grammar.words[word]
	switch {
	case inv.rest == "":
		return cc.tell("%s", cc.grammar.overview(role, cc.in.Place))
	case more != "":
		return cc.tell("Please ask for one thing at a time: %s close.", cc.word("help", 0))
	case word == "all":
		return cc.tell("%s", cc.grammar.list(role, cc.in.Place, func(*command) bool { return true }))
	case slices.Contains(topics, topic(word)):
		return cc.tell("%s", cc.explainTopic(role, topic(word)))
	case row != nil:
		return cc.tell("%s", row.explained(cc.atBot()))
	}
	return cc.tell("%s", wording.Capital(cc.unknown("!", word))).next(cc.step("See the topics", "help", 0))
}

// overview says in ten lines how to begin, and where the rest is explained.
func (g *grammar) overview(role desk.Role, at Place) string {
	begin, basics := "What you type here goes to the patron. What starts with ! goes to the desk:", chatBasics
	switch {
	case at.bot():
		begin, basics = "To take a chat, reply with its number, such as 42. These work here, too:", botBasics
	case at.Ticket != 0:
		begin, basics = "What you type here is kept as your draft. What starts with ! goes to the desk:", ticketBasics
	}
	names := mapped(topics, func(t topic) string { return string(t) })
	lines := []string{begin}
	for _, name := range basics {
		if row := g.row(name); role >= row.role {
			lines = append(lines, row.shortUsage(at)+" – "+row.helpAt(at))
		}
	}
	lines = append(lines, wordAt(at, "help", 0)+" TOPIC – says more about "+wording.Either(names), "! – shows what you can do now")
	return strings.Join(lines, "\n")
}

// explainTopic lists the commands of a topic.
func (cc *commandContext) explainTopic(role desk.Role, t topic) string {
	text := wording.Capital(string(t)) + ":" + cc.grammar.list(role, cc.in.Place, func(row *command) bool { return row.topic == t })
	switch {
	case t == aboutColleagues && cc.in.Rooms != nil:
		if rooms := cc.in.Rooms(); len(rooms) > 0 {
			text += "\nTo ask your colleagues, enter a department's room: " + strings.Join(rooms, ", ")
		}
	case t == aboutReplies && !cc.atBot():
		text += "\nTo send a text that starts with !, start it with !!."
	case t == aboutChats && cc.atBot():
		text += "\nPut the chat's number where it says 42."
	}
	return text
}

// list returns the commands that belong to a place and are open to a role, one to a line, as they are typed there.
func (g *grammar) list(role desk.Role, at Place, want func(*command) bool) string {
	var b strings.Builder
	for i := range g.table {
		if row := &g.table[i]; !row.hidden && role >= row.role && row.belongs(at) && want(row) {
			fmt.Fprintf(&b, "\n%s – %s", row.usage(at.bot()), row.helpAt(at))
		}
	}
	return b.String()
}

// belongs reports whether a command can be about the chat, ticket or bot at a place.
func (row *command) belongs(at Place) bool {
	return at.bot() || row.about == aboutDesk || at.Ticket == 0 && row.run != nil || at.Ticket != 0 && row.ticket.run != nil
}

// helpAt says what a command does at a place.
func (row *command) helpAt(at Place) string {
	if at.Ticket != 0 && row.ticket.help != "" {
		return row.ticket.help
	}
	return row.help
}

// shortUsage shows how a command is usually typed: with the first word that it needs, and no others.
func (row *command) shortUsage(at Place) string {
	args, _ := token(row.args)
	args, _, _ = strings.Cut(args, "|")
	if args == "" || strings.HasPrefix(args, "[") {
		return wordAt(at, row.name, 0)
	}
	return wordAt(at, row.name, 0) + " " + args
}

// usage shows how a command is typed.
func (row *command) usage(bot bool) string {
	parts := []string{"!" + row.name}
	if bot {
		parts[0] = row.name
		switch row.about {
		case aboutChat:
			parts = append(parts, "42")
		case aboutEither:
			parts = append(parts, "[42]")
		}
	}
	if row.args != "" {
		parts = append(parts, row.args)
	}
	return strings.Join(parts, " ")
}

// explained returns the detailed help for one command.
func (row *command) explained(bot bool) string {
	s := fmt.Sprintf("%s – %s.", row.usage(bot), row.help)
	if row.more != "" {
		s += " " + row.more
		if !strings.HasSuffix(s, ".") {
			s += "."
		}
	}
	if len(row.aliases) > 0 {
		s += fmt.Sprintf(" Short: !%s.", strings.Join(row.aliases, ", !"))
	}
	if row.role > desk.RoleTrainee {
		s += fmt.Sprintf(" For %ss and above.", row.role)
	}
	return s
}
