// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"

	"refdesk/gateway/wording"
)

// helpLine is a line of the overview. It is shown to those who may use the command that it starts with.
type helpLine string

func (l helpLine) commandName() string {
	word, _ := wording.CutWord(string(l))
	return strings.Trim(word, "!,")
}

// The everyday commands at the bot, in a chat and in a ticket. Each line fits a phone's 38 characters, and
// each overview 20 such lines.
var (
	botBasics = []helpLine{
		"!queue – waiting chats",
		"!mine – your chats",
		"!missed – missed chats",
		"!tickets – yours and unassigned ones",
		"!find WORDS – search everything",
		"!faq WORDS – search the FAQs",
		"!lookup NAME – find a patron",
		"!ask QUESTION – ask colleagues",
		"!on, !off, !off 15m – your status",
		"!rota, !swap – your shifts",
		"!handover NAME – offer all your chats",
	}

	chatBasics = []helpLine{
		"!c – saved replies",
		"!faq – find and send an FAQ",
		"!wait 3 – ask for 3 minutes",
		"!upload – send a file",
		"!note TEXT – only staff see it",
		"!ask QUESTION – ask colleagues",
		"!who – the patron's details",
		"!email ADDRESS – save their address",
		"!transfer NAME – offer to a colleague",
		"!ticket – continue by email",
		"!tag TAG – tag the chat",
		"!close TAG – tag and close it",
	}

	ticketBasics = []helpLine{
		"!reply – show your draft",
		"!send – send your draft",
		"!undo draft – discard your draft",
		"!cc – choose the recipients",
		"!note TEXT – only staff see it",
		"!ask QUESTION – ask colleagues",
		"!forward ADDRESS – ask another team",
		"!assign NAME – give it to a colleague",
		"!snooze DAY – hide it until then",
		"!who – the patron's details",
		"!close TAG – tag and close it",
	}
)

// essentials returns the start of the overview: what typing does here, and the other things that a shift
// needs. The staff pages have buttons in place of links and proposals.
func (cc *commandContext) essentials(typing string) string {
	lines := []string{typing}
	if !cc.onPages {
		lines = append(lines, "Tap a link to open a chat or page.", "!ok – take the step just proposed")
	}
	return strings.Join(append(lines, "!undo – undo your last action here", "! alone – what you can do now"), "\n")
}

// overview is the answer to !help without arguments.
func (cc *commandContext) overview() Response {
	const more = "\nMore: !help all, or !help COMMAND"

	s := cc.snapshot()
	switch {
	case s.place.Chat != 0:
		a := cc.answerf("%s%s%s", cc.essentials("Type to write to the patron."), cc.usableHelpLines(s, chatBasics), more)
		return cc.withPage(a, s.place.Chat, 0)
	case s.place.Ticket != 0:
		a := cc.answerf("%s%s\nTo attach a file, send it here.%s", cc.essentials("Type to write a draft."), cc.usableHelpLines(s, ticketBasics), more)
		if s.ticket != nil && s.ticket.Parent != 0 {
			a = a.withSteps(cc.formStep("Pass on their answer in a draft for the patron", "reply", s.ticket.Parent, "TEXT"))
		}
		return a.withLink("Page, to add people or merge", cc.pageURL(ticketPath(s.place.Ticket)))
	}

	lines := cc.usableHelpLines(s, botBasics)
	if lines == "" {
		return cc.answerf("Your role can't answer chats. An admin can change it on the Staff page.")
	}
	return cc.answerf("%s%s%s", cc.essentials("Type a chat's number to claim it, or words to find an answer."), lines, more).
		withLink("Settings", cc.pageURL("/devices"))
}

// usableHelpLines returns the lines whose commands the sender may use here, each after a line break.
func (cc *commandContext) usableHelpLines(s *snapshot, lines []helpLine) string {
	inForward := s.ticket != nil && s.ticket.Parent != 0

	var b strings.Builder
	for _, line := range lines {
		if cmd := cc.grammar.byName[line.commandName()]; s.inHelp(cmd) && (!inForward || !cmd.ticket.noForward) {
			b.WriteString("\n" + string(line))
		}
	}
	return b.String()
}
