// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"errors"
	"time"
)

// These types pass between the mail service and the CLI or web form during account setup. They are
// not stored in this form.

// MailSecrets holds the plaintext credentials entered for a mail account. An empty field keeps the
// stored value.
type MailSecrets struct{ Password, IMAPPassword, Client, RelayPassword string }

// MailDeviceCode is a pending OAuth device authorization (RFC 8628). The user enters Code at URL, while
// the desk polls with Handle.
type MailDeviceCode struct {
	URL, Code, Handle string
	Every             time.Duration // polling interval
	Expires           time.Time
}

// ErrMailCodePending means that the user has not entered the MailDeviceCode yet.
var ErrMailCodePending = errors.New("nobody has confirmed the code yet")

// PastedRedirect is the OAuth redirect URI to use when the provider can't redirect to the desk.
// Nothing listens there: the user copies the URL from their browser, for FinishSignInFromURL. Providers
// accept it for desktop applications.
const PastedRedirect = "http://localhost"

// MailboxView is the preview of a mailbox that an admin checks before confirming it.
type MailboxView struct {
	Address string
	Version uint64 // of the account, for ConfirmMailbox
	Newest  []MailSummary
}

// MailSummary summarises an email in a MailboxView.
type MailSummary struct {
	Subject  string
	Received Time
}
