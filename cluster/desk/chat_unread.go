// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// This file decides which staff messages a patron has missed; chat_answer.go emails them. A message is
// undelivered until the patron's browser acknowledges it (Chat.Received), and unseen until an open
// panel on a visible page has displayed it (Chat.Shown). Writing or ending the chat counts as having
// seen everything earlier, unless the client says how much it had shown by then: a file, or a message that
// waited for a connection, can arrive after an answer that the patron never saw.

// maxUnread is how many of a chat's newest messages are searched for unread ones.
const maxUnread = 200

// tracksDisplay reports whether the desk knows what a chat's patron has seen. The widget reports the
// question as displayed, but an API client may never report any message.
func (c *Chat) tracksDisplay() bool { return c.Shown != 0 }

// seenByWriting returns the seq up to which the patron's own messages prove that they have seen a chat.
func (c *Chat) seenByWriting() uint64 { return cmp.Or(c.PatronSeen, c.PatronSeq) }

// notePatronMessage records the patron's message with a seq. seen is PostChatMessage.Seen.
func (c *Chat) notePatronMessage(seq, seen uint64) {
	if seen != 0 {
		seen = max(c.seenByWriting(), min(seen, seq))
	}
	c.PatronSeen = seen
	c.PatronSeq = seq
}

// isBanned reports whether a chat ended with a ban, after which nothing is emailed from it.
func (c *Chat) isBanned() bool { return c.CloseReason == EndedBanned }

// unreadMessages returns the staff messages that are to be emailed if the patron does not return,
// oldest first.
func (s *state) unreadMessages(chat *Chat) []*ChatMessage {
	return unreadAfter(s.tx, chat, s.readUpTo(chat))
}

// unreadAfter is unreadMessages for a patron who has read up to a seq. A client that never acknowledges
// messages is assumed to have them once it has polled.
func unreadAfter(src ReadTx, chat *Chat, read uint64) []*ChatMessage {
	if chat.isBanned() {
		return nil
	}

	var mailed uint64
	for _, m := range entryMessagesOf(src, chat.Number) {
		mailed = max(mailed, slices.Max(m.Messages))
	}

	polled := chat.Detached.Add(-loadTimeouts(src)[TimeoutPoll])
	var out []*ChatMessage
	for _, m := range scan[ChatMessage](src, Range{Prefix: string(chatKey(chat.Number)), Limit: maxUnread, Desc: true}) {
		fetched := chat.Received == 0 && m.At < polled && m.Seq == chat.receivable(m.Seq)
		repliedTo := m.Seq <= chat.PatronSeen || (m.From == FromPatron && chat.PatronSeen == 0)
		if m.Number <= mailed || repliedTo || m.Seq <= read || fetched {
			break
		}
		if m.isForPatron() {
			out = append(out, m)
		}
	}

	slices.Reverse(out)
	return out
}

// hasOvertakenMessage reports whether an unread message is older than the patron's last one.
func (s *state) hasOvertakenMessage(chat *Chat) bool {
	unread := s.unreadMessages(chat)
	return len(unread) > 0 && unread[0].Seq < chat.PatronSeq
}

// isForPatron reports whether staff sent the message to the patron, and have not withdrawn it.
func (m *ChatMessage) isForPatron() bool {
	return m.From == FromStaff && m.Kind != NoteMessage && m.Text != redactedMask
}

// readUpTo returns the seq up to which a chat's messages are not emailed. Delivery is enough in a
// sensitive chat.
func (s *state) readUpTo(chat *Chat) uint64 {
	if isSensitive(s.tx, chat) {
		return max(chat.Received, chat.WithheldSeq)
	}
	return max(seenUpTo(s.tx, chat), chat.WithheldSeq)
}

// seenUpTo returns the seq up to which a chat's messages need no email. Delivery is enough for messages
// that a reply in the ticket has superseded, and for those written before staff entered the address.
func seenUpTo(src ReadTx, chat *Chat) uint64 {
	if !chat.tracksDisplay() {
		return chat.Received
	}

	seen := max(chat.Shown, chat.LeftSeq, chat.StaffEmailSeq)
	return min(chat.Received, max(seen, lastTicketReply(src, chat, seen)))
}

// withholdUnseen is called when a patron's address changes. If staff changed it, it may be another
// person's, so the unseen messages so far are not emailed. The caller stores the chat.
func (s *state) withholdUnseen(chat *Chat) {
	if s.staffActor() != "" {
		chat.StaffEmailSeq = s.meta.Seq
	}
}

// WithholdsUnseen reports whether the absent patron of a chat has unseen messages that are not emailed
// because the chat is sensitive, or because they are older than the address.
func (r Reader) WithholdsUnseen(chat *Chat) bool {
	if chat.Shown == 0 || len(chat.Attached) > 0 {
		return false
	}

	withheldUpTo := chat.Received
	if !isSensitive(r.src, chat) {
		withheldUpTo = min(withheldUpTo, chat.StaffEmailSeq)
	}

	seen := max(chat.Shown, chat.LeftSeq, chat.seenByWriting())
	for m := range messagesBack(r.src, chat.Number) {
		if m.Seq <= seen {
			break
		}
		if m.isForPatron() && m.Seq <= withheldUpTo {
			return true
		}
	}
	return false
}

// lastTicketReply returns the seq of the last reply that staff wrote to a chat's patron in its ticket. It
// returns 0 if there is none after the seq since.
func lastTicketReply(src ReadTx, chat *Chat, since uint64) (last uint64) {
	root := answerTicket(src, chat)
	if root == nil {
		return 0
	}

	patron := patronAddress(src, chat)
	for _, t := range withMerged(src, root) {
		for e := range each[TicketEntry](src, Range{Prefix: string(t.key()), Limit: summaryPageSize, Desc: true}) {
			if e.Seq <= max(since, last) {
				break
			}
			if e.Ref != chat.Number && e.Mail != OutUndone && containsAddress(e.answerRecipients(), patron) {
				last = e.Seq
			}
		}
	}
	return last
}

// writtenBeforeLeaving reports whether the patron was still connected when all of the unread messages
// were written. It is false unless the desk tracks what they have seen.
func (s *state) writtenBeforeLeaving(chat *Chat, messages []*ChatMessage) bool {
	last := messages[len(messages)-1]
	return chat.tracksDisplay() && (last.Seq <= chat.Received || last.At < chat.Detached)
}

// hasReadStaffMessage reports whether a chat's patron has seen any message from staff.
func (s *state) hasReadStaffMessage(chat *Chat) bool {
	seen := max(chat.Shown, chat.LeftSeq, chat.seenByWriting())
	for m := range each[ChatMessage](s.tx, Range{Prefix: string(chatKey(chat.Number)), Limit: chatMessagePageSize}) {
		if m.Seq > seen || m.isForPatron() {
			return m.Seq <= seen
		}
	}
	return false
}
