// SPDX-License-Identifier: Apache-2.0

package room

import (
	"context"
	"crypto/rand"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// Presence handles presence that a client sends to a room: it enters, leaves, or changes its availability, which the desk knows
// already.
func (s *Service) Presence(ctx context.Context, c Client, el *element.Element, to jid.JID) {
	switch kind := el.Attr("type"); {
	case kind == xmpp.Unavailable: // XEP-0045 §7.14
		if s.occupies(ctx, c, to) {
			c.Commit(ctx, el, &desk.LeaveRoom{Department: to.Localpart()})
		}
	case kind == xmpp.Subscribe:
		c.send(xmpp.Presence(xmpp.Unsubscribed, to.Bare().String(), c.Bare()))
	case kind != "":
	case el.Child(xmpp.NSMUC, "x") != nil:
		s.join(ctx, c, el, to)
	default:
		s.update(ctx, c, el, to)
	}
}

// join lets a client enter a room (XEP-0045 §7.2).
func (s *Service) join(ctx context.Context, c Client, el *element.Element, to jid.JID) {
	if to.Localpart() == "" || to.Resourcepart() == "" {
		c.fail(el, &xmpp.StanzaError{Condition: stanza.JIDMalformed, Text: "a room is entered with a nick: reference@" + s.cfg.Domains.Rooms + "/NICK"})
		return
	}
	if _, err := s.access(ctx, c.Actor, to.Localpart()); err != nil {
		c.fail(el, refusal(err))
		return
	}
	if !s.wait(ctx, s.ready) {
		return
	}
	x := &seat{
		Stream: c.Stream, asked: to.Resourcepart(), id: el.Attr("id"), greeted: make(chan struct{}),
		history: readHistory(el.Child(xmpp.NSMUC, "x").Child(xmpp.NSMUC, "history"), s.cfg.Now()),
	}
	key := seatKey{c.ID(), to.Localpart()}
	s.mu.Lock()
	s.joining[key] = x
	s.mu.Unlock()
	var secret [32]byte
	rand.Read(secret[:]) // never fails (crypto/rand)
	refused, ok := c.Commit(ctx, el, &desk.JoinRoom{Department: key.department, Secret: secret[:]})
	if !ok || refused != nil {
		s.takeJoining(key)
		if refused != nil {
			c.fail(el, refusal(refused))
		}
		return
	}
	s.wait(ctx, x.greeted) // what the client says next comes after what it is told now
}

// takeJoining removes and returns the client that was entering a room, if any.
func (s *Service) takeJoining(key seatKey) *seat {
	s.mu.Lock()
	defer s.mu.Unlock()
	x := s.joining[key]
	delete(s.joining, key)
	return x
}

// entered announces a new occupant to everybody in a room. If the client is on this node, it gets the occupants, earlier
// messages and the subject, and new messages from then on. There may be two events if the command was tried twice.
func (s *Service) entered(ctx context.Context, e desk.Event) {
	x, r := s.takeJoining(seatKey{e.Session, e.Department}), s.rooms[e.Department]
	if x == nil {
		if r != nil {
			s.refresh(ctx, r)
		}
		return
	}
	defer close(x.greeted)
	if r == nil {
		r = &room{id: e.Department, jid: s.cfg.Domains.RoomAddress(e.Department), seats: map[string]*seat{}}
		s.rooms[r.id] = r
	}
	delete(r.seats, e.Session) // it may enter a second time
	s.refresh(ctx, r)
	r.seats[e.Session] = x
	own, in := r.occupants[e.Staff]
	if !in { // it has left meanwhile; the event comes
		if !s.viewRoom(ctx, r.id, func(rd desk.Reader, room *desk.Room) error {
			own = s.occupant(rd, room, e.Staff)
			return nil
		}) {
			return
		}
	}
	for account, o := range r.occupants {
		if account != e.Staff {
			r.show(account, o, x)
		}
	}
	r.show(e.Staff, own, x)
	s.sendHistory(ctx, r, e.Seq, x)
	s.sendSubject(ctx, r, true, x)
}

// occupies reports whether a client is in a room.
func (s *Service) occupies(ctx context.Context, c Client, to jid.JID) bool {
	in := false
	answered := s.await(ctx, func(context.Context) {
		if r := s.rooms[to.Localpart()]; r != nil {
			in = r.seats[c.ID()] != nil
		}
	})
	return answered && in
}

func (s *Service) left(ctx context.Context, e desk.Event) {
	r := s.rooms[e.Department]
	if r == nil {
		return
	}
	if x := r.seats[e.Session]; x != nil {
		s.removeClient(ctx, r, x)
	}
	s.refresh(ctx, r)
}

// removeClient removes a client from a room and tells it so.
func (s *Service) removeClient(ctx context.Context, r *room, x *seat, codes ...int) {
	own := r.occupants[x.Account()]
	if own.nick == "" {
		s.view(ctx, func(rd desk.Reader) error {
			own.nick = s.nick(rd, x.Account())
			return nil
		})
	}
	send(r.absence(own, "", append([]int{110}, codes...)...), x)
	s.remove(r, x.ID())
}

// dismiss removes the clients of people who no longer belong to the department (XEP-0045 §9.4).
func (s *Service) dismiss(ctx context.Context, r *room, account string) {
	for _, x := range r.clients() {
		if x.Account() == account && s.shutOut(ctx, desk.StaffActor(account, x.ID()), r.id) {
			s.removeClient(ctx, r, x, 321)
		}
	}
}

// update answers presence that isn't a request to enter. An occupant gets its own presence back; the others get it from the
// desk, and nicks can't be changed (XEP-0045 §7.6). A client that isn't in the room is told so (§7.2.17).
func (s *Service) update(ctx context.Context, c Client, el *element.Element, to jid.JID) {
	s.await(ctx, func(context.Context) {
		r := s.rooms[to.Localpart()]
		if r == nil || r.seats[c.ID()] == nil {
			gone := standing(item("none", "none").Add(element.Text(xmpp.NSMUCUser, "reason", "You are not in the room.")), 110, 307, 333)
			c.send(xmpp.Presence(xmpp.Unavailable, to.String(), c.JID()).Add(gone))
			return
		}
		if nick := to.Resourcepart(); nick != r.seats[c.ID()].asked && nick != r.occupants[c.Account()].nick {
			c.fail(el, &xmpp.StanzaError{Condition: stanza.NotAcceptable, Type: stanza.Cancel, Text: "in the rooms everybody has their public name"})
		}
	})
}
