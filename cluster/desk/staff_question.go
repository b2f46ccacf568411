// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// questionIDPrefix begins the id of a question about a chat.
const questionIDPrefix = "about-"

// answerWindow is how long after a question about a chat a colleague's messages count as answers.
// Later messages stay private.
const answerWindow = 30 * time.Minute

// QuestionID returns the ID for a message that asks a colleague about a chat. rest must make it
// unique.
func QuestionID(chat uint64, rest string) string {
	return fmt.Sprintf("%s%d-%s", questionIDPrefix, chat, rest)
}

// AskedAbout returns the chat that a colleague's question is about, or 0 for any other message.
func (m *Message) AskedAbout() uint64 {
	id, ours := strings.CutPrefix(m.ID, questionIDPrefix)
	chat, _, _ := strings.Cut(id, "-")
	n, err := strconv.ParseUint(chat, 10, 53)
	if !ours || err != nil {
		return 0
	}
	return n
}

// addAnswerAsNote copies a colleague's answer to a question about a chat into that chat, as a note.
// Every message to the asker counts, until the asker writes again or answerWindow has passed.
func (s *state) addAnswerAsNote(m *Message) {
	if !s.has(featureTransferNotes) || m.AskedAbout() != 0 || checkText(m.Body, "body") != nil {
		return
	}

	q := s.lastMessage(m.To, m.From)
	if q == nil || q.AskedAbout() == 0 || s.now.Sub(q.At) > answerWindow {
		return
	}

	chat := get[Chat](s, chatKey(q.AskedAbout()))
	if chat == nil || (chat.State != Waiting && chat.State != Claimed) {
		return
	}

	who := subjectOf(s.tx, StaffActor(q.From, ""))
	if !Can(who, AnnotateChat, s.chatObject(chat)) { // the asker has lost access since
		return
	}

	s.addLine(chat, Line{From: FromStaff, By: m.From, Kind: NoteLine, Text: m.Body})
	put(s, chat)
}

// lastMessage returns the last message from one member of staff to another, if it is among the
// newest between them; otherwise nil.
func (s *state) lastMessage(from, to string) *Message {
	const newest = 20
	recent := Range{Index: byPair, Prefix: string(key("").word(from).word(to)), Limit: newest, Desc: true}
	for _, m := range find[Message](s, recent) {
		if m.From == from {
			return m
		}
	}
	return nil
}
