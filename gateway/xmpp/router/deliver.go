// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"crypto/rand"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// recipients are the clients of a member that get the messages of an event.
type recipients struct {
	clients []*client
	late    bool // they were offline at the time of the event, so its messages have a time stamp (XEP-0203)
	read    bool // they have read the archive, so they don't get its messages

	line   uint64 // the line whose chat the messages introduce, 0 = none
	unkept bool   // the patron doesn't want the chat kept, so the messages ask archives to leave them out
}

// live returns the clients that get the messages of an event as it happens.
func (m *member) live() recipients { return recipients{clients: m.reachable()} }

// isNamed reports whether an event names the account.
func (m *member) isNamed(e desk.Event) bool { return slices.Contains(e.Audience.Staff, m.account) }

// eventID returns the id of an event's message. It is the same on every node and for every repeat.
func eventID(seq uint64) string { return "e" + strconv.FormatUint(seq, 10) }

// deliver sends the text of an event to clients, and advances the account's position once they have received it.
func (m *member) deliver(to recipients, e desk.Event, from, id, text string) {
	for _, c := range to.clients {
		msg := c.eventMessage(to, e, from, id, text)
		if c.archive && m.archives(e) {
			msg.Add(m.ids.Element(e.Seq))
		}
		// To a session that is over nothing is sent, and the position stays.
		_ = c.s.Send(msg, delivery{e.Chat, e.Seq, to.line})
	}
}

// eventMessage returns a message with the text of an event.
func (c *client) eventMessage(to recipients, e desk.Event, from, id, text string) *element.Element {
	msg := c.r.message(from, c.s.Bare(), id, text)
	if c.missed(to, e) {
		msg.Add(xmpp.Delay(e.At.Std(), c.r.domains.Chat))
	}
	if to.unkept {
		msg.Add(xmpp.Hint("no-permanent-store"))
	}
	return msg
}

// missed reports whether an event happened before the client was online.
func (c *client) missed(to recipients, e desk.Event) bool { return to.late || e.Seq < c.opened }

// message returns a chat message. The URL of a file is marked as such, so that clients show the file (XEP-0066 §3).
func (r *Router) message(from, to, id, text string) *element.Element {
	msg := xmpp.Message(xmpp.Chat, from, to, id, text)
	if r.cfg.Files != nil && strings.Contains(text, "://") && r.cfg.Files.Known(text) {
		msg.Add(xmpp.OutOfBand(text))
	}
	return msg
}

// ephemeral marks a message that nobody needs later (XEP-0334).
func ephemeral(msg *element.Element) *element.Element {
	return msg.Add(xmpp.Hint("no-store"), xmpp.Hint("no-permanent-store"))
}

// marked returns a sentence of the desk for an address. At addresses where patrons' words appear too, it has the desk's mark.
func (r *Router) marked(from, text string) string {
	if text != "" && r.domains.IsConversation(from) {
		return console.Mark + text
	}
	return text
}

// sentence returns a message of the desk that belongs to no event.
func (r *Router) sentence(from, to, text string) *element.Element {
	return xmpp.Message(xmpp.Chat, from, to, newStanzaID(), r.marked(from, text))
}

// newStanzaID returns a random id for a stanza from the desk.
func newStanzaID() string { return strings.ToLower(rand.Text()[:12]) }

// announce describes an event in a sentence: at the chat's address for everybody with a part in the chat, from the bot for all
// others.
func (m *member) announce(ctx context.Context, e desk.Event, to recipients) {
	if console.LostOffline(m.account, e) { // before the text is made, so that it is corrected if it advises anything
		m.noteLost(ctx, e)
	}
	text, from := m.eventText(ctx, e)
	if console.LostOffline(m.account, e) || to.late && takesOver(e, m.account) { // their window still shows it as theirs
		from = m.chatAddress(ctx, e.Chat, e.Seq)
	}
	text = m.r.marked(from, text)
	switch {
	case text == "":
	case e.Kind == desk.DutyChanged: // true for the moment only
		for _, c := range to.clients {
			c.send(ephemeral(xmpp.Message(xmpp.Chat, from, c.s.Bare(), eventID(e.Seq), text)))
		}
	default:
		m.deliver(to, e, from, eventID(e.Seq), text)
	}
}

// takesOver reports whether a colleague gets the account's chat with an event.
func takesOver(e desk.Event, account string) bool {
	return e.Kind == desk.ChatClaimed && e.To == account && e.Staff != account
}

// eventText returns the console's text for an event, or "", and the address that it comes from: that of the chat or the ticket
// if the account has a part in it, otherwise the bot's.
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
			if err == nil && hasPart(chat, m.account) {
				l := m.linesIn(r)
				// A closed chat whose line has another chat is no longer a contact.
				if l.LineOf(e.Chat, e.Seq) != 0 || l == nil || !onLine(l, chat, true) {
					from = m.r.addressOn(l, e.Chat, e.Seq)
				}
			}
			called := e.Kind == desk.UrgencyChanged || console.LostOffline(m.account, e) || takesOver(e, m.account) // also who may not read the chat
			if err != nil && (e.Ticket == 0 && !called || !desk.IsNotFound(err)) {
				return "", err
			}
		}
		text, _ := console.EventLine(r, m.account, e)
		return text, nil
	})
	return text, from
}
