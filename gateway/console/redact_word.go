// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/redaction"
	"refdesk/gateway/wording"
)

// minUnconfirmedLen is the number of characters from which the bot redacts several whole-word matches
// without asking.
const minUnconfirmedLen = 4

// asWord is the item of a list entry whose arguments are a word to redact, whatever they look like.
const asWord = "word"

func (inv invocation) picksWord() bool { return slices.Equal(inv.items, []string{asWord}) }

// meansLast reports whether word is the keyword "last". With a full stop, it is text to redact if the
// conversation contains it, or if it was entered in a form.
func (cc *commandContext) meansLast(inv invocation, word string) bool {
	if strings.EqualFold(word, "last.") && !inv.fromForm {
		return get(cc, func(r desk.Reader) bool { return redaction.Preview(r, inv.number(), word) == nil })
	}
	return strings.EqualFold(word, "last")
}

// pointingWords are the words with which staff may refer to a message, as in "!redact that one".
var pointingWords = strings.Fields(`the this that these those it my his her their one all everything above first last latest
	previous message messages line note reply email file attachment picture photo password pin please`)

// pointsAtMessage reports whether text may describe what to redact, instead of quoting it.
func pointsAtMessage(text string) bool {
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(text)), func(w string) bool { return !slices.Contains(pointingWords, w) })
}

// needsConfirmation reports whether a word may remove something that the sender does not mean.
func (cc *commandContext) needsConfirmation(inv invocation, p *desk.RedactionPreview) bool {
	short := utf8.RuneCountInString(p.Word) < minUnconfirmedLen
	ambiguous := pointsAtMessage(p.Word) || (short && (p.Whole != 1 || cc.competesWithList(inv, p)))
	return ambiguous || p.InWords > 0 || p.DeletedFiles > 0 || len(p.OtherTickets) > 0 || len(p.SoleOriginals) > 0
}

// competesWithList reports whether a list is open, or offerRenamedFiles may open one. A short word may then
// be an entry's number.
func (cc *commandContext) competesWithList(inv invocation, p *desk.RedactionPreview) bool {
	if l := cc.currentList(); l != nil && cc.canPick(l, 1) {
		return true
	}

	_, d := cc.draft(inv.ticket)
	return p.RenamedFiles > 0 && d != nil && len(d.Options.Files) > 0
}

// redactWord calls remove once it is clear which matches of a word the sender means, and otherwise asks.
func (cc *commandContext) redactWord(inv invocation, typed string, remove func(word string) Response) Response {
	preview := func(word string) *desk.RedactionPreview {
		return get(cc, func(r desk.Reader) *desk.RedactionPreview { return redaction.Preview(r, inv.number(), word) })
	}

	word := redaction.Unquote(typed)
	p := preview(word)
	if p != nil {
		switch problem, ok := inv.confirmed.Check(p); {
		case ok:
		case cc.in.Previews && inv.chat != 0:
			_ = cc.RecordRead(cc.ctx, cc.in.Actor, desk.AuditChat, inv.chat) // retried later; reads need no quorum
			return Response{Text: problem, Preview: p}
		case cc.needsConfirmation(inv, p), word != typed && preview(typed) != nil: // the quotation marks may be meant
			return cc.askWhichMatches(inv, p)
		}
	}

	a := remove(word)
	if cc.proposed {
		a.Text += inv.confirmed.DescribeRemaining(p)
	}
	return a
}

// askWhichMatches gives only counts, because any text would stay in the client's history.
func (cc *commandContext) askWhichMatches(inv invocation, p *desk.RedactionPreview) Response {
	l := &numberedList{kind: lineList, target: inv.number()}
	add := func(label string, choice redaction.Choice) {
		if _, ok := choice.Check(p); ok {
			l.entries = append(l.entries, listEntry{label: label, command: inv.cmd.name, value: asWord, args: p.Word, confirmed: choice})
		}
	}
	offer := func(label string, inWords bool) {
		choice := redaction.Choice{Matches: p.Total(), InWords: inWords}
		add(label+wording.Matches(choice.RemovedCount(p)), choice)

		limited := choice
		limited.ThisTicket = true
		if n := limited.RemovedCount(p); n < choice.RemovedCount(p) {
			add(fmt.Sprintf("%s%s, only in ticket %d", label, wording.Matches(n), inv.ticket), limited)
		}
	}

	if p.InWords == 0 {
		offer("Redact ", false)
	} else {
		offer("Redact whole words only: ", false)
		offer("Redact inside longer words too: ", true)
	}

	a := cc.answerf("Confirm what to redact from %s. %s This can't be undone.", inv.chatOrTicket(), wording.RedactionCounts(p))
	if pointsAtMessage(p.Word) {
		l.note = "It removes only the words that you typed."
		a = a.withSteps(cc.step("Choose a message instead", inv.cmd.name, inv.number()).withArgs("last"))
	}
	return cc.withList(l, a)
}

// askAboutListNumber asks what "!redact 2" means after a list of things to redact. The entries keep their
// numbers, so that "!2" still picks the one that the sender had in mind.
func (cc *commandContext) askAboutListNumber(inv invocation) (a Response, asked bool) {
	current := cc.currentList()
	if current == nil || current.kind != lineList || inv.fromForm || len(inv.items) > 0 {
		return a, false
	}

	word := strings.TrimSpace(inv.args)
	n, isNumber := parseNumber(strings.Trim(word, "!#.)"))
	l := *current
	switch {
	case word == "" && cc.atBot() && l.has(int(inv.number())): // the number was taken for the target
		n = int(inv.number())
	case !isNumber || n < 1 || l.target != inv.number() || !l.has(n):
		return a, false
	default:
		label := fmt.Sprintf("None of these: search the text for the number %d", n)
		if e := (listEntry{label: label, command: inv.cmd.name, value: asWord, args: word}); !slices.Contains(l.entries, e) {
			l.entries = append(slices.Clone(l.entries), e)
		}
	}

	a = cc.withList(&l, cc.refusef("Not redacted", "%d is also a number in this list.", n))
	a.Pick = fmt.Sprintf("Pick it: !%d", n)
	return a, true
}
