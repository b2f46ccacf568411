// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// authorizeStaff checks that the actor may save p; old is the stored record, or nil for a new
// account. Admins always may. A library's leads may add and edit staff who work only in the lead's
// departments, so they cannot grant more access than they have.
func (s *state) authorizeStaff(p, old *Staff) error {
	me := get[Staff](s, staffKey(s.staffActor()))
	o := s.colleagueObject(me, p.Departments)
	o.Role = p.Role
	if old != nil {
		before := s.colleagueObject(me, old.Departments)
		// Password resets go to the email address, so changing it could take over the account.
		redirectsReset := old.Email != p.Email && s.hasUsedAccount(p.Account)
		o.Role = max(o.Role, old.Role)
		o.Elsewhere = o.Elsewhere || before.Elsewhere || old.Disabled || redirectsReset
	}

	o.Elsewhere = o.Elsewhere || p.Disabled
	return s.authorize(ManageColleague, o)
}

// colleagueObject returns the ManageColleague authorization object for a staff member in the given
// departments. me is the acting staff member, or nil.
func (s *state) colleagueObject(me *Staff, departments []string) AccessObject {
	o := AccessObject{Elsewhere: len(departments) == 0}
	for _, l := range find[Library](s, Range{}) {
		if me != nil && l.Employs(me) {
			o.Departments = append(o.Departments, l.Departments...)
		}
	}

	o.Elsewhere = o.Elsewhere || slices.ContainsFunc(departments, func(d string) bool {
		return !slices.Contains(o.Departments, d) || !slices.Contains(me.Departments, d)
	})
	return o
}

// mayDisable reports whether who may disable p. That requires an admin, or a lead of the only
// library that p works for.
func mayDisable(src ReadTx, who AccessSubject, p *Staff) bool {
	o := AccessObject{Elsewhere: true}
	if p != nil {
		all := slices.DeleteFunc(scan[Library](src, Range{}), func(l *Library) bool { return !l.Employs(p) })
		if len(all) == 1 {
			o = AccessObject{Departments: all[0].Departments, Role: p.Role, Elsewhere: p.Account == who.ID}
		}
	}

	return Can(who, ManageColleague, o)
}

// MayDisable reports whether the actor may disable a staff member.
func (r Reader) MayDisable(p *Staff) bool { return mayDisable(r.src, *r.who, p) }
