// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/wording"
)

// ResetLife is how long a link to a new password is valid.
const ResetLife = 2 * time.Hour

// Invitation is a one-time link, and what became of its mail. Unless it is on its way, somebody has to pass the link on.
type Invitation struct {
	Link    string
	Sent    string // the address that it was mailed to
	Unsent  string `json:",omitempty"`        // the address that it would have been mailed to, if mail left this desk
	Problem string `json:"Trouble,omitempty"` // what keeps a mail that was sent, in one line
}

// OnItsWay reports whether the link reaches its owner by itself.
func (x Invitation) OnItsWay() bool { return x.Sent != "" && x.Problem == "" }

// Invite makes a one-time link for somebody's first sign-in or a new password, and mails it if that is wanted and possible. Earlier links
// stop working. If the mail can't be queued, the error comes with the link.
func (m Manager) Invite(ctx context.Context, owner string, kind desk.LinkKind, mail bool) (x Invitation, err error) {
	p, library, err := m.Addressee(ctx, owner)
	if err != nil {
		return x, err
	}
	if p.Disabled {
		return x, invalid("account", p.Name+" may not sign in. Let them in again first.")
	}
	post, err := m.CheckMail(ctx)
	if err != nil {
		return x, err
	}
	token, hash := account.NewToken()
	c, holds := &desk.MakeLink{Hash: hash, Kind: kind, Account: p.Account}, ResetLife
	if kind == desk.LinkReset {
		c.Expires = desk.At(m.Now().Add(holds))
	} else if holds, err = desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) time.Duration { return r.Clock(desk.ClockInvite) }); err != nil {
		return x, err
	}
	if _, err := m.anew().Do(ctx, c); err != nil {
		return x, err
	}
	x.Link = m.URL + "/link/" + token
	switch {
	case !mail || p.Email == "":
	case post.None:
		x.Unsent = p.Email
	default:
		l := letter(kind, p, library, x.Link, holds)
		l.Deadline = desk.At(m.Now().Add(holds))
		if err := m.Mailer.Notify(ctx, l); err != nil {
			return x, fmt.Errorf("queue the mail with the link: %w", err)
		}
		x.Sent, x.Problem = p.Email, post.Problem
	}
	return x, nil
}

// letter composes the mail with a link.
func letter(kind desk.LinkKind, p *desk.Staff, library, link string, holds time.Duration) desk.Letter {
	n := desk.Letter{Name: p.Name, To: p.Email}
	if kind == desk.LinkReset {
		n.Subject = "A new password for the desk of " + library
		n.Text = "Hello " + p.Name + ",\n\n" +
			"Somebody, hopefully you, has asked for a new password for your account " + p.Account + " at the desk of " + library + ".\n\n" +
			"Choose it on this page. The link works once, and is valid for " + wording.InWords(holds) + ":\n\n" + link + "\n\n" +
			"If it wasn't you, you can ignore this e-mail: your password stays the same.\n"
		return n
	}
	n.Subject = "Your account at the desk of " + library
	n.Text = "Hello " + p.Name + ",\n\n" +
		"You have been added to the people who answer patrons' questions at " + library + ".\n\n" +
		"Choose a password on this page. Then you can start right away, in your browser or in your own chat program. " +
		"The link works once, and is valid for " + wording.InWords(holds) + ":\n\n" + link + "\n\n" +
		"Your account is called " + p.Account + ". This e-mail contains no password, and we will never ask you for one by e-mail.\n"
	return n
}
