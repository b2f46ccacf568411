// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/redaction"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// lastMessages holds the candidates for "!redact last": the chat's newest message, and the sender's
// newest message that is not fully redacted. Either may be nil.
type lastMessages struct{ newest, own *desk.ChatMessage }

func findLastMessages(messages []*desk.ChatMessage, me string) (last lastMessages) {
	for _, m := range messages {
		if m.From == desk.FromSystem {
			continue
		}
		last.newest = m
		if m.By == me && !isFullyRedacted(m) {
			last.own = m
		}
	}
	return last
}

func (last lastMessages) isOwn(m *desk.ChatMessage) bool {
	return last.own != nil && last.own.Number == m.Number
}

// isFullyRedacted reports whether redaction has left no text in l.
func isFullyRedacted(m *desk.ChatMessage) bool {
	return m.Redacted && desk.RemovePersonalData(m.Text) == ""
}

func messageOption(whose string, m *desk.ChatMessage, now desk.Time, describe func(*desk.ChatMessage) string) Option {
	return Option{whose + ", " + wording.Ago(now, m.At) + describe(m), strconv.FormatUint(m.Number, 10)}
}

// timeAndPosition tells similar messages apart. newer is the number of messages after this one.
func timeAndPosition(at desk.Time, zone *time.Location, newer int) string {
	position := "the newest"
	if newer > 0 {
		position = strconv.Itoa(newer) + " before the newest"
	}
	return " (" + at.Std().In(zone).Format("15:04") + ", " + position + ")"
}

// messageLocator returns a function that describes one of a chat's recent messages in a bot message,
// where its text would outlast the redaction.
func (cc *commandContext) messageLocator(recent []*desk.ChatMessage) func(*desk.ChatMessage) string {
	zone := cmp.Or(get(cc, func(r desk.Reader) *time.Location { return rota.StaffZone(r, cc.me()) }), time.UTC)
	return func(m *desk.ChatMessage) string {
		newer := 0
		for _, other := range recent {
			if other.Number > m.Number && other.From != desk.FromSystem {
				newer++
			}
		}

		size := wording.Count(len(strings.Fields(m.Text)), "word")
		if m.Kind == desk.FileMessage {
			size = "a file"
		}
		return timeAndPosition(m.At, zone, newer) + ": " + size
	}
}

// messageChoices describes the recent messages that can be removed, newest first, without their text.
func (cc *commandContext) messageChoices(chat *desk.Chat, recent []*desk.ChatMessage) []Option {
	describe := cc.messageLocator(recent)
	return get(cc, func(r desk.Reader) []Option { return removableMessages(r, chat, recent, cc.now, describe) })
}

// removedText returns a space and a sentence that names the option with a value, or "".
func removedText(options []Option, value string) string {
	for _, o := range options {
		if o.Value == value {
			return " Removed: " + o.Label + "."
		}
	}
	return ""
}

// messageExcerpt describes a message in a form.
func messageExcerpt(m *desk.ChatMessage) string {
	if text := desk.RemovePersonalData(m.Text); text != "" { // don't echo the personal data being redacted
		return ": " + wording.Quoted(text, 60)
	}
	return ""
}

// choices returns the candidates as list options, the sender's own first.
func (last lastMessages) choices(
	chat *desk.Chat, name func(account string) string, now desk.Time, describe func(*desk.ChatMessage) string,
) (out []Option) {
	add := func(whose string, m *desk.ChatMessage) {
		out = append(out, messageOption(whose, m, now, describe))
	}

	if last.own != nil {
		add("Your last message", last.own)
	}

	switch m := last.newest; {
	case m == nil || m == last.own || isFullyRedacted(m):
	case m.Kind == desk.NoteMessage:
		add("The latest message, a note by "+wording.Inline(name(m.By), 40), m)
	default:
		add("The latest message, by "+stafftext.Speaker(chat, m, name), m)
	}
	return out
}

