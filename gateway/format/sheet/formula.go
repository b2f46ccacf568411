// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	formulaStarts = "=+-@＝＋－＠"

	// cellBreaks start a new cell when a spreadsheet splits a comma-separated file at semicolons or
	// tabs. The quotes around a field do not protect it then, so line breaks count too.
	cellBreaks = ";\t\r\n"
)

// EscapeFormulas prevents CSV injection: it inserts an apostrophe wherever a spreadsheet could see
// the start of a formula. Row.Text removes the apostrophes again.
func EscapeFormulas(cell string) string {
	return mapFormulas(cell, func(formula string) string { return "'" + formula })
}

// unescapeFormulas is the inverse of EscapeFormulas.
func unescapeFormulas(cell string) string {
	if !strings.Contains(cell, "'") {
		return cell
	}
	return mapFormulas(cell, func(formula string) string { return strings.TrimPrefix(formula, "'") })
}

// mapFormulas splits text at cellBreaks, and applies f to the parts that look like formulas.
func mapFormulas(text string, f func(string) string) string {
	var out strings.Builder
	for start := 0; start < len(text); {
		end := len(text)
		if i := strings.IndexAny(text[start:], cellBreaks); i >= 0 {
			end = start + i + 1
		}

		part := text[start:end]
		if start > 0 { // keep the indentation of continuation lines
			part = strings.TrimLeft(part, " ")
			out.WriteString(text[start : end-len(part)])
		}
		if isFormula(part) && (start == 0 || !isListItem(part)) {
			part = f(part)
		}
		out.WriteString(part)
		start = end
	}

	return out.String()
}

// isPadding reports whether r may precede a formula. Apostrophes count, so that EscapeFormulas is
// reversible.
func isPadding(r rune) bool { return unicode.IsSpace(r) || r == '"' || r == '\'' }

func isFormula(part string) bool {
	first, _ := utf8.DecodeRuneInString(strings.TrimLeftFunc(part, isPadding))
	return strings.ContainsRune(formulaStarts, first)
}

// isListItem reports whether a part is an item of a list, such as "- your card", that cannot call
// a function or refer to another file or program.
func isListItem(part string) bool {
	return strings.HasPrefix(strings.TrimLeft(part, "'"), "- ") && !strings.ContainsAny(part, "(（|![#")
}
