// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// Identity links an account to its owner's identity at an issuer: an OpenID Connect provider or a
// directory.
type Identity struct {
	Issuer  string // URL of the provider or directory
	Subject string // the issuer's id for the person, which never changes and is never reused
	Account string `departure:"own"`
	Missing bool   // the account was disabled because the issuer no longer lists or admits its owner

	CreatedByAdmin bool         `since:"4"`                 // an admin created the account, and no group has given it a role
	LastSignIn     Time         `since:"4"`                 // time of the last sign-in at the issuer, admitted or not; 0 = unknown
	Ended          SignInResult `since:"4"`                 // result of that sign-in
	Login          string       `since:"4" departure:"own"` // username at the issuer

	Refused  bool `since:"8"` // the last sign-in was refused because of its groups
	IdleFrom Time `since:"8"` // start of the idle period; 0 = DisableIdleAccounts has yet to start it

	// ReplacedFrom is the start of the idle period if Issuer is no longer configured.
	ReplacedFrom Time `since:"8"`

	// Linked is when it was linked to an existing account; 0 = unknown, or it created the account.
	Linked Time `since:"9"`
}

func identityKey(issuer, subject string) key { return key("").word(issuer).word(subject) }

func (i *Identity) table() Table { return "identity" }
func (i *Identity) key() key     { return identityKey(i.Issuer, i.Subject) }

func (i *Identity) entries() []IndexEntry {
	return []IndexEntry{{byAccount, string(key("").word(i.Account).word(i.Issuer))}}
}

func identitiesOf(src ReadTx, account string) []*Identity {
	return scan[Identity](src, Range{Index: byAccount, Prefix: string(staffKey(account))})
}

// identitiesAt lists an account's identities at one issuer.
func identitiesAt(src ReadTx, account, issuer string) []*Identity {
	return scan[Identity](src, Range{Index: byAccount, Prefix: string(staffKey(account).word(issuer))})
}

// maxIdentityLen is the maximum length of an issuer or subject, in bytes.
const maxIdentityLen = 500

// AdmitIdentity creates or updates an account from an issuer's claims about its owner. An existing
// account is linked to the identity only if match allows it and it has no other identity at that
// issuer. Once linked, the subject alone identifies the account. The result's Staff is the account.
type AdmitIdentity struct {
	Issuer, Subject string
	Account         string // the preferred name for a new account
	Name, Email     string // "" = don't change
	Role            Role   // 0 = don't change; a new account then fails with NotAllowed
	Departments     []string
	Owner           bool // ignored, see mayLink; old logs contain it
	Managed         bool // the issuer determines role and departments; no role means no access

	SignIn bool        `since:"4"` // they are signing in now; see signIn
	Groups GroupsClaim `since:"4"` // status of the groups claim in that sign-in
	// OwnDepartments means that the issuer doesn't assign departments: an account keeps its own,
	// and a new one gets the default department.
	OwnDepartments bool `since:"4"`

	Login string `since:"4"` // username at the issuer
	// Join links the identity to Account at its owner's request. It fails with Exists (Field
	// "identity") if the identity belongs to another account.
	Join bool `since:"4"`

	// EmailVerified allows linking to the unused account that has Email; see accountByEmail.
	EmailVerified bool `since:"8"`
	// UnverifiedEmail is an address that the provider marks as unverified. It only reveals conflicts.
	UnverifiedEmail string `since:"8"`
	// Invitation is the hash of an invitation link to redeem. The identity is linked to its account.
	Invitation string `since:"8"`
}

func (x *AdmitIdentity) apply(s *state) (Result, error) {
	if err := x.check(); err != nil {
		return Result{}, err
	}
	if x.Invitation != "" {
		return x.acceptInvitation(s)
	}
	if x.SignIn {
		return x.signIn(s)
	}
	return x.admit(s)
}

