// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"time"
)

// OneTimeLinkKind is the purpose of a one-time link.
type OneTimeLinkKind string

// The kinds of link.
const (
	LinkInvite OneTimeLinkKind = "invite" // the first sign-in
	LinkReset  OneTimeLinkKind = "reset"  // password reset
	LinkBoard  OneTimeLinkKind = "board"  // a single page, for staff who are signed in elsewhere
	LinkEnrol  OneTimeLinkKind = "enrol"  // two-factor enrolment
)

// OneTimeLink is a single-use link to an account; see OneTimeLinkKind. The desk stores only the hash
// of its token.
type OneTimeLink struct {
	Hash    string // hex SHA-256 of the token
	Kind    OneTimeLinkKind
	Account string `departure:"own"`
	By      string `departure:"history"` // account that created it; "" = the account itself or the administrator
	Made    Time
	Expires Time
	Used    Time // 0 = not yet

	Bounced     bool `since:"10"` // its email could not be delivered
	Revoked     bool `since:"10"` // it came back in incoming mail, which other staff can read
	ReplaceDue  bool `since:"10"` // it awaits ReplaceOneTimeLink
	Replacement bool `since:"10"` // ReplaceOneTimeLink created it
}

// maxLinkTTL is how long a link can be valid.
const maxLinkTTL = 31 * 24 * time.Hour

func linkKey(hash string) key       { return key("").word(hash) }
func (l *OneTimeLink) table() Table { return "link" }
func (l *OneTimeLink) key() key     { return linkKey(l.Hash) }

func (l *OneTimeLink) entries() []IndexEntry {
	return append(expiry(l.Expires.Add(keyTTL)), IndexEntry{byAccount, string(key("").word(l.Account))})
}

func linksOf(src ReadTx, account string) []*OneTimeLink {
	return scan[OneTimeLink](src, Range{Index: byAccount, Prefix: string(staffKey(account))})
}

// CreateOneTimeLink creates a one-time link for an account and invalidates earlier ones. Leads can create
// invitations for staff of their own library who have never signed in.
type CreateOneTimeLink struct {
	Hash    string
	Kind    OneTimeLinkKind
	Account string
	Expires Time // 0 = after TimeoutInvite
}

func (x *CreateOneTimeLink) apply(s *state) (Result, error) {
	p := get[Staff](s, staffKey(x.Account))
	if err := s.authorize(ManageStaff, AccessObject{}); err != nil {
		leadInvites := p != nil && x.Kind == LinkInvite && !s.hasUsedAccount(p.Account) && s.authorizeStaff(p, p) == nil
		if !leadInvites {
			return Result{}, err
		}
	}

	switch {
	case !p.enabled():
		return Result{}, refuseField(NotFound, FieldAccount)
	case !isHexHash(x.Hash):
		return Result{}, refuseField(Invalid, FieldHash)
	case !slices.Contains([]OneTimeLinkKind{LinkInvite, LinkReset, LinkBoard, LinkEnrol}, x.Kind):
		return Result{}, refuseField(Invalid, "kind")
	case get[OneTimeLink](s, linkKey(x.Hash)) != nil:
		return Result{}, refuseField(Exists, FieldHash)
	}

	l := &OneTimeLink{Hash: x.Hash, Kind: x.Kind, Account: x.Account, By: s.staffActor(), Made: s.now, Expires: x.Expires}
	if l.Expires == 0 {
		l.Expires = s.now.Add(s.timeout(TimeoutInvite))
	}
	if l.Expires <= s.now || l.Expires.Sub(s.now) > maxLinkTTL {
		return Result{}, refuseField(Invalid, "expires")
	}

	s.dropLinks(x.Account)
	put(s, l)
	s.auditChange("link to sign in of " + x.Account)
	return Result{}, nil
}

// dropLinks removes an account's unused links. Used links are kept so that they can be reported as used.
func (s *state) dropLinks(account string) {
	for _, l := range linksOf(s.tx, account) {
		if l.Used == 0 {
			remove(s, l)
		}
	}
}

// RedeemOneTimeLink redeems a link and, if Password is set, sets the account's web password
// atomically. The result's Staff is the account. If the link was used or has expired, it fails with
// Ended, and Error.At is the time.
type RedeemOneTimeLink struct {
	Hash     string
	Kind     OneTimeLinkKind
	Password string // argon2id, in PHC format; "" = don't change
}

