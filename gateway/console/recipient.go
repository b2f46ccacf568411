// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// recipient is who gets a chat or ticket: a colleague or a department.
type recipient struct {
	staff *desk.Staff
	dept  *desk.DepartmentView
	exact bool // the name was given in full
	why   string
	many  []recipient // if several match
	word  string      // what was typed
}

// maxNameWords limits the words of a name.
const maxNameWords = 20

// matchRecipient parses "WHO [why]". A name can be a colleague's or a department's; with # before it only departments match,
// with @ only colleagues. The longest run of words that is a name wins, else the longest that begins one.
func matchRecipient(text string, staff []*desk.Staff, depts []desk.DepartmentView) recipient {
	words := strings.Fields(text)
	if len(words) > 1 && strings.EqualFold(words[0], "to") {
		words = words[1:]
	}
	if len(words) == 0 {
		return recipient{}
	}
	t := recipient{word: words[0], why: strings.Join(words[1:], " ")}
	switch name, marked := strings.CutPrefix(words[0], "#"); {
	case marked && name == "":
		staff, words = nil, words[1:]
	case marked:
		staff, words[0] = nil, name
	case strings.HasPrefix(words[0], "@"):
		depts, words[0] = nil, words[0][1:]
	}
	for _, exact := range []bool{true, false} {
		for n := min(len(words), maxNameWords); n > 0; n-- {
			name := foldName(strings.TrimRight(strings.Join(words[:n], " "), ",:"))
			if name == "" {
				continue
			}
			fits := recipientsCalled(name, exact, staff, depts)
			for i := range fits {
				fits[i].exact, fits[i].why = exact, strings.Join(words[n:], " ")
			}
			if len(fits) == 1 {
				return fits[0]
			}
			if len(fits) > 1 {
				t.many, t.why = fits, fits[0].why
				return t
			}
		}
	}
	return t
}

// recipientsCalled returns the recipients with a folded name, or whose name begins with it. A match of an account or of a
// department's id excludes others who merely have the same name.
func recipientsCalled(name string, exact bool, staff []*desk.Staff, depts []desk.DepartmentView) []recipient {
	fits := func(names []string) bool {
		return slices.ContainsFunc(names, func(n string) bool { return n == name || !exact && strings.HasPrefix(n, name) })
	}
	var people, places []recipient
	for _, p := range staff {
		if exact && p.Account == name {
			people = []recipient{{staff: p}}
			break
		}
		if fits(namesOf(p)) {
			people = append(people, recipient{staff: p})
		}
	}
	for i := range depts {
		d := &depts[i]
		if exact && d.ID == name {
			places = []recipient{{dept: d}}
			break
		}
		if fits([]string{d.ID, foldName(d.Name)}) {
			places = append(places, recipient{dept: d})
		}
	}
	return append(people, places...)
}

// namesOf returns the folded names that a colleague goes by.
func namesOf(p *desk.Staff) []string {
	return []string{p.Account, foldName(p.PublicName), foldName(p.Name)}
}

// matchDepartment parses "DEPARTMENT [more]", with or without a # before the name.
func matchDepartment(text string, depts []desk.DepartmentView) recipient {
	return matchRecipient("#"+strings.TrimPrefix(strings.TrimSpace(text), "#"), nil, depts)
}

// unclearDepartment says why a name matches no department, or several.
func unclearDepartment(m recipient) string {
	name := wording.Cut(wording.OneLine(strings.TrimPrefix(m.word, "#")), 40)
	if len(m.many) == 0 {
		return "no department is called " + name
	}
	names := mapped(m.many, func(x recipient) string { return "#" + x.dept.ID })
	return fmt.Sprintf("%s could be %s", name, wording.List(names))
}

// recipient returns the recipient that a command names: chosen in a form, by the number in the newest list, or by name. A name
// from a form is treated like one that was typed after the command.
func (cc *commandContext) recipient(s *snapshot, inv invocation) recipient {
	value, why := "", inv.rest
	if len(inv.items) > 0 {
		value = inv.items[0]
	} else if first, more := token(inv.rest); isNumber(first) {
		n, _ := number(plainWord(first))
		if l := cc.listOf(toList, n); l != nil && l.chat == inv.number() {
			value, why = l.entries[n-1].value, more
		}
	}
	if value == "" {
		return matchRecipient(inv.rest, s.staff, s.views)
	}
	m := s.chosen(value)
	m.why = why
	return m
}

// chosen returns the recipient that an option's value stands for.
func (s *snapshot) chosen(value string) recipient {
	for _, p := range s.staff {
		if p.Account == value {
			return recipient{staff: p, exact: true}
		}
	}
	for i := range s.views {
		if "#"+s.views[i].ID == value {
			return recipient{dept: &s.views[i], exact: true}
		}
	}
	return matchRecipient(value, s.staff, s.views)
}

// whichRecipient asks which of several matches is meant.
func whichRecipient(m recipient) string {
	switch people := len(slices.DeleteFunc(slices.Clone(m.many), func(x recipient) bool { return x.staff == nil })); people {
	case len(m.many):
		return "Who do you mean?"
	case 0:
		return "Which department do you mean?"
	}
	return "Do you mean the colleague or the department?"
}

// askWho lists the recipients that an ambiguous name may mean.
func (cc *commandContext) askWho(s *snapshot, command string, number uint64, m recipient) Answer {
	l := &numberedList{kind: toList, chat: number}
	for _, x := range m.many {
		o := s.option(x)
		l.entries = append(l.entries, entry{label: o.Label, run: command, value: o.Value, more: wording.OneLine(m.why)})
	}
	return cc.offer(l, cc.tell("%s", whichRecipient(m)))
}

// option returns a recipient as a list option.
func (s *snapshot) option(m recipient) Option {
	if m.dept != nil {
		return departmentOption(*m.dept)
	}
	return Option{Label: s.person(m.staff), Value: m.staff.Account}
}

// recipients lists the colleagues who are connected, and the departments that have somebody connected, as far as a chat can go to them.
func (s *snapshot) recipients(number uint64) []Option {
	in := ""
	for _, chat := range s.chats {
		if chat.Number == number {
			in = chat.Department
		}
	}
	out := s.connected(s.borders[in])
	for _, v := range s.borders[in].Within(s.views) {
		if v.State == desk.StateClosed || v.ID == in {
			continue
		}
		o := departmentOption(v)
		if v.Waiting > 0 {
			o.Label += fmt.Sprintf(" – %d waiting", v.Waiting)
		}
		out = append(out, o)
	}
	return out
}

// connected lists the colleagues who are connected, without the strangers to a border.
func (s *snapshot) connected(b desk.Border) (out []Option) {
	for _, p := range s.staff {
		if p.Account != s.me && s.status[p.Account].Reach != desk.Unavailable && b.OfStaff(p) != desk.Stranger {
			out = append(out, s.option(recipient{staff: p}))
		}
	}
	return out
}

func departmentOption(v desk.DepartmentView) Option {
	return Option{Label: fmt.Sprintf("#%s – %s", v.ID, wording.OneLine(v.Name)), Value: "#" + v.ID}
}
