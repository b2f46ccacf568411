// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	// credentials is case-sensitive, because Ma, Ba and Md are names.
	credentials = lazyregexp.New(`^(?:(?:MLI?S|MS[LI]+S|MIL?St?|MLIT|[AFM]CLIP|AHIP|P[Hh]D|EdD|[DM]Phil|` +
		`[BM]Sc?|[BM]A|M[BFP]A|MPH|MEd|MSI|[JM]D|RN|Esq|Dipl-?\pL+) ?)+$`)
	generation = lazyregexp.New(`^(?:[JS]n?r|II|III|IV)$`)
	honorific  = lazyregexp.New(`^(?:(?:Dr|Dra|Prof|Mr|Mrs|Ms|Mx|Mme)\.? )+`)
)

// SplitName splits "Ada Quill" or "Quill, Ada". It drops titles and degrees ("Dr Ada Quill, MLIS"),
// and keeps "Jr." with the last name. A single word is a last name.
func SplitName(name string) (last, first string) {
	name = strings.Trim(name, ", ")
	suffix := ""
	for {
		i := strings.LastIndexByte(name, ',')
		if i < 0 || !strings.ContainsAny(name[:i], ", ") {
			break
		}

		tail := strings.TrimSpace(name[i+1:])
		letters := strings.ReplaceAll(tail, ".", "")
		if generation().MatchString(letters) {
			suffix = " " + tail
		} else if !credentials().MatchString(letters) {
			break
		}
		name = strings.TrimSpace(name[:i])
	}

	last, first, inverted := strings.Cut(name, ",")
	if !inverted {
		i := strings.LastIndexByte(name, ' ')
		last = name[i+1:]
		first = name[:max(i, 0)]
	}
	return strings.TrimSpace(last) + suffix, honorific().ReplaceAllString(strings.TrimSpace(first), "")
}

// NameForms returns the folded ways to write a full name: "ada quill", "quill ada", "ada q",
// "a quill" and "ada".
func NameForms(name string) []string {
	words := Words(name)
	if len(words) < 2 {
		return words
	}

	first := words[0]
	last := words[len(words)-1]
	forms := []string{first, fmt.Sprintf("%s %.1s", first, last), fmt.Sprintf("%.1s %s", first, last)}
	for i := range words {
		forms = append(forms, strings.Join(slices.Concat(words[i:], words[:i]), " "))
	}
	return forms
}

// IsFullName reports whether name has at least two words that are not initials.
func IsFullName(name string) bool {
	return len(slices.DeleteFunc(Words(name), func(word string) bool { return len(word) == 1 })) > 1
}

// PersonName combines the fields "last", "first" and "name". Next to a first name, "name" may hold
// the full name or only the last name, as in "Name, Vorname". Next to a last name, it may hold only
// the first.
func (r Row) PersonName() (last, first string) {
	last = r.Cell("last")
	first = r.Cell("first")
	name := r.Cell("name")

	switch {
	case name == "", last != "" && first != "":
		return last, first
	case last != "" && !r.table.Has("first") && !containsName(name, last):
		return last, name
	case last != "" && r.table.Has("first") && !strings.Contains(name, last):
		return last, ""
	case first != "" && !strings.Contains(name, " "):
		return name, first
	case first != "" && !strings.Contains(name, first) && r.hasLastNameAsName():
		return name, first
	}
	return SplitName(name)
}

func (r Row) hasLastNameAsName() bool {
	return !r.table.Has("last") && r.table.HasHeading("name", "nom", "naam")
}

// containsName compares whole words, so that Martina does not contain Martin. It compares characters in
// scripts without case, which may not separate names.
func containsName(full, part string) bool {
	if strings.ToLower(part) == strings.ToUpper(part) {
		return strings.Contains(full, part)
	}

	spaced := func(name string) string { return " " + strings.Join(Words(name), " ") + " " }
	return strings.Contains(spaced(full), spaced(part))
}
