// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// Role determines a staff member's permissions. Each role includes those of the roles below it.
type Role uint8

// The roles, from least to most privileged.
const (
	RoleViewer Role = iota + 1
	RoleTrainee
	RoleOperator
	RoleLead
	RoleAdmin
)

var roleNames = [...]string{"", "viewer", "trainee", "operator", "lead", "admin"}

// String returns the name of the role.
func (r Role) String() string {
	if int(r) < len(roleNames) {
		return roleNames[r]
	}
	return ""
}

// ParseRole returns the role with a name; 0 if there is none.
func ParseRole(word string) Role {
	return Role(max(0, slices.Index(roleNames[:], word)))
}

// Staff is a member of staff.
type Staff struct {
	Account     string `departure:"own"` // username; the localpart of their JID
	Name        string // shown to colleagues
	PublicName  string // shown to patrons
	Role        Role
	Departments []string `departure:"skip"`
	Disabled    bool
	Email       string
	Limit       uint64 // maximum concurrent chats, excluding those of silent patrons; 0 = no limit
}

func (p *Staff) table() Table { return "staff" }
func (p *Staff) key() key     { return staffKey(p.Account) }
func staffKey(a string) key   { return key("").word(a) }

func (p *Staff) entries() []IndexEntry {
	var out []IndexEntry
	for _, d := range p.Departments {
		out = append(out, IndexEntry{byDepartment, string(key("").word(d))})
	}
	return out
}

// enabled reports whether p is non-nil and not disabled.
func (p *Staff) enabled() bool { return p != nil && !p.Disabled }

// worksAs reports whether p is enabled and has at least minRole.
func (p *Staff) worksAs(minRole Role) bool { return p.enabled() && p.Role >= minRole }

// subject returns p as an AccessSubject for Can.
func (p *Staff) subject() AccessSubject {
	return AccessSubject{Actor: StaffActor(p.Account, ""), Role: p.Role, Departments: p.Departments, Disabled: p.Disabled}
}

// membersOf lists the staff of a department, sorted by account.
func membersOf(src ReadTx, department string) []*Staff {
	return scan[Staff](src, Range{Index: byDepartment, Prefix: string(departmentKey(department))})
}

// emitStaff emits an event about a member of staff to them and their departments.
func (s *state) emitStaff(kind EventKind, p *Staff) Result {
	return s.emit(Event{
		Kind:     kind,
		Staff:    p.Account,
		Audience: Audience{Staff: []string{p.Account}, Departments: p.Departments},
	})
}

// SetStaff creates or updates a staff member. If New is set, it fails for an existing account.
type SetStaff struct {
	Staff Staff
	New   bool
}

func (x *SetStaff) apply(s *state) (Result, error) {
	p := x.Staff
	old := get[Staff](s, staffKey(p.Account))
	if err := s.authorizeStaff(&p, old); err != nil {
		return Result{}, err
	}

	switch {
	case !validName(p.Account):
		return Result{}, refuseField(Invalid, FieldAccount)
	case !isPlainText(p.Name, 100):
		return Result{}, refuseField(Invalid, FieldName)
	case !isPlainText(p.PublicName, 100):
		return Result{}, refuseField(Invalid, FieldPublicName)
	case p.Role < RoleViewer || p.Role > RoleAdmin:
		return Result{}, refuseField(Invalid, FieldRole)
	case x.New && old != nil:
		return Result{}, refuseField(Exists, FieldAccount)
	}

	if err := checkShort(p.Email, FieldEmail, 254); err != nil {
		return Result{}, err
	}

	for _, d := range p.Departments {
		if get[Department](s, departmentKey(d)) == nil {
			return Result{}, refuseField(NotFound, FieldDepartment)
		}
	}
	return s.saveStaff(p, old), nil
}

// saveStaff stores a staff member and applies the side effects of the change. old is the previous
// record, or nil for a new account.
func (s *state) saveStaff(p Staff, old *Staff) Result {
	put(s, &p)
	s.leaveForeignRooms(&p)
	s.auditChange("staff " + p.Account)
	result := s.emitStaff(StaffChanged, &p)

	if old != nil && old.Email != p.Email {
		if !strings.EqualFold(old.Email, p.Email) {
			s.notifyAccountOwner(old, EmailSet, p.Email)
		}
		s.accountChanged(p.Account, EmailSet, p.Email, "")
	}

	newRole := old != nil && old.Role != p.Role
	if newRole {
		result = result.and(s.accountChanged(p.Account, RoleSet, p.Role.String(), ""))
	} else if p.Disabled {
		result = result.and(s.endSessions(p.Account, ValueDisabled))
	}

	// An account that was disabled below level 9 may still have its links.
	if old != nil && (p.Disabled || old.Disabled) {
		s.dropLinks(p.Account)
	}

	if old != nil && (newRole || p.Disabled || !slices.Equal(old.Departments, p.Departments)) {
		s.recheckLinks(p.Account)
	}

	if !p.worksAs(RoleOperator) {
		result = result.and(s.unassign(p.Account))
	}

	s.membershipsChanged(&p, old)

	switch {
	case p.Disabled || (newRole && p.Role < RoleTrainee):
		result = result.and(s.requeueChatsOf(p.Account))
	case newRole: // they have to sign in again
		s.operatorLeaves(p.Account)
	}

	s.updateDuty(p.Account)
	return result
}

