// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/colleague"
	"refdesk/gateway/wording"
)

// recipient is the result of matching a typed name against colleagues and departments.
type recipient struct {
	staff      *desk.Staff
	dept       *desk.DepartmentView
	exact      bool        // the name was given in full
	rest       string      // the text after the name, usually a reason
	candidates []recipient // set if the name is ambiguous
	word       string      // the first word typed, for error messages
}

// maxNameWords is the maximum number of words tried as a name.
const maxNameWords = 20

// matchRecipient parses "WHO [reason]", where WHO is a colleague or a department. The prefix "#"
// restricts it to departments and "@" to colleagues. The longest exact match wins, and failing that
// the longest prefix match.
func matchRecipient(text string, staff []*desk.Staff, depts []desk.DepartmentView) recipient {
	m := matchRecipientAsTyped(text, staff, depts)
	if m.isUnique() || trimFullStop(text) == text {
		return m
	}

	trimmed := matchRecipientAsTyped(trimFullStop(text), staff, depts)
	if trimmed.rest != "" { // the full stop ends the reason
		return m
	}
	trimmed.exact = false // "!ticket Archive." gives a subject
	return trimmed
}

func (m recipient) isUnique() bool { return m.staff != nil || m.dept != nil }

func matchRecipientAsTyped(text string, staff []*desk.Staff, depts []desk.DepartmentView) recipient {
	words := strings.Fields(text)
	if len(words) > 1 && strings.EqualFold(words[0], "to") {
		words = words[1:]
	}
	if len(words) == 0 {
		return recipient{}
	}

	t := recipient{word: words[0], rest: strings.Join(words[1:], " ")}
	switch name, marked := strings.CutPrefix(words[0], "#"); {
	case marked && name == "":
		staff = nil
		words = words[1:]
	case marked:
		staff = nil
		words[0] = name
	case strings.HasPrefix(words[0], "@"):
		depts = nil
		words[0] = words[0][1:]
	}

	for _, least := range []colleague.MatchQuality{colleague.Unaccented, colleague.Prefix} {
		for n := min(len(words), maxNameWords); n > 0; n-- {
			name := foldName(strings.TrimRight(strings.Join(words[:n], " "), ",:"))
			if name == "" {
				continue
			}

			matches := recipientsNamed(name, least, staff, depts)
			if len(matches) > 1 && n+1 == len(words) { // as in "ana l", if there are two Anas
				if one := recipientsNamed(foldName(name+" "+words[n]), colleague.Prefix, staff, depts); len(one) == 1 {
					return one[0]
				}
			}

			for i := range matches {
				matches[i].exact = least.Whole()
				matches[i].rest = strings.Join(words[n:], " ")
			}

			if len(matches) == 1 {
				return matches[0]
			}

			if len(matches) > 1 {
				t.candidates = matches
				t.rest = matches[0].rest
				return t
			}
		}
	}

	return t
}

// recipientsNamed returns the recipients who match a case-folded name with at least the given quality.
// An exact account name or department ID takes precedence over display names.
func recipientsNamed(name string, least colleague.MatchQuality, staff []*desk.Staff, depts []desk.DepartmentView) []recipient {
	exact := least.Whole()
	matches := func(names []string) bool {
		return slices.ContainsFunc(names, func(n string) bool {
			return n == name || (!exact && strings.HasPrefix(n, name))
		})
	}

	var people, departments []recipient
	if found, quality := colleague.Match(name, staff); quality >= least {
		people = mapSlice(found, func(p *desk.Staff) recipient { return recipient{staff: p} })
	}

	for i := range depts {
		d := &depts[i]
		if exact && d.ID == name {
			departments = []recipient{{dept: d}}
			break
		}
		if matches([]string{d.ID, foldName(d.Name)}) {
			departments = append(departments, recipient{dept: d})
		}
	}

	return append(people, departments...)
}

// matchDepartment parses "DEPARTMENT [more]", with or without a # before the name.
func matchDepartment(text string, depts []desk.DepartmentView) recipient {
	return matchRecipient("#"+strings.TrimPrefix(strings.TrimSpace(text), "#"), nil, depts)
}

