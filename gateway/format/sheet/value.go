// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/lib/textutil"
)

// isNull reports whether a cell is a database's null marker or a spreadsheet's error value. Case
// matters, because Null and Nan are names.
func isNull(cell string) bool {
	switch cell {
	case "NULL", "null", `\N`, "(null)", "(NULL)", "<null>", "<NULL>", "[NULL]", "NaN", "NaT", "<NA>",
		"#N/A", "#NV", "#N/D", "#NULL!", "#DIV/0!", "#NUM!", "#ERROR!",
		"#REF!", "#BEZUG!", "#¡REF!", "#VALUE!", "#WERT!", "#VALEUR!", "#¡VALOR!",
		"#NAME?", "#NOM?", "#¿NOMBRE?", "0000-00-00", "0000-00-00 00:00:00":
		return true
	}
	return false
}

// isFiller reports whether a cell stands for "no value", although it could be a message.
func isFiller(cell string) bool {
	switch cell {
	case "-", "--", "---", "–", "—", "n/a", "N/A", "n.a.", "N.A.", "k.A.", "k. A.", "n/d", "N/D",
		"nan", "undefined", "(none)", "(blank)", "(empty)", "(leer)", "(vide)", "[]":
		return true
	}
	return false
}

// Vocabulary is a set of words and phrases, each normalized with Key.
type Vocabulary map[string]bool

// NewVocabulary returns the set of the space-separated keys.
func NewVocabulary(keys string) Vocabulary {
	v := Vocabulary{}
	for key := range strings.FieldsSeq(keys) {
		v[key] = true
	}
	return v
}

// Has reports whether the whole text is in the set.
func (v Vocabulary) Has(text string) bool { return v[Key(text)] }

// HasWord reports whether the text or one of its words is in the set.
func (v Vocabulary) HasWord(text string) bool {
	return v.Has(text) || slices.ContainsFunc(Words(text), v.Has)
}

// Words returns the folded runs of letters and digits in text.
func Words(text string) []string {
	return strings.FieldsFunc(textutil.Fold(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// Bool parses a yes or no in English, French, German or Spanish.
func Bool(cell string) (value, ok bool) {
	switch textutil.Fold(strings.TrimSpace(cell)) {
	case "true", "t", "yes", "y", "1", "1.0", "x", "on", "checked", "✓", "✔",
		"wahr", "ja", "j", "ein", "vrai", "oui", "verdadero", "si":
		return true, true
	case "false", "f", "no", "n", "0", "0.0", "off", "unchecked", "falsch", "nein", "aus", "faux", "non", "falso":
		return false, true
	}
	return false, false
}

// IsSet reports whether a cell holds anything but a no. It suits columns such as "deleted", which
// may hold a flag, a date or a reason.
func IsSet(cell string) bool {
	value, ok := Bool(cell)
	return value || (!ok && cell != "")
}
