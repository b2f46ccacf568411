// SPDX-License-Identifier: Apache-2.0

package desk

import "unicode/utf8"

const (
	MaxOccupants = 500  // clients in a room at the same time
	MaxSubject   = 1000 // a room's subject, in characters
	roomSecret   = 32   // bytes
)

// Room is the room of a department, in which its staff talk to each other. The record exists once somebody has entered.
type Room struct {
	Department string
	Secret     []byte // from which the occupants' ids are derived
	Subject    string `text:"words"`
	By         string // account that set the subject; "" = nobody has yet
	At         Time   // when
}

func (x *Room) table() Table { return "room" }
func (x *Room) key() key     { return departmentKey(x.Department) }

// Occupant is a session in a room. It leaves when the session ends.
type Occupant struct {
	Department string
	Session    string
	Account    string
}

func (x *Occupant) table() Table { return "occupant" }
func (x *Occupant) key() key     { return key("").word(x.Department).word(x.Session) }
func (x *Occupant) entries() []Entry {
	return []Entry{{byAccount, string(key("").word(x.Account).word(x.Session))}}
}

// authorizeRoom returns a refusal if the actor may not enter the room of a department.
func (s *state) authorizeRoom(department string) error {
	if get[Department](s, departmentKey(department)) == nil {
		return refuseField(NotFound, "department")
	}
	return s.authorize(UseRoom, roomObject(department))
}

func roomObject(department string) Object { return Object{Departments: []string{department}} }

// JoinRoom lets the actor's session enter the room of a department. If it is there already, RoomEntered is emitted again.
type JoinRoom struct {
	Department string
	Secret     []byte // random; becomes Room.Secret if the room has none yet
}

func (x *JoinRoom) apply(s *state) (Reply, error) {
	if err := s.authorizeRoom(x.Department); err != nil {
		return Reply{}, err
	}
	if len(x.Secret) != roomSecret {
		return Reply{}, refuseField(Invalid, "secret")
	}
	o := get[Session](s, key("").word(s.env.Actor.Session))
	if o == nil || o.Ended != 0 || o.Account != s.env.Actor.ID {
		return Reply{}, refuseField(NotFound, "session")
	}
	in := &Occupant{Department: x.Department, Session: o.ID, Account: o.Account}
	if isOneTooMany(s, in, departmentKey(x.Department), MaxOccupants) {
		return Reply{}, refuseField(Busy, "room")
	}
	put(s, in)
	if get[Room](s, departmentKey(x.Department)) == nil {
		put(s, &Room{Department: x.Department, Secret: x.Secret})
	}
	return s.emitRoom(RoomEntered, x.Department), nil
}

// emitRoom emits an event about a room. It has no audience: each node tells those who are connected to it and are in the room.
func (s *state) emitRoom(kind EventKind, department string) Reply {
	return s.emit(Event{Kind: kind, Department: department, Staff: s.env.Actor.ID, Session: s.env.Actor.Session})
}

// LeaveRoom lets the actor's session leave a room. It does nothing if the session isn't there.
type LeaveRoom struct{ Department string }

func (x *LeaveRoom) apply(s *state) (Reply, error) {
	o := get[Occupant](s, (&Occupant{Department: x.Department, Session: s.env.Actor.Session}).key())
	if o == nil || o.Account != s.env.Actor.ID {
		return Reply{}, nil
	}
	remove(s, o)
	return s.emitRoom(RoomLeft, x.Department), nil
}

// leaveRooms removes a session from all rooms.
func (s *state) leaveRooms(o *Session) {
	removeAll[Occupant](s, Range{Index: byAccount, Prefix: string(staffKey(o.Account).word(o.ID))})
}

// leaveForeignRooms removes somebody from rooms that they may no longer enter.
func (s *state) leaveForeignRooms(p *Staff) {
	for _, o := range find[Occupant](s, Range{Index: byAccount, Prefix: string(staffKey(p.Account))}) {
		if !Can(p.subject(), UseRoom, roomObject(o.Department)) {
			remove(s, o)
		}
	}
}

// SetRoomSubject sets the subject of a room.
type SetRoomSubject struct {
	Department string
	Subject    string // "" = nothing
}

func (x *SetRoomSubject) apply(s *state) (Reply, error) {
	if err := s.authorizeRoom(x.Department); err != nil {
		return Reply{}, err
	}
	r := get[Room](s, departmentKey(x.Department))
	if r == nil {
		return Reply{}, refuseField(NotFound, "room")
	}
	if !utf8.ValidString(x.Subject) || utf8.RuneCountInString(x.Subject) > MaxSubject {
		return Reply{}, refuseField(Invalid, "subject")
	}
	r.Subject, r.By, r.At = x.Subject, s.env.Actor.ID, s.now
	put(s, r)
	return s.emitRoom(RoomSubjectSet, x.Department), nil
}
