// SPDX-License-Identifier: Apache-2.0

package desk

import "strings"

// Rules for accounts and permissions at earlier feature levels.

// legacyPatronsObject is the rule before featureLibraryScope: the directory belongs to the
// libraries that employ its importer.
func legacyPatronsObject(src Source, all []*Library, l *PatronList) (o Object) {
	if l == nil {
		return o
	}

	p := load[Staff](src, staffKey(l.By))
	o.Departments = []string{}
	for _, library := range all {
		if p != nil && library.Employs(p) {
			o.Departments = append(o.Departments, library.Departments...)
		}
	}
	return o
}

// legacyRevokeNotices is revokeNotices before featureDisownLaterAddresses. It covers only the used
// and the current address.
func (s *state) legacyRevokeNotices(p *Staff, used *ChangeNotice) {
	removeAll[ChangeNotice](s, Range{Prefix: string(staffKey(p.Account).word(used.To))})
	if !strings.EqualFold(p.Email, used.To) {
		removeAll[ChangeNotice](s, Range{Prefix: string(staffKey(p.Account).word(p.Email))})
	}
}
