// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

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
