// SPDX-License-Identifier: Apache-2.0

package desk

// Values of [Result.Value]. They are stored with idempotency keys, so they must not change.
const (
	ResultMore    = "more"    // a batch is done; propose the command again to continue
	ResultExists  = "exists"  // the ticket or practice chat already existed
	ResultPending = "pending" // the ticket will open once the patron gives an email address
	ResultMasked  = "masked"  // a card number was removed from the message
	ResultSlots   = "lines"   // the account uses chat slots
	ResultClose   = "close"   // UndoChat reopened the chat
	ResultRelease = "release" // UndoChat claimed the chat back
	ResultAnswer  = "answer"  // UndoChat withdrew an answer, or an ingested email became one
	ResultNew     = "new"     // the email opened a ticket
	ResultLinked  = "linked"  // the email opened a ticket that is linked to another
	ResultEntry   = "entry"   // the email was added to a ticket
	ResultHeld    = "held"    // the email is held for review
	ResultNote    = "note"    // the email became an internal note
	ResultVariant = "variant" // the email is another copy of a known message
	ResultReport  = "report"  // the email is a delivery report
	ResultOwn     = "own"     // the email was sent by the desk itself
	ResultSpam    = "spam"    // the email was filed as spam
)

// Values of [Event.Value], by kind of event. They are stored with events, so they must not change.
const (
	// TicketChanged: what changed.
	ValueAdmitted  = "admitted"
	ValueChecked   = "checked"
	ValueDismissed = "dismissed"
	ValueLinked    = "linked"
	ValueMerged    = "merged"
	ValueUnmerged  = "unmerged"
	ValueSnoozed   = "postponed"
	ValueRedacted  = "redacted"
	ValueRequester = "requester"
	ValueSeen      = "seen"
	ValueSpam      = "spam"
	ValueState     = "state"
	ValueSubject   = "subject"
	ValueTags      = "tags"

	// ChatMasked and TicketChanged: how much text was removed.
	ValueMasked = "masked"
	ValuePurged = "purged"
	ValueErased = "erased"

	// ChatClaimed and ChatReleased: the cause.
	ValueTransfer     = "transfer"
	ValueUndo         = "undo"
	ValueOperatorLost = "operator-lost"

	// PatronAttached and PatronGone. ValueBack also marks a ticket whose snooze ended.
	ValueBack   = "back"
	ValueLeft   = "left"
	ValueSilent = "silent"

	// ChatMessageSeen: the kind of receipt.
	ValueReceived = "received"
	ValueShown    = "shown"

	// UrgencyChanged.
	ValueMarked  = "marked"
	ValueSettled = "settled"

	// SessionClosed: the cause. TextHeld and other events reuse some of these.
	ValueClosed   = "closed"
	ValueLost     = "lost"
	ValueDisabled = "disabled"
	ValueReplaced = "replaced"

	// ShiftAnswered. PatronHere also uses ValueWithdrawn.
	ValueTaken     = "taken"
	ValueDeclined  = "declined"
	ValueWithdrawn = "withdrawn"

	// SlotModeChanged: chat slots, or one JID per chat.
	ValueSlots = "lines"
	ValueChats = "chats"
)