// admit stores the issuer's claims. It writes nothing if it returns an error.
func (x *AdmitIdentity) admit(s *state) (Result, error) {
	id, old, err := x.find(s)
	if err != nil {
		return Result{}, err
	}

	p := Staff{Account: id.Account}
	if old != nil {
		p = *old
	}

	x.updateStaff(s, &p, old == nil)
	switch {
	case p.Role == 0 || (x.outsideGroups() && !s.isProtectedAdmin(old)):
		return Result{}, refuseField(NotAllowed, FieldRole)
	case p.Disabled && !id.Missing: // disabled by an admin
		return Result{}, refuse(NotAllowed)
	}

	p.Disabled = false
	id.Missing = false
	if old != nil && !s.hasUsedAccount(id.Account) {
		// The account's previous email address may have been another person's.
		s.dropLinks(id.Account)
		defer removeAll[AccountChangeNotice](s, Range{Prefix: string(staffKey(id.Account))})
	}

	id.CreatedByAdmin = id.CreatedByAdmin && (!x.Managed || x.Role == 0)
	id.Login = cmp.Or(x.Login, id.Login)
	if old != nil && get[Identity](s, id.key()) == nil {
		s.auditIdentity(id, x.Join)
		moved := directoryIdentities(s.tx, id.Account, id.Subject)
		if len(moved) == 0 || !IsDirectory(id.Issuer) { // don't notify if only the directory's URL changed
			s.accountChanged(id.Account, IdentityLinked, id.Issuer, "")
			id.Linked = s.now
		} else {
			id.Linked = moved[0].Linked
		}
	}

	if get[Identity](s, id.key()) == nil {
		s.dropSettledConflicts(id)
	}

	put(s, id)
	if n := get[UsernameConflict](s, usernameConflictKey(id.Account, id.Subject)); n != nil && IsDirectory(id.Issuer) &&
		(n.Joined == 0 || (x.Join && old.Role >= RoleAdmin)) { // an admin has confirmed their own account
		remove(s, n)
	}

	result := Result{Seq: s.meta.Seq}
	if old == nil || !sameStaff(&p, old) {
		result = s.saveStaff(p, old)
	}

	result.Staff = p.Account
	return result, nil
}

// outsideGroups reports whether the issuer controls access and grants this person no role.
func (x *AdmitIdentity) outsideGroups() bool { return x.Managed && x.Role == 0 }

func (x *AdmitIdentity) check() error {
	switch {
	case !isPlainText(x.Issuer, maxIdentityLen):
		return refuseField(Invalid, "issuer")
	case !isPlainText(x.Subject, maxIdentityLen):
		return refuseField(Invalid, FieldSubject)
	case !validName(x.Account):
		return refuseField(Invalid, FieldAccount)
	case x.Name != "" && !isPlainText(x.Name, 100):
		return refuseField(Invalid, FieldName)
	case x.Invitation != "" && !isHexHash(x.Invitation):
		return refuseField(Invalid, FieldHash)
	case x.Role > RoleAdmin:
		return refuseField(Invalid, FieldRole)
	}
	return cmp.Or(checkShort(x.Email, FieldEmail, 254), checkShort(x.Login, "login", MaxReportedText))
}

// find returns the existing or a new identity, and its account, which is nil if it has yet to be
// created.
func (x *AdmitIdentity) find(s *state) (*Identity, *Staff, error) {
	if id := get[Identity](s, identityKey(x.Issuer, x.Subject)); id != nil {
		if x.Join && id.Account != x.Account {
			return nil, nil, refuseField(Exists, FieldIdentity)
		}
		return id, get[Staff](s, staffKey(id.Account)), nil
	}

	account, allowed := x.match(s.tx)
	p := get[Staff](s, staffKey(account))
	id := &Identity{Issuer: x.Issuer, Subject: x.Subject, Account: account, CreatedByAdmin: p != nil}
	if p != nil {
		before := directoryIdentities(s.tx, p.Account, x.Subject)
		if len(before) > 0 && IsDirectory(x.Issuer) { // the directory's URL has changed
			id.CreatedByAdmin = before[0].CreatedByAdmin
			id.Missing = slices.ContainsFunc(before, func(i *Identity) bool { return i.Missing })
		}
	}

	if !allowed || len(identitiesAt(s.tx, account, x.Issuer)) > 0 {
		return nil, nil, refuseField(Exists, FieldAccount)
	}
	return id, p, nil
}

// updateStaff copies the issuer's claims to an account.
func (x *AdmitIdentity) updateStaff(s *state, p *Staff, isNew bool) {
	p.Name = cmp.Or(x.Name, p.Name, p.Account)
	p.Email = cmp.Or(x.Email, p.Email)
	if p.PublicName == "" {
		p.PublicName, _, _ = strings.Cut(p.Name, " ")
	}

	if (!x.Managed && !isNew) || x.outsideGroups() {
		return
	}
	if x.Role != 0 && (x.Role >= RoleAdmin || !isLastAdmin(s.tx, p)) {
		p.Role = x.Role
	}

	if x.OwnDepartments {
		if isNew {
			p.Departments = s.defaultDepartment()
		}
		return
	}

	p.Departments = nil
	for _, d := range x.Departments {
		if get[Department](s, departmentKey(d)) != nil && !slices.Contains(p.Departments, d) {
			p.Departments = append(p.Departments, d)
		}
	}
}

