// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk/lazyregexp"
)

var (
	labelLine = lazyregexp.New(`^[\s*_>|]*([\p{L}][\p{L}' ’-]{0,24}?)[\s*_]*[:：][\s*_]*`)
	// A horizontal rule, as found above a header block or a mailing list footer.
	horizontalRule = lazyregexp.New(`^[\s*>]*([_=*~#-])[_=*~# -]{8,}$`)
	// Any text between dashes.
	dashed = lazyregexp.New(`^[\s*>]*-{3,}\s*\p{L}[^-\n]{2,60}[\s*]*-{3,}[\s*]*$`)
)

func labelOf(text string) (l label, value string) {
	start := mailtext.Clip(text, 200)
	if !strings.ContainsAny(start, ":：") {
		return labelNone, ""
	}

	m := labelLine().FindStringSubmatch(start)
	if m == nil {
		return labelNone, ""
	}
	return labelIndex[strings.ToLower(strings.TrimSpace(m[1]))], text[len(m[0]):]
}

// headerBlock reports whether the header of a quoted message starts at lines[i], and where it ends.
//
// A patron may write "From: Monday, To: Friday" about a booking. So unless afterSeparator is set,
// the block must contain an address, or both a time and a subject.
func headerBlock(lines []line, i int, afterSeparator bool) (end int, ok bool) {
	kinds := map[label]bool{}
	address := false
	dated := false
	wrapped, empty := 0, 0
	end = i

	for j := i; j < len(lines) && j < i+30; j++ {
		text := lines[j].plain
		if strings.TrimSpace(text) == "" {
			empty++
			if empty > 1 || j == i {
				break
			}
			continue
		}

		l, value := labelOf(text)
		if l == labelNone || (kinds[l] && l != labelCc && l != labelOther) {
			if j == i || empty > 0 {
				break
			}
			wrapped++
			if wrapped > 3 {
				break
			}
			continue
		}

		kinds[l] = true
		wrapped, empty = 0, 0
		end = j + 1
		address = address || ((l == labelFrom || l == labelTo || l == labelCc) && strings.Contains(value, "@"))
		dated = dated || (l == labelDate && hasTime().MatchString(mailtext.Clip(value, 200)))
	}

	n := 0
	for l := range kinds {
		if l != labelOther && l != labelCc {
			n++
		}
	}

	switch {
	case !kinds[labelFrom] || n < 2:
		return 0, false
	case afterSeparator, n >= 3 && address, n >= 3 && dated && kinds[labelSubject]:
		return end, true
	}
	return 0, false
}

// separator reports whether a separator line or header block starts a quoted message at lines[i].
// end is the index of the message's first body line.
func separator(lines []line, i int, own []string) (end int, ok bool) {
	text := lines[i].plain
	if containsAny(text, own) {
		return i + 1, true
	}

	next := i + 1
	for next < len(lines) && next < i+3 && strings.TrimSpace(lines[next].text) == "" {
		next++
	}

	switch {
	case lines[i].startsQuotedMail:
		if e, ok := headerBlock(lines, i, true); ok {
			return e, true
		}
		return i, true
	case originalWords().MatchString(text), forwardWords().MatchString(text):
		if e, ok := headerBlock(lines, next, true); ok {
			return e, true
		}
		return i + 1, true
	case horizontalRule().MatchString(text), dashed().MatchString(text):
		return headerBlock(lines, next, true)
	}

	return headerBlock(lines, i, false)
}
