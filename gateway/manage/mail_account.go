// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/egress"
	"refdesk/gateway/wording"
)

// MailAccounts is the part of the mail service that seals an account's secrets.
type MailAccounts interface {
	SetAccount(ctx context.Context, by desk.Actor, a desk.MailAccount, typed desk.MailSecrets) error
}

const wholeAddress = "Please type the mailbox's whole address, such as help@library.example."

var mailWords = words{
	"exists departments": "One of these departments has a mail account already.",
	"exists address":     "There is a mail account with this address already.",
	"exists id":          "There is a mail account with this address already, or one of the same name.",
	"id":                 wholeAddress,
	"address":            wholeAddress,
	"server":             "Please type the server for sending, with its port: mail.library.example:587.",
	"imap":               "Please type the server for reading, with its port: mail.library.example:993.",
	"client":             "Please type the client ID that the provider gave this desk.",
	"imap_password":      "A server has changed, so please type the password for reading again. The old one is never sent to a new server.",
	"password":           "The server has changed, so please type the password again. The old one is never sent to a new server.",
	"client_secret":      "The server or the provider has changed, so please type the client secret again. The old one is never sent to a new address.",
}

// SetMailAccount stores a mail account. A new one, which has no version, gets its id from its address unless it has one.
func (m Manager) SetMailAccount(ctx context.Context, service MailAccounts, a desk.MailAccount, typed desk.MailSecrets) (_ *desk.MailAccount, err error) {
	if a.Address = strings.TrimSpace(a.Address); a.Version == 0 {
		a.ID = desk.MakeName(cmp.Or(a.ID, a.Address))
	}
	if a.Departments, err = m.departmentIDs(ctx, "departments", a.Departments); err != nil {
		return nil, err
	}
	slices.Sort(a.Departments)
	a.Server, a.IMAP = strings.TrimSpace(a.Server), strings.TrimSpace(a.IMAP)
	switch a.Complete(); {
	case a.Server != "" && !egress.IsServer(a.Server):
		return nil, mailWords.invalid("server")
	case a.IMAP != "" && !egress.IsServer(a.IMAP):
		return nil, mailWords.invalid("imap")
	}
	typed.Client = strings.TrimSpace(typed.Client)
	err = service.SetAccount(ctx, m.Actor, a, typed)
	if errors.Is(err, &desk.Error{Code: desk.Conflict, Field: "account"}) {
		return nil, &Mistake{desk.Conflict, "", "Somebody has changed this account in the meantime. Please reload the page and check it."}
	}
	return &a, ExplainMail(err)
}

// ConfirmMailbox says that the mailbox that somebody has seen at an account's version is the library's, so that the desk may read it.
func (m Manager) ConfirmMailbox(ctx context.Context, id string, version uint64) error {
	_, err := m.Submit(ctx, &desk.ConfirmMailbox{Account: id, Version: version})
	return ExplainMail(err)
}

// RemoveMailAccount removes a mail account. The mailbox stays as it is.
func (m Manager) RemoveMailAccount(ctx context.Context, id string) error {
	_, err := m.Submit(ctx, &desk.RemoveMailAccount{ID: id})
	return ExplainMail(err)
}

// reason is an error of the mail service that is meant for people, such as a provider's answer.
type reason interface {
	error
	Reason() string // a clause
}

// ExplainMail makes a Mistake of what the mail service, a provider or the desk has against something that is done with an account.
func ExplainMail(err error) error {
	if said, ok := errors.AsType[reason](err); ok {
		return invalid("client", wording.Capital(said.Reason())+".")
	}
	if errors.Is(err, &desk.Error{Code: desk.NotFound, Field: "account"}) {
		return &Mistake{desk.NotFound, "mail_account", "There is no such mail account."}
	}
	return mailWords.explain(err)
}
