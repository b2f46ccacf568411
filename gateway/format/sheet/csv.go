// SPDX-License-Identifier: Apache-2.0

package sheet

import "strings"

// maxColumns limits the cells per row. Further cells are ignored.
const maxColumns = 500

// csvReader reads a table row by row (RFC 4180, with any separator and plain newlines). After a
// malformed row it continues with the next line.
type csvReader struct {
	text      string
	separator byte
	maxLines  int  // per row
	line      int  // where the last row started, from 1
	next      int  // number of the first line of text
	tooLong   bool // the last row reached maxLines
}

// readRow reads the next row. wellFormed is false if its quotes are unbalanced, and ok is false at
// the end of the input.
func (r *csvReader) readRow() (cells []string, wellFormed, ok bool) {
	if r.text == "" {
		return nil, false, false
	}

	r.line = r.next
	r.tooLong = false
	rest, lines := r.text, 0
	for {
		var cell string
		var end, closed bool
		cell, rest, end, closed = r.readCell(rest, &lines)
		if !closed {
			_, rest, _ = strings.Cut(r.text, "\n")
			r.text = rest
			r.next = r.line + 1
			return nil, false, true
		}

		if len(cells) < maxColumns {
			cells = append(cells, cell)
		}

		if end {
			r.text = rest
			r.next = r.line + lines + 1
			return cells, true, true
		}
	}
}

// readCell reads one cell and its separator. end reports whether the cell ends the row, and closed
// whether its quotes are balanced.
func (r *csvReader) readCell(text string, lines *int) (cell, rest string, end, closed bool) {
	quoted := strings.TrimLeft(text, " ")
	if !strings.HasPrefix(quoted, `"`) || (r.separator == '\t' && hasLiteralQuotes(quoted)) {
		i := strings.IndexFunc(text, func(c rune) bool { return c == rune(r.separator) || c == '\n' })
		if i < 0 {
			return text, "", true, true
		}
		return text[:i], text[i+1:], text[i] == '\n', true
	}

	quoted = quoted[1:]
	var b strings.Builder // unescaped text before start; empty if there were no escapes
	start, at := quoted, 0
	for {
		i := strings.IndexAny(start[at:], "\"\n")
		if i < 0 {
			return "", "", false, false
		}

		at += i + 1
		if start[at-1] == '\n' {
			*lines++
			if *lines >= r.maxLines {
				r.tooLong = true
				return "", "", false, false
			}
			continue
		}

		quoted = start[at:]
		multiValue := strings.HasPrefix(quoted, `;"`) && r.separator != ';' // Sierra writes repeated values as "a";"b"
		if !multiValue && !strings.HasPrefix(quoted, `"`) {
			break
		}

		b.WriteString(start[:at-1])
		b.WriteByte(quoted[0])
		if multiValue {
			quoted = quoted[1:]
		}
		start, at = quoted[1:], 0
	}

	cell = start[:at-1]
	if b.Len() > 0 {
		b.WriteString(cell)
		cell = b.String()
	}

	quoted = strings.TrimLeft(quoted, " ")
	if quoted == "" {
		return cell, "", true, true
	}
	if quoted[0] == r.separator {
		return cell, quoted[1:], false, true
	}

	before, rest, _ := strings.Cut(quoted, "\n")
	return cell, rest, true, before == ""
}

// hasLiteralQuotes reports whether the leading quote of a TSV cell is part of its text, as in
// `"Emma" is lost`. TSV writers rarely quote cells.
func hasLiteralQuotes(text string) bool {
	if end := strings.IndexAny(text, "\t\n"); end >= 0 {
		text = text[:end]
	}
	return strings.Count(text, `"`)%2 == 0 && !strings.HasSuffix(strings.TrimSpace(text), `"`)
}
