// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// A message that is kept out of a draft may be a private remark, or half of the reply. The desk counts
// these messages (desk.Draft.Omitted), and !send asks once before it goes ahead without them. Their text
// is kept only in memory, and only until the next message.
//
// A lone unknown word, such as "!clear", is no part of the reply, but may have been meant to discard the
// draft. It counts only once the sender adds more text to that draft.

// addAnyway is the step that adds the text in a heldList to the draft.
var addAnyway = NextStep{Label: "Add it anyway", Command: "!1"}

// loneCommandRE matches a "!word" without text. In other scripts, a whole sentence may have no spaces.
var loneCommandRE = lazyregexp.New(`^\s*! ?[\p{Latin}_-]+[.!?]?\s*$`)

// refuseTypo keeps a suspected mistyped command out of a ticket's draft. "!1" adds it anyway, since
// !send would email the draft.
func (cc *commandContext) refuseTypo(ticket uint64, p parsedInput) Response {
	_, d := cc.draft(ticket)
	hasText := d != nil && len(d.Lines) > 0

	release := addAnyway
	if p.holdReason == holdListNumber { // the current list is still needed
		release.Command = fmt.Sprint("!reply ", p.number)
		release = release.withArgs(p.args)
	} else {
		omitted := p.holdReason != holdUnknownCommand || !loneCommandRE().MatchString(p.text)
		if omitted {
			cc.countOmitted(ticket, 1)
		} else if hasText {
			cc.countUnknownWords(ticket, 1)
		}

		cc.withList(&numberedList{
			kind:        heldList,
			target:      ticket,
			entries:     []listEntry{{command: "reply", args: p.text}},
			suspect:     cc.grammar.suspectedCommand(p),
			id:          cc.in.ID,
			omitted:     omitted,
			unknownWord: !omitted && hasText,
			prose:       p.holdReason == holdMissingBang && p.weak && p.colleagueReason == "",
		}, Response{})
	}

	why, next := cc.explainTypo(p, release)
	discard := cc.discardStep("Discard your draft", ticket)
	offered := slices.ContainsFunc(next, func(s NextStep) bool { return s.Command == discard.Command })
	if d != nil && p.holdReason == holdUnknownCommand && p.word != "" && !offered {
		next = slices.Insert(next, len(next)-1, discard) // release stays last
	}
	return cc.refusef(notAdded, "%s", why).withSteps(next...)
}

// dropHeldList forgets a text that refuseTypo kept before the current message, so that a later "!1"
// cannot add an abandoned remark.
func (cc *commandContext) dropHeldList() {
	key := listKey{cc.me(), cc.in.Conversation}
	if l, ok := cc.lists.Peek(key); ok && l.kind == heldList && (l == cc.keptOut || l.stale) && cc.err == nil && !cc.inert {
		cc.lists.Remove(key)
	}
}

// resolveRetyped stops counting the previous message as omitted if p repeats it as a proper command.
func (cc *commandContext) resolveRetyped(p parsedInput) {
	l := cc.keptOut
	if l == nil || p.kind != kindCommand || p.cmd != l.suspect {
		return
	}

	if sameArguments(l.entries[0].args, p) {
		cc.uncountOmitted(l)
		cc.dropHeldList()
		cc.keptOut = nil
	}
}

// withdrawKeptOut forgets the previous message if it was kept out of the draft and has one of ids. It
// returns that ID, or "".
func (cc *commandContext) withdrawKeptOut(ids []string) (id string) {
	l, ok := cc.lists.Peek(listKey{cc.me(), cc.in.Conversation})
	if !ok || l.id == "" || !slices.Contains(ids, l.id) {
		return ""
	}

	cc.uncountOmitted(l)
	if cc.err == nil {
		cc.lists.Remove(listKey{cc.me(), cc.in.Conversation})
	}
	return l.id
}

// addKeptOut adds the text in a heldList to the draft. It counts as omitted until then, so that a draft
// without lines is not deleted, along with how much of the ticket its owner had seen when they began.
func (cc *commandContext) addKeptOut(l *numberedList) Response {
	if l.omitted {
		defer cc.uncountOmitted(l)
	} else {
		cc.uncountOmitted(l)
	}
	return cc.runEntry(l, l.entries[0], nil)
}