// departmentMatchProblem explains that a name matched no department, or several.
func departmentMatchProblem(m recipient) string {
	name := wording.Truncate(wording.OneLine(strings.TrimPrefix(m.word, "#")), 40)
	if len(m.candidates) == 0 {
		return "no department is called " + name
	}
	names := mapSlice(m.candidates, func(x recipient) string { return "#" + x.dept.ID })
	return fmt.Sprintf("%s could be %s", name, wording.List(names))
}

// resolveRecipient returns the recipient that a command selects by form value, list number or name.
// Free text from a form is matched like a typed name.
func (cc *commandContext) resolveRecipient(s *snapshot, inv invocation) recipient {
	value := ""
	why := inv.args
	if len(inv.items) > 0 {
		value = inv.items[0]
	} else if first, more := wording.CutWord(inv.args); isNumber(first) {
		n, _ := parseNumber(wording.NormalizeWord(first))
		if l := cc.listToActOn(recipientList, n); l != nil && l.target == inv.number() {
			value = l.entries[n-1].value
			why = more
		}
	}

	if value == "" {
		return matchRecipient(inv.args, s.staff, s.deptViews)
	}

	m := s.recipientForOption(value)
	m.rest = why
	return m
}

// recipientForOption resolves the value of a list option.
func (s *snapshot) recipientForOption(value string) recipient {
	for _, p := range s.staff {
		if p.Account == value {
			return recipient{staff: p, exact: true}
		}
	}

	for i := range s.deptViews {
		if "#"+s.deptViews[i].ID == value {
			return recipient{dept: &s.deptViews[i], exact: true}
		}
	}
	return matchRecipient(value, s.staff, s.deptViews)
}

// ambiguityText returns a clause that says why a name is ambiguous.
func ambiguityText(m recipient) string {
	people := slices.DeleteFunc(slices.Clone(m.candidates), func(x recipient) bool { return x.staff == nil })
	switch len(people) {
	case len(m.candidates):
		return "several colleagues match"
	case 0:
		return "several departments match"
	}
	return "that matches both a colleague and a department"
}

// askForRecipient lists the recipients that an ambiguous name may mean.
func (cc *commandContext) askForRecipient(s *snapshot, command string, number uint64, m recipient) Response {
	l := &numberedList{kind: recipientList, target: number}
	for _, x := range m.candidates {
		o := s.option(x)
		l.entries = append(l.entries, listEntry{
			label:   o.Label,
			command: command,
			value:   o.Value,
			args:    wording.OneLine(m.rest),
		})
	}
	return cc.withList(l, cc.answerf("%s:", wording.Capitalize(ambiguityText(m))))
}

// option returns a recipient as a list option.
func (s *snapshot) option(m recipient) Option {
	if m.dept != nil {
		return departmentOption(*m.dept)
	}
	return Option{Label: s.staffLine(m.staff), Value: m.staff.Account}
}

// transferOptions lists the online colleagues and staffed departments to which a chat can be
// transferred.
func (s *snapshot) transferOptions(number uint64) []Option {
	current := ""
	for _, chat := range s.chats {
		if chat.Number == number {
			current = chat.Department
		}
	}

	out := s.onlineColleagues(s.tenantScopes[current])
	for _, v := range s.tenantScopes[current].Within(s.deptViews) {
		if v.State == desk.StateClosed || v.ID == current {
			continue
		}
		o := departmentOption(v)
		if v.Waiting > 0 {
			o.Label += fmt.Sprintf(", %d waiting", v.Waiting)
		}
		out = append(out, o)
	}

	return out
}

// onlineColleagues lists the connected colleagues within a tenant scope.
func (s *snapshot) onlineColleagues(b desk.TenantScope) (out []Option) {
	for _, p := range s.staff {
		if p.Account != s.me && s.status[p.Account].Availability != desk.Unavailable && b.OfStaff(p) != desk.OtherLibrary {
			out = append(out, s.option(recipient{staff: p}))
		}
	}
	return out
}

func departmentOption(v desk.DepartmentView) Option {
	return Option{Label: fmt.Sprintf("#%s – %s", v.ID, wording.OneLine(v.Name)), Value: "#" + v.ID}
}
