// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"crypto/rand"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/stafftext"
)

// recipients selects which of a member's clients receive an event, and how.
type recipients struct {
	clients       []*client
	delayed       bool // offline delivery: add a delay stamp (XEP-0203)
	archiveSynced bool // the clients have synced MAM: skip archived messages

	slot    uint64 // the slot whose chat is being introduced, or 0
	noStore bool   // the patron opted out of storage: add a no-permanent-store hint
}

// only narrows the recipients to one client.
func (to recipients) only(c *client) recipients {
	to.clients = []*client{c}
	return to
}

// live returns the recipients for real-time delivery.
func (m *member) live() recipients { return recipients{clients: m.reachable()} }

// inAudience reports whether the account is listed in e's audience.
func (m *member) inAudience(e desk.Event) bool { return slices.Contains(e.Audience.Staff, m.account) }

// eventID returns the stanza ID for an event. It is stable across nodes and redeliveries.
func eventID(seq uint64) string { return "e" + strconv.FormatUint(seq, 10) }

// Suffixes that distinguish the stanza IDs of one event's messages. Clients may treat a message that
// repeats an ID as a duplicate.
const (
	introSuffix = "-intro"
	partSuffix  = "-part"
)

// introID returns the stanza ID for the introduction of a chat or ticket as of event seq, where that
// event may have a message of its own.
func introID(seq, number uint64) string {
	return eventID(seq) + introSuffix + strconv.FormatUint(number, 10)
}

// deliver sends an event's text to the recipients, as one message per part. The account's delivery
// position advances when they acknowledge the last one.
func (m *member) deliver(to recipients, e desk.Event, from, id string, parts ...string) {
	for _, c := range to.clients {
		for i, text := range parts {
			msg := c.eventMessage(to, e, from, partID(id, i), text)
			if i == 0 && c.hasArchive && m.isArchived(e) {
				msg.Add(m.ids.Element(e.Seq))
			}

			if i < len(parts)-1 {
				c.send(msg)
			} else {
				c.sendTracked(msg, delivery{e.Chat, e.Seq, to.slot})
			}
		}
	}
}

// eventMessage returns a message with the text of an event.
func (c *client) eventMessage(to recipients, e desk.Event, from, id, text string) *element.Element {
	msg := c.r.message(from, c.s.Bare(), id, text)
	if c.missed(to, e) {
		msg.Add(xmpp.Delay(e.At.Std(), c.r.domains.Chat))
	}
	if to.noStore {
		msg.Add(xmpp.Hint("no-permanent-store"))
	}
	return msg
}

// missed reports whether an event happened before the client was online. An event without a
// sequence number stands for a message that the client has just requested.
func (c *client) missed(to recipients, e desk.Event) bool {
	return to.delayed || (e.Seq != 0 && e.Seq < c.openedSeq)
}

// message builds a chat message. If text is the URL of an upload, it adds an OOB element so that
// clients embed the file (XEP-0066 §3).
func (r *Router) message(from, to, id, text string) *element.Element {
	msg := xmpp.Message(xmpp.Chat, from, to, id, text)
	if r.cfg.Files != nil && strings.Contains(text, "://") && r.cfg.Files.IsOwnURL(text) {
		msg.Add(xmpp.OutOfBand(text))
	}
	return msg
}

// ephemeral adds hints that msg should not be stored (XEP-0334).
func ephemeral(msg *element.Element) *element.Element {
	return msg.Add(xmpp.Hint("no-store"), xmpp.Hint("no-permanent-store"))
}

// markSystem prefixes a system message with stafftext.DeskPrefix if the patron's messages come from the
// same JID.
func (r *Router) markSystem(from, text string) string {
	if text != "" && r.domains.IsConversation(from) {
		return stafftext.DeskPrefix + text
	}
	return text
}

// notice builds a system message that is not tied to an event.
func (r *Router) notice(from, to, text string) *element.Element {
	return xmpp.Message(xmpp.Chat, from, to, noticeID(text), r.markSystem(from, text))
}

// newStanzaID returns a random id for a stanza from the desk.
func newStanzaID() string { return strings.ToLower(rand.Text()[:12]) }

// announce sends a system message that describes e. Participants get it from the chat's JID, others
// from the bot.
func (m *member) announce(ctx context.Context, e desk.Event, to recipients) {
	// Record the loss before rendering the text, so that any advice in it can be corrected later.
	if stafftext.ReleasedWhileOffline(m.account, e) {
		m.noteLost(ctx, e)
	}

	text, from := m.eventText(ctx, e)
	if stafftext.ReleasedWhileOffline(m.account, e) || (to.delayed && stafftext.DeliveryOf(m.account, e).Lost) {
		from = m.chatAddress(ctx, e.Chat, e.Seq) // the former owner still has that window open
	}

	text = m.r.markSystem(from, text)
	switch {
	case text == "":
	case e.Kind == desk.DutyChanged: // soon stale, so not stored
		for _, c := range to.clients {
			c.send(ephemeral(xmpp.Message(xmpp.Chat, from, c.s.Bare(), eventID(e.Seq), text)))
		}
		if desk.DutyState(e.Value) == desk.DutyOn {
			m.brief(ctx)
		}
	default:
		m.deliver(to, e, from, eventID(e.Seq), text)
	}
}

// eventText returns the text of e's notice, if any, and the JID to send it from: the chat's or
// ticket's if the account takes part in it, otherwise the bot's.
func (m *member) eventText(ctx context.Context, e desk.Event) (text, from string) {
	from = m.r.domains.Bot()
	text, _ = read(ctx, m, func(r desk.Reader) (string, error) {
		if e.Ticket != 0 {
			ticket, err := optional(r.Ticket(e.Ticket))
			if err != nil {
				return "", err
			}
			if ticket != nil && ticket.Assignee == m.account {
				from = m.r.domains.TicketAddress(e.Ticket)
			}
		}

		if e.Chat != 0 {
			chat, err := r.Chat(e.Chat)
			if err == nil && isParticipant(chat, m.account) {
				l := m.slotsIn(r)
				// A closed chat whose slot was reused is no longer in the roster.
				if l.SlotOf(e.Chat, e.Seq) != 0 || l == nil || !shownAsSlot(l, chat, true) {
					from = m.r.chatAddressAt(l, e.Chat, e.Seq)
				}
			}

			// These events also go to staff who may not read the chat.
			chatOptional := e.Ticket != 0 || e.Kind == desk.UrgencyChanged || stafftext.DeliveryOf(m.account, e).Lost
			if err != nil && (!chatOptional || !desk.IsNotFound(err)) {
				return "", err
			}
		}

		n := stafftext.EventForXMPP(r, m.account, e)
		if n.NeedsPage {
			return m.r.console.Site().Append(n.Text, n.Page), nil
		}
		return n.Text, nil
	})

	return text, from
}
