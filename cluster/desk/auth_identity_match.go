// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// providerConflictTTL is how long an undecided conflict outlasts its user's last attempt to sign in.
const providerConflictTTL = 30 * 24 * time.Hour

// match chooses the account for an identity that has none, and reports whether the identity may
// create it or be linked to it. A user who may own an existing account gets no second one until an
// admin has decided.
func (x *AdmitIdentity) match(src ReadTx) (account string, allowed bool) {
	if p := x.accountByEmail(src); p != nil {
		return p.Account, true
	}
	if p := load[Staff](src, staffKey(x.Account)); p != nil {
		return x.Account, x.mayLink(src, p)
	}
	return x.Account, len(x.possibleAccounts(src)) == 0
}

// accountByEmail returns the only account with the user's verified email address, provided that it
// is enabled, has never been used and is not an admin's. Otherwise it returns nil.
func (x *AdmitIdentity) accountByEmail(src ReadTx) *Staff {
	if !x.EmailVerified || x.Join {
		return nil
	}

	found := slices.DeleteFunc(scan[Staff](src, Range{}), func(p *Staff) bool { return !p.hasEmail(x.Email) })
	if len(found) != 1 {
		return nil
	}

	p := found[0]
	if p.Disabled || p.Role >= RoleAdmin || hasUsedAccount(src, p.Account) || x.unlinkedFrom(src, p.Account) {
		return nil
	}
	return p
}

// hasEmail reports whether address is p's, ignoring case. Comparing the lengths keeps Unicode case
// folding from equating a look-alike, such as the Kelvin sign, with an ASCII letter.
func (p *Staff) hasEmail(address string) bool {
	return address != "" && len(address) == len(p.Email) && strings.EqualFold(address, p.Email)
}

// unlinkedFrom reports whether an admin has decided that the account is not this user's.
func (x *AdmitIdentity) unlinkedFrom(src ReadTx, account string) bool {
	n := load[UsernameConflict](src, usernameConflictKey(account, x.Subject))
	return n != nil && n.Separated
}

// possibleAccounts lists the accounts with another username that may be the user's: those with their
// email address, and those that were linked to the same subject under another issuer URL.
func (x *AdmitIdentity) possibleAccounts(src ReadTx) (accounts []string) {
	if x.Join || x.outsideGroups() {
		return nil
	}

	for p := range each[Staff](src, Range{}) {
		// Entra ID often sends an email address only as the username.
		if !p.hasEmail(x.Email) && !p.hasEmail(x.UnverifiedEmail) && !p.hasEmail(x.Login) {
			continue
		}

		// A directory's subjects are stable, so two entries with one address are two users.
		if !IsDirectory(x.Issuer) || len(identitiesAt(src, p.Account, x.Issuer)) == 0 {
			accounts = append(accounts, p.Account)
		}
	}

	for id := range each[Identity](src, Range{}) {
		if id.Subject == x.Subject && !slices.Contains(accounts, id.Account) {
			accounts = append(accounts, id.Account)
		}
	}

	return slices.DeleteFunc(accounts, func(a string) bool { return a == x.Account || x.unlinkedFrom(src, a) })
}

// ConflictsToRecord returns the conflicts to record for a user who could not be given an account. Nodes only.
func (r Reader) ConflictsToRecord(x *AdmitIdentity) (conflicts []UsernameConflict) {
	if !r.require(NodeOperations) {
		return nil
	}

	provider := !IsDirectory(x.Issuer)
	accounts := x.possibleAccounts(r.src)
	if load[Staff](r.src, staffKey(x.Account)) != nil {
		accounts = append(accounts, x.Account)
	}

	for _, account := range accounts {
		conflicts = append(conflicts, UsernameConflict{
			Account:    account,
			Subject:    x.Subject,
			Issuer:     x.Issuer,
			Login:      cmp.Or(x.Login, x.Account),
			Name:       x.Name,
			Email:      cmp.Or(x.Email, x.UnverifiedEmail),
			Unverified: provider && !x.EmailVerified,
		})
	}
	return conflicts
}

// dropSettledConflicts removes the conflicts that linking an identity settles.
func (s *state) dropSettledConflicts(id *Identity) {
	for _, n := range find[UsernameConflict](s, Range{}) {
		settled := n.AwaitsLink() || (n.Separated && n.Account == id.Account)
		if settled && n.Issuer == id.Issuer && n.Subject == id.Subject {
			remove(s, n)
		}
	}
}

func expireConflicts(s *state) int {
	return removeExpired(s, Range{}, func(n *UsernameConflict) bool { return n.AwaitsLink() && n.Expires != 0 && n.Expires <= s.now })
}

// acceptInvitation redeems an invitation, links the identity to its account and signs the user in.
// If it fails, the invitation stays valid.
func (x *AdmitIdentity) acceptInvitation(s *state) (Result, error) {
	if x.outsideGroups() {
		return Result{}, refuseField(NotAllowed, FieldRole)
	}
	if l := get[OneTimeLink](s, linkKey(x.Invitation)); l == nil || !l.linksIdentity(s.tx) {
		return Result{}, refuseField(NotFound, "link")
	}

	used, err := (&RedeemOneTimeLink{Hash: x.Invitation, Kind: LinkInvite}).apply(s)
	if err != nil {
		return Result{}, err
	}

	invited := *x
	invited.Account = used.Staff
	invited.Join = true
	return invited.signIn(s)
}

// linksIdentity reports whether the link's holder may link an identity to its account. That must not
// be a way around the account's second factor.
func (l *OneTimeLink) linksIdentity(src ReadTx) bool {
	return l.Kind == LinkInvite && load[SecondFactor](src, staffKey(l.Account)) == nil
}

// LinksIdentity reports whether l is valid as AdmitIdentity.Invitation. Nodes only.
func (r Reader) LinksIdentity(l *OneTimeLink) bool {
	return r.require(NodeOperations) && l.linksIdentity(r.src)
}
