// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"os"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// subject says what a command is about: the desk, a chat or a ticket.
type subject uint8

const (
	aboutDesk   subject = iota // the desk as a whole
	aboutEither                // a chat, or the desk where none is named
	aboutChat                  // always a chat: at the bot its number must come first
)

// numberUse says whether a number may follow a command's word inside a chat.
type numberUse uint8

const (
	noNumber  numberUse = iota
	ownNumber           // the chat's own
	anyNumber           // that of another chat, too: the command is about that one then
)

// command is one row of the table: everything that the console knows about a command.
type command struct {
	name    string
	node    string // what programs call it, if that isn't its name; people may type it too, but no help lists it
	aliases []string
	args    string // as help shows them behind the word (and the chat's number)
	label   string // as XEP-0050 clients list it
	help    string // what it does, in one sentence
	intro   string // stands in its form, if help speaks of what is typed behind the word
	more    string // examples and rules for "!help NAME"
	topic   topic  // under which help lists it
	hidden  bool   // a variant: not in lists and forms

	role     desk.Role // least role
	about    subject
	number   numberUse
	readOnly bool // changes nothing, so it runs even if it comes late
	lateToo  bool // runs even if it comes late: only staff see it

	// What follows its word. resembles tells "close renewals" from "close the window" where the "!" is missing; nil: nothing
	// follows.
	resembles    func(args string, v vocabulary) bool
	needsArgs    bool   // it needs arguments: its word alone may be text for the patron
	freeText     bool   // anything may follow
	multiline    bool   // its text takes the whole body, all lines
	numberInText bool   // at the bot, a number that is no chat's belongs to its text
	notBefore    string // with this word behind it, it starts a sentence for the patron: "Note that …"

	// The chats that it applies to. At the bot, no number is needed if only one chat is implied.
	fits      func(chat *desk.Chat, me string) bool        // nil: every chat
	implied   func(chat *desk.Chat, me string) bool        // nil: none
	noneFits  func(cc *commandContext, s *snapshot) Answer // the answer if none is implied; nil: a general sentence
	sendsHeld bool                                         // in a chat it is offered only while a text is held

	// Its rank in the menu of a chat or ticket, and in that of the bot; 0: it isn't in the menu.
	menu, botMenu int
	botEntries    func(s *snapshot, row *command) []entry // its entries in the bot's menu; nil: its word
	publishes     bool                                    // it may send text to the patron: menus only say how to type it

	// Its form.
	fields func(s *formView) []Field                   // nil: the form is empty
	read   func(inv *invocation, v values) (no string) // turns the answers into arguments, no says what is missing; nil: its text

	run    func(cc *commandContext, inv invocation) Answer // nil: it is about tickets only
	ticket ticketCommand
}

// ticketCommand is what a command does to a ticket. If run is nil, the command isn't about tickets.
type ticketCommand struct {
	help   string // if it differs from that for chats
	fits   func(ticket *desk.Ticket, me string) bool
	fields func(s *formView) []Field // nil: the same
	run    func(cc *commandContext, inv invocation) Answer
}

// id returns what programs call a command: its XEP-0050 node, and its name in the frames and addresses of pages.
func (row *command) id() string { return cmp.Or(row.node, row.name) }

func (row *command) fitsChat(chat *desk.Chat, me string) bool {
	return row.run != nil && (row.fits == nil || row.fits(chat, me))
}

func (row *command) fitsTicket(ticket *desk.Ticket, me string) bool {
	return row.ticket.run != nil && (row.ticket.fits == nil || row.ticket.fits(ticket, me))
}

// resembledBy reports whether a text that starts with the command's word, but without "!", may be meant as the command.
func (row *command) resembledBy(args string, v vocabulary) bool {
	if args == "" {
		return !row.needsArgs
	}
	return row.freeText || row.resembles != nil && row.resembles(args, v)
}

// needsWords reports whether a command can't be run from a list, because it needs words after it.
func (row *command) needsWords() bool { return row.freeText || row.needsArgs }

// forces reports whether a command is the variant of another that skips the question whether to do it.
func (row *command) forces() bool { return row.hidden && strings.HasSuffix(row.name, "!") }

// does returns the run function of a command that proposes one desk command and answers with one sentence. not says what did
// not happen if the desk refuses, see do. In the sentence, $number stands for the chat's or ticket's number and $there for the way
// to the chat.
func does(not, sentence string, x func(inv invocation) desk.Command) func(*commandContext, invocation) Answer {
	return func(cc *commandContext, inv invocation) Answer {
		answer := cc.do(inv, x(inv), not)
		answer.Text = os.Expand(sentence, func(word string) string {
			if word == "there" {
				return cc.chatAddress(answer.Reply)
			}
			return fmt.Sprint(inv.number())
		})
		return answer
	}
}

// then returns a run function that proposes a command as the next step, if another run function has done what it should.
func then(label, command string, run func(*commandContext, invocation) Answer) func(*commandContext, invocation) Answer {
	return func(cc *commandContext, inv invocation) Answer {
		return run(cc, inv).next(cc.step(label, command, inv.number()))
	}
}

// invocation is a command with its arguments, typed or from a form. It is about a chat or a ticket, or neither.
type invocation struct {
	row    *command
	chat   uint64       // the chat meant, 0 = none was named
	ticket uint64       // the ticket meant; then chat is 0
	rest   string       // arguments as typed, without the chat
	items  []string     // tags or a target chosen in a form or a list; nil = read rest
	fields []desk.Field // closing fields that were filled in
	force  bool         // close in spite of warnings
	form   bool         // it came from a form
	bare   bool         // only a number was typed
	answer string       // that goes to the patron with the new ticket
	email  string       // of the new ticket's patron, as typed into its form
	whose  desk.TicketFor
}

// number returns the number of the chat or ticket that a command is about.
func (inv invocation) number() uint64 { return inv.chat + inv.ticket }

// attempt describes the invocation for the case that the desk refuses it.
func (inv invocation) attempt(not string) attempt {
	return attempt{chat: inv.chat, ticket: inv.ticket, command: inv.row.name, not: not, again: inv.typedArgs()}
}

// done returns the answer to the invocation, still without a text.
func (inv invocation) done(reply desk.Reply) Answer {
	return Answer{Chat: inv.chat, Ticket: inv.ticket, Command: inv.row.name, Reply: reply}
}

// chatOrTicket names what a command is about, as in "chat 42".
func (inv invocation) chatOrTicket() string {
	if inv.ticket != 0 {
		return fmt.Sprintf("ticket %d", inv.ticket)
	}
	return fmt.Sprintf("chat %d", inv.chat)
}

// typedArgs returns what was typed after the command's word, to show how to repeat it.
func (inv invocation) typedArgs() string {
	if inv.form && len(inv.items) > 0 && inv.row.name == "close" {
		return " " + wording.OneLine(strings.Join(inv.items, ", "))
	}
	if inv.rest == "" || inv.form {
		return ""
	}
	return " " + wording.OneLine(inv.rest)
}
