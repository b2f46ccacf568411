// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"slices"

	"refdesk/cluster/desk"
)

// NotLinked is the option for a person without an account. No username contains a space.
const NotLinked = "not linked"

// People maps the names in a file to accounts.
type People struct {
	Target
	exact, similar map[string][]string // usernames, by Key of a name
}

// NewPeople returns a target with an option for each account.
func NewPeople(name string, staff []*desk.Staff) *People {
	p := &People{
		Target:  Target{Name: name, Options: []Option{{NotLinked, "Not linked"}}},
		exact:   map[string][]string{},
		similar: map[string][]string{},
	}

	for _, s := range staff {
		p.Options = append(p.Options, PersonOption(s))
		initials := ""
		for _, word := range Words(s.Name) {
			initials += string([]rune(word)[0])
		}

		indexNames(p.exact, s.Account, s.Account, s.Name, s.Email)
		indexNames(p.similar, s.Account, append(NameForms(s.Name), s.PublicName, initials)...)
	}
	return p
}

// PersonOption returns the option for an account.
func PersonOption(s *desk.Staff) Option { return Option{s.Account, s.Name + " (" + s.Account + ")"} }

func indexNames(index map[string][]string, account string, names ...string) {
	for _, name := range names {
		if key := Key(name); key != "" && !slices.Contains(index[key], account) {
			index[key] = append(index[key], account)
		}
	}
}

// Guess preselects the only account with this username, email address or full name. It suggests one
// with a similar name.
func (p *People) Guess(name string) Guess {
	last, first := SplitName(name)
	for _, form := range []string{name, first + last} {
		if all := p.exact[Key(form)]; len(all) == 1 {
			return SureGuess(all[0])
		}
	}

	if all := p.similar[Key(name)]; len(all) == 1 {
		return Suggest(all[0])
	}
	return Guess{}
}

// Account maps the person in a field, and returns their username or "".
func (p *People) Account(m *Mapper, row Row, field string) string {
	v := m.MapField(p.Target, row, field, func(_, name string) Guess { return p.Guess(name) })
	if v == nil || v.Choice == NotLinked {
		return ""
	}
	return v.Choice
}
