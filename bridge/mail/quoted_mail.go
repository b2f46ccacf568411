// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"
)

// quotedMail locates a quoted or forwarded message within a body.
type quotedMail struct {
	from, body, to int // line indexes: header start, body start, end
}

// quotedMails splits lines[from:] into messages, newest first, whether or not they have quote
// prefixes. Text above the first attribution counts as a message too.
func quotedMails(lines []line, from int) []quotedMail {
	bare := stripQuoting(lines)
	intros := findAttributions(bare)
	found := []quotedMail{{from, from, len(lines)}}
	for i := from; i < len(lines); i++ {
		if strings.TrimSpace(bare[i].text) == "" {
			continue
		}

		end := 0
		if in, ok := intros[i]; ok && (in.s == strong || (in.to < len(lines) && deeper(lines, i, in.to))) {
			end = fieldsEnd(bare, in.to)
		} else if e, ok := separator(bare, i, nil); ok {
			end = fieldsEnd(bare, max(e, i+1))
		} else {
			continue
		}

		last := &found[len(found)-1]
		if nonEmpty := countNonEmpty(bare[last.body:i]); nonEmpty == 0 || (nonEmpty == 1 && last.body == last.from) {
			// One message has two attribution lines, the first possibly unrecognised.
			last.body = end
		} else {
			last.to = i
			found = append(found, quotedMail{i, end, len(lines)})
		}
		i = end - 1
	}

	return found
}

// countNonEmpty counts the lines that aren't empty.
func countNonEmpty(lines []line) (n int) {
	for _, l := range lines {
		if strings.TrimSpace(l.text) != "" {
			n++
		}
	}
	return n
}

// deeper reports whether the first text in lines[below:] is quoted more deeply than lines[at].
func deeper(lines []line, at, below int) bool {
	for ; below < len(lines); below++ {
		if strings.TrimSpace(strings.TrimLeft(lines[below].text, "> \t")) != "" {
			return quoteDepth(lines[below]) > quoteDepth(lines[at])
		}
	}
	return false
}

// quoteDepth returns a line's quote depth, from its > prefix or the HTML structure.
func quoteDepth(l line) int {
	if !l.hasPrefix {
		return l.depth
	}
	marks := strings.TrimSuffix(l.text, strings.TrimLeft(l.text, "> \t"))
	return max(strings.Count(marks, ">"), 1)
}

// stripQuoting returns a copy of lines without quote prefixes or depth.
func stripQuoting(lines []line) []line {
	bare := slices.Clone(lines)
	for i := range bare {
		l := &bare[i]
		if l.hasPrefix {
			l.text = strings.TrimLeft(l.text, "> \t")
			l.plain = strings.TrimLeft(l.plain, "> \t")
		}
		l.depth = 0
		l.hasPrefix = false
	}

	return bare
}

// fieldsEnd returns the end of the header fields that follow an attribution. eM Client writes them
// without colons: "From Ann <ann@example.org>".
func fieldsEnd(lines []line, at int) int {
	for ; at < len(lines); at++ {
		if l, _ := labelOf(lines[at].plain); l == labelNone {
			break
		}
	}

	if at == len(lines) {
		return at
	}

	name, _, ok := strings.Cut(strings.TrimSpace(lines[at].plain), " ")
	if !ok || labelIndex[strings.ToLower(name)] != labelFrom || !hasAddress().MatchString(lines[at].plain) {
		return at
	}

	for end := at; end < len(lines) && end < at+10; end++ {
		if strings.TrimSpace(lines[end].plain) == "" {
			return end
		}
	}
	return at
}
