// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/lifetime"
)

var linkReplacementJob = lifetime.Job{
	Name:   "replacement links",
	Impact: "Staff who replied to an invitation or a password reset are not getting a new link.",
}

const replacementText = `Hello %s,

The link for your help desk account %s came back to the help desk in an email. Other staff can read that email, so the link no longer works.

Use this one instead. It works once, until %s:

%s

Please don't reply to this email: that would cancel this link too, and no other would be sent.
`

// replaceLinks emails a new link for each one that a person's email has revoked.
func (b *Bridge) replaceLinks(ctx context.Context) {
	due := func(r desk.Reader, limit int) []*desk.OneTimeLink {
		links := slices.DeleteFunc(r.OutstandingOneTimeLinks(desk.TimeOf(b.cfg.Now())), func(l *desk.OneTimeLink) bool { return !l.ReplaceDue })
		return links[:min(len(links), limit)]
	}
	composeBatch(ctx, b, linkReplacementJob, due, func(l *desk.OneTimeLink) error {
		return lifetime.ItemError("account", l.Account, b.replaceLink(ctx, l))
	})
}

func (b *Bridge) replaceLink(ctx context.Context, old *desk.OneTimeLink) error {
	token, hash := newLinkToken()
	systemMail, err := read(ctx, b, func(r desk.Reader) (desk.SystemMail, error) {
		return replacementSystemMail(r, old, b.pageURL("/link/"+token))
	})
	if err != nil {
		return err
	}

	m, err := b.composeSystemMail(ctx, systemMail)
	if err != nil {
		return err
	}

	_, err = b.propose(ctx, &desk.ReplaceOneTimeLink{Revoked: old.Hash, Hash: hash, Mail: *m})
	if errors.Is(err, &desk.Error{Code: desk.Ended}) {
		return nil // the link has expired or was removed meanwhile
	}
	return err
}

func replacementSystemMail(r desk.Reader, old *desk.OneTimeLink, url string) (desk.SystemMail, error) {
	p, err := r.StaffMember(old.Account)
	if err != nil {
		return desk.SystemMail{}, err
	}

	until := old.Expires.Std().In(rota.DefaultZone(r)).Format("2 January, 15:04 MST")
	return desk.SystemMail{
		To:       p.Email,
		Name:     p.Name,
		Subject:  "A new link for your help desk account at " + cmp.Or(r.Setting(desk.NameSetting), "the library"),
		Text:     fmt.Sprintf(replacementText, p.Name, p.Account, until, url),
		Deadline: old.Expires,
	}, nil
}

// newLinkToken returns a random token for an emailed link, and the hash that the desk stores.
func newLinkToken() (token, hash string) {
	raw := make([]byte, 32)
	rand.Read(raw) // never fails
	token = base64.RawURLEncoding.EncodeToString(raw)
	sum := sha256.Sum256([]byte(token))
	return token, hex.EncodeToString(sum[:])
}
