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

// MentionIDPrefix begins the ID of the automatic message that tells a colleague about a mention.
const MentionIDPrefix = "mention-"

// answerWindow is how long after a question about a chat a colleague's message counts as an answer.
// Later messages stay private.
const answerWindow = 30 * time.Minute

// QuestionID returns the ID for a message that asks a colleague about a chat. rest must make it
// unique.
func QuestionID(chat uint64, rest string) string {
	return fmt.Sprintf("%s%d-%s", questionIDPrefix, chat, rest)
}

// ReferencedChat returns the chat that a colleague's question is about, or 0 for any other message.
func (m *DirectMessage) ReferencedChat() uint64 {
	id, ours := strings.CutPrefix(m.ID, questionIDPrefix)
	chat, _, _ := strings.Cut(id, "-")
	n, err := strconv.ParseUint(chat, 10, 53)
	if !ours || err != nil {
		return 0
	}
	return n
}

// addAnswerAsNote copies a colleague's answer to a question about a chat into that chat, as a note.
// Only the first message to the asker counts, unless the asker has written again or answerWindow has
// passed. Its author is told in the same conversation, which every client shows.
func (s *state) addAnswerAsNote(m *DirectMessage) {
	if m.ReferencedChat() != 0 || checkText(m.Body, "body") != nil {
		return
	}

	q := s.answeredBy(m)
	if q == nil || q.ReferencedChat() == 0 || s.now.Sub(q.At) > answerWindow {
		return
	}

	chat := get[Chat](s, chatKey(q.ReferencedChat()))
	if chat == nil || (chat.State != Waiting && chat.State != Claimed) {
		return
	}

	who := subjectOf(s.tx, StaffActor(q.From, ""))
	if !Can(who, AnnotateChat, s.chatObject(chat)) { // the asker has lost access since
		return
	}

	s.addChatMessage(chat, ChatMessage{From: FromStaff, By: m.From, Kind: NoteMessage, Text: m.Body})
	put(s, chat)

	body := fmt.Sprintf("Automatic reply: your message was saved as a note in chat %d. Further messages stay private.", chat.Number)
	s.addDirectMessage(&DirectMessage{From: m.To, To: m.From, ID: fmt.Sprint("noted-", m.Number), Body: body}, "")
}

// answeredBy returns the last message from m's recipient to its author, if it is among the newest
// between them and m is the first text written since; otherwise nil.
func (s *state) answeredBy(m *DirectMessage) *DirectMessage {
	if !m.isWritten() {
		return nil
	}

	const newest = 20
	recent := Range{Index: byPair, Prefix: string(key("").word(m.To).word(m.From)), Limit: newest, Desc: true}
	for _, earlier := range find[DirectMessage](s, recent) {
		switch {
		case earlier.From == m.To:
			return earlier
		case earlier.Number != m.Number && earlier.isWritten():
			return nil
		}
	}
	return nil
}

// isWritten reports whether the sender wrote text, unlike in a reaction or the notice of a mention.
func (m *DirectMessage) isWritten() bool {
	return m.Body != "" && !strings.HasPrefix(m.ID, MentionIDPrefix)
}
