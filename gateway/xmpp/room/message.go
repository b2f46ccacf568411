// SPDX-License-Identifier: Apache-2.0

package room

import (
	"cmp"
	"context"
	"crypto/rand"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/ops/mention"
)

// groupchat is the type of messages in rooms.
const groupchat = "groupchat"

// Message is a message that a client sends to a room.
type Message struct {
	El       *element.Element
	To       jid.JID
	Body     string
	Fleeting bool   // transient, such as a chat state or a marker
	Resend   string // deduplication key; see desk.PostChatMessage.Resend
}

// Message handles a message to a room or to an occupant.
func (s *Service) Message(ctx context.Context, c Client, m Message) {
	stanzaErr := s.handleMessage(ctx, c, m)
	if stanzaErr == nil {
		return
	}

	reply := xmpp.Bounce(m.El, stanzaErr)
	if reply == nil {
		return
	}

	// Without the mark of a private message (XEP-0045 §7.5), Gajim looks for the original in the room.
	if m.To.Resourcepart() != "" && m.El.Attr("type") != groupchat {
		reply.Add(element.New(xmpp.NSMUCUser, "x"))
	}
	c.send(reply)
}

// handleMessage dispatches a message and returns the error to respond with, if any.
func (s *Service) handleMessage(ctx context.Context, c Client, m Message) *xmpp.StanzaError {
	kind := m.El.Attr("type")
	switch {
	case kind == xmpp.TypeError:
		return nil
	case kind != groupchat && m.To.Resourcepart() == "" && m.El.Child(xmpp.NSMUCUser, "x") != nil:
		return s.forwardInvitation(ctx, c, m)
	case !s.occupies(ctx, c, m.To) && !s.mayPostUnjoined(ctx, c, m):
		return &xmpp.StanzaError{Condition: stanza.NotAcceptable, Text: "you are not in this room; join it first"}
	case m.To.Resourcepart() != "":
		return s.refusePrivate(ctx, m)
	case kind != groupchat:
		return &xmpp.StanzaError{Condition: stanza.BadRequest, Text: "room messages must be of type groupchat"}
	}

	if _, encrypted := xmpp.Encrypted(m.El); encrypted {
		return &xmpp.StanzaError{Condition: stanza.NotAcceptable, Text: "rooms don't support encrypted messages; turn encryption off for this room"}
	}

	subject := m.El.Child(xmpp.NSClient, "subject")
	switch {
	case m.Fleeting:
		s.relay(m.El)
		s.cfg.Broadcast(m.El)
		return nil
	case subject != nil && m.El.Child(xmpp.NSClient, "body") == nil:
		cmd := &desk.SetRoomSubject{Department: m.To.Localpart(), Subject: subject.Content()}
		return s.commit(ctx, c, m.El, cmd, "subjects are limited to 1,000 characters")
	}

	return s.postMessage(ctx, c, m)
}

// mayPostUnjoined reports whether m is a member's text for the whole room. That needs no join, because
// after a lost connection Pidgin resends it before it rejoins.
func (s *Service) mayPostUnjoined(ctx context.Context, c Client, m Message) bool {
	if m.El.Attr("type") != groupchat || m.To.Resourcepart() != "" || m.Body == "" {
		return false
	}
	_, err := s.access(ctx, c.Actor, m.To.Localpart())
	return err == nil
}

// postMessage commits a groupchat message. The resulting event delivers it to the occupants.
func (s *Service) postMessage(ctx context.Context, c Client, m Message) *xmpp.StanzaError {
	why, err := s.cfg.CheckText(ctx, c.Actor, m.Body)
	if err != nil {
		return &xmpp.StanzaError{Condition: stanza.InternalServerError}
	}

	if why != "" {
		refusal := &xmpp.StanzaError{Condition: stanza.NotAcceptable, Text: why}
		if !s.occupies(ctx, c, m.To) { // the client would ignore a notice from the room
			return refusal
		}

		c.fail(m.El, refusal)
		c.send(xmpp.Message(groupchat, m.To.Bare().String(), c.JID(), "", why)) // not every client shows an error's text
		return nil
	}

	stored := xmpp.WithoutBody(m.El).Set("from", "").Set("to", "")
	stripRoomElements(stored)
	refused, ok := c.Commit(ctx, m.El, &desk.PostRoomMessage{
		Department: m.To.Localpart(), ID: xmpp.StoredID(m.El), Body: m.Body, Resend: m.Resend, XML: stored.String(),
	})
	switch {
	case !ok:
	case refused != nil:
		return refusalError(refused, "messages are limited to 60 KB")
	default:
		s.notifyMentioned(ctx, c, m)
	}
	return nil
}

