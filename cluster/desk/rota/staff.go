// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
)

// staffMatcher resolves the names and email addresses in an imported file to accounts.
type staffMatcher struct {
	department desk.Department
	byMail     map[string]*desk.Staff // keyed by email address and by username
	full       []nameEntry            // full names
	short      []nameEntry            // usernames and public names
}

// nameEntry lists the staff who share a normalized name.
type nameEntry struct {
	name  string
	staff []*desk.Staff
}

func newStaffMatcher(d desk.Department, staff []*desk.Staff) *staffMatcher {
	m := &staffMatcher{department: d, byMail: map[string]*desk.Staff{}}
	full := map[string][]*desk.Staff{}
	short := map[string][]*desk.Staff{}
	for _, s := range staff {
		if s.Disabled || s.Role < desk.RoleTrainee {
			continue
		}

		m.byMail[s.Account] = s
		if s.Email != "" {
			m.byMail[strings.ToLower(s.Email)] = s
		}

		full[normalizeName(s.Name)] = append(full[normalizeName(s.Name)], s)
		for _, name := range slices.Compact([]string{normalizeName(s.Account), normalizeName(s.PublicName)}) {
			short[name] = append(short[name], s)
		}
	}

	m.full = sortedNames(full)
	m.short = sortedNames(short)
	return m
}

func sortedNames(names map[string][]*desk.Staff) []nameEntry {
	var out []nameEntry
	for name, who := range names {
		if strings.TrimSpace(name) != "" {
			out = append(out, nameEntry{name, who})
		}
	}
	slices.SortFunc(out, func(a, b nameEntry) int { return strings.Compare(a.name, b.name) })
	return out
}

// normalizeName returns the lowercase words of s with a space on both sides of each, so that
// strings.Contains matches whole words.
func normalizeName(s string) string {
	words := strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if len(words) == 0 {
		return ""
	}
	return " " + strings.Join(words, " ") + " "
}

// matchEmail returns the staff member with this email address, or whose username is its local part,
// or nil.
func (m *staffMatcher) matchEmail(address string) *desk.Staff {
	address = strings.ToLower(strings.TrimSpace(address))
	if s := m.byMail[address]; s != nil {
		return s
	}
	account, _, _ := strings.Cut(address, "@")
	return m.byMail[account]
}

// matchNames returns the staff mentioned in text. It tries full names first, then usernames and
// public names.
func (m *staffMatcher) matchNames(text string) ([]*desk.Staff, error) {
	if s := m.byMail[strings.ToLower(strings.TrimSpace(text))]; s != nil {
		return []*desk.Staff{s}, nil
	}

	words := normalizeName(text)
	for _, names := range [][]nameEntry{m.full, m.short} {
		var found []*desk.Staff
		for _, c := range names {
			if !strings.Contains(words, c.name) {
				continue
			}

			candidates := c.staff
			if len(candidates) > 1 { // prefer a member of this department
				candidates = slices.DeleteFunc(slices.Clone(candidates), func(s *desk.Staff) bool { return !m.isMember(s) })
			}
			if len(candidates) != 1 {
				return nil, fmt.Errorf("«%s» may be %s or %s; write the account",
					strings.TrimSpace(c.name), c.staff[0].Account, c.staff[1].Account)
			}
			found = append(found, candidates[0])
		}

		if len(found) > 0 {
			slices.SortFunc(found, func(a, b *desk.Staff) int { return strings.Compare(a.Account, b.Account) })
			return slices.Compact(found), nil
		}
	}

	return nil, fmt.Errorf("«%s» names nobody of the staff", truncate(text))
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
			err = fmt.Errorf("%s does not work for %s", s.Name, m.department.Name)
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
