// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// AnsweringLibraries names the other libraries whose staff answer a department's patrons. Some staff
// of readers can read all of its conversations, and staff of partners those that they are given.
//
// Unlike TenantScope, it includes libraries whose staff work in a shared department. It is public
// information, and grants no access.
func (r Reader) AnsweringLibraries(department string) (readers, partners []string) {
	d := load[Department](r.src, departmentKey(department))
	if d == nil || !r.HasLibraries() {
		return nil, nil
	}

	own := libraryOf(r.src, department)
	scope := own
	if scope == nil {
		scope = &Library{Departments: []string{department}}
	}

	answering := scope.answeringObject(r.src)
	reading := withStaffDepartments(r.src, own, AccessObject{Departments: d.AnsweringDepartments()})
	helping := withStaffDepartments(r.src, own, answering)

	for _, l := range scan[Library](r.src, Range{}) {
		switch {
		case l.ID == scope.ID:
		case overlap(l.Departments, reading):
			readers = append(readers, l.Name)
		case overlap(l.Departments, helping):
			partners = append(partners, l.Name)
		}
	}
	return readers, partners
}

// withStaffDepartments returns o.Departments, and the departments of the staff who are in o.Rung or
// answer in a shared one of o.Departments. It skips the staff of own, which may be nil.
func withStaffDepartments(src ReadTx, own *Library, o AccessObject) []string {
	var staff []*Staff
	for _, account := range o.Rung {
		staff = append(staff, load[Staff](src, staffKey(account)))
	}

	out := slices.Compact(slices.Sorted(slices.Values(o.Departments)))
	for _, id := range out {
		if libraryOf(src, id) == nil {
			members := membersOf(src, id)
			staff = append(staff, slices.DeleteFunc(members, func(p *Staff) bool { return !p.worksAs(RoleTrainee) })...)
		}
	}

	for _, p := range staff {
		if p != nil && (own == nil || !own.Employs(p)) {
			out = append(out, p.Departments...)
		}
	}
	return out
}