// DisableStaff disables an account: it ends the person's sessions and refuses new ones. Their chats
// return to the queue. The account stays disabled whatever a provider or a directory says later.
type DisableStaff struct{ Account string }

func (x *DisableStaff) apply(s *state) (Result, error) {
	p := get[Staff](s, staffKey(x.Account))
	if !mayDisable(s.tx, s.actor(), p) {
		return Result{}, refuse(NotAllowed)
	}
	if p == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}
	s.keepDisabled(p.Account)

	return s.disableStaff(p), nil
}

// keepDisabled prevents an issuer from re-enabling the account when it lists its owner again.
func (s *state) keepDisabled(account string) {
	for _, id := range identitiesOf(s.tx, account) {
		if id.Missing {
			id.Missing = false
			put(s, id)
		}
	}
}

func (s *state) disableStaff(p *Staff) Result {
	p.Disabled = true
	put(s, p)
	s.auditChange("staff " + p.Account)
	s.dropLinks(p.Account)
	s.recheckLinks(p.Account)

	result := s.emitStaff(StaffDisabled, p)
	result = result.and(s.endSessions(p.Account, ValueDisabled))
	result = result.and(s.unassign(p.Account))
	return result.and(s.requeueChatsOf(p.Account))
}

// Device is a device password. It holds the keys that SCRAM needs (RFC 5802), never the password itself.
type Device struct {
	Account    string `departure:"own"`
	Name       string
	Salt       []byte // one salt for all devices of an account, so that SCRAM can try each
	Iterations uint32
	Stored1    []byte // SHA-1 StoredKey
	Server1    []byte // SHA-1 ServerKey
	Stored256  []byte // SHA-256 StoredKey
	Server256  []byte // SHA-256 ServerKey
	Created    Time
}

func (d *Device) table() Table { return "device" }
func (d *Device) key() key     { return staffKey(d.Account).word(d.Name) }

// AddDevice gives an account a device password. The name must be new.
type AddDevice struct{ Device Device }

func (x *AddDevice) apply(s *state) (Result, error) {
	d := x.Device
	if err := s.authorize(OwnAccount, AccessObject{Owner: d.Account}); err != nil {
		return Result{}, err
	}

	switch {
	case get[Staff](s, staffKey(d.Account)) == nil:
		return Result{}, refuseField(NotFound, FieldAccount)
	case !isPlainText(d.Name, 64):
		return Result{}, refuseField(Invalid, FieldName)
	case len(d.Salt) < 8 || len(d.Salt) > 64 || d.Iterations < 4096 || d.Iterations > 1_000_000,
		len(d.Stored1) != 20, len(d.Server1) != 20, len(d.Stored256) != 32, len(d.Server256) != 32:
		return Result{}, refuseField(Invalid, "keys")
	case get[Device](s, d.key()) != nil:
		return Result{}, refuseField(Exists, FieldName)
	case len(find[Device](s, Range{Prefix: string(staffKey(d.Account)), Limit: MaxDevices})) == MaxDevices:
		return Result{}, refuseField(Busy, FieldDevice)
	}

	s.accountChanged(d.Account, DeviceAdded, d.Name, "")
	d.Created = s.now
	put(s, &d)
	return s.deviceChanged(&d), nil
}

// RevokeDevice deletes a device password.
type RevokeDevice struct{ Account, Device string }

func (x *RevokeDevice) apply(s *state) (Result, error) {
	if err := s.authorize(OwnAccount, AccessObject{Owner: x.Account}); err != nil {
		return Result{}, err
	}

	d := get[Device](s, staffKey(x.Account).word(x.Device))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDevice)
	}

	s.accountChanged(d.Account, DeviceRevoked, d.Name, "")
	remove(s, d)
	return s.deviceChanged(d), nil
}

// deviceChanged follows the creation or removal of a device password.
func (s *state) deviceChanged(d *Device) Result {
	remove(s, &PushRefusal{Account: d.Account, Device: d.Name})
	s.removePushDevice(&PushDevice{Account: d.Account, Device: d.Name})
	s.auditChange("device of " + d.Account)
	return s.emitTo(d.Account, Event{Kind: DeviceChanged, Staff: d.Account, Value: d.Name})
}
