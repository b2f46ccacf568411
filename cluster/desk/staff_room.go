// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"unicode/utf8"
)

const (
	maxOccupants   = 500  // clients in a room at the same time
	MaxSubject     = 1000 // a room's subject, in characters
	roomSecretSize = 32   // bytes
)

// Room is a department's group chat (MUC) for staff. The record is created on the first join.
type Room struct {
	Department string `departure:"own"`
	Secret     []byte // key for deriving occupant IDs
	Subject    string `text:"words"`
	By         string `departure:"history"` // account that set the subject; "" = never set
	At         Time   // when the subject was set
}

func (x *Room) table() Table { return "room" }
func (x *Room) key() key     { return departmentKey(x.Department) }

// Occupant is a session in a room. It leaves when the session ends.
type Occupant struct {
	Department string `departure:"own"`
	Session    string
	Account    string `departure:"own"`
}

func (x *Occupant) table() Table { return "occupant" }
func (x *Occupant) key() key     { return key("").word(x.Department).word(x.Session) }
func (x *Occupant) entries() []IndexEntry {
	return []IndexEntry{{byAccount, string(key("").word(x.Account).word(x.Session))}}
}

// authorizeRoom returns a refusal if the actor may not enter the room of a department.
func (s *state) authorizeRoom(department string) error {
	if get[Department](s, departmentKey(department)) == nil {
		return refuseField(NotFound, FieldDepartment)
	}
	return s.authorize(UseRoom, roomObject(department))
}

func roomObject(department string) AccessObject {
	return AccessObject{Departments: []string{department}}
}

// JoinRoom adds the actor's session to a department's room. Joining again emits RoomEntered again.
type JoinRoom struct {
	Department string
	Secret     []byte // random; becomes Room.Secret if the room has none yet
}

func (x *JoinRoom) apply(s *state) (Result, error) {
	if err := s.authorizeRoom(x.Department); err != nil {
		return Result{}, err
	}
	if len(x.Secret) != roomSecretSize {
		return Result{}, refuseField(Invalid, "secret")
	}

	session := get[Session](s, key("").word(s.env.Actor.Session))
	if session == nil || session.Ended != 0 || session.Account != s.env.Actor.ID {
		return Result{}, refuseField(NotFound, "session")
	}

	occupant := &Occupant{Department: x.Department, Session: session.ID, Account: session.Account}
	if exceedsLimit(s, occupant, departmentKey(x.Department), maxOccupants) {
		return Result{}, refuseField(Busy, FieldRoom)
	}

	put(s, occupant)
	if get[Room](s, departmentKey(x.Department)) == nil {
		put(s, &Room{Department: x.Department, Secret: x.Secret})
	}
	return s.emitRoom(RoomEntered, x.Department), nil
}

// emitRoom emits a room event. It has no audience: each node delivers it to its own occupants.
func (s *state) emitRoom(kind EventKind, department string) Result {
	return s.emit(Event{Kind: kind, Department: department, Staff: s.env.Actor.ID, Session: s.env.Actor.Session})
}

// LeaveRoom removes the actor's session from a room, if it is an occupant.
type LeaveRoom struct{ Department string }

func (x *LeaveRoom) apply(s *state) (Result, error) {
	o := get[Occupant](s, (&Occupant{Department: x.Department, Session: s.env.Actor.Session}).key())
	if o == nil || o.Account != s.env.Actor.ID {
		return Result{}, nil
	}
	remove(s, o)
	return s.emitRoom(RoomLeft, x.Department), nil
}

// leaveRooms removes a session from all rooms.
func (s *state) leaveRooms(o *Session) {
	removeAll[Occupant](s, Range{Index: byAccount, Prefix: string(staffKey(o.Account).word(o.ID))})
}

// leaveForeignRooms removes a staff member from rooms that they may no longer enter.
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
	Subject    string // "" clears it
}

func (x *SetRoomSubject) apply(s *state) (Result, error) {
	if err := s.authorizeRoom(x.Department); err != nil {
		return Result{}, err
	}

	r := get[Room](s, departmentKey(x.Department))
	if r == nil {
		return Result{}, refuseField(NotFound, FieldRoom)
	}
	if !utf8.ValidString(x.Subject) || utf8.RuneCountInString(x.Subject) > MaxSubject {
		return Result{}, refuseField(Invalid, FieldSubject)
	}

	r.Subject = x.Subject
	r.By = s.env.Actor.ID
	r.At = s.now
	put(s, r)
	return s.emitRoom(RoomSubjectSet, x.Department), nil
}

