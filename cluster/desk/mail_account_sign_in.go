// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"errors"
	"time"
)

// What the mail service and the doors tell each other while somebody sets up an account. None of it is stored as it is.

// MailSecrets are what somebody typed for a mail account; "" = as it was.
type MailSecrets struct{ Password, IMAPPassword, Client string }

// MailCode is a code that somebody types at an address, on any device. With Handle the desk asks whether they have.
type MailCode struct {
	URL, Code, Handle string
	Every             time.Duration // between two questions
	Expires           time.Time
}

// ErrMailCodePending means that nobody has typed a MailCode yet.
var ErrMailCodePending = errors.New("nobody has confirmed the code yet")

// PastedRedirect is where a provider's page leads if it can't lead back to the desk. Nobody listens there: people copy the address from their
// browser, for FinishPasted. Providers accept it from desktop applications.
const PastedRedirect = "http://localhost"

// MailboxView is what somebody sees of an account's mailbox before the desk may read it.
type MailboxView struct {
	Address string
	Version uint64 // of the account, for ConfirmMailbox
	Newest  []Headline
}

// Headline is what an e-mail shows in a list.
type Headline struct {
	Subject  string
	Received Time
}
