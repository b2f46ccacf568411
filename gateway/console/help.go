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

// The everyday commands at the bot, in a chat and in a ticket.
var (
	botBasics    = []string{"queue", "mine", "missed", "tickets", "find", "faq", "lookup", "ask", "on", "off", "swap", "handover"}
	chatBasics   = []string{"close", "ask", "note", "transfer", "wait", "c", "faq", "upload", "who", "email", "tag", "ticket", "undo", "redact"}
	ticketBasics = []string{"reply", "send", "undo", "ask", "note", "close", "assign", "forward", "snooze", "who", "tag"}
)

// glosses explain, in a one-line list, the commands whose names say too little.
var glosses = map[string]string{
	"ask": "colleagues", "c": "saved replies", "who": "patron's details", "swap": "your shifts",
	"lookup": "a patron", "redact": "remove a message", "reply": "see your draft",
}

// pendingHelp explains the one ticket status that the staff pages call by another name.
const pendingHelp = "The status pending is “Waiting for patron” on the staff pages. To set it in a ticket: !set status=pending."

// everydayCommands returns those of the conversation's everyday commands that the sender may use.
func (cc *commandContext) everydayCommands() []*command {
	names := chatBasics
	switch {
	case cc.atBot():
		names = botBasics
	case cc.in.Place.Ticket != 0:
		names = ticketBasics
	}

	s := cc.snapshot()
	inForward := s.ticket != nil && s.ticket.Parent != 0
	return slices.DeleteFunc(mapSlice(names, cc.grammar.lookup), func(cmd *command) bool {
		return !s.inHelp(cmd) || (inForward && cmd.ticket.noForward)
	})
}

// everydayCommandsText lists the everyday commands on a line of their own. It returns "" in the web
// UI, which has buttons for them.
func (cc *commandContext) everydayCommandsText() string {
	names := mapSlice(cc.everydayCommands(), func(cmd *command) string {
		if gloss := glosses[cmd.name]; gloss != "" {
			return "!" + cmd.name + " (" + gloss + ")"
		}
		return "!" + cmd.name
	})

	if cc.onPages || len(names) == 0 {
		return ""
	}
	return "\nHere you can use " + strings.Join(names, ", ") + "."
}

// pagesOnlyText returns a line break and a link for what only the staff pages can do here, or "".
func (cc *commandContext) pagesOnlyText() string {
	switch {
	case cc.onPages || cc.in.Place.Chat != 0:
		return ""
	case cc.atBot():
		return "\nYour name, signature, password and other settings are on the staff pages" + cc.pageLink("/devices")
	}
	return "\nTo attach a file, send it here. To choose recipients: !cc. Adding people and merging are on the ticket's page" + cc.pageLink(ticketPath(cc.in.Place.Ticket))
}

// pageLink ends a sentence with the URL of a staff page or, if that is unknown, a full stop.
func (c *Console) pageLink(path string) string {
	if c.opts.StaffURL == nil {
		return "."
	}
	return ": " + strings.TrimSuffix(c.opts.StaffURL(), "/") + path
}

func ticketPath(number uint64) string { return fmt.Sprint("/tickets/", number) }

func showHelp(cc *commandContext, inv invocation) Answer {
	first, more := cutWord(inv.args)
	word := strings.TrimLeft(normalizeWord(first), "!")
	cmd := cc.grammar.byName[word]

	switch {
	case inv.args == "", more != "" && cmd == nil: // "help me please"
		return cc.answerf("%s", cc.overview())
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
	return cc.answerf("%s", wording.Capital(why)).withSteps(next...)
}

// overview returns the short introduction that !help shows without arguments.
func (cc *commandContext) overview() string {
	at := cc.in.Place
	basics := cc.everydayCommands()
	begin := "What you type here goes to the patron. Commands start with !, for example:"
	switch {
	case at.isBot() && len(basics) == 0:
		return "Your role can't answer chats. An admin can change it on the Staff page."
	case at.isBot():
		begin = "To claim a chat, reply with its number, such as 42. Other commands:"
	case at.Ticket != 0:
		begin = "What you type here is saved as a draft. Commands start with !, for example:"
	}

	lines := []string{begin}
	for _, cmd := range basics {
		lines = append(lines, cmd.shortUsage(at)+" – "+cmd.helpAt(at))
	}

	names := mapSlice(topics, func(t topic) string { return string(t) })
	lines = append(lines, syntaxAt(at, "help", 0)+" TOPIC – lists the commands for "+wording.Either(names),
		"! – shows what you can do now")
	if ticket, _ := cc.ticket(at.Ticket); ticket != nil && ticket.Parent != 0 {
		lines = append(lines, cc.formStep("Pass on their answer in a draft for the patron", "reply", ticket.Parent, "TEXT").String())
	}
	return strings.Join(lines, "\n") + cc.pagesOnlyText()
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
	case t == topicTickets && cc.canOpenTicket(nil):
		text += "\n" + pendingHelp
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
