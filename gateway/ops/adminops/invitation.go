// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/wording"
)

// ResetTTL is the lifetime of a password reset link.
const ResetTTL = 2 * time.Hour

// Invitation is a one-time sign-in link and the status of its email. Unless IsQueued is true, the
// admin has to pass the link on.
type Invitation struct {
	Link    string
	Sent    string // the recipient, if the email was queued
	Unsent  string `json:",omitempty"`        // the intended recipient, if the desk can't send email
	Problem string `json:"Trouble,omitempty"` // why the queued email is not being delivered
	Warning string `json:",omitempty"`        // about a change of address that came with the invitation
}

// IsQueued reports whether the email was queued and no delivery problem is known.
func (inv Invitation) IsQueued() bool { return inv.Sent != "" && inv.Problem == "" }

// Invite creates a one-time link for a first sign-in or a password reset, and revokes earlier
// links. If sendEmail is set, it emails the link when possible. If queuing the email fails, it
// returns both the link and the error.
func (m Manager) Invite(ctx context.Context, owner string, kind desk.OneTimeLinkKind, sendEmail bool) (inv Invitation, err error) {
	p, library, err := m.Addressee(ctx, owner)
	if err != nil {
		return inv, err
	}
	if p.Disabled {
		return inv, invalid("account", p.Name+" is disabled. Enable the account first.")
	}

	campusOnly, err := desk.Get(ctx, m.Store, m.Actor, desk.Reader.CampusOnly)
	if err != nil {
		return inv, err
	}
	if campusOnly && kind == desk.LinkReset {
		return inv, invalid("account", "This desk accepts only campus sign-in, so a new password would not work. "+
			"Send an invitation instead, or run refdesk settings "+desk.CampusOnlySetting+" off.")
	}

	status, err := m.CheckMail(ctx)
	if err != nil {
		return inv, err
	}

	token, hash := auth.NewToken()
	c := &desk.CreateOneTimeLink{Hash: hash, Kind: kind, Account: p.Account}
	ttl := ResetTTL
	if kind == desk.LinkReset {
		c.Expires = desk.TimeOf(m.Now().Add(ttl))
	} else {
		inviteTTL := func(r desk.Reader) time.Duration { return r.Timeout(desk.TimeoutInvite) }
		ttl, err = desk.Get(ctx, m.Store, m.Actor, inviteTTL)
		if err != nil {
			return inv, err
		}
	}

	if _, err := m.withoutKey().Do(ctx, c); err != nil {
		return inv, err
	}

	inv.Link = m.URL + "/link/" + token
	switch {
	case !sendEmail || p.Email == "":
	case status.None:
		inv.Unsent = p.Email
	default:
		l := linkEmail(kind, p, library, inv.Link, ttl)
		l.Deadline = desk.TimeOf(m.Now().Add(ttl))
		if err := m.Mailer.Notify(ctx, l); err != nil {
			return inv, fmt.Errorf("queue the email with the link: %w", err)
		}
		inv.Sent = p.Email
		inv.Problem = status.Problem
	}

	return inv, nil
}

const noReplyWarning = "\nPlease don't reply to this email. Other staff can read replies, so a reply cancels the link.\n"

// linkEmail composes the invitation or password reset email.
func linkEmail(kind desk.OneTimeLinkKind, p *desk.Staff, library, link string, ttl time.Duration) desk.SystemMail {
	n := desk.SystemMail{Name: p.Name, To: p.Email}
	if kind == desk.LinkReset {
		n.Subject = "Reset your help desk password at " + library
		n.Text = "Hello " + p.Name + ",\n\n" +
			"Someone, hopefully you, has asked for a new password for your help desk account " + p.Account +
			" at " + library + ".\n\n" +
			"Choose it on this page. The link works once, and is valid for " + wording.DurationInWords(ttl) + ":\n\n" +
			link + "\n\n" +
			"If it wasn't you, you can ignore this email: your password stays the same.\n" + noReplyWarning
		return n
	}

	n.Subject = "Your help desk account at " + library
	n.Text = "Hello " + p.Name + ",\n\n" +
		"You have been added to the help desk staff at " + library + ".\n\n" +
		"Set up your sign-in on this page. Then you can start right away, in your browser or in your own XMPP client. " +
		"The link works once, and is valid for " + wording.DurationInWords(ttl) + ":\n\n" + link + "\n\n" +
		"Your username is " + p.Account +
		". This email contains no password, and we will never ask you for one by email.\n" + noReplyWarning
	return n
}
