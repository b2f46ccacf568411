// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// staffIndex lists accounts by the sheet.Key of their username, email address and names.
type staffIndex struct {
	byName map[string][]*desk.Staff
	mapped map[string]*desk.Staff // takes precedence; nil for a name that is not linked
}

func newStaffIndex(staff []*desk.Staff) staffIndex {
	index := map[string][]*desk.Staff{}
	for _, s := range staff {
		for _, name := range append(sheet.NameForms(s.Name), s.Account, s.PublicName, s.Email) {
			if key := sheet.Key(name); key != "" && !slices.Contains(index[key], s) {
				index[key] = append(index[key], s)
			}
		}
	}
	return staffIndex{index, map[string]*desk.Staff{}}
}

// find returns the only account that fits the name of a known staff member, or nil.
func (x staffIndex) find(name string) *desk.Staff {
	if s, ok := x.mapped[sheet.Key(name)]; ok {
		return s
	}

	all := x.byName[sheet.Key(name)]
	if len(all) == 1 && !isForeignUsername(name, all[0]) {
		return all[0]
	}

	username, domain, isAddress := strings.Cut(name, "@")
	for _, s := range x.byName[sheet.Key(username)] {
		sameDomain := s.Email == "" || strings.HasSuffix(s.Email, "@"+domain) || strings.Contains(domain, libraryH3lp)
		if s.Account == username && (!isAddress || sameDomain) {
			return s
		}
	}
	return nil
}

// isForeignUsername reports whether name is a single word, such as "jsmith", that only resembles s.
func isForeignUsername(name string, s *desk.Staff) bool {
	key := sheet.Key(name)
	exact := key == sheet.Key(s.Account) || key == sheet.Key(s.PublicName) || key == sheet.Key(s.Name)
	return len(sheet.Words(name)) == 1 && !exact && !isPartOf(name, s.Name)
}

// proves reports whether name alone identifies a staff member. A first name does not, because a
// patron can have it too.
func (x staffIndex) proves(name string) bool {
	all := x.byName[sheet.Key(name)]
	if len(all) == 0 {
		return false
	}
	if sheet.IsFullName(name) {
		return true
	}

	s := all[0]
	return name == s.Account && !isPartOf(name, s.Name) && sheet.Key(name) != sheet.Key(s.PublicName)
}

// resolve returns the account that fits name, or else its displayName.
func (x staffIndex) resolve(name string) string {
	if s := x.find(name); s != nil {
		return s.Account
	}
	return displayName(name)
}

// displayName alters a name if necessary, so that it cannot collide with a future username.
func displayName(name string) string {
	if sheet.Key(name) == "" {
		return ""
	}

	name = desk.CutBytes(textutil.Clean(name), 150)
	if strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789.-_") == "" {
		return name + " (earlier)"
	}
	return name
}

// isPartOf reports whether each word of name is a word or an initial of fullName.
func isPartOf(name, fullName string) bool {
	words := sheet.Words(name)
	all := sheet.Words(desk.CutBytes(fullName, 200))
	for _, word := range words {
		if !slices.ContainsFunc(all, func(w string) bool { return w == word || w[:1] == word }) {
			return false
		}
	}
	return len(words) > 0
}
