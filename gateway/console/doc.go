// SPDX-License-Identifier: Apache-2.0

// Package console interprets staff messages, commands and forms, independently of the transport. A
// front end passes in what a staff member typed to the desk's bot, in a chat or in a ticket, and
// the console turns it into a desk command or an explanation.
//
// What the desk sends unasked, such as events, rings and introductions, is worded in package stafftext.
//
//	c := console.New(store, now, console.Options{})
//	resp, err := c.Handle(ctx, in)        // a message body; err only if the outcome is unknown
//	infos := c.Commands(ctx, actor, conv) // XEP-0050: the commands available here
//	form, err := c.Form(ctx, actor, conv, "close")
//	resp, err = c.Submit(ctx, in, "close", values)
//
// # Commands
//
// Each command is a [command] in command_table.go, which defines its names, help, minimum role,
// applicable chats, arguments, form, menu position and run function. To add a command, add an entry
// and its run function.
//
// # What reaches the patron
//
// Text reaches the patron in only four ways: as plain text typed in a chat, through !send, as an FAQ or saved
// reply selected with !faq or !c, or through an !ok after its preview. Text that looks like a mistyped command, arrived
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
// A refusal, and nothing else, starts with a marker such as "Not sent:". It is written from the answer's
// [Outcome], which is also what code branches on: the desk never parses its own sentences.
//
// An answer that did nothing offers a step that works in its conversation, with the safe one first. If a
// command gives none, advice.go adds one. bot_text.go answers plain text at the bot. Neither acts on a
// guess. TestNewcomersGetWorkingSteps runs the offered steps.
//
// # Proposals
//
// In an XMPP client, an answer may propose one step, which !ok takes: a stored command that runs with its own
// checks, unless what the answer showed has changed. window_proposal.go shows how to make one. It is kept in
// the in-memory record of the session, device and window (window.go), for two minutes or until the next input
// there. Notices and the staff pages propose nothing.
//
// A window has one audience. !forward previews its email in the patron's window, so the console asks before it
// takes a line or !send there (ticket_forward_preview.go). It does so while the sender's newest forward is unsent,
// until they have written to the patron in that window (ticket_forward_recall.go).
//
// # Undo
//
// A bare !undo reverses the last action in its window, or says why it cannot (last_undo.go). A command that
// the desk cannot undo by itself leaves a reversal in its commandContext, which the window's record keeps.
// Removing a message is permanent, so undo_sent.go does it only if nothing else can be meant.
//
// # Plain text at the bot
//
// Text that replies to a ring, follows a waiting chat's number, or comes just after a single claim is proposed
// for that patron, unless the chat's window would hold it (bot_ring.go). Other text is searched for as
// by !answers, and is not kept (bot_answers.go).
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
