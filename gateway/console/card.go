// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// cardCommand shows a library's profile, which briefs the staff who answer its patrons. It exists
// only on desks shared by several libraries.
var cardCommand = command{
	name:        "card",
	topic:       topicPatrons,
	args:        "[confirm]",
	label:       "The library's card",
	help:        "shows the card of the patron's library: hours, fees, whom to call",
	longHelp:    "At the bot, card 42 shows the card of that chat's library, and card alone shows your own. If you lead the library and everything is still right: card confirm.",
	minRole:     desk.RoleTrainee,
	scope:       scopeEither,
	number:      anyNumber,
	menuRank:    28,
	botMenuRank: 9,
	run:         showCard,
	ticket:      ticketCommand{run: showCard},
}

func showCard(cc *commandContext, inv invocation) Answer {
	var all []*desk.Library
	if inv.number() == 0 {
		all = read(cc, func(r desk.Reader) ([]*desk.Library, error) { return r.LibrariesOf(cc.me()) })
	} else if l := find(cc, func(r desk.Reader) (*desk.Library, error) { return r.LibraryOfChat(inv.number()) }); l != nil {
		all = append(all, l)
	}

	word := strings.ToLower(wording.OneLine(inv.args))
	switch {
	case cc.err != nil:
		return Answer{}
	case word != "" && word != "confirm":
		return cc.answerf("Please type %s, or %s confirm if everything on the card is still right.",
			cc.syntax("card", 0), cc.syntax("card", 0))
	case len(all) == 0 && inv.chat != 0:
		return cc.answerf("Chat %d doesn't belong to a library with a card.", inv.chat)
	case len(all) == 0 && inv.ticket != 0:
		return cc.answerf("Ticket %d doesn't belong to a library with a card.", inv.ticket)
	case len(all) == 0:
		return cc.answerf("You don't work for a library with a card. To see the card for chat 42: %s 42.",
			cc.syntax("card", 0))
	case word == "confirm" && len(all) > 1:
		return cc.answerf("Nothing was confirmed: you work for several libraries. Please use the page Libraries.")
	case word == "confirm":
		return cc.do(inv, &desk.ConfirmCard{Library: all[0].ID}, "Nothing was confirmed").
			withText("Thank you. The card of %s is confirmed as of today.", all[0].Name)
	}

	return cc.answerf("%s", strings.Join(mapSlice(all, cc.cardText), "\n\n"))
}

// cardText formats a library profile with its confirmation date, or a warning if it is out of date.
func (cc *commandContext) cardText(l *desk.Library) string {
	if l.Card == "" {
		return l.Name + " has no card yet. Its leads can write one on the page Libraries."
	}
	head := fmt.Sprintf("%s, confirmed on %s by %s:",
		l.Name, l.CardConfirmed.Std().Format("2 January 2006"), cmp.Or(cc.publicName(l.CardBy), "an admin"))
	if cc.now.Sub(l.CardConfirmed) > desk.CardLife {
		head = fmt.Sprintf("%s. Careful: nobody has confirmed this since %s.",
			l.Name, l.CardConfirmed.Std().Format(time.DateOnly))
	}
	return head + "\n" + markdownToText(l.Card)
}

// withCard extends the answer to claiming a partner library's chat with that library's name and a
// step that shows its profile.
func (cc *commandContext) withCard(a Answer, chat uint64) Answer {
	l := find(cc, func(r desk.Reader) (*desk.Library, error) { return r.LibraryOfChat(chat) })
	if l == nil || !get(cc, func(r desk.Reader) bool { return r.IsPartner(l.Departments[0]) }) {
		return a
	}

	a.Text += fmt.Sprintf(" You answer for %s.", l.Name)
	if l.Card == "" {
		return a
	}
	return a.withSteps(cc.step("See its card", "card", chat))
}
