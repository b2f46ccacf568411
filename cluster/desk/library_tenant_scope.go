// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// Tenant scope. A chat or ticket belongs to the library of the department that its patron
// contacted, and stays in that library's departments: a transfer to a partner only sets its With
// field. So libraryOf(Department) determines the profile, FAQs, saved replies, mailbox, contacts
// and retention period that apply. FAQs, saved replies and patron directories store their library
// themselves. Only three commands change a record's library: AssignTicket with Move, SetLibrary and
// RemoveLibrary.

// libraryOf returns the library of a department and of its chats and tickets, or nil if it has
// none.
func libraryOf(src ReadTx, department string) *Library {
	return scanFirst[Library](src, Range{Index: byDepartment, Prefix: string(departmentKey(department))})
}

// Affiliation is the relationship of a staff member or department to a patron's library.
type Affiliation uint8

// The values of Affiliation.
const (
	OwnLibrary     Affiliation = iota // works for the library, or the patron has no library
	PartnerLibrary                    // works for a partner library, or for no library
	OtherLibrary                      // may not be given the library's chats or tickets
)

// TenantScope classifies staff and departments by their Affiliation to one department's patrons.
type TenantScope struct {
	Partners []*Library // sorted by ID, with Profile cleared

	library   *Library // nil = unrestricted
	home      []string // departments
	strangers []string // departments
}

// tenantScopeOf returns the tenant scope of a department's patrons.
func tenantScopeOf(src ReadTx, department string) (b TenantScope) {
	b.library, b.home = homeOfDepartment(src, department)
	if b.library == nil {
		return b
	}

	o := b.library.answeringObject(src)
	for _, account := range o.Rung {
		if p := load[Staff](src, staffKey(account)); p != nil && !b.library.Employs(p) {
			o.Departments = slices.Concat(o.Departments, p.Departments)
		}
	}

	for _, l := range scan[Library](src, Range{}) {
		l.Profile = ""
		switch {
		case l.ID == b.library.ID:
		case overlap(l.Departments, o.Departments):
			b.Partners = append(b.Partners, l)
		default:
			b.strangers = append(b.strangers, l.Departments...)
		}
	}

	return b
}

// TenantScope returns the tenant scope of a department's patrons.
func (r Reader) TenantScope(department string) TenantScope { return tenantScopeOf(r.src, department) }

// Of returns the Affiliation of a person who works in the given departments.
func (b TenantScope) Of(departments ...string) Affiliation {
	employs := func(l *Library) bool { return overlap(l.Departments, departments) }
	switch {
	case b.library == nil || overlap(b.home, departments):
		return OwnLibrary
	case overlap(b.strangers, departments) && !slices.ContainsFunc(b.Partners, employs):
		return OtherLibrary
	}
	return PartnerLibrary
}

// OfStaff returns the Affiliation of a staff member. Admins are always OwnLibrary.
func (b TenantScope) OfStaff(p *Staff) Affiliation {
	if p.Role >= RoleAdmin {
		return OwnLibrary
	}
	return b.Of(p.Departments...)
}

// Within filters departments to those that the patrons may be transferred to.
func (b TenantScope) Within(all []DepartmentView) []DepartmentView {
	return slices.DeleteFunc(slices.Clone(all), func(v DepartmentView) bool {
		return v.Archived || b.Of(v.ID) == OtherLibrary
	})
}

func overlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(x string) bool { return slices.Contains(b, x) })
}

// homeOfDepartment returns a department's library and the departments that are OwnLibrary in it: its
// own, and those in their AnsweredBy.
func homeOfDepartment(src ReadTx, department string) (l *Library, home []string) {
	l = libraryOf(src, department)
	if l == nil {
		return nil, nil
	}

	for _, id := range l.Departments {
		if d := load[Department](src, departmentKey(id)); d != nil {
			home = append(home, d.AnsweringDepartments()...)
		}
	}
	return l, home
}

// isPartner reports whether p is not OwnLibrary in a department's library. Follow-up of such a person's
// chats goes to the patron's library.
func isPartner(src ReadTx, p *Staff, department string) bool {
	l, home := homeOfDepartment(src, department)
	return p != nil && TenantScope{library: l, home: home}.OfStaff(p) != OwnLibrary
}

