// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Place is where something was typed: at the address of a chat or a ticket, or, for the zero Place, at the desk's bot. At most
// one of the numbers is set.
type Place struct{ Chat, Ticket uint64 }

func (p Place) bot() bool { return p == Place{} }

// number returns the number of the chat or ticket; they share one counter.
func (p Place) number() uint64 { return p.Chat + p.Ticket }

// Input is one message of a member of staff.
type Input struct {
	Actor  desk.Actor // desk.StaffActor(account, session)
	Key    desk.Key   // idempotency key of the stanza, passed on to the one command that it becomes
	Place  Place
	Line   uint64 // the sender's fixed line at which it was typed, 0 = none; then Place is that of its chat
	ID     string // the message's own id
	Resend string // as desk.PostLine.Resend
	Body   string // without reply fallbacks (XEP-0461, XEP-0428): the front end has removed them
	Reply  bool   // the message had a reply element (XEP-0461)
	Pasted bool   // the message is a line of a text that was pasted: it is no command, whatever it looks like
	// Got returns the highest seq of a chat that the client has acknowledged; 0 = unknown. nil: unknown for all chats.
	Got func(chat uint64) uint64
	// Saw reports whether the sender's client has been told which chat is on the line. nil: it has.
	Saw     func(desk.LineUse) bool
	Delayed desk.Time // the message's delay stamp (XEP-0203); 0 = live
	// Wrote reports whether the sender's client has lately sent a message with this id to a chat; nil: unknown.
	Wrote func(chat uint64, id string) bool
	// Typing reports whether the patron of a chat was typing a moment ago; nil: unknown.
	Typing func(chat uint64) bool
	// Rooms returns the addresses of the rooms that the sender may enter. It is nil if the front end has no rooms.
	Rooms func() []string
}

func (in Input) typing(chat uint64) bool { return in.Typing != nil && in.Typing(chat) }

func (in Input) got(chat uint64) uint64 {
	if in.Got == nil {
		return 0
	}
	return in.Got(chat)
}

// Answer is what the sender is told. Chat programs show it as Written returns it, pages as a text with buttons.
type Answer struct {
	Posted  bool        // the body became a line for the patron
	Note    bool        // the body became a note
	Held    bool        // the text is held back; !send sends it
	Command string      // name of the command that ran, "" for plain text
	Text    string      // a sentence for the sender, "" = nothing to say
	Unsent  string      // the sender's own text, if it wasn't sent
	Choices []string    // a numbered list, to be answered with "!N"
	Pick    string      // how to answer it, as the end of a sentence
	Next    []Step      // what the sender may want to do next
	Chat    uint64      // the chat concerned, 0 = none
	Ticket  uint64      // the ticket concerned, 0 = none
	Open    uint64      // the ticket that the sender wants to open, 0 = none
	Refused *desk.Error // why the desk refused, nil if it didn't; Text says it in words
	Failed  bool        // a form was submitted in vain; Text says why
	Field   string      // Var of the form's field that has to change, "" = none in particular
	Reply   desk.Reply  // the desk's reply, zero if no command was made or it was refused
}

// wordAt shows how a command is typed at a place: "!join" at a chat, "join 42" at the bot.
func wordAt(place Place, command string, chat uint64) string {
	if !place.bot() {
		command = "!" + command
	}
	if chat == 0 || chat == place.number() {
		return command
	}
	return fmt.Sprintf("%s %d", command, chat)
}

// lineEnds replaces all kinds of line ends with newlines.
var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\f", "\n")

// cleaned returns a body as valid UTF-8 with newlines as line ends.
func cleaned(body string) string { return lineEnds.Replace(strings.ToValidUTF8(body, "\uFFFD")) }

// typed returns a word or name that somebody typed, for use in an answer.
func typed(s string) string { return wording.Cut(wording.OneLine(s), 40) }