// uncountOmitted stops counting the text in l as omitted, if it was.
func (cc *commandContext) uncountOmitted(l *numberedList) {
	if l.omitted {
		cc.countOmitted(l.target, -1)
	}
	if l.unknownWord {
		cc.countUnknownWords(l.target, -1)
	}
}

// countUnknownWords adds delta to the number of lone unknown words typed since the draft's last line.
func (cc *commandContext) countUnknownWords(ticket uint64, delta int) {
	if cc.err == nil {
		key := draftKey{cc.me(), ticket}
		count, _ := cc.unknownWords.Peek(key)
		cc.unknownWords.Add(key, max(count+delta, 0))
	}
}

// omitUnknownWords counts those words as omitted, now that the sender has added to the draft. before is
// the draft as it was; without text, the words were about an earlier draft.
func (cc *commandContext) omitUnknownWords(ticket uint64, before *desk.Draft) {
	key := draftKey{cc.me(), ticket}
	if count, _ := cc.unknownWords.Peek(key); count > 0 && before != nil && len(before.Lines) > 0 {
		cc.countOmitted(ticket, count)
	}
	if cc.err == nil {
		cc.unknownWords.Remove(key)
	}
}

// justOmitted reports whether the previous message may be missing from the draft.
func (cc *commandContext) justOmitted() bool { return cc.keptOut != nil && cc.keptOut.omitted }

// countOmitted adds delta to the number of messages that were kept out of the sender's draft.
func (cc *commandContext) countOmitted(ticket uint64, delta int) {
	count := delta
	if d := find(cc, func(r desk.Reader) (*desk.Draft, error) { return r.Draft(ticket) }); d != nil {
		count += int(d.Omitted)
	}

	// A refusal means a retransmission, or that the sender cannot reply in the ticket.
	proposed := cc.proposed
	result, _ := cc.ticketOps().SetDraftOmitted(cc.ctx, fmt.Sprint("omitted", delta), ticket, uint64(max(count, 0)))
	cc.waitApplied(result)
	cc.proposed = proposed
}

// askAboutOmitted returns a question in place of sending a draft that lacks some of the sender's
// messages. asked is false if there are none, or the sender has been asked already. warning follows the
// question's first sentence.
func (cc *commandContext) askAboutOmitted(inv invocation, d *desk.Draft, warning string) (a Response, asked bool) {
	justKeptOut := cc.justOmitted() && !cc.keptOut.asked
	if d.Omitted == 0 && !justKeptOut {
		return Response{}, false
	}

	if d.Omitted > 0 {
		// This uses up the stanza's idempotency key, so a retransmission cannot count as the answer.
		result, err := cc.ticketOps().SetDraftOmitted(cc.ctx, "", inv.ticket, 0)
		cc.waitApplied(cc.outcomeOrFail(inv, result, err, notSent).Reply)
	}

	missing := "1 message that you typed was not added"
	if d.Omitted > 1 {
		missing = fmt.Sprintf("%d messages that you typed were not added", d.Omitted)
	}

	add := cc.formStep("Add what is missing", "reply", inv.ticket, "TEXT")
	if justKeptOut {
		add = cc.offerKeptOut()
	}

	send := cc.sendAnywayStep(inv.ticket)
	send.Command += inv.typedArgs()
	a = cc.refusef(notSent, "%s to your draft.%s\nThe draft so far:\n%s", missing, warning, wording.Truncate(d.Text(), stafftext.MaxShownDraftRunes))
	if justKeptOut && !cc.keptOut.prose { // probably a command or a private remark
		return a.withSteps(send, add), true
	}
	return a.withSteps(add, send), true
}

// offerKeptOut keeps the previous message for one more input, and returns the step that adds it.
func (cc *commandContext) offerKeptOut() NextStep {
	again := *cc.keptOut
	again.asked = true
	cc.withList(&again, Response{})

	add := addAnyway
	add.Label = "Add " + wording.Quoted(cc.displayText(again.entries[0].args), 60)
	return add
}

// sameArguments reports whether a mistyped command has the arguments of p, or consists of them.
func sameArguments(mistyped string, p parsedInput) bool {
	_, args := wording.CutWord(strings.TrimLeft(mistyped, "! "))
	want := wording.OneLine(p.args)
	return strings.EqualFold(wording.OneLine(args), want) || strings.EqualFold(wording.OneLine(mistyped), want)
}