// isProtectedAdmin reports whether p is the last admin, who can sign in regardless of groups so that a
// misconfiguration can be fixed.
func (s *state) isProtectedAdmin(p *Staff) bool {
	return p.enabled() && isLastAdmin(s.tx, p)
}

// isLastAdmin reports whether p is the only admin who can sign in to the staff pages. Admins who were
// only invited, or have only a device password, don't count. Nor do local passwords while
// CampusOnlySetting is on.
func isLastAdmin(src ReadTx, p *Staff) bool {
	if p.Role < RoleAdmin {
		return false
	}
	return !slices.ContainsFunc(administrators(src), func(account string) bool {
		signsIn := load[WebPassword](src, staffKey(account)) != nil || len(identitiesOf(src, account)) > 0
		if campusOnly(src) {
			signsIn = slices.ContainsFunc(identitiesOf(src, account), (*Identity).admits)
		}
		return account != p.Account && signsIn
	})
}

func sameStaff(a, b *Staff) bool {
	return a.Name == b.Name && a.PublicName == b.PublicName && a.Role == b.Role &&
		slices.Equal(a.Departments, b.Departments) &&
		a.Disabled == b.Disabled && a.Email == b.Email && a.Limit == b.Limit
}

// DisableIdentity disables the account of a user who is missing from a directory, or in none of the
// allowed groups. It fails with Conflict for the last admin.
type DisableIdentity struct{ Issuer, Subject string }

func (x *DisableIdentity) apply(s *state) (Result, error) {
	id := get[Identity](s, identityKey(x.Issuer, x.Subject))
	if id == nil {
		return Result{}, refuseField(NotFound, FieldSubject)
	}

	p := get[Staff](s, staffKey(id.Account))
	if !p.enabled() {
		return Result{}, nil
	}
	if isLastAdmin(s.tx, p) {
		return Result{}, refuseField(Conflict, FieldRole)
	}
	return s.disableMissingIdentity(id, p), nil
}

// disableMissingIdentity disables an account whose issuer no longer lists or admits its owner.
func (s *state) disableMissingIdentity(id *Identity, p *Staff) Result {
	id.Missing = true
	id.IdleFrom = 0 // if an admin enables the account, a new idle period starts
	id.ReplacedFrom = 0
	put(s, id)
	return s.disableStaff(p)
}

// auditIdentity logs that an identity was linked or unlinked. own attributes the change to the
// account's owner.
func (s *state) auditIdentity(id *Identity, own bool) {
	by := s.staffActor()
	if own {
		by = id.Account
	}
	s.audit(AuditEntry{By: by, What: AuditChanged, Of: "sign-in of " + id.Account})
}

// Identities lists the identities of an issuer. It requires ManageStaff.
func (r Reader) Identities(issuer string) []*Identity {
	if !r.require(ManageStaff) {
		return nil
	}
	return scan[Identity](r.src, Range{Prefix: string(key("").word(issuer))})
}

// IdentitiesOf lists the identities of an account. Only for nodes, admins and the account itself.
func (r Reader) IdentitiesOf(account string) []*Identity {
	if !r.requireAccount(account) {
		return nil
	}
	return identitiesOf(r.src, account)
}

// IsIdentityUpToDate reports whether an AdmitIdentity would change nothing. Nodes only.
func (r Reader) IsIdentityUpToDate(x *AdmitIdentity) bool {
	if !r.require(NodeOperations) {
		return false
	}

	id := load[Identity](r.src, identityKey(x.Issuer, x.Subject))
	if id == nil || id.Missing {
		return false
	}

	p := load[Staff](r.src, staffKey(id.Account))
	if !p.enabled() {
		return p != nil // disabled by an admin, which an issuer cannot undo
	}
	if (x.Name != "" && x.Name != p.Name) || (x.Email != "" && x.Email != p.Email) {
		return false
	}

	departments := slices.DeleteFunc(slices.Clone(x.Departments), func(d string) bool {
		return load[Department](r.src, departmentKey(d)) == nil
	})
	return !x.Managed || (x.Role == p.Role && (x.OwnDepartments || slices.Equal(departments, p.Departments)))
}
