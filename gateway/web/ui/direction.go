// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"cmp"
	"html/template"
	"slices"
	"strings"

	"golang.org/x/text/language"

	"refdesk/cluster/desk/locale"
)

// Direction is the direction of a text: "ltr", "rtl", or "" if its first letter decides.
type Direction string

// rtlScripts are the ISO 15924 codes of the right-to-left scripts in current use.
var rtlScripts = []string{"Adlm", "Arab", "Aran", "Hebr", "Mand", "Nkoo", "Rohg", "Syrc", "Thaa"}

// DirectionOf returns the direction of a language. It returns "" for an invalid tag, and for a language
// such as Kurdish, which is usually but not always written from left to right.
func DirectionOf(lang string) Direction {
	tag, err := language.Parse(lang)
	if err != nil || tag == language.Und {
		return ""
	}

	script, confidence := tag.Script()
	switch {
	case slices.Contains(rtlScripts, script.String()):
		return "rtl"
	case confidence >= language.High:
		return "ltr"
	}
	return ""
}

// Attr returns the value of a dir attribute.
func (d Direction) Attr() string { return cmp.Or(string(d), "auto") }

// Text escapes plain text for an element with this direction, and keeps its phone numbers in order.
func (d Direction) Text(text string) template.HTML {
	return template.HTML(d.isolatePhones(template.HTMLEscapeString(text))) //nolint:gosec // escaped
}

// isolatePhones is like locale.IsolatePhones, but also covers right-to-left text that has no
// right-to-left letter. It leaves a fragment alone whose numbers are already isolated.
func (d Direction) isolatePhones(fragment string) string {
	const arabicLetterMark = "\u061c"
	switch {
	case strings.Contains(fragment, "<bdo "):
		return fragment
	case d == "rtl":
		return strings.TrimPrefix(locale.IsolatePhones(arabicLetterMark+fragment), arabicLetterMark)
	}
	return locale.IsolatePhones(fragment)
}
