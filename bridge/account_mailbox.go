// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"

	"refdesk/bridge/inbox"
	"refdesk/bridge/maildial"
	"refdesk/bridge/oauth"
	"refdesk/cluster/desk"
)

// previewSize is the number of subjects that ViewMailbox returns.
const previewSize = 5

// unconfirmed is the problem reported for a mailbox that no admin has confirmed yet.
const unconfirmed = "no email is read until someone has confirmed that the mailbox is the library's, on the account's page or with refdesk mail confirm"

// ViewMailbox returns the newest subjects in an account's mailbox, so that an admin can confirm
// that it is the right one. It does not modify the mailbox.
func (b *Bridge) ViewMailbox(ctx context.Context, by desk.Actor, id string) (desk.MailboxView, error) {
	a, err := b.accountForAdmin(ctx, by, id)
	switch {
	case err != nil:
		return desk.MailboxView{}, err
	case a.local != nil: // only stored accounts can be confirmed
		return desk.MailboxView{}, &desk.Error{Code: desk.NotFound, Field: desk.FieldAccount}
	case a.IMAP == "":
		return desk.MailboxView{}, &oauth.Error{Why: "this account has no mailbox to read", Final: true}
	}

	v := desk.MailboxView{Address: a.MailboxUser(), Version: a.Version}
	v.Newest, err = inbox.NewestMessages(ctx, a.mailbox(), previewSize)
	if err != nil {
		return desk.MailboxView{}, &oauth.Error{Why: "the mailbox " + v.Address + " can't be opened: " + maildial.OneLine(err.Error())}
	}
	return v, nil
}
