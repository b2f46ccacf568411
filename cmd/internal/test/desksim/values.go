// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Generators draw from small sets of values, so that commands often refer to the same things.
var (
	departments  = []string{"reference", "digital", "music"}
	initialStaff = []desk.Staff{
		{Account: "ana", Role: desk.RoleOperator, Departments: departments[:2]},
		{Account: "ben", Role: desk.RoleOperator, Departments: departments[:1]},
		{Account: "dora", Role: desk.RoleOperator, Departments: departments[1:]},
		{Account: "tom", Role: desk.RoleTrainee, Departments: departments[:1]},
		{Account: "vera", Role: desk.RoleViewer, Departments: departments[:1]},
		{Account: "lena", Role: desk.RoleLead, Departments: departments[:1]},
		{Account: "root", Role: desk.RoleAdmin},
	}
)

func (s *simulation) chance(percent int) bool { return s.rand.IntN(100) < percent }
func (s *simulation) flip() bool              { return s.chance(50) }

// upTo returns a number from 1 to n.
func (s *simulation) upTo(n uint64) uint64 { return 1 + s.rand.Uint64N(max(n, 1)) }

func oneOf[T any](s *simulation, values ...T) T { return values[s.rand.IntN(len(values))] }

// someOf returns a subset of values, which is often empty.
func someOf[T any](s *simulation, values ...T) []T {
	return slices.DeleteFunc(slices.Clone(values), func(T) bool { return s.chance(65) })
}

// maybe returns value half of the time, and otherwise the zero value.
func maybe[T any](s *simulation, value T) T {
	var zero T
	return oneOf(s, value, zero)
}

// rarely returns value one time in eight, and otherwise the zero value.
func rarely[T any](s *simulation, value T) T { return maybe(s, maybe(s, maybe(s, value))) }

// newID returns a unique ID that is valid for sessions, files and tokens.
func (s *simulation) newID() string {
	s.lastID++
	return fmt.Sprintf("%04d%04d%024d", s.step, s.lastID, 0)
}

func (s *simulation) newHash() string { return desktest.FileHash(s.newID()) }

// id and hash return values that recur.
func (s *simulation) id() string   { return oneOf(s, "one", "two", "three") }
func (s *simulation) hash() string { return desktest.FileHash(s.id()) }

func (s *simulation) blob() []byte      { return []byte(s.id()) }
func (s *simulation) node() string      { return oneOf(s, "n0", "n0", "n1") }
func (s *simulation) locale() string    { return oneOf(s, "", "en", "de") }
func (s *simulation) libraryID() string { return maybe(s, optional[desk.Library](s, nil).ID) }

func (s *simulation) department() string {
	if s.chance(65) {
		return departments[0]
	}
	return oneOf(s, departments...)
}

func staffEmail(account string) string { return account + "@library.example" }

func (s *simulation) subject() string {
	if !s.untidy {
		return "About " + s.marker(textMarker)
	}
	return oneOf(s, "Renewals", "Re: Renewals", "Fwd: Renewals", "A book for Ada Byron", "Öffnungszeiten")
}

// text returns a message. In an untidy log, many contain something that masking, redaction or
// erasure looks for.
func (s *simulation) text() string {
	if !s.untidy {
		return s.marker(textMarker) + maybe(s, "?")
	}

	return oneOf(s,
		"Can I renew my books?",
		"Thanks!",
		"Yes, until 2026-10-05.\n\nSee https://library.example/books?user=ada&id=1234567",
		"I am Ada Byron (ada@patron.example), library card 21234000567890.",
		"ADA's books are in Canada with Zoe O’Neill, or Zoë O'Neill, and 李明华.",
		"Charge 4111 1111 1111 1111, or call +1 (555) 010-0199. My PIN is 4821.",
		"ISBN 978-0-306-40615-7, shelf 823.912, doi:10.1000/182",
		"Item 30569309025904 for card 2 1234-000567890: https://find.example/?pid=5500000000000004",
		"我是李明华的同学，卡号4111\u00a01111\u00a01111\u00a01111",
		"  <b>books</b> & more 📚 ",
		addressCode,
	)
}

// seq returns the sequence number of a recent event, such as the last one a client has seen.
func (s *simulation) seq() uint64 {
	last := desk.CurrentCursor(s.state).Seq
	return last - min(last, rarely(s, s.upTo(100)))
}

// ifUntidy chooses between a value for untidy logs and one whose effect the model can predict.
func ifUntidy[T any](s *simulation, untidy, tidy T) T {
	if s.untidy {
		return untidy
	}
	return tidy
}

func (s *simulation) tags() []string {
	return someOf(s, "renewals", "printing", ifUntidy(s, "Ada Byron", "maps"))
}

func (s *simulation) anyAccount() string {
	return oneOf(s, "ana", "ana", "ben", "lena", pickAny[desk.Staff](s).Account, pickAny[desk.Staff](s).Account)
}
