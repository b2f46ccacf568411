// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// mayLink reports whether the identity may be linked to the existing account p. Linking requires
// the owner's password (AdmitIdentity.Join), an admin's decision (ResolveUsernameConflict), or a directory
// entry with the username of an unused, non-admin account.
//
// A matching username is not enough if the email addresses differ and the account has an invitation,
// would become an admin or was claimed by the wrong user before, or if an admin has unlinked this
// entry. Existing links survive a change of the directory's URL.
func (x *AdmitIdentity) mayLink(src ReadTx, p *Staff) bool {
	if x.Join || !IsDirectory(x.Issuer) {
		return x.Join
	}

	joined := directoryIdentities(src, p.Account, x.Subject)
	usernameConflict := load[UsernameConflict](src, usernameConflictKey(p.Account, x.Subject))
	used := hasUsedAccount(src, p.Account)
	links := scan[OneTimeLink](src, Range{Index: byAccount, Prefix: string(staffKey(p.Account)), Limit: 1})

	sameAddress := p.Email != "" && strings.EqualFold(p.Email, x.Email)
	disputed := hasBarredUser(src, p.Account)
	forAnother := !sameAddress && (disputed || len(links) > 0 || (p.Email != "" && x.Role >= RoleAdmin))
	byName := !used && !forAnother && p.Role < RoleAdmin && (usernameConflict == nil || !usernameConflict.Separated)
	return len(joined) > 0 || byName
}

// MayLinkIdentity reports whether x's identity already has an account, or may create or link to one. Nodes
// only.
func (r Reader) MayLinkIdentity(x *AdmitIdentity) bool {
	if !r.require(NodeOperations) {
		return false
	}
	if x.Invitation != "" || load[Identity](r.src, identityKey(x.Issuer, x.Subject)) != nil {
		return true
	}

	_, allowed := x.match(r.src)
	return allowed
}

// IsDirectory reports whether an issuer is an LDAP directory. Directory usernames are assigned
// centrally, whereas many providers let users choose theirs.
func IsDirectory(issuer string) bool { return strings.HasPrefix(strings.ToLower(issuer), "ldap") }

// directoryIdentities returns the identities that link an account to a directory entry: one for
// each URL that the directory has had.
func directoryIdentities(src ReadTx, account, subject string) []*Identity {
	return slices.DeleteFunc(identitiesOf(src, account), func(i *Identity) bool {
		return i.Subject != subject || !IsDirectory(i.Issuer)
	})
}

// UsernameConflict records a user of a directory or provider who resembles an account, usually by
// username or email address, and may or may not be its owner.
type UsernameConflict struct {
	Account   string `departure:"own"`
	Subject   string
	Issuer    string
	Login     string `departure:"own"` // from the issuer
	Name      string // from the issuer
	Email     string // from the issuer
	Joined    Time   // when it was linked without confirmation; 0 = not linked
	Separated bool   // an admin decided that it is a different person

	Unverified bool `since:"8"` // the provider has not verified Email
	Expires    Time `since:"8"` // when an undecided conflict is dropped; 0 for a directory, whose sync does that
}

func usernameConflictKey(account, subject string) key { return staffKey(account).word(subject) }

func (n *UsernameConflict) table() Table { return "namesake" }
func (n *UsernameConflict) key() key     { return usernameConflictKey(n.Account, n.Subject) }

// AwaitsLink reports whether the entry cannot sign in until the account's owner or an admin links it.
func (n *UsernameConflict) AwaitsLink() bool { return n.Joined == 0 && !n.Separated }

// AppliesTo reports whether the conflict concerns one of the configured issuers. A directory's
// conflicts outlast a change of its URL.
func (n *UsernameConflict) AppliesTo(issuers []string) bool {
	return slices.Contains(issuers, n.Issuer) || (IsDirectory(n.Issuer) && slices.ContainsFunc(issuers, IsDirectory))
}

// RecordUsernameConflict records a username conflict, or removes it if Gone is set. It does not change
// entries that are Joined or Separated.
type RecordUsernameConflict struct {
	UsernameConflict UsernameConflict
	Gone             bool
}

func (x *RecordUsernameConflict) apply(s *state) (Result, error) {
	n := x.UsernameConflict
	admit := AdmitIdentity{
		Issuer:  n.Issuer,
		Subject: n.Subject,
		Account: n.Account,
		Name:    n.Name,
		Email:   n.Email,
		Login:   n.Login,
	}

	if err := admit.check(); err != nil {
		return Result{}, err
	}

	switch old := get[UsernameConflict](s, n.key()); {
	case !n.AwaitsLink():
		return Result{}, refuseField(Invalid, "namesake")
	case old != nil && old.Separated && !IsDirectory(old.Issuer) && !IsDirectory(n.Issuer):
		old.Issuer = n.Issuer // if the admin reconsiders, the link must be to the current issuer
		put(s, old)
	case old != nil && !old.AwaitsLink():
	case x.Gone:
		remove(s, &n)
	case get[Identity](s, identityKey(n.Issuer, n.Subject)) == nil:
		if !IsDirectory(n.Issuer) {
			n.Expires = s.now.Add(providerConflictTTL)
		}
		put(s, &n)
	}

	return Result{}, nil
}

