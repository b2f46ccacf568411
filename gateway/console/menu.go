// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// menuSize is the number of entries that a bare "!" lists, apart from those that are always there.
const menuSize = 5

// maxLikelyPick is the largest N for which "!N" is more likely a position in a list than a conversation.
const maxLikelyPick = 30

// menu answers a bare "!" with the few steps that fit now, the likeliest first.
func (cc *commandContext) menu() Response {
	s := cc.snapshot()
	l := &numberedList{kind: menuList, target: cc.in.Conversation.number()}
	for _, cmd := range cc.grammar.byRank(cc.atBot()) {
		if cmd.fitsNow != nil && !cmd.fitsNow(cc, s) {
			continue
		}

		for _, e := range s.menuEntries(cmd) {
			if len(l.entries) < menuSize || cmd.alwaysInMenu {
				l.entries = append(l.entries, e)
			}
		}
	}

	if len(l.entries) == 0 {
		return cc.answerf("There is nothing to do here right now.").withSteps(cc.step("Get help", "help", 0))
	}
	return cc.withList(l, cc.answerf("What you can do now:")).withSteps(cc.helpStep())
}

// byRank lists the commands of a menu in order.
func (g *grammar) byRank(bot bool) []*command {
	rank := func(cmd *command) int {
		if bot {
			return cmd.botMenuRank
		}
		return cmd.menuRank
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

// menuEntries returns the entries that cmd contributes to the "!" menu. Their labels have no syntax: an
// entry that needs typed arguments shows it once it is picked.
func (s *snapshot) menuEntries(cmd *command) []listEntry {
	bot := s.place.isBot()
	label := s.label(cmd)
	if s.place.Ticket != 0 {
		label = cmp.Or(cmd.ticket.menuLabel, label)
	}

	switch {
	case s.role < cmd.minRole, !bot && !s.offers(cmd):
		return nil
	case cmd.sendsHeld && s.place.Chat != 0: // opening the menu displaces the held text
		return nil
	case bot && cmd.botEntries != nil:
		return cmd.botEntries(s, cmd)
	case cmd.needsTypedArgs() || (cmd.publishes && !cmd.listsAlone):
		return []listEntry{{label: label, text: fmt.Sprintf("Type %s: it %s.", cmd.usage(bot), s.asOffered(cmd).helpAt(s.place))}}
	}

	return []listEntry{{label: label, command: cmd.name}}
}

// owesAnswer reports whether the patron of the current chat is waiting for a reply.
func owesAnswer(cc *commandContext, s *snapshot) bool {
	if s.chat == nil || s.chat.State != desk.Claimed {
		return s.chat != nil && s.chat.State == desk.Waiting
	}
	return !s.chat.Answered || get(cc, func(r desk.Reader) bool { return r.Waiter(s.chat).Since != 0 })
}

// mayBeFinished reports whether closing is a likely next step. A patron's last message is often only thanks.
func mayBeFinished(_ *commandContext, s *snapshot) bool {
	return s.chat == nil || s.chat.State != desk.Claimed || s.chat.Answered || s.chat.Left()
}

func hasDraft(cc *commandContext, s *snapshot) bool {
	return s.ticket != nil && get(cc, func(r desk.Reader) bool {
		d, err := r.Draft(s.ticket.Number)
		return err == nil && d.HasReply()
	})
}

func inChatWindow(_ *commandContext, s *snapshot) bool    { return s.chat != nil }
func hasWaitingChats(_ *commandContext, s *snapshot) bool { return len(s.filterChats(isWaiting)) > 0 }

func isOffline(_ *commandContext, s *snapshot) bool { return s.status[s.me].Duty == desk.DutyOff }

// pick handles "!N" by running entry N of the current list. It never sends text to the patron; that
// requires typing the command.
func (cc *commandContext) pick(p parsedInput) Response {
	l := cc.currentList()
	cc.listInUse = l != nil && !l.stale // a mistyped choice can be corrected

	picked, ok := parseNumbers(trimFullStop(p.args))
	if !ok || afterFirstLine(cc.in.Body) != "" {
		if cc.atBot() {
			return cc.refusef(notDone, "to pick from a list, reply !%d and nothing else.", p.number)
		}
		if cc.in.Conversation.Ticket != 0 {
			cc.countOmitted(cc.in.Conversation.Ticket, 1)
			return cc.refusef(notAdded, "to pick from a list, reply !%d and nothing else.", p.number)
		}

		why := fmt.Sprintf("to pick from a list, reply !%d and nothing else.", p.number)
		return cc.withUnsent(cc.hold(p.text, holdUnknownCommand, why), p.text, sendAnyway)
	}

	if listed, e := cc.listedChat(p.number); listed != nil {
		cc.listInUse = false
		if len(picked) > 0 {
			return cc.refusef(notDone, "give one number at a time.")
		}
		return cc.runEntry(listed, e, nil)
	}

	if l == nil && len(cc.earlierHeld(cc.in.Conversation.Chat)) > 0 {
		return cc.refusef(notDone, "there is no list to pick from.").
			withSteps(cc.exampleStep("Send a held message to the patron", "send", "held NUMBER"))
	}
	if cc.atBot() && (l == nil || !l.has(p.number)) { // "!1153" may mean that chat or ticket
		chat, _ := cc.chat(uint64(p.number))
		likely := p.number > maxLikelyPick || (l == nil && chat != nil && (canDecline(chat, cc.me()) || isMissed(chat)))
		if a, ok := cc.withConversation(cc.answerf(""), uint64(p.number)); ok && likely {
			return a
		}
	}
	if l == nil && len(cc.currentChatLists()) > 0 {
		return cc.refusef(notDone, "the last list has no number %d.", p.number).withSteps(menuStep)
	}
	if l == nil || (l.has(p.number) && !cc.canPick(l, p.number)) {
		return cc.refusef(notDone, "that list has expired.").withSteps(menuStep)
	}

	picked = append([]int{p.number}, picked...)
	if len(picked) > 1 && l.kind != tagList {
		return cc.refusef(notDone, "give one number at a time.")
	}

	var e listEntry
	var items []string
	for _, n := range picked {
		e, ok = l.entry(n)
		if !ok {
			return cc.refusef(notDone, "the last list has no number %d.", n).withSteps(menuStep)
		}
		if e.value != "" {
			items = append(items, e.value)
		}
	}

	if l.kind == menuList {
		cc.listInUse = !l.stale && e.command == ""
	} else {
		cc.listInUse = cc.isHarmless(l, e) // a preview says how to send the entry by its number
	}

	if l.kind == heldList {
		return cc.addKeptOut(l)
	}
	return cc.runEntry(l, e, items)
}

// runEntry runs an entry of a list. items are the values of the picked numbers.
func (cc *commandContext) runEntry(l *numberedList, e listEntry, items []string) Response {
	if e.question != "" {
		text := get(cc, func(r desk.Reader) string { return r.QuestionText(e.question) })
		return cc.answerf("%s", cmp.Or(wording.OneLine(text), "That question's text has been deleted."))
	}
	switch {
	case e.command != "":
	case l.kind == ownChatList:
		return cc.showOwnChat(e.target)
	case l.kind == missedList:
		return cc.showMissed(e.target)
	default:
		a := cc.answerf("%s", e.text)
		a.Outcome = e.outcome
		return a
	}

	cmd := cc.grammar.byName[e.command]
	inv := invocation{
		cmd:        cmd,
		chat:       l.target,
		args:       e.args,
		items:      items,
		force:      cmd.isForceVariant(),
		bareNumber: e.openOnly,
		confirmed:  e.confirmed,
	}
	if e.target != 0 || cmd.scope == scopeDesk {
		inv.chat = e.target
	}
	return cc.runOrAsk(inv)
}

// withListEntry offers "!n" in the answer to a bare number that has claimed and opened nothing.
func (cc *commandContext) withListEntry(a Response, n int) Response {
	l := cc.currentList()
	if a.Refused == nil || l == nil || !cc.canPick(l, n) {
		return a
	}

	if chat, _ := cc.chat(uint64(n)); chat != nil && chat.State == desk.Claimed && chat.ClaimedAt > l.created {
		return a // the number answered a ring, but a colleague was faster
	}

	cc.listInUse = !l.stale
	a.Next = slices.Insert(a.Next, 0, NextStep{Label: "Pick from the list above", Command: fmt.Sprint("!", n)})
	return a
}
