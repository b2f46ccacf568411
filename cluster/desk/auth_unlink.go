// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// RemoveIdentity unlinks an identity from its account. For a directory, see unlinkUsernameConflict. While
// CampusOnlySetting is on, it fails with Conflict for the last admin.
type RemoveIdentity struct {
	Issuer, Subject string

	// WrongPerson means that the identity's user is not the account's owner; see evict. It fails with
	// Conflict for the actor's own account and for the last admin.
	WrongPerson bool `since:"9"`
	// Former means that Issuer is no longer configured. A directory's identity is then unlinked like a
	// provider's, so that the account keeps its email address and device passwords.
	Former bool `since:"9"`
	// Account replaces Issuer and Subject if WrongPerson is set. It need not have an identity.
	Account string `since:"9"`
}

func (x *RemoveIdentity) apply(s *state) (Result, error) {
	if x.WrongPerson && x.Account != "" {
		return s.evict(x.Account)
	}

	id := get[Identity](s, identityKey(x.Issuer, x.Subject))
	if id == nil {
		return Result{}, refuseField(NotFound, FieldIdentity)
	}

	p := get[Staff](s, staffKey(id.Account))
	switch {
	case x.WrongPerson:
		return s.evict(id.Account)
	case campusOnly(s.tx) && p.enabled() && isLastAdmin(s.tx, p):
		return Result{}, refuseField(Conflict, FieldCampusAdmin)
	}

	s.auditIdentity(id, false)
	if p != nil && IsDirectory(id.Issuer) && !x.Former {
		return s.unlinkUsernameConflict(s.usernameConflictOf(id, p), p), nil
	}

	if p != nil {
		s.barIdentity(id, p)
	}

	result := s.accountChanged(id.Account, IdentityUnlinked, id.Issuer, "")
	remove(s, id)
	return result, nil
}

// barIdentity keeps a username or email address from linking an identity to p again.
func (s *state) barIdentity(id *Identity, p *Staff) {
	n := s.usernameConflictOf(id, p)
	n.Separated = true
	if IsDirectory(id.Issuer) {
		n.Joined = 0
	}
	put(s, n)
}

// evict removes every credential, address and identity of an account that the wrong person has used,
// because any of them may be theirs. The owner needs a new invitation.
func (s *state) evict(account string) (Result, error) {
	p := get[Staff](s, staffKey(account))
	switch {
	case p == nil:
		return Result{}, refuseField(NotFound, FieldAccount)
	case s.staffActor() == account || (p.enabled() && isLastAdmin(s.tx, p)):
		return Result{}, refuseField(Conflict, FieldAccount)
	}

	for _, id := range identitiesOf(s.tx, p.Account) {
		s.auditIdentity(id, false)
		s.barIdentity(id, p)
		remove(s, id)
	}

	own := Range{Prefix: string(staffKey(p.Account))}
	removeAll[WebPassword](s, own)
	removeAll[SecondFactor](s, own)
	removeAll[StaffMail](s, own)
	removeAll[staffSignature](s, own)
	removeAll[askableStaff](s, own)
	removeAll[AccountChangeNotice](s, own) // their links could lock the owner out

	if get[StaffAddress](s, p.key()) != nil || settingOf(s.tx, StaffDomainSetting) != "" {
		put(s, &StaffAddress{Account: p.Account, State: AddressRefused})
	}

	s.dropQueuedNotifications(p.Email)
	p.Email = ""
	result := s.saveStaff(*p, p)
	s.audit(AuditEntry{
		By:   s.staffActor(),
		What: AuditChanged,
		Of:   "sign-ins of " + p.Account + ": all removed, because the wrong person had access",
	})
	return result.and(s.accountChanged(p.Account, AccountDisowned, "", "")), nil
}

// dropQueuedNotifications removes the staff notifications about tickets that wait to be sent to an
// email address.
func (s *state) dropQueuedNotifications(address string) {
	for _, m := range find[MailOut](s, Range{Index: byTime}) {
		aboutTickets := m.Purpose == MailStaff || m.isDigest()
		if aboutTickets && slices.Equal(m.To, []string{address}) {
			remove(s, m)
		}
	}
}

// hasBarredUser reports whether an admin has marked any campus user as not being the account's owner.
func hasBarredUser(src ReadTx, account string) bool {
	conflicts := scan[UsernameConflict](src, Range{Prefix: string(staffKey(account))})
	return slices.ContainsFunc(conflicts, func(n *UsernameConflict) bool { return n.Separated })
}

// CanSignIn reports whether an account can sign in to the staff pages with a local password, or at one
// of the issuers. It requires ManageStaff.
func (r Reader) CanSignIn(account string, issuers []string) bool {
	if !r.require(ManageStaff) || !load[Staff](r.src, staffKey(account)).enabled() {
		return false
	}
	if w := load[WebPassword](r.src, staffKey(account)); w != nil && w.PHC != lockedPassword && !campusOnly(r.src) {
		return true
	}

	return slices.ContainsFunc(identitiesOf(r.src, account), func(i *Identity) bool {
		return i.admits() && slices.Contains(issuers, i.Issuer)
	})
}
