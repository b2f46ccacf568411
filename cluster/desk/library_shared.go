// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// departmentsOutside returns the departments that belong to none of the libraries. The result is never nil.
func departmentsOutside(src ReadTx, libraries []*Library) []string {
	out := []string{}
	for _, d := range scan[Department](src, Range{}) {
		if !slices.ContainsFunc(libraries, func(l *Library) bool { return slices.Contains(l.Departments, d.ID) }) {
			out = append(out, d.ID)
		}
	}
	return out
}

// librariesWithDepartments lists the libraries that have departments. This excludes removed libraries
// with a successor.
func librariesWithDepartments(src ReadTx) []*Library {
	all := scan[Library](src, Range{})
	return slices.DeleteFunc(all, func(l *Library) bool { return len(l.Departments) == 0 })
}

// sharedObject returns the authorization object for desk-wide data: synonyms, websites and shared
// replies. With tenant isolation, these belong to the departments outside all libraries. There is
// no isolation on a desk without libraries, or with one library that has every department.
func sharedObject(src ReadTx) AccessObject {
	all := librariesWithDepartments(src)
	if len(all) == 0 {
		return AccessObject{}
	}

	free := departmentsOutside(src, all)
	if len(all) == 1 && len(free) == 0 {
		return AccessObject{}
	}
	return AccessObject{Departments: free}
}

// hasTenantIsolation reports whether the desk has tenant isolation; see sharedObject.
func hasTenantIsolation(src ReadTx) bool {
	return sharedObject(src).Departments != nil
}

// IsolatesTenants reports whether the desk has tenant isolation: it has several libraries, or one library
// and departments outside it.
func (r Reader) IsolatesTenants() bool { return hasTenantIsolation(r.src) }

// authorizeShared checks that the actor may perform the action on desk-wide data.
func (s *state) authorizeShared(action Action) error {
	o := sharedObject(s.tx)
	if s.authorize(action, o) == nil {
		return nil
	}
	if o.Departments == nil {
		return refuse(NotAllowed)
	}
	return refuseField(NotAllowed, FieldShared)
}

// CanOnSharedData reports whether the actor may perform the action on desk-wide data: WriteFAQ for
// synonyms, WriteSites for websites.
func (r Reader) CanOnSharedData(action Action) bool {
	return Can(*r.who, action, sharedObject(r.src))
}

// homeLibraryOf returns the ID of the first library that the account works for. It returns "" if there is
// none, and for admins, who work for all.
func homeLibraryOf(src ReadTx, account string) string {
	p := load[Staff](src, staffKey(account))
	if p == nil || p.Role >= RoleAdmin {
		return ""
	}

	all := scan[Library](src, Range{})
	if i := slices.IndexFunc(all, func(l *Library) bool { return l.Employs(p) }); i >= 0 {
		return all[i].ID
	}
	return ""
}
