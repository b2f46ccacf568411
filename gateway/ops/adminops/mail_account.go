// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/gateway/wording"
)

// MailAccounts is the part of the mail service that stores an account and encrypts its secrets.
type MailAccounts interface {
	SetAccount(ctx context.Context, by desk.Actor, a desk.MailAccount, typed desk.MailSecrets) error
}

const badMailboxAddress = "Enter the mailbox's full email address, such as help@library.example."

var mailMessages = errorMessages{
	"exists departments": "One of these departments already has a mail account.",
	"exists address":     "A mail account with this email address already exists.",
	"exists id":          "A mail account with this email address or name already exists.",
	"id":                 badMailboxAddress,
	"address":            badMailboxAddress,
	"server":             "Enter the SMTP server and port, such as mail.library.example:587.",
	"imap":               "Enter the IMAP server and port, such as mail.library.example:993. To use none, leave it empty on the account’s page.",
	"relay":              "Enter the relay and its port, such as relay.university.example:25. To use none, leave it empty.",
	"relay_user":         "Enter the relay and its username, or leave the relay password empty.",
	"relay_password":     "Enter the password for this relay. The old one is never sent to a new server.",
	"client":             "Enter the OAuth client ID from your provider.",
	"imap_password":      "A server has changed, so please type the IMAP password again. The old one is never sent to a new server.",
	"password":           "The server has changed, so please type the password again. The old one is never sent to a new server.",
	"client_secret":      "The server or the provider has changed, so please type the client secret again. The old one is never sent to a new address.",
}

// SetMailAccount validates and stores a mail account. For a new account (version 0), an empty ID is
// derived from the email address.
func (m Manager) SetMailAccount(
	ctx context.Context, service MailAccounts, a desk.MailAccount, secrets desk.MailSecrets,
) (_ *desk.MailAccount, err error) {
	a.Address = strings.TrimSpace(a.Address)
	if a.Version == 0 {
		a.ID = desk.DeriveID(cmp.Or(a.ID, a.Address))
	}

	a.Departments, err = m.departmentIDs(ctx, "departments", a.Departments)
	if err != nil {
		return nil, err
	}

	slices.Sort(a.Departments)
	a.Server = withPort(a.Server, submissionPorts, a.TLS)
	a.IMAP = withPort(a.IMAP, imapPorts, a.IMAPTLS)
	a.Relay = withPort(a.Relay, relayPorts, a.RelayTLS)
	a.RelayUser = strings.TrimSpace(a.RelayUser)
	if a.Relay == "" {
		a.RelayTLS = ""
		a.RelayUser = ""
	}
	a.Complete()

	switch {
	case a.Server != "" && !egress.IsServer(a.Server):
		return nil, mailMessages.invalid("server")
	case a.IMAP != "" && !egress.IsServer(a.IMAP):
		return nil, mailMessages.invalid("imap")
	case a.Relay != "" && !egress.IsServer(a.Relay):
		return nil, mailMessages.invalid("relay")
	case a.RelayUser == "" && secrets.RelayPassword != "":
		return nil, mailMessages.invalid("relay_user")
	}

	secrets.Client = strings.TrimSpace(secrets.Client)
	err = service.SetAccount(ctx, m.Actor, a, secrets)
	if errors.Is(err, &desk.Error{Code: desk.Conflict, Field: desk.FieldAccount}) {
		return nil, &ValidationError{
			Code: desk.Conflict,
			Text: "Another admin has changed this account in the meantime. Reload the page and check it.",
		}
	}
	return &a, ExplainMail(err)
}

// ConfirmMailbox confirms that the account's mailbox belongs to the library, which allows the desk
// to read it. version is the account version that the admin reviewed.
func (m Manager) ConfirmMailbox(ctx context.Context, id string, version uint64) error {
	_, err := m.Submit(ctx, &desk.ConfirmMailbox{Account: id, Version: version})
	return ExplainMail(err)
}

// RemoveMailAccount removes a mail account without touching its mailbox.
func (m Manager) RemoveMailAccount(ctx context.Context, id string) error {
	_, err := m.Submit(ctx, &desk.RemoveMailAccount{ID: id})
	return ExplainMail(err)
}

// userFacingError is an error with an explanation suitable for users, such as a provider's
// response.
type userFacingError interface {
	error
	Reason() string // a clause
}

// ExplainMail converts a mail account error from the mail service, a provider or the desk to a
// ValidationError. Other errors are returned unchanged.
func ExplainMail(err error) error {
	if userErr, ok := errors.AsType[userFacingError](err); ok {
		return invalid("client", wording.Capitalize(userErr.Reason())+".")
	}
	if errors.Is(err, &desk.Error{Code: desk.NotFound, Field: desk.FieldAccount}) {
		return &ValidationError{desk.NotFound, "mail_account", "There is no such mail account."}
	}
	return mailMessages.explain(err)
}