// notifyMentioned notifies the colleagues whom a message names. Its corrections do not notify them again.
func (s *Service) notifyMentioned(ctx context.Context, c Client, m Message) {
	original, kind := xmpp.ChangedMessage(m.El)
	if kind == xmpp.NSRetract {
		return
	}

	text, _ := xmpp.ReplyBody(m.El) // without its quotation
	id := c.Actor.Session + " " + cmp.Or(original, xmpp.StoredID(m.El), rand.Text())
	if warning := mention.NotifyInRoom(ctx, s.cfg.Store, c.Actor, m.To.Localpart(), id, text); warning != "" {
		c.send(xmpp.Message(groupchat, m.To.Bare().String(), c.JID(), "", warning))
	}
}

// commit proposes a message's command. tooLargeText describes the error if the message is too long.
func (s *Service) commit(ctx context.Context, c Client, el *element.Element, x desk.Command, tooLargeText string) *xmpp.StanzaError {
	refused, ok := c.Commit(ctx, el, x)
	if !ok || refused == nil {
		return nil
	}
	return refusalError(refused, tooLargeText)
}

func refusalError(refused *desk.Error, tooLargeText string) *xmpp.StanzaError {
	e := toStanzaError(refused)
	if refused.Code == desk.Invalid {
		e.Text = tooLargeText
	}
	return e
}

// refusePrivate rejects a private message to an occupant (XEP-0045 §7.5), which would be lost if
// they left.
func (s *Service) refusePrivate(ctx context.Context, m Message) *xmpp.StanzaError {
	if m.El.Attr("type") == groupchat {
		return &xmpp.StanzaError{Condition: stanza.BadRequest, Text: "send groupchat messages to the room, not to an occupant"}
	}
	account, ok := s.accountOf(ctx, m.To)
	if !ok {
		return &xmpp.StanzaError{Condition: stanza.ItemNotFound, Text: "there is nobody of that name in the room"}
	}
	return &xmpp.StanzaError{Condition: stanza.NotAllowed, Text: "to talk in private, write to " + s.cfg.Domains.Account(account)}
}

// accountOf returns the account behind an occupant JID.
func (s *Service) accountOf(ctx context.Context, at jid.JID) (string, bool) {
	account := ""
	answered := s.await(ctx, func(context.Context) {
		if r := s.rooms[at.Localpart()]; r != nil {
			for a, o := range r.occupants {
				if o.nick == at.Resourcepart() {
					account = a
				}
			}
		}
	})

	return account, answered && account != ""
}

// deliverMessage sends a committed message to the room's local clients.
func (s *Service) deliverMessage(ctx context.Context, e desk.Event) {
	r := s.rooms[e.Department]
	if r == nil {
		return
	}

	s.viewRoom(ctx, r.id, func(rd desk.Reader, room *desk.Room) error {
		m, err := rd.RoomMessage(r.id, e.Seq)
		if err == nil {
			send(s.message(s.nick(rd, m.From), room, m).Add(s.ids(room).Element(m.Seq)), r.clients()...)
		}
		return err
	})
}

// message rebuilds the stanza of a stored message, sent from nick.
func (s *Service) message(nick string, room *desk.Room, m *desk.RoomMessage) *element.Element {
	msg, err := xmpp.WithBody(m.XML, m.Body)
	if err != nil {
		msg = xmpp.Message(groupchat, "", "", m.ID, m.Body)
	}
	by := occupant{nick: cmp.Or(nick, m.From), id: occupantID(room, m.From)}
	return by.setSender(msg, s.cfg.Domains.RoomAddress(m.Department))
}

// relay sends a transient stanza to the room's local clients.
func (s *Service) relay(el *element.Element) {
	from, err := xmpp.ParseJID(el.Attr("from"))
	to, toErr := xmpp.ParseJID(el.Attr("to"))
	if err != nil || toErr != nil {
		return
	}

	msg := el.Copy()
	stripRoomElements(msg)
	s.post(func(context.Context) {
		r := s.rooms[to.Localpart()]
		if r == nil {
			return
		}
		if by, in := r.occupants[from.Localpart()]; in {
			send(by.setSender(msg, r.jid), r.clients()...)
		}
	})
}

// Relayed handles a transient stanza broadcast by another node, provided that verifySender confirms
// that its sender is connected there. It does not block.
func (s *Service) Relayed(el *element.Element, verifySender func(context.Context) bool) {
	s.post(func(ctx context.Context) {
		if len(s.rooms) > 0 && verifySender(ctx) {
			s.relay(el)
		}
	})
}
