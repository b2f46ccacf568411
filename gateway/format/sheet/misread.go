// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"crypto/sha256"
	"fmt"
	"iter"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
)

// WrongDecodings yields the table and some of its rows as an earlier import may have seen them, if it
// decoded the file differently. Releases up to 0.15.0 guessed the encoding, and users can choose a
// wrong one. The file may have been saved as UTF-8 since.
//
// A column whose heading is garbled is yielded both mapped and ignored, unless it holds one of the
// required fields. Each variant is yielded once.
func (t *Table) WrongDecodings(rows []RowPosition, required ...string) iter.Seq2[*Table, []RowPosition] {
	return func(yield func(*Table, []RowPosition) bool) {
		texts := make([]string, len(rows))
		for i, row := range rows {
			texts[i] = row.text
		}

		var optional []int // columns
		for i, heading := range t.Heads {
			if field := t.fieldAt(i); field != "" && !slices.Contains(required, field) {
				optional = append(optional, i)
				texts = append(texts, heading)
			}
		}

		seen := map[[sha256.Size]byte]bool{}
		isNew := func(rows []string, ignored []int) bool {
			sum := sha256.Sum256(fmt.Append(nil, rows, ignored))
			was := seen[sum]
			seen[sum] = true
			return !was
		}
		isNew(texts[:len(rows)], nil)

		for garbled := range misread(texts, t.kind.Overrides.Encoding()) {
			places := slices.Clone(rows)
			for i := range places {
				places[i].text = garbled[i]
			}
			if isNew(garbled[:len(rows)], nil) && !yield(t, places) {
				return
			}

			var ignored []int
			for i, column := range optional {
				if Key(garbled[len(rows)+i]) != Key(t.Heads[column]) {
					ignored = append(ignored, column)
				}
			}
			if isNew(garbled[:len(rows)], ignored) && !yield(t.without(ignored), places) {
				return
			}
		}
	}
}

// without returns a copy that ignores some columns.
func (t *Table) without(columns []int) *Table {
	clone := t.Clone()
	for _, i := range columns {
		clone.Remap(SampledColumn{index: i}, "")
	}
	return clone
}

// misread yields the texts as they read when they are saved in one encoding and decoded in another.
func misread(texts []string, named string) iter.Seq[[]string] {
	return func(yield func([]string) bool) {
		if !slices.ContainsFunc(texts, func(s string) bool { return utf8.RuneCountInString(s) < len(s) }) {
			return
		}

		all := legacyEncodings(named)
		var tried [][]string
		for _, savedAs := range append(all, encoding.Nop) {
			raw, ok := convertAll(texts, savedAs.NewEncoder().String)
			if !ok || slices.ContainsFunc(tried, func(other []string) bool { return slices.Equal(other, raw) }) {
				continue
			}
			tried = append(tried, raw)

			for _, readAs := range all {
				if garbled, ok := convertAll(raw, readAs.NewDecoder().String); ok && !yield(garbled) {
					return
				}
				if page, ok := readAs.(*charmap.Charmap); ok && !yield(decodeInvalidBytes(raw, page)) {
					return
				}
			}
		}
	}
}

// legacyEncodings returns the named encoding and the offered ones, other than UTF-16.
func legacyEncodings(named string) (all []encoding.Encoding) {
	for _, o := range append(Encodings(), Option{ID: named}) {
		if e, name, err := FindEncoding(o.ID); err == nil && !strings.HasPrefix(name, "utf-") {
			all = append(all, e)
		}
	}
	return all
}

func convertAll(texts []string, convert func(string) (string, error)) (out []string, ok bool) {
	for _, text := range texts {
		converted, err := convert(text)
		if err != nil {
			return nil, false
		}
		out = append(out, converted)
	}
	return out, true
}

// decodeInvalidBytes keeps whatever is valid UTF-8, as 0.15.0 did in a line that was mostly UTF-8.
func decodeInvalidBytes(texts []string, page *charmap.Charmap) (out []string) {
	for _, text := range texts {
		var b strings.Builder
		for i, r := range text {
			if r == utf8.RuneError {
				r = page.DecodeByte(text[i])
			}
			b.WriteRune(r)
		}
		out = append(out, b.String())
	}
	return out
}
