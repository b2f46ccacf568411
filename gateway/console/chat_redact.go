// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// lastLines are the lines that "last" may mean: the newest of all, and the newest by the reader that isn't removed. Either may
// be nil.
type lastLines struct{ newest, own *desk.Line }

func lastOf(lines []*desk.Line, me string) (last lastLines) {
	for _, l := range lines {
		if l.From == desk.FromSystem {
			continue
		}
		if last.newest = l; l.By == me && !removed(l) {
			last.own = l
		}
	}
	return last
}

func (last lastLines) isOwn(l *desk.Line) bool { return last.own != nil && last.own.Line == l.Line }

// removed reports whether nothing is left of a line.
func removed(l *desk.Line) bool { return l.Redacted && desk.RemovePersonalData(l.Text) == "" }

// choices lists the lines to choose from, the reader's own first.
func (last lastLines) choices(chat *desk.Chat, name func(account string) string, now desk.Time) (out []Option) {
	add := func(whose string, l *desk.Line) {
		label := whose + ", " + wording.Ago(now, l.At)
		if text := desk.RemovePersonalData(l.Text); text != "" { // a number that is to be gone isn't repeated
			label += ": " + quoted(text, 60)
		}
		out = append(out, Option{label, strconv.FormatUint(l.Line, 10)})
	}
	if last.own != nil {
		add("Your last message", last.own)
	}
	switch l := last.newest; {
	case l == nil || l == last.own || removed(l):
	case l.Kind == desk.NoteLine:
		add("The newest message, a note by "+inline(name(l.By), 40), l)
	default:
		add("The newest message, by "+speaker(chat, l, name), l)
	}
	return out
}

// redactChat removes a word or a line from a chat for good. The last line is removed without a question only if it is the
// sender's own: the patron may have written after they looked.
func redactChat(cc *commandContext, inv invocation) Answer {
	what := wording.OneLine(inv.rest)
	switch {
	case len(inv.items) == 1 && what != "":
		return cc.tell("Nothing was removed: please choose a message or type a word, not both.")
	case len(inv.items) == 1: // of a form or a list
		n, _ := strconv.ParseUint(inv.items[0], 10, 64)
		return cc.redactLine(inv, n, "The message")
	case what == "":
		return cc.tell("What should be removed?").next(cc.ask("Remove a word", "redact", inv.number(), "WORD"), cc.step("Remove your last message", "redact", inv.number()).with("last"))
	case strings.EqualFold(what, "last"):
		return cc.redactLast(inv)
	}
	return cc.mindingMail(inv.chat, func() Answer {
		return cc.do(inv, &desk.RedactLine{Chat: inv.chat, Word: what}, "Nothing was removed").says("Removed from chat %d for good, everywhere it appeared.", inv.chat)
	})
}

// mindingMail changes lines of a chat, and adds to the answer if one of them had gone by mail before.
func (cc *commandContext) mindingMail(chat uint64, change func() Answer) Answer {
	to := find(cc, func(r desk.Reader) (map[uint64][]string, error) { return r.MailedTo(chat) })
	if len(to) == 0 {
		return change()
	}
	all := func(r desk.Reader) ([]*desk.Line, error) { return r.Lines(chat, 0, 0) }
	before := map[uint64]string{}
	for _, l := range find(cc, all) {
		before[l.Line] = l.Text
	}
	a := change()
	for _, l := range find(cc, all) {
		if len(to[l.Line]) > 0 && l.Text != before[l.Line] {
			a.Text = strings.TrimSpace(a.Text + " " + goneByMail(to[l.Line]))
			break
		}
	}
	return a
}

func goneByMail(to []string) string {
	return "This has gone to " + recipients(to) + " by e-mail already, and can't be recalled."
}

// redactLast removes the sender's last line, or asks which one is meant if somebody has written after it.
func (cc *commandContext) redactLast(inv invocation) Answer {
	chat, recent := cc.recentLines(inv.chat, 200)
	if chat == nil {
		return cc.unreadable(inv)
	}
	last, l := lastOf(recent, cc.me()), &numberedList{kind: lineList, chat: inv.chat}
	for _, o := range last.choices(chat, cc.publicName, cc.now) {
		l.entries = append(l.entries, entry{label: o.Label, run: inv.row.name, value: o.Value})
	}
	switch {
	case last.newest == nil:
		return cc.tell("Nothing was removed: there is no message yet.")
	case last.newest == last.own:
		return cc.redactLine(inv, last.own.Line, "Your last message")
	case last.newest.By == cc.me() || len(l.entries) == 0:
		return cc.tell("Nothing was removed: the last message has already been removed.")
	case len(l.entries) == 1:
		return cc.offer(l, cc.tell("Nothing was removed: the newest message isn't yours. Did you mean this one? It would be gone for good."))
	}
	return cc.offer(l, cc.tell("Nothing was removed: the newest message isn't yours. Which one should go for good?"))
}

func (cc *commandContext) redactLine(inv invocation, line uint64, which string) Answer {
	return cc.mindingMail(inv.chat, func() Answer {
		return cc.do(inv, &desk.RedactLine{Chat: inv.chat, Line: line}, "Nothing was removed").says("%s is removed from chat %d for good.", which, inv.chat)
	})
}

const varLine = "line"

func redactFields(s *formView) []Field {
	word := textField("Word to remove, or “last” for your last message", true)
	if s.chat == nil {
		return []Field{word}
	}
	recent, _ := s.r.Lines(s.chat.Number, s.chat.Lines-min(s.chat.Lines, 200), 0)
	lines := lastOf(recent, s.me).choices(s.chat, s.public, s.now)
	if len(lines) == 0 {
		return []Field{word}
	}
	word.Label, word.Required = "Or a word, wherever it appears in the chat", false
	return []Field{{Var: varLine, Label: "Message to remove", Type: ListSingle, Options: lines}, word}
}

func readRedact(inv *invocation, v values) string {
	inv.rest = v.text(varText)
	inv.items = slices.DeleteFunc(v.chosen(varLine), func(line string) bool { return line == "" })
	return ""
}
