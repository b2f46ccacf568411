// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/lifetime"
)

// writeChangeNotices queues the emails that notify staff of changes to their accounts.
func (b *Bridge) writeChangeNotices(ctx context.Context) {
	due := func(r desk.Reader, limit int) []*desk.AccountChangeNotice {
		return r.ChangeNoticesDue(desk.TimeOf(b.cfg.Now()), limit)
	}
	composeBatch(ctx, b, changeNoticeJob, due, func(n *desk.AccountChangeNotice) error {
		err := b.writeChangeNotice(ctx, n)
		if errors.Is(err, &desk.Error{Code: desk.Ended}) {
			return nil // more changes were added meanwhile, and the next pass includes them
		}
		return lifetime.ItemError("account", n.Account, err)
	})
}

func (b *Bridge) writeChangeNotice(ctx context.Context, n *desk.AccountChangeNotice) error {
	token, hash := newLinkToken()
	x := &desk.QueueChangeNotice{
		Account: n.Account,
		Changes: uint64(len(n.Changes)),
		Hash:    hash,
		Mail:    desk.QueueSystemMail{To: n.To},
	}

	l, err := read(ctx, b, func(r desk.Reader) (desk.SystemMail, error) {
		return changeSystemMail(r, n, b.pageURL("/link/not-me/"+token))
	})

	var m *desk.QueueSystemMail
	demo := b.cfg.Capture && b.Captured()
	if err == nil && !demo {
		m, err = b.composeSystemMail(ctx, l)
	}

	switch {
	case m != nil:
		x.Mail = *m
	case errors.Is(err, &desk.Error{Code: desk.Invalid}), desk.IsNotFound(err):
		b.warn(ctx, "failed to compose staff notification", err, "account", n.Account)
	case err != nil:
		return err
	}

	_, err = b.propose(ctx, x)
	return err
}

// changeSystemMail builds the email for a change notice. link is the "That wasn't me" URL.
func changeSystemMail(r desk.Reader, n *desk.AccountChangeNotice, link string) (desk.SystemMail, error) {
	p, err := r.StaffMember(n.Account)
	if err != nil {
		return desk.SystemMail{}, err
	}

	library := cmp.Or(r.Setting(desk.NameSetting), "the library")
	var text strings.Builder
	fmt.Fprintf(&text, "Hello %s,\n\nYour help desk account %s at %s has changed:\n\n", p.Name, p.Account, library)
	for _, c := range n.Changes {
		when := c.At.Std().In(rota.DefaultZone(r)).Format("2 January, 15:04 MST")
		if by, err := r.StaffMember(c.By); err == nil && c.By != p.Account {
			when += ", by " + by.Name
		}
		fmt.Fprintf(&text, "- %s (%s)\n", describeChange(c), when)
	}

	fmt.Fprintf(&text, "\nIf you made or expected this change, you can ignore this email.\n\n"+
		"If not, someone else may be using your account. Open this page and click \"That wasn't me\". This signs out all sessions, "+
		"and the page tells you how to get back in. The link works for %d days:\n\n%s\n", int(desk.DisownTTL.Hours())/24, link)

	return desk.SystemMail{
		To:      n.To,
		Name:    p.Name,
		Subject: "A change to your help desk account at " + library,
		Text:    text.String(),
	}, nil
}

func describeChange(c desk.AccountChange) string {
	if c.Kind == desk.EmailSet && c.Value == "" {
		return "Your email address was removed"
	}
	return map[desk.ChangeKind]string{
		desk.PasswordSet:      "A new password was set",
		desk.PasswordReset:    "Your password was reset with a link, which revoked all earlier passwords, including those for XMPP clients",
		desk.DeviceAdded:      "A password was created for the XMPP client “" + c.Value + "”",
		desk.DeviceRevoked:    "The password for the XMPP client “" + c.Value + "” was revoked",
		desk.TwoFactorOn:      "Two-factor authentication was turned on",
		desk.TwoFactorNew:     "Two-factor authentication was set up again, with new recovery codes",
		desk.TwoFactorOff:     "Two-factor authentication was turned off",
		desk.RecoveryUsed:     "A recovery code was used",
		desk.EmailSet:         "Your email address was changed to " + c.Value,
		desk.XMPPAddressSet:   "Your JID on the library's XMPP server was changed to " + cmp.Or(c.Value, "the default"),
		desk.RoleSet:          "Your role was changed to " + c.Value,
		desk.IdentityLinked:   "Your account was linked to an account at " + c.Value,
		desk.IdentityUnlinked: "Your account was unlinked from an account at " + c.Value,
	}[c.Kind]
}
