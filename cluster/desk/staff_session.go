// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// PresenceShow is the availability that a client announces for its user (RFC 6121 §4.7.2.1).
type PresenceShow string

// The values. ShowNone means that the session hasn't sent presence, so chats don't ring there.
const (
	ShowNone   PresenceShow = ""
	ShowOnline PresenceShow = "online"
	ShowChat   PresenceShow = "chat"
	ShowAway   PresenceShow = "away"
	ShowXA     PresenceShow = "xa"
	ShowDND    PresenceShow = "dnd"
)

// WebFrontEnd is the FrontEnd of staff pages' sessions.
const WebFrontEnd = "web"

// Session is a connection of a member of staff: an XMPP stream or a staff page.
type Session struct {
	ID       string
	Account  string `departure:"own"`
	FrontEnd string // "xmpp" or WebFrontEnd
	Node     string
	Resource string
	Show     PresenceShow
	Status   bool // the client sent a status text
	Priority int64
	Opened   Time
	Changed  Time // when Show changed last
	Ended    Time // 0 = open
	Lost     bool // its node is down or its connection lost; it may come back
	Library  bool `since:"5"` // connected through the component link to the library's own XMPP server

	Device string `since:"7"` // name of the device password that it signed in with, if any
}

// Live reports whether the session is open and its node is up.
func (x *Session) Live() bool { return x.Ended == 0 && !x.Lost }

// receivesRings reports whether the session is live, and its presence lets chats ring in it.
func (x *Session) receivesRings() bool { return x.Live() && x.Show != ShowNone && x.Priority >= 0 }

func (x *Session) table() Table { return "session" }
func (x *Session) key() key     { return key("").word(x.ID) }

func (x *Session) entries() []IndexEntry {
	if x.Ended != 0 {
		return expiry(x.Ended.Add(keyTTL))
	}
	return []IndexEntry{{byAccount, string(key("").word(x.Account))}, {byNode, string(key("").word(x.Node))}}
}

// Availability is a staff member's readiness for chats, derived from presence.
type Availability uint8

// The availabilities, from least to most.
const (
	Unavailable Availability = iota // no live session has sent presence, and no device is on standby
	Away                            // connected, but away or busy
	Available                       // may be rung
)

// availability returns how available the session makes its owner at now. Away without a status text counts
// as available for a while, because desk PCs are idle most of the day.
func (x *Session) availability(autoAway time.Duration, now Time) Availability {
	switch {
	case !x.receivesRings():
		return Unavailable
	case x.Show == ShowOnline || x.Show == ShowChat:
		return Available
	case x.Show == ShowAway && !x.Status && now.Sub(x.Changed) < autoAway:
		return Available
	}
	return Away
}

func sessionsOf(src ReadTx, account string) []*Session {
	return scan[Session](src, Range{Index: byAccount, Prefix: string(key("").word(account))})
}

// declinesChats reports whether the user has chosen a status that asks not to be rung. XMPP clients
// set "away" by themselves, so it counts only on the staff pages.
func (x *Session) declinesChats() bool {
	return x.receivesRings() && (x.Show == ShowDND || (x.Show == ShowAway && x.FrontEnd == WebFrontEnd))
}

// availabilityOf returns an account's availability at now.
func availabilityOf(src ReadTx, account string, clocks *timeoutTable, now Time) Availability {
	return loadDuty(src, account).availability(src, sessionsOf(src, account), clocks, now)
}

// availability returns the highest availability among the account's sessions or, if it has none, its
// sleeping devices. A client with push connects by itself, so its session neither ends a lapse nor
// overrules "do not disturb".
func (d *Duty) availability(src ReadTx, sessions []*Session, clocks *timeoutTable, now Time) Availability {
	declines := slices.ContainsFunc(sessions, (*Session).declinesChats)

	best := Unavailable
	for _, x := range sessions {
		availability := x.availability(clocks[TimeoutAutoAway], now)
		switch {
		case d.Lapsed && x.hasPush(src):
			availability = Unavailable
		case declines && x.hasPush(src):
			availability = min(availability, Away)
		}
		best = max(best, availability)
	}

	if best == Available || best == Away {
		return best
	}
	return max(best, d.standbyAt(src, now))
}

// OpenSession opens a session for a member of staff. The result's Value is its resource: if a live
// session has the requested one, it keeps that and the new one gets a suffix; a lost session is
// replaced.
type OpenSession struct {
	ID       string
	Account  string
	FrontEnd string
	Node     string
	Resource string
	Library  bool   `since:"5"` // see Session
	Device   string `since:"7"` // see Session
}

