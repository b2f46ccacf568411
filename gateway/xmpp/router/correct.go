// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/stafftext"
)

// unsupportedChange returns the reason for rejecting a reaction (XEP-0444), a body that is only
// fallback text, or a correction or retraction outside a chat or ticket. It returns "" for other
// messages.
func unsupportedChange(el *element.Element) string {
	if _, kind := xmpp.ChangedMessage(el); kind != "" {
		return "a message to the bot can't be corrected or retracted. Any note that it saved stays"
	}
	if el.Child(xmpp.NSReactions, "reactions") != nil {
		return "reactions only work on rings, where a thumbs-up claims the chat"
	}
	if xmpp.IsOnlyFallback(el) {
		return "the desk doesn't support this kind of message, so it wasn't sent"
	}
	return ""
}

// correctsAtBot reports whether el, sent to the bot, is a correction that claims a chat or edits a draft.
func (c *client) correctsAtBot(el *element.Element, kind string) bool {
	body, _ := xmpp.ReplyBody(el)
	return kind == xmpp.NSCorrect && (c.r.console.IsClaim(body) || c.r.console.IsDraftCommand(body))
}

// writtenID identifies a message sent to a chat. Users can correct any message, including a failed
// command that the desk has no record of, so the client tracks them.
type writtenID struct {
	chat uint64
	id   string
}

// maxWritten limits the message IDs tracked per client.
const maxWritten = 20

func (c *client) noteWritten(chat uint64, id string) {
	if chat != 0 && id != "" && len(id) <= 256 {
		c.written = appendNewest(c.written, writtenID{chat, id}, maxWritten)
	}
}

func (c *client) wrote(chat uint64, id string) bool {
	return slices.Contains(c.written, writtenID{chat, id})
}

// changeMessage corrects or retracts a message that the client has sent to a patron, or added to a draft.
func (c *client) changeMessage(ctx context.Context, el *element.Element, at xmpp.Target, from, id, kind string, num uint32) {
	guard := c.newSlotGuard(at.Slot)
	a, _, ok := c.runConsole(ctx, el, conversationOf(at), num, func(in console.Input) (console.Response, error) {
		in.Slot = at.Slot
		in.Saw = guard.saw
		in.Wrote = c.wrote
		if kind == xmpp.NSRetract {
			return c.r.console.Retract(ctx, in, id, privatePrefix+id)
		}
		in.Body, in.Reply = xmpp.ReplyBody(el)
		in.ReplyTo = c.replyTarget(el, at)
		return c.r.console.Correct(ctx, in, id, privatePrefix+id)
	})
	if !ok {
		return
	}

	c.answerMessage(el, from, a, guard)
	if a.Posted {
		c.trackReceipts(el, a)
	}
}

// messageChanged sends a correction or retraction for an edited or redacted chat message. Erasures are
// skipped, because they would reopen the windows of many old chats.
func (m *member) messageChanged(ctx context.Context, e desk.Event, to recipients) {
	if !m.inAudience(e) || e.Staff == "" {
		return
	}
	defer m.announce(ctx, e, to)

	l, ok := read(ctx, m, func(r desk.Reader) (renderedMessage, error) { return m.messageOf(r, e) })
	if !ok {
		return
	}

	to.noStore = l.noStore
	from := m.chatAddress(ctx, e.Chat, l.Seq)
	id := eventID(l.Seq)
	changed := l.Kind != desk.FileMessage || l.Removed() // otherwise the file was only renamed

	switch {
	case l.By != m.account:
		if l.Kind == desk.FileMessage {
			m.replace(to, e, from, id+"-name", l.named, l.Removed())
		}
		if changed {
			m.replace(to, e, from, id, l.named, l.Removed())
		}
	case changed && l.Kind != desk.NoteMessage && l.ID != "" && !strings.HasPrefix(l.ID, privatePrefix):
		for _, c := range m.carbonClients(e.Session) {
			msg := xmpp.Message(xmpp.Chat, m.r.domains.Account(m.account), from, c.correctionID(e, l.ID), l.Text)
			msg.Add(m.ids.Element(e.Seq))
			c.send(xmpp.Carbon("sent", asCorrection(msg, l.ID, l.Removed()), c.s.Bare(), c.s.JID()))
		}
	}

	m.correctIntroductions(ctx, e, to)
}

// maxIntroductionScan limits the events that correctIntroductions examines.
const maxIntroductionScan = 1000

// correctIntroductions corrects the introductions that quote the message changed by e.
func (m *member) correctIntroductions(ctx context.Context, e desk.Event, to recipients) {
	since, _ := read(ctx, m, func(r desk.Reader) ([]desk.Event, error) {
		found, _, err := r.Archive(desk.ArchiveFilter{After: e.Ref, Before: e.Seq, Limit: maxIntroductionScan})
		return found, err
	})
	for _, intro := range since {
		if intro.Chat != e.Chat || intro.Kind == desk.ChatMessagePosted {
			continue
		}

		text, ok := read(ctx, m, func(r desk.Reader) (string, error) {
			_, text, err := m.introduction(r, intro, "", intro.At)
			return text, err
		})
		if ok {
			m.replaceIntroduction(ctx, to, e, m.chatAddress(ctx, e.Chat, intro.Seq), eventID(intro.Seq), stafftext.DeskPrefix+text)
		}
	}
}

// replace sends text as a correction of the message with the given ID.
func (m *member) replace(to recipients, e desk.Event, from, id, text string, retract bool) {
	for _, c := range to.clients {
		msg := c.eventMessage(to, e, from, c.correctionID(e, id), text)
		if c.hasArchive && e.Kind == desk.ChatMessageRedacted && id == eventID(e.Ref) {
			msg.Add(m.ids.Element(e.Seq))
		}
		c.sendTracked(asCorrection(msg, id, retract), delivery{e.Chat, e.Seq, 0})
	}
}

// correctionID returns the stanza ID for a correction. For Profanity it reuses the original ID:
// that client indexes a message by its latest correction, and drops a second correction that refers
// to the original.
func (c *client) correctionID(e desk.Event, originalID string) string {
	if c.runs("profanity") {
		return originalID
	}
	return eventID(e.Seq) + "-" + originalID
}

// asCorrection marks msg as a correction of the given message. If retract is set, it is also a
// retraction. Both are needed because many clients only support corrections and would keep showing
// the old text.
func asCorrection(msg *element.Element, id string, retract bool) *element.Element {
	if retract {
		msg.Add(xmpp.Retracts(id)...)
	}
	return msg.Add(xmpp.Replaces(id))
}