// redactChat permanently removes a word or a message from a chat. "last" needs no confirmation only if
// the newest message is the sender's own, because the patron may have just written another.
func redactChat(cc *commandContext, inv invocation) Response {
	if a, asked := cc.askAboutListNumber(inv); asked {
		return a
	}

	what := wording.OneLine(inv.args)
	switch {
	case inv.picksWord():
	case len(inv.items) == 1 && what != "":
		return cc.refusef("Not redacted", "please choose a message or type a word, not both.")
	case len(inv.items) == 1: // chosen in a form or a list
		n, _ := strconv.ParseUint(inv.items[0], 10, 64)
		return cc.redactMessage(inv, n, "The message")
	case what == "" && !inv.fromForm:
		return cc.askWhichMessage(inv)
	case what == "":
		return cc.refusef("Not redacted", "please choose a message or type a word.").withSteps(
			cc.formStep("Redact a word", "redact", inv.number(), "WORD"),
			cc.step("Redact your last message", "redact", inv.number()).withArgs("last"),
		)
	case cc.meansLast(inv, what):
		return cc.redactLast(inv)
	}

	return cc.redactWord(inv, what, func(word string) Response {
		return cc.warnIfEmailed(inv.chat, func() Response {
			return cc.do(inv, &desk.RedactChatMessage{Chat: inv.chat, Word: word, WholeWords: !inv.confirmed.InWords}, "Not redacted").
				withText("Redacted everywhere it appeared in chat %d.", inv.chat)
		})
	})
}

// warnIfEmailed calls change, and adds a warning to its answer if it altered a message that had
// already been emailed.
func (cc *commandContext) warnIfEmailed(chat uint64, change func() Response) Response {
	to := find(cc, func(r desk.Reader) (map[uint64][]string, error) { return r.EmailedRecipients(chat) })
	if len(to) == 0 {
		return change()
	}

	all := func(r desk.Reader) ([]*desk.ChatMessage, error) { return r.ChatMessages(chat, 0, 0) }
	before := map[uint64]string{}
	for _, m := range find(cc, all) {
		before[m.Number] = m.Text
	}

	a := change()
	for _, m := range find(cc, all) {
		if len(to[m.Number]) > 0 && m.Text != before[m.Number] {
			a.Text = strings.TrimSpace(a.Text + " " + alreadyEmailedText(to[m.Number]))
			break
		}
	}
	return a
}

func alreadyEmailedText(to []string) string {
	return "This was already sent to " + stafftext.FormatRecipients(to) + " by email and can't be recalled."
}

// redactLast redacts the sender's last message, or asks which message is meant if there is a newer one.
func (cc *commandContext) redactLast(inv invocation) Response {
	chat, recent := cc.recentMessages(inv.chat, 200)
	if chat == nil {
		return cc.notFound(inv)
	}

	last := findLastMessages(recent, cc.me())
	l := &numberedList{kind: lineList, target: inv.chat}
	for _, o := range last.choices(chat, cc.publicName, cc.now, cc.messageLocator(recent)) {
		l.entries = append(l.entries, listEntry{label: o.Label, command: inv.cmd.name, value: o.Value})
	}

	switch {
	case last.newest == nil:
		return cc.refusef("Not redacted", "there are no messages yet.")
	case last.newest == last.own && cc.heldSince(inv, last.own.At):
		return cc.withList(l, cc.refusef("Not redacted",
			"what you typed last was held, so the patron hasn't seen it. You can redact this one, which can't be undone:"))
	case last.newest == last.own:
		return cc.redactMessage(inv, last.own.Number, "Your last message")
	case len(l.entries) == 0:
		return cc.refusef("Not redacted", "the last message has already been removed.")
	case isFullyRedacted(last.newest):
		return cc.withList(l, cc.refusef("Not redacted",
			"the last message has already been removed. You can redact this earlier one, which can't be undone:"))
	case len(l.entries) == 1:
		return cc.withList(l,
			cc.refusef("Not redacted", "the latest message isn't yours. You can redact this one, which can't be undone:"))
	}

	return cc.withList(l, cc.refusef("Not redacted", "the latest message isn't yours. You can redact one of these, which can't be undone:"))
}

// heldSince reports whether a text of the sender's was held after a time, other than a mistyped attempt at inv.
func (cc *commandContext) heldSince(inv invocation, at desk.Time) bool {
	return cc.findHeld(inv.chat, func(t *desk.HeldText) bool {
		return t.At > at && cc.grammar.suspectedCommand(cc.disambiguate(cc.grammar.parse(t.Text, false, false))) != inv.cmd
	}) != nil
}

