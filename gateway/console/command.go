// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"os"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/redaction"
	"refdesk/gateway/wording"
)

// scope specifies whether a command targets the desk or a single chat or ticket.
type scope uint8

const (
	scopeDesk   scope = iota // the desk as a whole
	scopeEither              // a chat or ticket if one is given, otherwise the desk
	scopeChat                // always a chat or ticket; at the bot, its number must come first
)

// numberArg specifies which chat numbers a command accepts as its first argument inside a chat.
type numberArg uint8

const (
	noNumber     numberArg = iota
	ownNumber              // only the current chat's number
	anyNumber              // any chat's number, which becomes the target
	strictNumber           // like ownNumber, but another open chat's number is an error instead of text
)

// command defines a staff command. It is one entry of the command table.
type command struct {
	name     string
	node     string // XEP-0050 node, if it differs from name; also accepted as an unlisted alias
	aliases  []string
	args     string // argument synopsis for the help
	label    string // title in XEP-0050 command lists
	help     string // one-sentence description
	intro    string // form instructions, for when help refers to typed arguments
	longHelp string // examples and rules for "!help NAME"
	topic    topic  // help topic that lists the command
	hidden   bool   // omitted from lists and forms

	// everydayWord marks a command without arguments whose name is also an ordinary reply. The guard
	// holds that word only alone, and where the command could run.
	everydayWord bool

	// unguarded marks a command whose name is common in replies. Text is held only if it has the
	// name with its "!".
	unguarded bool

	// needsBang marks a command whose name is text without its "!", even at the bot.
	needsBang bool

	minRole      desk.Role
	scope        scope
	number       numberArg
	readOnly     bool // changes nothing, so it runs even if delayed
	allowDelayed bool // runs even if delayed, because only staff see the result

	needs       permission // in a chat, beyond what minRole and appliesTo imply
	othersChats bool       // it is only of use in colleagues' chats

	// Argument syntax.
	needsArgs    bool // it does nothing without arguments
	freeText     bool // any text is a valid argument
	multiline    bool // the argument may span several lines
	numberInText bool // at the bot, a leading number that matches no chat is part of the text

	// The chats that the command applies to. At the bot, the number may be omitted if implied
	// matches exactly one chat.
	appliesTo  func(chat *desk.Chat, me string) bool          // nil: every chat
	implied    func(chat *desk.Chat, me string) bool          // nil: none
	onNoTarget func(cc *commandContext, s *snapshot) Response // nil: a generic answer
	sendsHeld  bool                                           // offered only while a text is held

	// offeredIn hides the command from lists and menus unless the chat's department, which may be
	// nil, has the fields that it needs.
	offeredIn func(d *desk.Department) bool

	// Position in the "!" menu of a chat or ticket, and of the bot; 0 omits the command.
	menuRank, botMenuRank int
	botEntries            func(s *snapshot, cmd *command) []listEntry // nil: one entry with the command name
	fitsNow               func(cc *commandContext, s *snapshot) bool  // nil: whenever it applies
	alwaysInMenu          bool                                        // listed wherever it applies, even if the menu is full
	publishes             bool                                        // sends text to the patron, so menus never run it, unless listsAlone
	listsAlone            bool                                        // without arguments it only shows a list

	// fields builds the command's form. If it is nil, the form is empty.
	fields func(s *formView) []Field
	// readForm converts submitted values to arguments, and returns a validation message or "". If it
	// is nil, the text field becomes the argument.
	readForm func(inv *invocation, v formValues) (problem string)

	run    func(cc *commandContext, inv invocation) Response // nil for ticket-only commands
	ticket ticketCommand
}

// ticketCommand defines a command's behaviour on tickets. run is nil for chat-only commands.
type ticketCommand struct {
	help      string // overrides command.help
	menuLabel string // overrides command.label in the "!" menu
	noForward bool   // not offered in a forward, where the desk refuses it
	appliesTo func(ticket *desk.Ticket, me string) bool
	offeredIn func(d *desk.Department) bool
	fields    func(s *formView) []Field // overrides command.fields
	run       func(cc *commandContext, inv invocation) Response
}

// id returns the command's stable identifier, used as its XEP-0050 node and in the web UI's URLs
// and WebSocket frames.
func (cmd *command) id() string { return cmp.Or(cmd.node, cmd.name) }

