// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// readMarkerTTL is how long a read marker is kept. It outlasts the messages and events that it covers.
const readMarkerTTL = messageTTL + 24*time.Hour

// ReadScope selects what a read marker covers. At most one field is set. The zero value covers all
// notifications and direct messages, but no rooms.
type ReadScope struct {
	Room      string `departure:"history"` // the messages in this department's room
	Colleague string `departure:"history"` // the messages from this account
	Chat      uint64 // the notifications about this chat, or about the notes and replies in this ticket
}

// readMarker records how far an account has read on the staff pages.
type readMarker struct {
	Account string `departure:"own"`
	Scope   ReadScope
	Seq     uint64
	At      Time
}

func (m *readMarker) table() Table { return "read-marker" }

func (m *readMarker) key() key {
	return staffKey(m.Account).word(m.Scope.Room).word(m.Scope.Colleague).num(m.Scope.Chat)
}

func (m *readMarker) entries() []IndexEntry { return expiry(m.At.Add(readMarkerTTL)) }

// MoveReadMarker records that the actor has read a scope up to Seq. A marker never moves back.
type MoveReadMarker struct {
	Seq   uint64
	Scope ReadScope
}

func (x *MoveReadMarker) apply(s *state) (Result, error) {
	me, err := s.ownAccount()
	if err != nil {
		return Result{}, err
	}
	if err := s.checkReadScope(x.Scope); err != nil {
		return Result{}, err
	}
	if x.Seq > s.meta.Seq {
		return Result{}, refuseField(Invalid, "seq")
	}

	marker := &readMarker{Account: me, Scope: x.Scope, Seq: x.Seq, At: s.now}
	if old := get[readMarker](s, marker.key()); old != nil && old.Seq >= x.Seq {
		return Result{}, nil
	}

	put(s, marker)
	return s.emitTo(me, Event{Kind: ReadMarkerMoved, Staff: me}), nil
}

// checkReadScope refuses a scope with several fields, or with an unknown subject. The actor need not
// be able to read a chat, because they are also notified of losing one.
func (s *state) checkReadScope(scope ReadScope) error {
	switch scope {
	case ReadScope{Chat: scope.Chat}:
		if scope.Chat > s.meta.Number {
			return refuseField(NotFound, FieldChat)
		}
		return nil
	case ReadScope{Room: scope.Room}:
		return s.authorizeRoom(scope.Room)
	case ReadScope{Colleague: scope.Colleague}:
		if get[Staff](s, staffKey(scope.Colleague)) == nil {
			return refuseField(NotFound, FieldAccount)
		}
		return nil
	}
	return refuseField(Invalid, "scope")
}

// ReadMarker returns the seq up to which the actor has read a scope on the staff pages, or 0.
func (r Reader) ReadMarker(scope ReadScope) uint64 {
	if !r.isActiveStaff() {
		return 0
	}
	return loadOr(r.src, &readMarker{Account: r.who.ID, Scope: scope}).Seq
}

// ReadMarkersSince returns the last seq before the desk began to store read markers.
func (r Reader) ReadMarkersSince() uint64 {
	return loadMeta(r.src).ReadMarkersSince
}
