// SPDX-License-Identifier: Apache-2.0

package desk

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
