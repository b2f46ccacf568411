// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// MailScope lists the departments whose mail accounts may write to one library's patrons. A nil scope
// allows every account.
type MailScope []string

// mailScope returns the scope of a department's email to patrons. The departments outside all libraries
// count as one library.
func mailScope(src ReadTx, department string) MailScope {
	libraries := librariesWithDepartments(src)
	if len(libraries) < 2 {
		return nil
	}

	if l := libraryOf(src, department); l != nil {
		return l.Departments
	}
	return departmentsOutside(src, libraries)
}

// MailScope returns the scope of a department's email to patrons.
func (r Reader) MailScope(department string) MailScope { return mailScope(r.src, department) }

// MailAccountsIn returns the accounts that may send within a scope: its own, and those without
// departments. A scope that has no account of its own, not even a disabled one, may use all.
func MailAccountsIn[A interface{ record() *MailAccount }](all []A, scope MailScope) []A {
	isOwn := func(a A) bool { return a.record().Server != "" && overlap(a.record().Departments, scope) }
	if !slices.ContainsFunc(all, isOwn) {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(a A) bool { return len(a.record().Departments) > 0 && !isOwn(a) })
}

// departmentSender returns the account that sends a department's email within a scope, or nil.
func departmentSender(all []*MailAccount, scope MailScope, department string) *MailAccount {
	return MailSender(MailAccountsIn(all, scope), func(a *MailAccount) bool { return slices.Contains(a.Departments, department) })
}

// LibraryMailDisabled reports whether a department's email to patrons stays queued, because it belongs
// to a consortium and every account that its library may use is disabled.
func (r Reader) LibraryMailDisabled(department string) bool {
	scope := r.MailScope(department)
	if scope == nil {
		return false
	}

	a := departmentSender(scan[MailAccount](r.src, Range{}), scope, department)
	return a != nil && a.Off
}
