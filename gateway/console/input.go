// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Conversation identifies the conversation in which input was typed: a chat, a ticket or, for the zero
// value, the desk's bot. At most one field is set.
type Conversation struct{ Chat, Ticket uint64 }

func (p Conversation) isBot() bool { return p == Conversation{} }

// number returns the chat or ticket number, which share one sequence, or 0 for the bot.
func (p Conversation) number() uint64 { return p.Chat + p.Ticket }

// Input is one message from a staff member.
type Input struct {
	Actor        desk.Actor          // desk.StaffActor(account, session)
	Key          desk.IdempotencyKey // the stanza's idempotency key, passed to the resulting desk command
	Conversation Conversation
	Slot         uint64 // chat slot in which it was typed, or 0; the slot's chat overrides Conversation
	Device       string // the XMPP resource, which tells apart devices that share a session
	ID           string // stanza ID
	Resend       string // see desk.PostChatMessage.Resend
	Body         string // without reply fallbacks (XEP-0461, XEP-0428): the front end has removed them
	Reply        bool   // the message had a reply element (XEP-0461)
	Pasted       bool   // part of a multi-line paste, and therefore never run as a command
	// UniqueKey says that Key identifies the message across connections. A command that may change something
	// then always uses up Key, so that the front end can recognise a repeat.
	UniqueKey bool
	// Previews says that the front end shows Response.Preview, so a word is never redacted without one.
	Previews bool
	// ReplyTo is the message replied to. It is only used if Reply is set.
	ReplyTo ReplyTarget
	// Got returns the highest sequence number that the client has acknowledged in a chat, or 0 if
	// unknown. It may be nil.
	Got func(chat uint64) uint64
	// Saw reports whether the sender's client has seen which chat is in the slot. If nil, it is
	// assumed to have.
	Saw     func(desk.SlotUse) bool
	Delayed desk.Time // the message's delay stamp (XEP-0203); 0 = live
	// Wrote reports whether the sender's client recently sent a message with this ID to the chat.
	// It may be nil.
	Wrote func(chat uint64, id string) bool
	// Typing reports whether the chat's patron was typing a moment ago. It may be nil.
	Typing func(chat uint64) bool
	// Rooms returns the JIDs of the rooms that the sender may join. It is nil if the front end has
	// no MUC support.
	Rooms func() []string
}

func (in Input) typing(chat uint64) bool { return in.Typing != nil && in.Typing(chat) }

func (in Input) ackedSeq(chat uint64) uint64 {
	if in.Got == nil {
		return 0
	}
	return in.Got(chat)
}

// Response is the console's response to the sender. XMPP front ends render it with Written, and the
// web UI with ForWeb and Buttons.
type Response struct {
	Outcome Outcome
	Marker  string // of a refusal, such as "Not sent"; the console moves it into Text before it returns

	Posted  bool        // the body was sent to the patron
	Note    bool        // the body became a note
	Held    bool        // the text is held back; !send sends it
	Command string      // name of the command that ran, "" for plain text
	Text    string      // message for the sender; may be empty
	Unsent  string      // the sender's own text, if it wasn't sent
	Choices []string    // a numbered list, to be answered with "!N"
	Keys    []string    // what to type for each of Choices; nil if they are numbered from 1
	Pick    string      // the line below Choices that says how to pick one; may be empty
	Next    []NextStep  // suggested follow-up commands
	Chat    uint64      // the chat concerned, 0 = none
	Ticket  uint64      // the ticket concerned, 0 = none
	Open    uint64      // the ticket that the sender wants to open, 0 = none
	Listed  uint64      // a ticket whose window the answer links to: it joins the roster, but does not open
	Refused *desk.Error // the desk's refusal, if any; Text explains it
	Failed  bool        // the submitted form had no effect; Text explains why
	Field   string      // Var of the invalid form field, if known
	Reply   desk.Result // the desk's reply, zero if no command was made or it was refused

	// Only Written shows these.
	Headings map[int]string // by index in Choices, the heading of the group that starts there
	Links    []string       // lines such as "More: https://desk.example/search"

	Compact   bool // ForXMPP puts all Choices on one line
	StepsLead bool // ForXMPP puts Next after the first line of Text
	Online    bool // Text says that the sender is online; see Console.Briefing
	Withheld  bool // Text says that a message was not emailed, because the patron may be in danger

	// BotWarning repeats a warning in Text for the XMPP bot to send, because the conversation is leaving
	// the roster. Monal deletes the messages of a removed contact.
	BotWarning string

	// Preview has the matches that the sender must confirm by submitting the redact form with the fields
	// of a redaction.Choice. Text is then empty, or says what was wrong with their last choice.
	Preview *desk.RedactionPreview
}

// syntaxAt formats a command as it is typed at place: "!join" in a chat, "!join 42" at the bot.
func syntaxAt(conversation Conversation, command string, chat uint64) string {
	command = "!" + command
	if chat == 0 || chat == conversation.number() {
		return command
	}
	return fmt.Sprintf("%s %d", command, chat)
}

// lineEnds replaces all kinds of line ends with newlines.
var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\f", "\n")

// normalizeBody replaces invalid UTF-8 and converts line endings to "\n".
func normalizeBody(body string) string { return lineEnds.Replace(strings.ToValidUTF8(body, "\uFFFD")) }

// echoInput shortens a typed word or name for quoting in an answer.
func echoInput(s string) string { return wording.Truncate(wording.OneLine(s), 40) }
