// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
)

// A list becomes stale with the next input in its conversation that is not about it. From then on a bare
// "!N" cannot send, remove or give away anything, because the sender may have another list in mind.

// lastingCommands change something, but are easy to reverse and send none of the sender's text.
var lastingCommands = []string{"claim", "accept", "respond", "tag", "untag"}

// isHarmless reports whether "!N" may pick e even if l is stale.
func (cc *commandContext) isHarmless(l *numberedList, e listEntry) bool {
	previews := (e.command == "faq" || e.command == "c") && e.args == "show"
	return e.command == "" || previews || l.kind == tagList ||
		slices.Contains(lastingCommands, e.command) || cc.grammar.byName[e.command].readOnly
}

// canPick reports whether "!n" picks an entry of l that has not expired.
func (cc *commandContext) canPick(l *numberedList, n int) bool {
	e, ok := l.entry(n)
	return ok && (!l.stale || cc.isHarmless(l, e))
}

// settleList records whether the input has left the conversation's list stale.
func (cc *commandContext) settleList() {
	key := listKey{cc.me(), cc.in.Conversation}
	l, ok := cc.lists.Peek(key)
	if !ok {
		return
	}

	settled := *l // other sessions may be reading l
	settled.stale = !cc.listInUse
	if settled.stale != l.stale {
		cc.lists.Add(key, &settled)
	}
}

// listToActOn is listWithEntry for a command such as "!faq 2". The command names the kind of list, so it
// may use a stale one.
func (cc *commandContext) listToActOn(kind listKind, n int) *numberedList {
	if l := cc.listWithEntry(kind, 1); l != nil && !l.stale {
		cc.listInUse = true
	}
	return cc.listWithEntry(kind, n)
}

// answerYesOrNo keeps a "yes" or "no" to the bot's question about a redaction from reaching the patron.
func (cc *commandContext) answerYesOrNo() (a Response, handled bool) {
	word := strings.ToLower(strings.Trim(cc.in.Body, "!. \n"))
	if word != "yes" && word != "no" && word != "cancel" {
		return a, false
	}
	l := cc.currentList()
	if l == nil || l.kind != lineList || l.stale {
		return a, false
	}

	why := "the redaction is cancelled."
	if word == "yes" {
		why = "to redact something, type ! and its number."
		cc.listInUse = true
	}

	switch {
	case word != "yes" && (cc.atBot() || StartsCommand(cc.in.Body)):
		return cc.answerf("The redaction is cancelled."), true
	case cc.in.Conversation.Chat == 0 || StartsCommand(cc.in.Body):
		return cc.refusef(cc.textMarker(), "%s", why), true
	}
	return cc.withUnsent(cc.hold(cc.in.Body, holdUnknownCommand, why), cc.in.Body, "Send it to the patron"), true
}