// IsPartner reports whether the actor is a staff member from outside a department's library.
func (r Reader) IsPartner(department string) bool {
	if r.who.Kind != StaffKind {
		return false
	}
	return isPartner(r.src, &Staff{Role: r.who.Role, Departments: r.who.Departments}, department)
}

// leavesLibrary reports whether department from is in a library that does not include department to.
func (s *state) leavesLibrary(from, to string) bool {
	l := libraryOf(s.tx, from)
	return l != nil && !slices.Contains(l.Departments, to)
}

// inDifferentLibraries reports whether two departments are in different tenant scopes.
func (s *state) inDifferentLibraries(a, b string) bool {
	return s.leavesLibrary(a, b) || s.leavesLibrary(b, a)
}

// checkTransferTarget refuses a transfer out of department from if the target account or department is
// OtherLibrary. Either target may be empty.
func (s *state) checkTransferTarget(from, account, department string) error {
	if department != from && isArchived(s.tx, department) {
		return refuseField(Invalid, FieldArchived)
	}
	if account == "" && department == "" {
		return nil
	}

	b := tenantScopeOf(s.tx, from)
	p := get[Staff](s, staffKey(account))
	if b.Of(department) == OtherLibrary || (p != nil && b.OfStaff(p) == OtherLibrary) {
		return refuseField(Invalid, FieldOtherLibrary)
	}
	return nil
}

// partnerOf returns the ID of the account's helpingLibrary for a chat, or "".
func (s *state) partnerOf(chat *Chat, account string) string {
	l := helpingLibrary(s.tx, chat.Department, get[Staff](s, staffKey(account)))
	if l == nil {
		return ""
	}
	return l.ID
}

// helpingLibrary returns the library on whose behalf p helps a department's patrons. It returns nil
// if p works for the patrons' library or for none.
func helpingLibrary(src ReadTx, department string, p *Staff) *Library {
	home := libraryOf(src, department)
	if home == nil || p == nil || home.Employs(p) {
		return nil
	}

	for _, id := range p.Departments {
		if l := libraryOf(src, id); l != nil {
			return l
		}
	}
	return nil
}

// groupOf returns the other libraries' departments in GroupSetting, in order and in the format of
// Department.Fallbacks. It returns nil unless the department's library is in the group itself.
func groupOf(src ReadTx, department string) (out []string) {
	group := strings.Fields(settingOf(src, GroupSetting))
	if len(group) == 0 {
		return nil
	}

	l := libraryOf(src, department)
	if l == nil || l.RemovedAt != 0 || !overlap(l.Departments, group) {
		return nil
	}

	for _, id := range group {
		if !slices.Contains(l.Departments, id) {
			out = append(out, "#"+id)
		}
	}
	return out
}

// fallbacksOf returns a department's own fallbacks, and those of the group after them.
func fallbacksOf(src ReadTx, d *Department) []string {
	return slices.Concat(d.Fallbacks, groupOf(src, d.ID))
}

// IsOnlyRungAsFallback reports whether who's only access to a chat is being rung as another library's
// fallback. Until they claim it, they see only its department, language and wait time.
func IsOnlyRungAsFallback(who AccessSubject, o AccessObject) bool {
	return who.Kind == StaffKind && o.Home != nil && !overlap(o.Home, who.Departments) && !Can(who, ReadChat, o)
}

// WithoutPatronDetails returns a copy of the chat without the details entered by its patron or staff. See
// IsOnlyRungAsFallback.
func (c *Chat) WithoutPatronDetails() *Chat {
	x := *c
	x.Name = ""
	x.Email = ""
	x.PageURL = ""
	x.PageTitle = ""
	x.OtherNames = nil
	x.Comment = ""
	x.Tags = nil
	x.Fields = nil
	x.Code = AddressCode{}
	x.Verified = false
	return &x
}

// recallTicket returns a ticket to its own department if its assignee or With department has become
// OtherLibrary.
func (s *state) recallTicket(t *Ticket) {
	if s.checkTransferTarget(t.Department, t.Assignee, t.With) != nil {
		s.assign(t, "", t.Department)
	}
}
