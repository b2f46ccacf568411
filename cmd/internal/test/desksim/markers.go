// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"fmt"
	"regexp"
)

// Every text, file name and free-text value of a history is a unique word, so the promises can trace it
// through records and outgoing messages. Its prefix says when it must expire.
const (
	textMarker     = "qtext" // after texts.years
	personalMarker = "qpers" // at the end of the retention period
)

var markerPattern = regexp.MustCompile(`q(?:text|pers)\d+x\d+`)

func markersIn(text string) []string { return markerPattern.FindAllString(text, -1) }

func (s *simulation) marker(prefix string) string {
	s.lastID++
	return fmt.Sprintf("%s%dx%d", prefix, s.step, s.lastID)
}

// personalValue returns a value that may identify a patron.
func (s *simulation) personalValue(untidy string) string {
	return ifUntidy(s, untidy, s.marker(personalMarker))
}

func (s *simulation) fileName() string { return s.personalValue(s.name()) + ".pdf" }

// person is a patron. There are only a few, so that their conversations meet.
type person struct{ name, email, phone string }

var people = []person{
	{"Ada Byron", "ada@patron.example", "+12025550111"},
	{"Zoë O'Neill", "zoe@patron.example", "+12025550122"},
	{"Ming Quillfeather", "ming@other.example", "+12025550133"},
}

// personAt returns the owner of an email address. A team has no name.
func personAt(email string) person {
	for _, p := range people {
		if p.email == email {
			return p
		}
	}
	return person{email: email}
}

// name returns the name of the current step's patron.
func (s *simulation) name() string {
	return ifUntidy(s, oneOf(s, s.person.name, s.person.name, "Ada", "Byron, Ada", "李明华"), s.person.name)
}

// email returns the address of the current step's patron.
func (s *simulation) email() string { return ifUntidy(s, s.otherEmail(), s.person.email) }

// otherEmail returns the address of any patron.
func (s *simulation) otherEmail() string {
	if s.untidy && s.chance(20) {
		return oneOf(s,
			"Ada@Patron.example", "ada+books@patron.example", "noreply@forms.example", staffEmail("ben"), staffEmail("help"))
	}
	return oneOf(s, people...).email
}

func (s *simulation) emails() []string { return someOf(s, s.otherEmail(), s.otherEmail()) }
