// SPDX-License-Identifier: Apache-2.0

package desk

import "errors"

// ErrorCode is the kind of a refusal. Front ends turn it into a sentence in the reader's language.
type ErrorCode string

// The codes. Refusals before NoQuorum are recorded with the command's idempotency key; the others
// say nothing about its outcome.
const (
	NotFound     ErrorCode = "not-found"   // it doesn't exist, or the actor may not know that it does
	Conflict     ErrorCode = "conflict"    // a colleague was first (Staff, At), or an idempotency key was reused (Field "key")
	NotAllowed   ErrorCode = "not-allowed" // the actor may not do this
	Invalid      ErrorCode = "invalid"     // Field is malformed, too long or missing
	NeedsEmail   ErrorCode = "needs-email" // a ticket needs an email address first
	NeedsTag     ErrorCode = "needs-tag"   // the chat can't be closed untagged
	NewerMessage ErrorCode = "newer-line"  // the actor has not received the patron's latest message; see MessageNumber
	Ended        ErrorCode = "closed"      // the chat has ended; Staff and At say who closed it and when, if known
	Offline      ErrorCode = "offline"     // the department is closed, or the colleague is not connected
	Busy         ErrorCode = "busy"        // a limit has been reached; try again later
	Exists       ErrorCode = "exists"      // the name is taken

	NoQuorum ErrorCode = "no-quorum" // no quorum; the outcome is unknown, so retry only with the same key
	TooOld   ErrorCode = "too-old"   // the cursor is of another epoch, or older than the stored events
	Stopping ErrorCode = "stopping"  // this node is shutting down; try another one
)

// Internal refuses a command that panicked and was rolled back. It is not recorded with the
// idempotency key, so the command can succeed once the records or the program have changed.
const Internal ErrorCode = "internal"

// Error is a refusal of a command or query. Fields that don't apply are zero.
type Error struct {
	Code          ErrorCode
	Field         string // the part of the command that is wrong
	Staff         string `departure:"history"` // account of a colleague who is involved
	At            Time   // time of the conflicting action
	Chat          uint64 // the chat, if it isn't the one in the command
	MessageNumber uint64 // number of the message
}

// Error returns the code and the field, for logs. Front ends produce the messages for users.
func (e *Error) Error() string {
	if e.Field == "" {
		return "desk: " + string(e.Code)
	}
	return "desk: " + string(e.Code) + ": " + e.Field
}

// Is reports whether target is an *Error with the same Code and, if target sets one, the same
// Field.
func (e *Error) Is(target error) bool {
	t, ok := target.(*Error)
	return ok && t.Code == e.Code && (t.Field == "" || t.Field == e.Field)
}

// IsOutcomeUnknown reports whether an error leaves open whether a command was committed. Any other error
// is the desk's final refusal.
func IsOutcomeUnknown(err error) bool {
	var refused *Error
	return err != nil && (!errors.As(err, &refused) || refused.Code == NoQuorum || refused.Code == Stopping)
}

// IsNotFound reports whether err is an *Error with code NotFound.
func IsNotFound(err error) bool { return errors.Is(err, &Error{Code: NotFound}) }

// IgnoreNotFound returns nil if err is NotFound, and otherwise err.
func IgnoreNotFound(err error) error {
	if IsNotFound(err) {
		return nil
	}
	return err
}

// IgnoreHidden returns nil if err is NotFound or NotAllowed, and otherwise err.
func IgnoreHidden(err error) error {
	if errors.Is(err, &Error{Code: NotAllowed}) {
		return nil
	}
	return IgnoreNotFound(err)
}

func refuse(code ErrorCode) *Error                 { return &Error{Code: code} }
func refuseField(c ErrorCode, field string) *Error { return &Error{Code: c, Field: field} }
