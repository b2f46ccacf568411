// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// menuSize is the number of entries that a bare "!" lists.
const menuSize = 5

// menu answers a bare "!" with the commands that are possible now, the likeliest first.
func (cc *commandContext) menu() Answer {
	s := cc.snapshot()
	l := &numberedList{kind: menuList, chat: cc.in.Place.number()}
	for _, row := range cc.grammar.byRank(cc.atBot()) {
		l.entries = append(l.entries, s.menuEntries(row)...)
	}
	l.entries = l.entries[:min(menuSize, len(l.entries))]
	if len(l.entries) == 0 {
		return cc.tell("There is nothing to do here right now.").next(cc.step("Get help", "help", 0))
	}
	return cc.offer(l, cc.tell("What you can do now."))
}

// byRank lists the commands of a menu in order.
func (g *grammar) byRank(bot bool) []*command {
	rank := func(row *command) int {
		if bot {
			return row.botMenu
		}
		return row.menu
	}
	var out []*command
	for i := range g.table {
		if rank(&g.table[i]) != 0 {
			out = append(out, &g.table[i])
		}
	}
	slices.SortFunc(out, func(a, b *command) int { return cmp.Compare(rank(a), rank(b)) })
	return out
}

// menuEntries returns a command's entries in the menu of this place.
func (s *snapshot) menuEntries(row *command) []entry {
	bot, help := s.place.bot(), row.helpAt(s.place)
	switch {
	case s.role < row.role, !bot && row.about != aboutDesk && !s.offers(row):
		return nil
	case bot && row.botEntries != nil:
		return row.botEntries(s, row)
	case bot:
		return []entry{{label: row.name + " – " + help, run: row.name}}
	case row.needsWords() || row.publishes:
		word := strings.TrimSpace("!" + row.name + " " + row.args)
		return []entry{{label: word + " – " + help, say: fmt.Sprintf("Type %s: it %s.", word, help)}}
	}
	return []entry{{label: "!" + row.name + " – " + help, run: row.name}}
}

// pick answers "!N": it runs entry N of the newest list of this place. It never publishes anything: for that the command has to
// be typed.
func (cc *commandContext) pick(p parsed) Answer {
	picked, ok := numbersOnly(p.rest)
	if !ok || secondLine(cc.in.Body) != "" {
		if cc.atBot() {
			return cc.tell("Nothing was done: to pick from a list, reply !%d and nothing else.", p.number)
		}
		if cc.in.Place.Ticket != 0 {
			return cc.tell("Nothing was added to the draft: to pick from a list, reply !%d and nothing else.", p.number)
		}
		return cc.notSent(cc.hold(p.text, whyUnknown, fmt.Sprintf("Not sent: to pick from a list, reply !%d and nothing else.", p.number)), p.text, "Send it as it is")
	}
	l, now := cc.list(), Step{Label: "See what you can do now", Command: "!"}
	if l == nil {
		return cc.tell("That list has expired.").next(now)
	}
	picked = append([]int{p.number}, picked...)
	if len(picked) > 1 && l.kind != tagList {
		return cc.tell("Nothing was done: please give one number at a time.")
	}
	var e entry
	var items []string
	for _, n := range picked {
		if n > len(l.entries) {
			return cc.tell("The latest list here has no number %d.", n).next(now)
		}
		if e = l.entries[n-1]; e.value != "" {
			items = append(items, e.value)
		}
	}
	return cc.runEntry(l, e, items)
}

// runEntry runs an entry of a list. items are the values of the picked numbers.
func (cc *commandContext) runEntry(l *numberedList, e entry, items []string) Answer {
	if e.run == "" {
		return cc.tell("%s", e.say)
	}
	row := cc.grammar.words[e.run]
	inv := invocation{row: row, chat: l.chat, rest: e.more, items: items, force: row.forces(), bare: e.open}
	if e.about != 0 || row.about == aboutDesk {
		inv.chat = e.about
	}
	return cc.runOrAsk(inv)
}
