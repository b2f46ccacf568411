// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
)

// OneTimeTokenLength is the length of a one-time link's token: 32 bytes in base64url.
const OneTimeTokenLength = 43

// outstanding reports whether l is an invitation or reset link that is neither used nor expired. It may
// be revoked.
func (l *OneTimeLink) outstanding(now Time) bool {
	return l != nil && (l.Kind == LinkInvite || l.Kind == LinkReset) && l.Used == 0 && now < l.Expires
}

// OutstandingOneTimeLinks lists the invitation and reset links that are neither used nor expired, including
// revoked ones. Nodes only.
func (r Reader) OutstandingOneTimeLinks(now Time) []*OneTimeLink {
	return slices.DeleteFunc(scanAuthorized[OneTimeLink](r, NodeOperations, Range{}), func(l *OneTimeLink) bool { return !l.outstanding(now) })
}

// RevokeOneTimeLink revokes an invitation or reset link whose token is in an incoming email. It ignores other
// links, and those that are used or expired.
type RevokeOneTimeLink struct {
	Hash  string
	Cause MailKind // of that email
}

func (x *RevokeOneTimeLink) apply(s *state) (Result, error) {
	if !isHexHash(x.Hash) {
		return Result{}, refuseField(Invalid, FieldHash)
	}

	s.revokeLink(get[OneTimeLink](s, linkKey(x.Hash)), x.Cause)
	return Result{}, nil
}

// revokeLink revokes l, which may be nil, because of an incoming email. A replacement is never replaced,
// or an autoresponder that passes for a person would cause a mail loop.
func (s *state) revokeLink(l *OneTimeLink, cause MailKind) {
	if !l.outstanding(s.now) {
		return
	}

	l.Revoked = true
	l.Bounced = l.Bounced || cause == MailBounce
	owner := get[Staff](s, staffKey(l.Account))
	if cause.byPerson() && !l.Replacement && owner.enabled() && owner.Email != "" {
		l.ReplaceDue = true
	}
	put(s, l)
}

// revokeAnsweredLinks revokes the links in the notices that a person has replied to. The token need not
// be recognisable in the reply, because mail filters rewrite URLs to redirects of their own.
func (s *state) revokeAnsweredLinks(x *IngestMail) {
	if !x.Kind.byPerson() {
		return
	}

	for _, id := range x.references() {
		s.revokeLink(s.linkIn(notificationByID(s.tx, id)), x.Kind)
	}
}

// markLinkRejected records that the mail server refused the email with a link. The link stays valid:
// nothing came back, and an admin may have passed it on in another way.
func (s *state) markLinkRejected(m *MailOut) {
	if l := s.linkIn(m); l.outstanding(s.now) {
		l.Bounced = true
		put(s, l)
	}
}

// linkIn returns the one-time link in a notice, or nil. It reads the stored message, so that it also
// finds links that were sent below level 10.
func (s *state) linkIn(m *MailOut) *OneTimeLink {
	if m == nil || m.Purpose != MailNotice {
		return nil
	}

	text := strings.ReplaceAll(string(m.Body), "=\r\n", "") // soft line breaks (RFC 2045 §6.7)
	for _, rest := range strings.Split(text, "/link/")[1:] {
		sum := sha256.Sum256([]byte(CutBytes(rest, OneTimeTokenLength)))
		if l := get[OneTimeLink](s, linkKey(hex.EncodeToString(sum[:]))); l != nil {
			return l
		}
	}
	return nil
}

// ReplaceOneTimeLink replaces a revoked link by one with the same creator and expiry, and queues its email to
// the account's address. It fails with Ended if no replacement is due.
type ReplaceOneTimeLink struct {
	Revoked string // the old link's hash
	Hash    string
	Mail    QueueSystemMail
}

func (x *ReplaceOneTimeLink) apply(s *state) (Result, error) {
	if !isHexHash(x.Revoked) || !isHexHash(x.Hash) {
		return Result{}, refuseField(Invalid, FieldHash)
	}

	old := get[OneTimeLink](s, linkKey(x.Revoked))
	if !old.outstanding(s.now) || !old.ReplaceDue {
		return Result{}, refuseField(Ended, "link")
	}

	switch owner := get[Staff](s, staffKey(old.Account)); {
	case !owner.enabled() || owner.Email != x.Mail.To:
		return Result{}, refuseField(Conflict, FieldTo)
	case get[OneTimeLink](s, linkKey(x.Hash)) != nil:
		return Result{}, refuseField(Exists, FieldHash)
	}

	remove(s, old)
	put(s, &OneTimeLink{
		Hash:        x.Hash,
		Kind:        old.Kind,
		Account:     old.Account,
		By:          old.By,
		Made:        s.now,
		Expires:     old.Expires,
		Replacement: true,
	})
	return x.Mail.apply(s)
}
