// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/richtext"
)

// The editor shows bare web and email addresses as text, and the renderer links them. An escape within
// one, or next to it, can cut its link short, which would send readers to the wrong place.

const (
	emailPattern = `[A-Za-z0-9](?:[\w.+'-]*\w)?@(?:[A-Za-z0-9-]+\.)+[A-Za-z]{2,}`

	// A path ends before a sentence's punctuation, and has only paired brackets.
	pathChar   = `[\w@%+#&/=$-]|\([\w.-]*\)`
	wwwPattern = `\bwww\.(?:[A-Za-z0-9-]+\.)+[a-z]+(?:[/?#](?:[.,;:!?~']*(?:` + pathChar + `))*)?`
)

var (
	emailOrWWW = lazyregexp.New(emailPattern + "|" + wwwPattern)
	wholeEmail = lazyregexp.New(`^` + emailPattern + `$`)
)

// addressTarget returns the URL to which the renderer links a bare address, or "" for other text.
func addressTarget(text string) string {
	switch lower := strings.ToLower(text); {
	case strings.ContainsFunc(text, func(r rune) bool { return isBlank(char{r: r}) }):
		return ""
	case strings.HasPrefix(lower, "http://"), strings.HasPrefix(lower, "https://"):
		return text
	case wholeEmail().MatchString(text):
		return "mailto:" + text
	case strings.HasPrefix(text, "www."):
		return "http://" + text
	}
	return ""
}

// isOwnTarget reports whether a link's label is a bare address that the renderer links to its target.
func isOwnTarget(label, href string) bool {
	target := addressTarget(label)
	return target != "" && decodeURL(cmp.Or(watchURL(target), target)) == decodeURL(href)
}

func decodeURL(address string) string {
	if decoded, err := url.PathUnescape(address); err == nil {
		return decoded
	}
	return address
}

// withAddresses returns a copy of a line in which the bare addresses in its text are marked.
func withAddresses(l line) line {
	l = slices.Clone(l)
	for rest := l; len(rest) > 0; {
		first := rest[0]
		n := rest.run(func(c char) bool { return sameFormat(c, first) })
		if first.href == "" && first.address == "" && first.picture == "" && first.style&monospace == 0 {
			markAddresses(rest[:n])
		}
		rest = rest[n:]
	}
	return l
}

func sameFormat(a, b char) bool {
	a.r = b.r
	return a == b
}

func markAddresses(l line) {
	mark := func(from int, address string) {
		for i := range utf8.RuneCountInString(address) {
			l[from+i].address = address
		}
	}

	offset := 0
	for _, part := range richtext.SplitLinks(l.text()) {
		if part.Link && addressTarget(part.Text) != "" {
			mark(offset, part.Text)
		} else {
			at := offset
			done := 0
			for _, m := range emailOrWWW().FindAllStringIndex(part.Text, -1) {
				at += utf8.RuneCountInString(part.Text[done:m[0]])
				done = m[0]
				mark(at, part.Text[m[0]:m[1]])
			}
		}
		offset += utf8.RuneCountInString(part.Text)
	}
}

// cutsEmailAddress reports whether got links only a part of an email address that is marked in want.
func cutsEmailAddress(got, want line) bool {
	for i, c := range want {
		differs := got[i].address != "" && got[i].address != c.address
		if differs && wholeEmail().MatchString(c.address) {
			return true
		}
	}
	return false
}
