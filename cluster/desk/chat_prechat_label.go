// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// LabelledValue returns "label: value", without the colon if the label ends in punctuation such as a
// question mark or a colon. It is the format of the lines in a PreChatSpan, so it must not change.
func LabelledValue(label, value string) string {
	if last, _ := utf8.DecodeLastRuneInString(label); endsLabel(last) {
		return label + " " + value
	}
	return label + ": " + value
}

// endsLabel reports whether r needs no colon after it. A full stop does, because it usually ends an
// abbreviation.
func endsLabel(r rune) bool { return r != '.' && unicode.Is(unicode.Terminal_Punctuation, r) }

// labelledLine is a line of a PreChatSpan, split into label and value.
type labelledLine struct {
	FieldValue                // Name is the label without its closing punctuation; "" if the line has none
	choice     PersonNameFlag // of its question
	known      bool           // the label is that of a current or retired question
}

// parseLabelled reverses LabelledValue. It tries the questions of d, which may be nil, and otherwise takes
// the label to end at its first punctuation.
func parseLabelled(d *Department, line string) labelledLine {
	out := labelledLine{FieldValue: FieldValue{Value: line}}
	var questions []CustomField
	if d != nil {
		questions = slices.Concat(d.Questions, d.RetiredFields)
	}

	for _, q := range questions {
		for _, prefix := range []string{LabelledValue(q.Title(), ""), q.Title() + ": "} { // the latter before level 7
			// One label may begin with another, so the longest wins.
			if value, ok := strings.CutPrefix(line, prefix); ok && len(value) < len(out.Value) {
				out = labelledLine{FieldValue: FieldValue{Value: value}, choice: q.HoldsName, known: true}
			}
		}
	}
	if starts := valueStarts(line); !out.known && len(starts) > 0 {
		out.Value = line[starts[0]:]
	}

	label := strings.TrimSuffix(line, out.Value)
	out.Name = strings.TrimRightFunc(label, func(r rune) bool { return endsLabel(r) || unicode.IsSpace(r) })
	return out
}

// valueStarts returns the offsets at which the value may start in a line with an unknown label. Commas
// and semicolons do not count, because they separate names.
func valueStarts(line string) (offsets []int) {
	var previous rune
	for i, r := range line {
		if r == ' ' && endsLabel(previous) && !strings.ContainsRune(",;，；、،؛", previous) {
			offsets = append(offsets, i+1)
		}
		previous = r
	}
	return offsets
}
