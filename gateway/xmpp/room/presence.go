// SPDX-License-Identifier: Apache-2.0

package room

import (
	"context"
	"crypto/rand"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Presence handles presence sent to a room: a join, a leave or a status update.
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

// join lets a client join a room (XEP-0045 §7.2).
func (s *Service) join(ctx context.Context, c Client, el *element.Element, to jid.JID) {
	if to.Localpart() == "" || to.Resourcepart() == "" {
		c.fail(el, &xmpp.StanzaError{Condition: stanza.JIDMalformed, Text: "a nickname is required to join a room: reference@" + s.cfg.Domains.Rooms + "/NICK"})
		return
	}
	if _, err := s.access(ctx, c.Actor, to.Localpart()); err != nil {
		c.fail(el, toStanzaError(err))
		return
	}
	if !s.wait(ctx, s.ready) {
		return
	}

	x := &localClient{
		Stream: c.Stream, requestedNick: to.Resourcepart(), joinID: el.Attr("id"), joined: make(chan struct{}),
		history: parseHistoryLimits(el.Child(xmpp.NSMUC, "x").Child(xmpp.NSMUC, "history"), s.cfg.Now()),
	}

	key := joinKey{c.ID(), to.Localpart()}
	s.mu.Lock()
	s.joining[key] = x
	s.mu.Unlock()

	var secret [32]byte
	rand.Read(secret[:]) // never fails (crypto/rand)
	refused, ok := c.Commit(ctx, el, &desk.JoinRoom{Department: key.department, Secret: secret[:]})
	if !ok || refused != nil {
		s.takeJoining(key)
		if refused != nil {
			c.fail(el, toStanzaError(refused))
		}
		return
	}

	s.wait(ctx, x.joined) // finish the join before handling the client's next stanza
}

// takeJoining removes and returns a pending join, if any.
func (s *Service) takeJoining(key joinKey) *localClient {
	s.mu.Lock()
	defer s.mu.Unlock()
	x := s.joining[key]
	delete(s.joining, key)
	return x
}

// handleEntered announces a new occupant. A local joining client also gets the occupant list, the
// history and the subject. A retried command may produce the event twice.
func (s *Service) handleEntered(ctx context.Context, e desk.Event) {
	x := s.takeJoining(joinKey{e.Session, e.Department})
	r := s.rooms[e.Department]
	if x == nil {
		if r != nil {
			s.refresh(ctx, r)
		}
		return
	}
	defer close(x.joined)

	if r == nil {
		r = &room{id: e.Department, jid: s.cfg.Domains.RoomAddress(e.Department), local: map[string]*localClient{}}
		s.rooms[r.id] = r
	}

	delete(r.local, e.Session) // the client may be rejoining
	s.refresh(ctx, r)
	r.local[e.Session] = x
	own, in := r.occupants[e.Staff]
	if !in { // it has already left; the RoomLeft event follows
		if !s.viewRoom(ctx, r.id, func(rd desk.Reader, room *desk.Room) error {
			own = s.occupant(rd, room, e.Staff)
			return nil
		}) {
			return
		}
	}

	for account, o := range r.occupants {
		if account != e.Staff {
			r.sendPresence(account, o, x)
		}
	}

	r.sendPresence(e.Staff, own, x)
	s.sendHistory(ctx, r, e.Seq, x)
	s.sendSubject(ctx, r, true, x)
}

// occupies reports whether a client is in a room.
func (s *Service) occupies(ctx context.Context, c Client, to jid.JID) bool {
	in := false
	answered := s.await(ctx, func(context.Context) {
		if r := s.rooms[to.Localpart()]; r != nil {
			in = r.local[c.ID()] != nil
		}
	})
	return answered && in
}

func (s *Service) handleLeft(ctx context.Context, e desk.Event) {
	r := s.rooms[e.Department]
	if r == nil {
		return
	}
	if x := r.local[e.Session]; x != nil {
		s.removeClient(ctx, r, x)
	}
	s.refresh(ctx, r)
}

// removeClient removes a client from a room and sends it unavailable self-presence.
func (s *Service) removeClient(ctx context.Context, r *room, x *localClient, codes ...int) {
	own := r.occupants[x.Account()]
	if own.nick == "" {
		s.view(ctx, func(rd desk.Reader) error {
			own.nick = s.nick(rd, x.Account())
			return nil
		})
	}

	send(r.unavailable(own, "", append([]int{statusSelf}, codes...)...), x)
	s.remove(r, x.ID())
}

// evictNonMember removes an account's clients if it no longer belongs to the department (XEP-0045
// §9.4).
func (s *Service) evictNonMember(ctx context.Context, r *room, account string) {
	for _, x := range r.clients() {
		if x.Account() == account && s.isDenied(ctx, desk.StaffActor(account, x.ID()), r.id) {
			s.removeClient(ctx, r, x, statusAffiliationChanged)
		}
	}
}

// update handles available presence that is not a join. Status changes reach the room through desk
// events, so it only rejects nick changes (XEP-0045 §7.6) and tells a non-occupant that it is not
// in the room (§7.2.17).
func (s *Service) update(ctx context.Context, c Client, el *element.Element, to jid.JID) {
	s.await(ctx, func(context.Context) {
		r := s.rooms[to.Localpart()]
		if r == nil || r.local[c.ID()] == nil {
			reason := element.Text(xmpp.NSMUCUser, "reason", "You are not in the room.")
			gone := mucUser(item("none", "none").Add(reason), statusSelf, statusKicked, statusTechnicalProblem)
			c.send(xmpp.Presence(xmpp.Unavailable, to.String(), c.JID()).Add(gone))
			return
		}

		if nick := to.Resourcepart(); nick != r.local[c.ID()].requestedNick && nick != r.occupants[c.Account()].nick {
			c.fail(el, &xmpp.StanzaError{
				Condition: stanza.NotAcceptable,
				Type:      stanza.Cancel,
				Text:      "your room nickname is your public name and can't be changed",
			})
		}
	})
}