func (x *OpenSession) apply(s *state) (Result, error) {
	p := get[Staff](s, staffKey(x.Account))
	switch {
	case !p.enabled():
		return Result{}, refuse(NotAllowed)
	case !isPlainText(x.ID, 64) || len(x.ID) < 16:
		return Result{}, refuseField(Invalid, FieldID)
	case !isPlainText(x.Resource, 200):
		return Result{}, refuseField(Invalid, "resource")
	}

	if err := s.authorize(NodeOperations, AccessObject{}); err != nil {
		return Result{}, err
	}
	if get[Session](s, key("").word(x.ID)) != nil {
		return Result{}, refuseField(Exists, FieldID)
	}

	resource := x.Resource
	for _, other := range sessionsOf(s.tx, x.Account) {
		switch {
		case other.Resource != x.Resource:
		case other.Live():
			resource = x.Resource + "-" + x.ID[:6]
		default:
			s.endSession(other, ValueReplaced)
		}
	}

	session := &Session{
		ID:       x.ID,
		Account:  x.Account,
		FrontEnd: x.FrontEnd,
		Node:     x.Node,
		Resource: resource,
		Opened:   s.now,
		Changed:  s.now,
		Library:  x.Library,
		Device:   x.Device,
	}

	put(s, session)
	switch {
	case x.Library:
		s.auditSignIn(x.Account, ByLibrary)
	case x.FrontEnd != WebFrontEnd: // web sign-ins are audited by OpenWebSession
		s.auditSignIn(x.Account, ByXMPPClient)
	}

	result := s.emitSession(SessionOpened, session, "")
	result.Value = resource
	return result, nil
}

// CloseSession ends a session, unless it has already ended.
type CloseSession struct {
	ID string
	// SignedOff means that the user went offline deliberately or lost access, as opposed to losing
	// the connection. If this was their last session, their patrons wait less long for them.
	SignedOff bool `since:"4"`
}

func (x *CloseSession) apply(s *state) (Result, error) {
	session := get[Session](s, key("").word(x.ID))
	if session == nil {
		return Result{}, refuseField(NotFound, FieldID)
	}
	if session.Ended != 0 {
		return Result{}, nil
	}

	result := s.endSession(session, ValueClosed)
	if x.SignedOff {
		result = result.and(s.operatorLeaves(session.Account))
		s.signedOff(session.Account)
	}
	return result, nil
}

// SetShow sets the presence of a session.
type SetShow struct {
	ID       string
	Show     PresenceShow
	Status   bool // the person wrote a status text
	Priority int64
}

func (x *SetShow) apply(s *state) (Result, error) {
	session := get[Session](s, key("").word(x.ID))
	switch {
	case session == nil || session.Ended != 0:
		return Result{}, refuseField(NotFound, FieldID)
	case !slices.Contains([]PresenceShow{ShowNone, ShowOnline, ShowChat, ShowAway, ShowXA, ShowDND}, x.Show):
		return Result{}, refuseField(Invalid, "show")
	}

	if err := s.authorize(OwnAccount, AccessObject{Owner: session.Account}); err != nil {
		return Result{}, err
	}

	if session.Show != x.Show {
		session.Changed = s.now
		if x.Show == ShowNone {
			defer s.signedOff(session.Account)
		}
	}

	session.Show = x.Show
	session.Status = x.Status
	session.Priority = x.Priority
	session.Lost = false
	put(s, session)
	s.resetStandby(session)
	if session.receivesRings() && !session.hasPush(s.tx) {
		s.endLapse(session.Account)
	}
	if x.Show == ShowNone { // unavailable presence leaves all rooms (RFC 6121 §4.6.3)
		s.leaveRooms(session)
	}

	result := s.emitSession(ShowChanged, session, string(x.Show))
	s.updateDuty(session.Account)
	s.operatorOnline(session.Account)
	return result, nil
}

// endSession ends a session permanently.
func (s *state) endSession(session *Session, why string) Result {
	session.Ended = s.now
	session.Lost = false
	put(s, session)
	remove(s, &Presence{Session: session.ID})
	s.leaveRooms(session)
	result := s.emitSession(SessionClosed, session, why)
	s.operatorOffline(session.Account)
	s.updateDuty(session.Account)
	return result
}

// loseSession marks a session as lost because its connection or node is gone. If it was the
// person's last one, offline handles their chats.
func (s *state) loseSession(session *Session, offline func(account string)) Result {
	session.Lost = true
	put(s, session)
	result := s.emitSession(SessionClosed, session, ValueLost)
	offline(session.Account)
	s.updateDuty(session.Account)
	return result
}

func (s *state) endSessions(account, why string) (result Result) {
	for _, session := range sessionsOf(s.tx, account) {
		result = s.endSession(session, why)
	}
	s.endStandby(account)
	return result.and(s.endWebSessions(account))
}

// emitSession emits an event about a session to the person and their departments.
func (s *state) emitSession(kind EventKind, session *Session, value string) Result {
	a := Audience{Staff: []string{session.Account}}
	if p := get[Staff](s, staffKey(session.Account)); p != nil {
		a.Departments = p.Departments
	}
	return s.emit(Event{Kind: kind, Staff: session.Account, Session: session.ID, Node: session.Node, Value: value, Audience: a})
}

// connected reports whether an account has a live session.
func (s *state) connected(account string) bool {
	return slices.ContainsFunc(sessionsOf(s.tx, account), (*Session).Live)
}