func (cmd *command) appliesToChat(chat *desk.Chat, me string) bool {
	return cmd.run != nil && (cmd.appliesTo == nil || cmd.appliesTo(chat, me))
}

func (cmd *command) appliesToTicket(ticket *desk.Ticket, me string) bool {
	if cmd.ticket.noForward && ticket.Parent != 0 {
		return false
	}
	return cmd.ticket.run != nil && (cmd.ticket.appliesTo == nil || cmd.ticket.appliesTo(ticket, me))
}

// needsTypedArgs reports whether the command requires arguments, and so can't be run from a list.
func (cmd *command) needsTypedArgs() bool { return cmd.freeText || cmd.needsArgs }

// isForceVariant reports whether the command is a variant such as "close!", which overrides
// warnings.
func (cmd *command) isForceVariant() bool { return cmd.hidden && strings.HasSuffix(cmd.name, "!") }

// runFunc executes a staff command.
type runFunc = func(*commandContext, invocation) Response

// simpleRun returns a runFunc that proposes one desk command and answers with sentence, in which
// $number expands to the chat or ticket number and $there to chatAddressHint. failure is as for do.
func simpleRun(failure, sentence string, build func(inv invocation) desk.Command) runFunc {
	return func(cc *commandContext, inv invocation) Response {
		response := cc.do(inv, build(inv), failure)
		response.Text = os.Expand(sentence, func(word string) string {
			if word == "there" {
				return cc.chatAddressHint(response.Reply)
			}
			return fmt.Sprint(inv.number())
		})
		return response
	}
}

// withNextStep wraps run to suggest a follow-up command on success.
func withNextStep(label, command string, run runFunc) runFunc {
	return func(cc *commandContext, inv invocation) Response {
		return run(cc, inv).withSteps(cc.step(label, command, inv.number()))
	}
}

// invocation is a command with its arguments, typed or submitted in a form. It targets a chat, a
// ticket, or neither.
type invocation struct {
	cmd         *command
	chat        uint64            // target chat, or 0
	ticket      uint64            // target ticket, or 0; never set together with chat
	args        string            // arguments as typed, without the target's number
	items       []string          // values chosen in a form or list; if nil, args is parsed instead
	fields      []desk.FieldValue // custom fields that were filled in
	force       bool              // override warnings
	fromForm    bool
	bareNumber  bool   // only a number was typed
	answer      string // first reply to the patron, from the new-ticket form
	checkAnswer bool   // ask first if answer seems incomplete or meant for colleagues
	email       string // patron's email address, from the new-ticket form
	noEmail     bool   // the address that the new-ticket form showed was deleted
	subject     string // from the forward form
	question    string // from the form that records a question
	assignTo    desk.InitialAssignee
	status      desk.TicketState // after the first reply, from the new-ticket form
	confirmed   redaction.Choice
	banAddress  bool // also block the patron's IP address
}

// number returns the number of the target chat or ticket, or 0.
func (inv invocation) number() uint64 { return inv.chat + inv.ticket }

// attempt returns the context needed to explain a refusal of the invocation.
func (inv invocation) attempt(failure string) attempt {
	return attempt{chat: inv.chat, ticket: inv.ticket, command: inv.cmd.name, failure: failure, retryArgs: inv.typedArgs()}
}

// newAnswer returns a Response for the invocation, with empty Text.
func (inv invocation) newAnswer(result desk.Result) Response {
	return Response{Chat: inv.chat, Ticket: inv.ticket, Command: inv.cmd.name, Reply: result}
}

// chatOrTicket names the target, as in "chat 42".
func (inv invocation) chatOrTicket() string {
	if inv.ticket != 0 {
		return fmt.Sprintf("ticket %d", inv.ticket)
	}
	return fmt.Sprintf("chat %d", inv.chat)
}

// typedArgs returns the arguments with a leading space, for showing how to repeat the command.
func (inv invocation) typedArgs() string {
	if inv.fromForm && len(inv.items) > 0 && inv.cmd.name == "close" {
		return " " + wording.OneLine(strings.Join(inv.items, ", "))
	}
	if inv.args == "" || inv.fromForm {
		return ""
	}
	return " " + wording.OneLine(inv.args)
}
