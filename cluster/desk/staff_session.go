// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// Show is the availability that a client announces for its user (RFC 6121 §4.7.2.1).
type Show string

// The values. NoShow means that the session hasn't sent presence, so chats don't ring there.
const (
	NoShow     Show = ""
	ShowOnline Show = "online"
	ShowChat   Show = "chat"
	ShowAway   Show = "away"
	ShowXA     Show = "xa"
	ShowDND    Show = "dnd"
)

// WebFrontEnd is the FrontEnd of staff pages' sessions.
const WebFrontEnd = "web"

// Session is a connection of a member of staff: an XMPP stream or a staff page.
type Session struct {
	ID       string
	Account  string
	FrontEnd string // "xmpp" or WebFrontEnd
	Node     string
	Resource string
	Show     Show
	Status   bool // the client sent a status text
	Priority int64
	Opened   Time
	Changed  Time // when Show changed last
	Ended    Time // 0 = open
	Lost     bool // its node is down or its connection lost; it may come back
	Library  bool `since:"5"` // it goes by the link to the library's own XMPP server
}

// Live reports whether the session is open and its node is up.
func (x *Session) Live() bool { return x.Ended == 0 && !x.Lost }

func (x *Session) table() Table { return "session" }
func (x *Session) key() key     { return key("").word(x.ID) }

func (x *Session) entries() []Entry {
	if x.Ended != 0 {
		return expiry(x.Ended.Add(keyLife))
	}
	return []Entry{{byAccount, string(key("").word(x.Account))}, {byNode, string(key("").word(x.Node))}}
}

// Availability says whether a member of staff can be rung.
type Availability uint8

// The availabilities, from least to most.
const (
	Unavailable Availability = iota // no live session has sent presence
	Away                            // connected, but away or busy
	Available                       // may be rung
)

// reach returns how available the session makes its owner at now. Away without a status text counts as available for a while,
// because desk PCs are idle most of the day.
func (x *Session) reach(autoAway time.Duration, now Time) Availability {
	switch {
	case !x.Live() || x.Show == NoShow || x.Priority < 0:
		return Unavailable
	case x.Show == ShowOnline || x.Show == ShowChat:
		return Available
	case x.Show == ShowAway && !x.Status && now.Sub(x.Changed) < autoAway:
		return Available
	}
	return Away
}

func sessionsOf(src Source, account string) []*Session {
	return scan[Session](src, Range{Index: byAccount, Prefix: string(key("").word(account))})
}

// availabilityOf returns the best reach of an account's sessions.
func availabilityOf(src Source, account string, clocks *clockTable, now Time) Availability {
	sessions := sessionsOf(src, account)
	best := Unavailable
	for _, x := range sessions {
		best = max(best, x.reach(clocks[ClockAutoAway], now))
	}
	return best
}

// OpenSession opens a session for a member of staff. The reply's Value is its resource: if a live session has the requested one, it
// keeps that and the new one gets a suffix; a lost session is replaced.
type OpenSession struct {
	ID       string
	Account  string
	FrontEnd string
	Node     string
	Resource string
	Library  bool `since:"5"` // see Session
}

func (x *OpenSession) apply(s *state) (Reply, error) {
	p := get[Staff](s, staffKey(x.Account))
	switch {
	case !p.enabled():
		return Reply{}, refuse(NotAllowed)
	case !plain(x.ID, 64) || len(x.ID) < 16:
		return Reply{}, refuseField(Invalid, "id")
	case !plain(x.Resource, 200):
		return Reply{}, refuseField(Invalid, "resource")
	}
	if err := s.authorize(RunNode, Object{}); err != nil {
		return Reply{}, err
	}
	if get[Session](s, key("").word(x.ID)) != nil {
		return Reply{}, refuseField(Exists, "id")
	}
	resource := x.Resource
	for _, other := range sessionsOf(s.tx, x.Account) {
		switch {
		case other.Resource != x.Resource:
		case other.Live():
			resource = x.Resource + "-" + x.ID[:6]
		default:
			s.endSession(other, "replaced")
		}
	}
	o := &Session{
		ID: x.ID, Account: x.Account, FrontEnd: x.FrontEnd, Node: x.Node, Resource: resource, Opened: s.now, Changed: s.now, Library: x.Library,
	}
	put(s, o)
	switch {
	case x.Library:
		s.auditSignIn(x.Account, ByLibrary)
	case x.FrontEnd != WebFrontEnd: // a page is opened by somebody who has signed in
		s.auditSignIn(x.Account, ByProgram)
	}
	reply := s.emitSession(SessionOpened, o, "")
	reply.Value = resource
	return reply, nil
}

