// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// staffMatcher resolves the names and email addresses in an imported file to accounts.
type staffMatcher struct {
	department desk.Department
	byMail     map[string]*desk.Staff   // keyed by email address and by username
	byName     map[string][]*desk.Staff // keyed by the folded words of each form of a name
	namedBy    map[string]bool          // cache for isNamedBy
}

func newStaffMatcher(d desk.Department, staff []*desk.Staff) *staffMatcher {
	m := &staffMatcher{department: d, byMail: map[string]*desk.Staff{}, byName: map[string][]*desk.Staff{}, namedBy: map[string]bool{}}
	for _, s := range staff {
		if s.Disabled || s.Role < desk.RoleTrainee {
			continue
		}

		m.byMail[s.Account] = s
		if s.Email != "" {
			m.byMail[strings.ToLower(s.Email)] = s
		}

		for _, name := range append(sheet.NameForms(s.Name), s.Account, s.PublicName, s.Email) {
			key := strings.Join(sheet.Words(name), " ")
			if !slices.Contains(m.byName[key], s) {
				m.byName[key] = append(m.byName[key], s)
			}
		}
	}

	return m
}

// matchEmail returns the staff member with this email address, or nil. The local part matches a
// username only if the account has no address at another domain.
func (m *staffMatcher) matchEmail(address string) *desk.Staff {
	address = strings.ToLower(strings.TrimSpace(address))
	if s := m.byMail[address]; s != nil {
		return s
	}

	account, domain, _ := strings.Cut(address, "@")
	s := m.byMail[account]
	if s != nil && s.Email != "" && !strings.HasSuffix(strings.ToLower(s.Email), "@"+domain) {
		return nil
	}
	return s
}

// isNamedBy reports whether a cell names a staff member. "Day total" does not, even if one is called Day.
func (m *staffMatcher) isNamedBy(cell string) bool {
	if !strings.ContainsFunc(cell, unicode.IsLetter) {
		return false
	}

	named, ok := m.namedBy[cell]
	if !ok {
		t := m.parseTitle(truncate(cell), "")
		named = len(t.names) > 0 && t.namesStandAlone()
		m.namedBy[cell] = named
	}
	return named
}

// choose returns the only staff member with a name, preferring members of the department.
func (m *staffMatcher) choose(name string) (*desk.Staff, error) {
	all := m.byName[name]
	candidates := all
	if len(all) > 1 {
		candidates = slices.DeleteFunc(slices.Clone(all), func(s *desk.Staff) bool { return !m.isMember(s) })
	}

	if len(candidates) != 1 {
		return nil, fmt.Errorf("«%s» may be %s or %s; write the username", name, all[0].Account, all[1].Account)
	}
	return candidates[0], nil
}

func (m *staffMatcher) isMember(s *desk.Staff) bool {
	return slices.Contains(s.Departments, m.department.ID)
}

// memberAccounts returns the accounts of those staff who belong to the department. It also returns
// an error if any do not.
func (m *staffMatcher) memberAccounts(staff []*desk.Staff) (accounts []string, err error) {
	for _, s := range staff {
		if m.isMember(s) {
			accounts = append(accounts, s.Account)
		} else {
			err = fmt.Errorf("%s is not a member of %s", s.Name, m.department.Name)
		}
	}
	return accounts, err
}

// truncate reduces s to one line of at most 60 characters.
func truncate(s string) string {
	s = strings.Join(strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), " ")
	if r := []rune(s); len(r) > 60 {
		return string(r[:59]) + "…"
	}
	return s
}