func (cc *commandContext) redactMessage(inv invocation, line uint64, which string) Response {
	removed := ""
	if cc.opts.Address != nil { // a page shows the change itself
		removed = removedText(cc.messageChoices(cc.recentMessages(inv.chat, redactEntries)), strconv.FormatUint(line, 10))
	}

	return cc.warnIfEmailed(inv.chat, func() Response {
		a := cc.do(inv, &desk.RedactChatMessage{Chat: inv.chat, MessageNumber: line}, "Not redacted").
			withText("%s was redacted from chat %d.%s", which, inv.chat, removed)
		return cc.warnIfProposalDeleted(a, a.Reply)
	})
}

// warnIfProposalDeleted adds a warning to a if removing a message also deleted an FAQ proposal.
func (cc *commandContext) warnIfProposalDeleted(a Response, result desk.Result) Response {
	if result.Value != desk.ResultProposalDeleted {
		return a
	}

	author := "you"
	advice := "You can propose it again."
	if result.Staff != cc.me() {
		author = wording.Inline(cc.publicName(result.Staff), 40)
		advice = "Please let them know."
	}

	a.Text = strings.TrimSpace(a.Text + " The FAQ that " + author +
		" proposed from this chat was deleted, because it may quote the removed message. " + advice)
	return a
}

// removableMessages returns an option for each of the messages that can be removed, newest first.
func removableMessages(r desk.Reader, chat *desk.Chat, messages []*desk.ChatMessage, now desk.Time, describe func(*desk.ChatMessage) string) (out []Option) {
	for _, m := range slices.Backward(messages) {
		whose := "From " + stafftext.Speaker(chat, m, stafftext.PublicNames(r))
		if m.Kind == desk.NoteMessage {
			whose = "Note by " + wording.Inline(stafftext.PublicNames(r)(m.By), 40)
		}
		if r.IsRemovableMessage(m) {
			out = append(out, messageOption(whose, m, now, describe))
		}
	}
	return out
}

// askWhichMessage lists a chat's latest messages and files.
func (cc *commandContext) askWhichMessage(inv invocation) Response {
	chat, recent := cc.recentMessages(inv.chat, redactEntries)
	if chat == nil {
		return cc.notFound(inv)
	}

	options := cc.messageChoices(chat, recent)
	l := &numberedList{kind: lineList, target: inv.chat}
	for _, o := range options[:min(len(options), maxRedactChoices)] {
		l.entries = append(l.entries, listEntry{label: o.Label, command: inv.cmd.name, value: o.Value})
	}

	a := cc.answerf("You can redact these from chat %d, newest first. This can't be undone.", inv.chat)
	if len(options) > maxRedactChoices {
		l.note = "Older messages can be removed on the chat's page."
		a = cc.withPage(a, inv.chat, 0)
	}

	return cc.withList(l, a).
		withSteps(cc.formStep("Redact a word", "redact", inv.chat, "WORD"))
}

const varMessage = "line"

func redactFields(s *formView) []Field {
	word := textField(`Word to redact, or "last" for your last message`, true)
	if s.chat == nil {
		return []Field{word}
	}

	recent, _ := s.r.ChatMessages(s.chat.Number, s.chat.MessageCount-min(s.chat.MessageCount, 200), 0)
	lines := findLastMessages(recent, s.me).choices(s.chat, s.publicName, s.now, messageExcerpt)
	for _, o := range removableMessages(s.r, s.chat, recent, s.now, messageExcerpt) {
		if !slices.ContainsFunc(lines, func(listed Option) bool { return listed.Value == o.Value }) {
			lines = append(lines, o)
		}
	}
	if len(lines) == 0 {
		return []Field{word}
	}

	word.Label = "Or a word, wherever it appears in the chat"
	word.Required = false
	return []Field{{Var: varMessage, Label: "Message to redact", Type: ListSingle, Options: lines}, word}
}

func readRedact(inv *invocation, v formValues) string {
	inv.args = v.text(varText)
	inv.confirmed = redaction.ReadChoice(url.Values(v))
	inv.items = slices.DeleteFunc(v.chosen(varMessage), func(line string) bool { return line == "" })
	return ""
}