// CloseSession ends a session, unless it has already ended.
type CloseSession struct {
	ID string
	// SignedOff says that the person went offline on purpose or may no longer be connected, rather than lost the connection. If
	// they aren't connected anywhere else, their patrons don't wait as long for them.
	SignedOff bool `since:"4"`
}

func (x *CloseSession) apply(s *state) (Reply, error) {
	o := get[Session](s, key("").word(x.ID))
	if o == nil {
		return Reply{}, refuseField(NotFound, "id")
	}
	if o.Ended != 0 {
		return Reply{}, nil
	}
	reply := s.endSession(o, "closed")
	if x.SignedOff {
		reply = reply.and(s.operatorLeaves(o.Account))
		s.signedOff(o.Account)
	}
	return reply, nil
}

// SetShow sets the presence of a session.
type SetShow struct {
	ID       string
	Show     Show
	Status   bool // the person wrote a status text
	Priority int64
}

func (x *SetShow) apply(s *state) (Reply, error) {
	o := get[Session](s, key("").word(x.ID))
	switch {
	case o == nil || o.Ended != 0:
		return Reply{}, refuseField(NotFound, "id")
	case !slices.Contains([]Show{NoShow, ShowOnline, ShowChat, ShowAway, ShowXA, ShowDND}, x.Show):
		return Reply{}, refuseField(Invalid, "show")
	}
	if err := s.authorize(OwnAccount, Object{Owner: o.Account}); err != nil {
		return Reply{}, err
	}
	if o.Show != x.Show {
		o.Changed = s.now
		if x.Show == NoShow {
			defer s.signedOff(o.Account)
		}
	}
	o.Show, o.Status, o.Priority, o.Lost = x.Show, x.Status, x.Priority, false
	put(s, o)
	if x.Show == NoShow { // who isn't there is in no room (RFC 6121 §4.6.3)
		s.leaveRooms(o)
	}
	reply := s.emitSession(ShowChanged, o, string(x.Show))
	s.updateDuty(o.Account)
	s.operatorOnline(o.Account)
	return reply, nil
}

// endSession ends a session permanently.
func (s *state) endSession(o *Session, why string) Reply {
	o.Ended, o.Lost = s.now, false
	put(s, o)
	remove(s, &Presence{Session: o.ID})
	s.leaveRooms(o)
	reply := s.emitSession(SessionClosed, o, why)
	s.operatorOffline(o.Account)
	s.updateDuty(o.Account)
	return reply
}

// loseSession marks a session as lost because its connection or node is gone. If it was the person's last one, offline handles
// their chats.
func (s *state) loseSession(o *Session, offline func(account string)) Reply {
	o.Lost = true
	put(s, o)
	reply := s.emitSession(SessionClosed, o, "lost")
	offline(o.Account)
	s.updateDuty(o.Account)
	return reply
}

func (s *state) endSessions(account, why string) (reply Reply) {
	for _, o := range sessionsOf(s.tx, account) {
		reply = s.endSession(o, why)
	}
	return reply.and(s.endWebSessions(account))
}

// emitSession emits an event about a session to the person and their departments.
func (s *state) emitSession(kind EventKind, o *Session, value string) Reply {
	a := Audience{Staff: []string{o.Account}}
	if p := get[Staff](s, staffKey(o.Account)); p != nil {
		a.Departments = p.Departments
	}
	return s.emit(Event{Kind: kind, Staff: o.Account, Session: o.ID, Node: o.Node, Value: value, Audience: a})
}

// connected reports whether an account has a live session.
func (s *state) connected(account string) bool {
	return slices.ContainsFunc(sessionsOf(s.tx, account), (*Session).Live)
}