func (x *RedeemOneTimeLink) apply(s *state) (result Result, err error) {
	if !isHexHash(x.Hash) {
		return Result{}, refuseField(Invalid, FieldHash)
	}

	l := get[OneTimeLink](s, linkKey(x.Hash))
	if l == nil || l.Kind != x.Kind || l.Revoked {
		return Result{}, refuseField(NotFound, "link")
	}

	switch p := get[Staff](s, staffKey(l.Account)); {
	case !p.enabled() || s.exceedsCreator(l):
		return Result{}, refuseField(NotFound, "link")
	case l.Used != 0:
		return Result{}, &Error{Code: Ended, Field: "link", At: l.Used}
	case s.now >= l.Expires:
		return Result{}, &Error{Code: Ended, Field: "link", At: l.Expires}
	}

	if x.Password != "" {
		result, err = s.setPassword(l.Account, x.Password, l.changeKind(s.tx), "")
		if err != nil {
			return Result{}, err
		}
	}

	l.Used = s.now
	put(s, l)
	s.dropLinks(l.Account)

	result.Staff = l.Account
	result.Value = string(l.Kind)
	return result, nil
}

// changeKind classifies setting a password through the link: it is a reset, unless it is an invited
// user's first password.
func (l *OneTimeLink) changeKind(src ReadTx) ChangeKind {
	if load[WebPassword](src, staffKey(l.Account)) != nil || l.Kind == LinkReset {
		return PasswordReset
	}
	return PasswordSet
}

// DevicesEndedBy lists the devices that setting a password through l would revoke.
func (r Reader) DevicesEndedBy(l *OneTimeLink) []*Device {
	if l.changeKind(r.src) != PasswordReset {
		return nil
	}
	return r.Devices(l.Account)
}

// isHexHash reports whether s is a SHA-256 in lower-case hex.
func isHexHash(s string) bool {
	return len(s) == 64 && strings.Trim(s, "0123456789abcdef") == ""
}

// OneTimeLink returns a one-time link by its hash, even if it was used or has expired. Nodes only.
func (r Reader) OneTimeLink(hash string) (*OneTimeLink, error) {
	return readOneAuthorized[OneTimeLink](r, NodeOperations, linkKey(hash), "link")
}

// OneTimeLinks lists an account's one-time links. It requires ManageStaff.
func (r Reader) OneTimeLinks(account string) []*OneTimeLink {
	if !r.require(ManageStaff) {
		return nil
	}
	return linksOf(r.src, account)
}

// exceedsCreator reports whether l opens an account that its creator may no longer manage. The
// creator may have kept a copy, even of a link that was emailed.
func (s *state) exceedsCreator(l *OneTimeLink) bool {
	if l.Used != 0 || l.By == "" || l.By == l.Account {
		return false
	}

	creator := get[Staff](s, staffKey(l.By))
	owner := get[Staff](s, staffKey(l.Account))
	if !creator.enabled() || owner == nil {
		return true
	}
	if Can(creator.subject(), ManageStaff, AccessObject{}) {
		return false
	}

	return !s.leadMayInvite(creator, owner, l.Kind)
}

// leadMayInvite reports whether lead may hold a link for p without ManageStaff.
func (s *state) leadMayInvite(lead, p *Staff, kind OneTimeLinkKind) bool {
	o := s.colleagueObject(lead, p.Departments)
	o.Role = p.Role
	return kind == LinkInvite && !s.hasWebSignIn(p.Account) && Can(lead.subject(), ManageColleague, o)
}

// hasWebSignIn reports whether an account has a password or a linked identity.
func (s *state) hasWebSignIn(account string) bool {
	return get[WebPassword](s, staffKey(account)) != nil || len(identitiesOf(s.tx, account)) > 0
}

// recheckLinks follows a change to an account's permissions. It removes the links from or for the
// account that now exceed their creator's, so that undoing the change does not revive them.
func (s *state) recheckLinks(account string) {
	for _, l := range find[OneTimeLink](s, Range{}) {
		if (l.By == account || l.Account == account) && s.exceedsCreator(l) {
			remove(s, l)
		}
	}
}

// recheckAllLinks does what recheckLinks would have done for the changes made at earlier feature levels.
func (s *state) recheckAllLinks() {
	for _, l := range find[OneTimeLink](s, Range{}) {
		if s.exceedsCreator(l) {
			remove(s, l)
		}
	}
}

// dropLinksCreatedBy removes the unused links that an account created.
func (s *state) dropLinksCreatedBy(account string) {
	for _, l := range find[OneTimeLink](s, Range{}) {
		if l.Used == 0 && l.By == account {
			remove(s, l)
		}
	}
}
