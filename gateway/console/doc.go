// SPDX-License-Identifier: Apache-2.0

// Package console interprets staff messages, commands and forms, independently of the transport. A
// front end passes in what a staff member typed to the desk's bot, in a chat or in a ticket, and
// the console turns it into a desk command or an explanation.
//
// The package also renders events as English text, so that XMPP clients and the web UI show the
// same messages.
//
//	c := console.New(store, now, console.Options{})
//	resp, err := c.Handle(ctx, in)        // a message body; err only if the outcome is unknown
//	infos := c.Commands(ctx, actor, conv) // XEP-0050: the commands available here
//	form, err := c.Form(ctx, actor, conv, "close")
//	resp, err = c.Submit(ctx, in, "close", values)
//
//	Ring, RosterName, RingClaimedText                 // format the records passed in
//	Intro, FormatChatMessage, EventForXMPP, EntryText // also look up names through a desk.Reader
//
// # Commands
//
// Each command is a [command] in command_table.go, which defines its names, help, minimum role,
// applicable chats, arguments, form, menu position and run function. To add a command, add an entry
// and its run function.
//
// # What reaches the patron
//
// Text reaches the patron in only three ways: as plain text typed in a chat, through !send, or as
// an FAQ or saved reply selected with !faq or !c. Text that looks like a mistyped command, arrived
// late or is too long is held: the desk stores it (desk.HoldText) and the sender is asked what to
// do. Text typed in a ticket goes into the sender's draft, and only !send emails it. A bare !send
// releases only what the latest answer offered (settleHeld), and asks before it sends an incomplete
// draft (ticket_omitted.go).
//
// guard.go has the rule for a line that starts with a command's name but lacks the "!".
//
// Each call proposes at most one command with the stanza's idempotency key. Holding a refused message
// uses no key, and messages to several colleagues use derived keys.
//
// # Refusals and advice
//
// A refusal, and nothing else, starts with a marker such as "Not sent:" (refusal_marker.go).
//
// An answer that did nothing offers a step that works in its conversation, with the safe one first. If a
// command gives none, advice.go adds one. bot_text.go answers plain text at the bot. Neither acts on a
// guess. TestNewcomersGetWorkingSteps runs the offered steps.
//
// # Numbered lists
//
// A numbered list (tags, matching names, FAQs, saved replies, tickets, the "!" menu) stays valid
// for ten minutes. "!N" picks an entry and never sends anything to the patron; a number also works
// as a command argument. A bare number typed in a chat while a list is valid is held, not sent.
//
// The entries of !queue, !mine and !missed are picked by their own numbers, and leave the current
// list in place (list_chats.go).
//
// Lists are kept in an in-memory LRU cache, one per account and [Conversation]. On another node or after a
// restart, picking an entry reports that the list has expired and does nothing.
package console
