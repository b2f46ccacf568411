// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strings"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// changedMessage returns the id of the earlier message that a message corrects (XEP-0308) or retracts (XEP-0424). kind is the
// namespace of that extension, or "" for an ordinary message. The fallback bodies of retractions are for people and must never
// become a line.
func changedMessage(el *element.Element) (id, kind string) {
	for child := range el.Elements() {
		if child.Is(xmpp.NSCorrect, "replace") || child.Is(xmpp.NSRetract, "retract") {
			return child.Attr("id"), child.Space
		}
	}
	return "", ""
}

// unsupportedChange says why a message can't change anything outside of a chat or a ticket, or react to anything (XEP-0444), if that is its
// purpose.
func unsupportedChange(el *element.Element) string {
	if _, kind := changedMessage(el); kind != "" {
		return "only what was sent to a patron can be corrected or taken back"
	}
	if el.Child(xmpp.NSReactions, "reactions") != nil {
		return "reactions are not passed on"
	}
	return ""
}

// writtenID is the id of a message to a chat. The desk keeps no trace of a command that did nothing, but clients let people correct one.
type writtenID struct {
	chat uint64
	id   string
}

// maxWritten is how many of them a client remembers.
const maxWritten = 20

func (c *client) noteWritten(chat uint64, id string) {
	if chat != 0 && id != "" && len(id) <= 256 {
		c.written = appendNewest(c.written, writtenID{chat, id}, maxWritten)
	}
}

func (c *client) wrote(chat uint64, id string) bool {
	return slices.Contains(c.written, writtenID{chat, id})
}

// changeLine corrects or retracts a line that the client has sent to a patron, or added to a draft.
func (c *client) changeLine(ctx context.Context, el *element.Element, at xmpp.Target, from, id, kind string, num uint32) {
	if !c.r.keepsStanzas(ctx) {
		const why = "messages can be corrected when all nodes of the desk are upgraded"
		c.fail(el, stanza.FeatureNotImplemented, why)
		c.say(from, "The old text stays: "+why+".")
		return
	}
	on := c.readsLine(at.Line)
	a, _, ok := c.runConsole(ctx, el, placeOf(at), num, func(in console.Input) (console.Answer, error) {
		in.Line, in.Saw, in.Wrote = at.Line, on.saw, c.wrote
		if kind == xmpp.NSRetract {
			return c.r.console.Retract(ctx, in, id, privatePrefix+id)
		}
		in.Body, in.Reply = xmpp.ReplyBody(el)
		return c.r.console.Correct(ctx, in, id, privatePrefix+id)
	})
	if !ok {
		return
	}
	c.answerMessage(el, from, a, on)
	if a.Posted {
		c.trackReceipts(el, a)
	}
}

// lineChanged changes a line that was corrected or removed wherever the account's clients show it, if they can. Erasures are left out: they
// would open the windows of many chats that are long over.
func (m *member) lineChanged(ctx context.Context, e desk.Event, to recipients) {
	if !m.isNamed(e) || e.Staff == "" {
		return
	}
	defer m.announce(ctx, e, to)
	l, ok := read(ctx, m, func(r desk.Reader) (saidLine, error) { return m.lineOf(r, e) })
	if !ok {
		return
	}
	to.unkept = l.unkept
	from, id := m.chatAddress(ctx, e.Chat, l.Seq), eventID(l.Seq)
	changed := l.Kind != desk.FileLine || l.Removed() // else the file only has another name
	switch {
	case l.By != m.account:
		if l.Kind == desk.FileLine {
			m.replace(to, e, from, id+"-name", l.text, l.Removed())
		}
		if changed {
			m.replace(to, e, from, id, l.text, l.Removed())
		}
	case changed && l.Kind != desk.NoteLine && l.ID != "" && !strings.HasPrefix(l.ID, privatePrefix):
		for _, c := range m.wantCopies(e.Session) {
			msg := xmpp.Message(xmpp.Chat, m.r.domains.Account(m.account), from, c.correctionID(e, l.ID), l.Text)
			c.send(xmpp.Carbon("sent", inPlaceOf(msg, l.ID, l.Removed()), c.s.Bare(), c.s.JID()))
		}
	}
	m.correctIntroductions(ctx, e, to)
}

// eventsSearched is how many of the account's events after a line are searched for introductions that quote it.
const eventsSearched = 1000

// correctIntroductions renews the messages that introduced the account to a chat after the line of an event was written, and so quote it.
func (m *member) correctIntroductions(ctx context.Context, e desk.Event, to recipients) {
	since, _ := read(ctx, m, func(r desk.Reader) ([]desk.Event, error) {
		found, _, err := r.Archive(desk.ArchiveFilter{After: e.Ref, Before: e.Seq, Limit: eventsSearched})
		return found, err
	})
	for _, came := range since {
		if came.Chat != e.Chat || came.Kind == desk.LinePosted {
			continue
		}
		text, ok := read(ctx, m, func(r desk.Reader) (string, error) {
			_, text, err := m.introduction(r, came, came.At)
			return text, err
		})
		if ok {
			m.replace(to, e, m.chatAddress(ctx, e.Chat, came.Seq), eventID(came.Seq), console.Mark+text, false)
		}
	}
}

// replace sends a text in place of the message with an id.
func (m *member) replace(to recipients, e desk.Event, from, id, text string, gone bool) {
	for _, c := range to.clients {
		msg := c.eventMessage(to, e, from, c.correctionID(e, id), text)
		_ = c.s.Send(inPlaceOf(msg, id, gone), delivery{e.Chat, e.Seq, 0})
	}
}

// correctionID returns the id for the correction of a message. Profanity files a message under the id of its last correction, and drops a
// second one that names the first message. So for it the id stays the same.
func (c *client) correctionID(e desk.Event, of string) string {
	devices := []string{c.s.JID()}
	if c.shared != nil {
		devices = c.shared.Devices()
	}
	if slices.ContainsFunc(devices, func(address string) bool { return strings.Contains(address, "/profanity") }) {
		return of
	}
	return eventID(e.Seq) + "-" + of
}

// inPlaceOf makes a message the correction of the one with an id. If that is gone, it retracts it as well: many clients only know corrections,
// and would go on showing the old text.
func inPlaceOf(msg *element.Element, id string, gone bool) *element.Element {
	if gone {
		msg.Add(xmpp.Retracts(id)...)
	}
	return msg.Add(xmpp.Replaces(id))
}