// ResolveUsernameConflict is an admin's resolution of a username conflict: it links the entry to the account
// if Same is set, and otherwise unlinks it. It fails with Exists if the entry now has another
// account (Field "identity") or the account has another entry (Field "account").
type ResolveUsernameConflict struct {
	Account, Subject string
	Same             bool
}

func (x *ResolveUsernameConflict) apply(s *state) (Result, error) {
	n := get[UsernameConflict](s, usernameConflictKey(x.Account, x.Subject))
	p := get[Staff](s, staffKey(x.Account))
	if n == nil || p == nil {
		return Result{}, refuseField(NotFound, "namesake")
	}

	id := &Identity{Issuer: n.Issuer, Subject: n.Subject, Account: n.Account, CreatedByAdmin: true, Login: n.Login}
	s.auditIdentity(id, false)
	switch {
	case !x.Same:
		return s.unlinkUsernameConflict(n, p), nil
	case n.Joined != 0:
	case get[Identity](s, id.key()) != nil:
		return Result{}, refuseField(Exists, FieldIdentity)
	case len(identitiesAt(s.tx, n.Account, n.Issuer)) > 0:
		return Result{}, refuseField(Exists, FieldAccount)
	default:
		if !s.hasUsedAccount(n.Account) {
			s.dropLinks(n.Account) // the invitation may have gone to another person
		}
		s.accountChanged(n.Account, IdentityLinked, n.Issuer, "")
		id.Linked = s.now
		s.dropSettledConflicts(id)
		put(s, id)
	}

	remove(s, n)
	return Result{}, nil
}

// unlinkUsernameConflict bars a directory entry from an account. If the two were linked, it also revokes
// sessions, links and device passwords, and clears the email address, which came from the
// directory. A password or second factor set since an unconfirmed link is removed too, except for
// admins who unlink their own account: there may be no one left to send them a reset link.
func (s *state) unlinkUsernameConflict(n *UsernameConflict, p *Staff) Result {
	joined := directoryIdentities(s.tx, n.Account, n.Subject)
	since := n.Joined
	accountKey := staffKey(n.Account)
	n.Joined = 0
	n.Separated = true
	put(s, n)
	if len(joined) == 0 || !IsDirectory(n.Issuer) {
		return Result{}
	}

	for _, id := range joined {
		remove(s, id)
	}

	if since != 0 && s.staffActor() != n.Account {
		if w := get[WebPassword](s, accountKey); w != nil && w.Changed > since {
			remove(s, w)
		}
		if f := get[SecondFactor](s, accountKey); f != nil && f.Since > since {
			remove(s, f)
		}
	}

	s.dropLinks(n.Account)
	removeAll[AccountChangeNotice](s, Range{Prefix: string(accountKey.word(p.Email))})
	p.Email = "" // before anything can be mailed there
	return s.saveStaff(*p, p).and(s.accountChanged(n.Account, AccountDisowned, "", ""))
}

// usernameConflictOf returns the stored UsernameConflict for an identity, or a new one.
func (s *state) usernameConflictOf(id *Identity, p *Staff) *UsernameConflict {
	return cmp.Or(get[UsernameConflict](s, usernameConflictKey(id.Account, id.Subject)),
		&UsernameConflict{
			Account: id.Account,
			Subject: id.Subject,
			Issuer:  id.Issuer,
			Login:   cmp.Or(id.Login, id.Account),
			Name:    p.Name,
			Email:   p.Email,
		})
}

// UsernameConflicts lists an account's username conflicts, or all of them if account is empty. It requires
// ManageStaff.
func (r Reader) UsernameConflicts(account string) []*UsernameConflict {
	if !r.require(ManageStaff) {
		return nil
	}
	if account == "" {
		return scan[UsernameConflict](r.src, Range{})
	}
	return scan[UsernameConflict](r.src, Range{Prefix: string(staffKey(account))})
}

// HasVerifiedDirectoryLink reports whether an account is linked to a directory entry that is known to be
// its owner's. Nodes only.
func (r Reader) HasVerifiedDirectoryLink(directory, account string) bool {
	if !r.require(NodeOperations) {
		return false
	}

	joined := identitiesAt(r.src, account, directory)
	return len(joined) > 0 && load[UsernameConflict](r.src, usernameConflictKey(account, joined[0].Subject)) == nil
}