// Rooms lists the departments whose rooms the actor may enter, sorted by id.
func (r Reader) Rooms() []DepartmentView {
	all := r.DepartmentNames()
	return slices.DeleteFunc(all, func(d DepartmentView) bool { return r.authorize(UseRoom, roomObject(d.ID)) != nil })
}

// Room returns the room of a department. If it has no Secret, nobody has entered it yet.
func (r Reader) Room(department string) (*Room, error) {
	if _, err := readOne[Department](r, departmentKey(department), FieldDepartment); err != nil {
		return nil, err
	}
	if err := r.authorize(UseRoom, roomObject(department)); err != nil {
		return nil, err
	}

	return loadOr(r.src, &Room{Department: department}), nil
}

// Occupants lists the sessions in a room.
func (r Reader) Occupants(department string) ([]*Occupant, error) {
	if _, err := r.Room(department); err != nil {
		return nil, err
	}
	return scan[Occupant](r.src, Range{Prefix: string(key("").word(department))}), nil
}

// RoomMessage returns a message in a room by the seq of its event.
func (r Reader) RoomMessage(department string, seq uint64) (*RoomMessage, error) {
	if _, err := r.Room(department); err != nil {
		return nil, err
	}
	return readOne[RoomMessage](r, (&RoomMessage{Department: department, Seq: seq}).key(), "message")
}

// RoomMessages returns the messages in a room before a seq, newest first, at most limit.
func (r Reader) RoomMessages(department string, before uint64, limit int) ([]*RoomMessage, error) {
	if _, err := r.Room(department); err != nil {
		return nil, err
	}

	room := key("").word(department)
	return scan[RoomMessage](r.src, Range{
		Prefix: string(room),
		After:  string(room.num(before)),
		Limit:  limit,
		Desc:   true,
	}), nil
}

// RoomArchive is like Archive for the messages in a room. The filter's Colleague selects by author.
func (r Reader) RoomArchive(department string, f ArchiveFilter) (found []Event, more bool, err error) {
	if _, err := r.Room(department); err != nil {
		return nil, false, err
	}

	prefix := key("").word(department)
	in := Range{Prefix: string(prefix), After: f.startKey(prefix)}
	found = scanArchive(r, &f, in, func(m *RoomMessage) (Event, bool) {
		return Event{
			Kind:       RoomMessagePosted,
			Seq:        m.Seq,
			At:         m.At,
			Department: m.Department,
			Staff:      m.From,
		}, f.Colleague == "" || m.From == f.Colleague
	})

	found, more = f.truncate(found)
	return found, more, nil
}

// RoomMessage is a message by a member of staff in the room of a department.
type RoomMessage struct {
	Department string `departure:"history"`
	Seq        uint64 // sequence number of its event
	At         Time
	From       string `departure:"history"` // account
	ID         string // message ID chosen by the client
	Body       string `text:"words"`
	XML        string `text:"words"` // the message without its body, as the sender's XMPP client wrote it
}

func (m *RoomMessage) table() Table { return "room-message" }
func (m *RoomMessage) key() key     { return key("").word(m.Department).num(m.Seq) }
func (m *RoomMessage) entries() []IndexEntry {
	return []IndexEntry{{byTime, string(key("").num(uint64(m.At)))}}
}

// PostRoomMessage posts a message in the room of a department. It is kept as long as messages between staff.
type PostRoomMessage struct {
	Department string
	ID         string
	Body       string // may be empty
	XML        string // without the body
	Resend     string // as PostChatMessage.Resend
}

func (x *PostRoomMessage) apply(s *state) (Result, error) {
	if err := s.authorizeRoom(x.Department); err != nil {
		return Result{}, err
	}
	if err := firstError(checkStanza(x.Body, x.XML), checkIDs(x.ID, x.Resend)); err != nil {
		return Result{}, err
	}
	if result, ok := s.resentReply(x.Resend); ok {
		return result, nil
	}

	result := s.emitRoom(RoomMessagePosted, x.Department)
	put(s, &RoomMessage{
		Department: x.Department, Seq: result.Seq, At: s.now, From: s.env.Actor.ID, ID: x.ID, Body: x.Body, XML: x.XML,
	})

	s.recordResend(x.Resend, result)
	return result, nil
}
