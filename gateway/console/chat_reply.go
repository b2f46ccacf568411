// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/stafftext"
)

// ReplyTarget identifies the message that an Input replies to (XEP-0461).
type ReplyTarget struct {
	Seq      uint64   // the event that delivered the message, if the desk sent it
	IDs      []string // its candidate IDs, if the sender wrote it (see Input.ID)
	Ring     uint64   // the chat, if it is a ring at the bot; taken from its ID, never from its text
	Note     bool     // it is known to show an internal note
	FullBody string   // the reply's body, including any fallback quotation
}

func (t ReplyTarget) matches(m *desk.ChatMessage, me string) bool {
	return (t.Seq != 0 && m.Seq == t.Seq) || (m.By == me && m.ID != "" && slices.Contains(t.IDs, m.ID))
}

// replyReasons explains why a reply is held, by hold reason.
var replyReasons = map[string]string{
	holdNoteReply:  "you replied to a message that only staff see, but your reply would go to the patron.",
	holdStaleReply: "you replied to a message from an earlier chat in this slot.",
}

var (
	// transcriptNoteRE matches a note in the output of !history (see speaker).
	transcriptNoteRE = lazyregexp.New(`(?m)^\(.+\) Note \(.+\): `)

	// quotedNoteCommandRE matches the quotation of a note as its author typed it.
	quotedNoteCommandRE = lazyregexp.New(`(?im)^> (!n(ote)?\s|>>)`)
)

// ContainsStaffOnlyText reports whether an answer from the console contains an internal note or a staff-only FAQ.
func ContainsStaffOnlyText(text string) bool {
	return strings.Contains(text, stafftext.NoteMarker) || transcriptNoteRE().MatchString(text) || quotesStaffFAQ(text)
}

// parseInput classifies the input's body. It marks text as held if it replies to a message that the
// patron has not seen, since it is then probably meant for someone else.
func (cc *commandContext) parseInput() parsedInput {
	p := cc.disambiguate(cc.grammar.parse(cc.in.Body, cc.atBot(), cc.in.Reply))
	if (p.kind != kindText && p.colleagueReason == "") || !cc.in.Reply || cc.atBot() {
		return p
	}

	if reason := cc.replyHoldReason(); reason != "" {
		p.kind = kindHeld
		p.holdReason = reason
	}
	return p
}

// replyHoldReason returns a key of replyReasons, or "" if the reply may go to the patron.
func (cc *commandContext) replyHoldReason() string {
	target := cc.in.ReplyTo
	messages := cc.chatMessages()
	if i := slices.IndexFunc(messages, func(m *desk.ChatMessage) bool { return target.matches(m, cc.me()) }); i >= 0 {
		if messages[i].Kind == desk.NoteMessage {
			return holdNoteReply
		}
		return ""
	}

	// A stanza that is not a chat message, such as the introduction, may repeat any earlier note.
	followsNote := slices.ContainsFunc(messages, func(m *desk.ChatMessage) bool {
		return m.Kind == desk.NoteMessage && m.Seq < target.Seq
	})
	quoted := quotesStaffText(target.FullBody) || quotedNoteCommandRE().MatchString(target.FullBody)
	if target.Note || followsNote || quoted || cc.isTicketNote(target.Seq) {
		return holdNoteReply
	}

	if cc.in.Slot != 0 && cc.isFromEarlierChat(target) {
		return holdStaleReply
	}
	return ""
}

// maxEarlierChats is how many of a slot's previous chats are searched for a reply's target.
const maxEarlierChats = 5

// isFromEarlierChat reports whether target belongs to a previous chat in the input's slot.
func (cc *commandContext) isFromEarlierChat(target ReplyTarget) bool {
	slots := cc.slots()
	current := slots.Last(cc.in.Slot)
	if current == nil {
		return false
	}
	if target.Seq != 0 {
		return target.Seq < current.Seq
	}

	// The sender's own messages have client-generated IDs, which say nothing about their age.
	earlier := slices.DeleteFunc(slices.Clone(slots.Uses), func(use desk.SlotUse) bool {
		return use.Slot != current.Slot || use.Chat == current.Chat
	})
	for _, use := range earlier[max(0, len(earlier)-maxEarlierChats):] {
		messages := find(cc, func(r desk.Reader) ([]*desk.ChatMessage, error) { return r.ChatMessages(use.Chat, 0, 0) })
		if slices.ContainsFunc(messages, func(m *desk.ChatMessage) bool { return target.matches(m, cc.me()) }) {
			return true
		}
	}
	return false
}

// chatMessages returns the messages of the chat in which the input was typed, if any.
func (cc *commandContext) chatMessages() []*desk.ChatMessage {
	return find(cc, func(r desk.Reader) ([]*desk.ChatMessage, error) { return r.ChatMessages(cc.in.Conversation.Chat, 0, 0) })
}

// maxReplyEntries is how many of a ticket's newest entries are searched for a reply's target.
const maxReplyEntries = 200

// isTicketNote reports whether the event seq added a note to the current ticket.
func (cc *commandContext) isTicketNote(seq uint64) bool {
	ticket, _ := cc.ticket(cc.in.Conversation.Ticket)
	if ticket == nil || seq == 0 {
		return false
	}

	return get(cc, func(r desk.Reader) bool {
		for _, e := range r.Thread(ticket, desk.PageRequest{Limit: maxReplyEntries}).Rows {
			if e.Seq == seq {
				return e.Kind == desk.EntryNote
			}
		}
		return false
	})
}

// withQuotation prefixes a reply to one of the patron's older messages with a short quotation, so
// that it isn't read as the answer to their latest one. The quotation comes from the stored message,
// never from the client. id is the reply's own ID: if the reply is already in the chat, later messages
// are ignored, which keeps the result stable for retransmissions and corrections.
func (cc *commandContext) withQuotation(text, id string) string {
	if !cc.in.Reply || strings.HasPrefix(text, ">") || strings.HasPrefix(text, "/me ") || cc.findAttachment(text) != nil {
		return text
	}

	var target, latest *desk.ChatMessage
	for _, m := range cc.chatMessages() {
		if id != "" && m.ID == id && m.By == cc.me() {
			break
		}
		if m.Seq <= cc.in.ReplyTo.Seq { // for the introduction, this ends at the last message that it shows
			target = m
		}
		if m.From == desk.FromPatron {
			latest = m
		}
	}

	if target == nil || target == latest || target.From != desk.FromPatron || target.Removed() {
		return text
	}
	if quoted := target.QuotePrefix() + text; tooLongReason(quoted) == "" {
		return quoted
	}
	return text
}
