// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"cmp"
	"net/mail"
	"strings"
	"time"

	"golang.org/x/net/publicsuffix"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk/lazyregexp"
)

// The limits of one address list.
const (
	maxAddresses    = 1000
	maxAddressBytes = 128 << 10
)

var bareAddress = lazyregexp.New(`[^\s<>()\[\]",;:@]+@[^\s<>()",;:@]+`)

// ParseAddressList parses the address lists of some fields, including lists that violate RFC 5322.
func ParseAddressList(values []string) []Address {
	var all []Address
	size := 0
	for _, v := range values {
		previous := ""
		for _, piece := range splitAddresses(v) {
			size += len(piece)
			if len(all) == maxAddresses || size > maxAddressBytes {
				return all
			}

			// The address may double as an unquoted name: ann@example.org, Ann <ann@example.org>.
			a, ok := parseMailbox(piece)
			if ok && !a.Same(previous) {
				all = append(all, a)
				previous = a.Addr
			}
		}
	}

	return all
}

// splitAddresses splits a list into mailboxes. Words between commas that hold no address are part of
// a display name that lacks its quotes, as in: Lee, Ann <ann@example.org>.
func splitAddresses(v string) []string {
	masked := maskPhrases(v)
	hasGroup := strings.Contains(masked, ";") || !strings.Contains(masked, "<")

	var pieces []string
	var start int
	var inAngle, hasAddr bool
	for i := 0; i < len(masked) && len(pieces) < maxAddresses; i++ {
		switch c := masked[i]; {
		case c == '@':
			hasAddr = true
		case c == '<', c == '>':
			inAngle = c == '<'
		case inAngle:
		case c == ':' && hasGroup && !hasAddr:
			start = i + 1
		case (c == ',' || c == ';') && hasAddr:
			pieces = append(pieces, v[start:i])
			start = i + 1
			hasAddr = false
		}
	}

	if strings.Contains(v[start:], "@") || len(pieces) == 0 {
		pieces = append(pieces, v[start:])
	}
	return pieces
}

// maskPhrases returns a string of the same length in which only structural punctuation is left:
// quoted strings and encoded words become letters, and comments become spaces. A quote or a
// parenthesis that is never closed is ordinary text.
func maskPhrases(s string) string {
	masked := []byte(s)
	fill := func(from, to int, c byte) {
		for i := from; i < to; i++ {
			masked[i] = c
		}
	}
	for _, word := range encodedWord().FindAllStringIndex(s, maxAddresses) {
		fill(word[0], word[1], 'x')
	}

	fillers := map[byte]byte{'"': 'x', '(': ' '}
	for i := 0; i < len(masked); i++ {
		c := masked[i]
		if c == '\\' {
			i++
		}
		if fillers[c] == 0 {
			continue
		}

		n := delimitedLength(masked[i:])
		fill(i, i+n, fillers[c])
		if n == 0 {
			delete(fillers, c) // searching again would take quadratic time
		}
	}
	return string(masked)
}

// delimitedLength returns the length of the quoted string or comment that starts b, or 0 if it is
// never closed.
func delimitedLength(b []byte) int {
	comment := b[0] == '('
	depth := 1
	for i := 1; i < len(b); i++ {
		switch c := b[i]; {
		case c == '\\':
			i++
		case comment && c == '(':
			depth++
		case comment && c == ')', !comment && c == '"':
			depth--
		}
		if depth == 0 {
			return i + 1
		}
	}

	return 0
}

// parseMailbox parses one mailbox.
func parseMailbox(s string) (Address, bool) {
	s = strings.Trim(s, " \t\r\n,;")
	if s == "" {
		return Address{}, false
	}

	masked := maskPhrases(s)
	if !strings.Contains(masked, "@") {
		// Some clients quote or encode the address together with the name.
		if decoded := decodeWords(s); strings.Contains(decoded, "@") {
			s = decoded
			masked = decoded
		}
	}

	if open := angleStart(masked); open >= 0 {
		inner, _, _ := strings.Cut(masked[open+1:], ">")
		from := open + 1
		to := from + len(inner)
		if strings.HasPrefix(inner, "@") || strings.HasPrefix(inner, "mailto:") {
			from += strings.LastIndexByte(inner, ':') + 1 // a source route, or a link
		}

		a := Address{phrase(s[:open]), cleanAddress(s[from:to])}
		if a.Addr == "" {
			// "<>" is the null sender, and "name@example.org <>" is seen too.
			a.Addr = cleanAddress(bareAddress().FindString(s[:open]))
		}
		return a, a != Address{}
	}

	at := bareAddress().FindStringIndex(masked)
	if at == nil {
		if strings.ContainsAny(s, " \t") || strings.HasPrefix(s, "=?") {
			return Address{Name: phrase(s)}, true
		}
		return Address{Addr: cleanAddress(s)}, true // a local address, such as "root"
	}

	_, comment, _ := strings.Cut(s[:at[0]]+s[at[1]:], "(") // RFC 822: address (Name)
	comment, _, _ = strings.Cut(comment, ")")
	return Address{phrase(comment), cleanAddress(s[at[0]:at[1]])}, true
}

// angleStart returns the index of the "<" that opens a masked mailbox's address, or -1.
func angleStart(masked string) int {
	if head, _, ok := strings.CutLast(masked, "@"); ok {
		if open := strings.LastIndexByte(head, '<'); open >= 0 {
			return open
		}
	}
	return strings.LastIndexByte(masked, '<')
}

// phrase decodes a display name: quotes, escapes and encoded words.
func phrase(s string) string {
	s = strings.TrimSpace(s)
	if len(s) >= 2 && s[0] == '"' && s[len(s)-1] == '"' {
		s = s[1 : len(s)-1]
	}
	return mailtext.Clip(mailtext.OneLine(decodeWords(unquoteAll(s))), 200)
}

// cleanAddress removes comments, white space and needless quotes from an addr-spec.
func cleanAddress(s string) string {
	s = mailtext.WithoutControls(ToUTF8(s))

	var kept []byte
	for i, c := range []byte(maskPhrases(s)) {
		if c != ' ' {
			kept = append(kept, s[i])
		}
	}
	s = mailtext.Clip(strings.Trim(string(kept), "<>"), 320) // generous; RFC 3696, erratum 1690, allows 254

	// The whole address may be quoted.
	if strings.HasSuffix(s, `"`) || strings.HasSuffix(s, "'") {
		s = strings.Trim(s, `"'`)
	}
	if local, domain, ok := splitAddrSpec(s); ok && strings.Contains(s, `"`) {
		return quoteLocal(local) + "@" + domain
	}
	return s
}

// Split returns the local part and the lower-case domain.
func (a Address) Split() (local, domain string) {
	i := strings.LastIndexByte(a.Addr, '@')
	if i < 0 {
		return a.Addr, ""
	}
	return a.Addr[:i], strings.ToLower(a.Addr[i+1:])
}

// Same reports whether a is non-empty and equal to addr, ignoring case.
func (a Address) Same(addr string) bool { return a.Addr != "" && strings.EqualFold(a.Addr, addr) }

// parseDate parses an RFC 5322 date or a common variant. It returns the zero time for an invalid or
// implausible date.
func parseDate(s string) time.Time {
	s = mailtext.OneLine(s)
	if t, err := mail.ParseDate(s); err == nil {
		return plausibleDate(t)
	}

	s, _, _ = strings.Cut(s, " (")
	for _, layout := range []string{
		"Mon, 2 Jan 2006 15:04:05", "Mon, 2 Jan 2006 15:04:05 MST", "2 Jan 2006 15:04:05", "Mon 2 Jan 2006 15:04:05 -0700",
		"Mon Jan 2 15:04:05 2006", "Mon Jan 2 15:04:05 MST 2006", "Mon, 2 Jan 2006 15:04 -0700", "Mon, 2 Jan 06 15:04:05 -0700",
		time.RFC3339, "2006-01-02 15:04:05 -0700", "2006-01-02 15:04:05", "Mon, 2 January 2006 15:04:05 -0700",
		"Monday, 2 January 2006 15:04:05 -0700", "Mon, 02-Jan-2006 15:04:05 -0700",
	} {
		if t, err := time.Parse(layout, s); err == nil {
			return plausibleDate(t)
		}
	}

	return time.Time{}
}

func plausibleDate(t time.Time) time.Time {
	if t.Year() < 1980 || t.Year() > 2200 {
		return time.Time{}
	}
	return t
}

// SameSite reports whether the address has the same organisational domain as domain.
func (a Address) SameSite(domain string) bool {
	_, of := a.Split()
	return sameSite(of, domain)
}

// likelyRegistrable matches a name directly below a probable public suffix. The Public Suffix List
// lacks some, such as gov.si.
var likelyRegistrable = lazyregexp.New(`(?i)[^.]+\.((com?|org?|net?|ac|edu|go[vb]?|gouv|nom|sch|ltd|plc|me|id|info|asso)\.[a-z]{2}|(lib|k12)\.[a-z]{2}\.us|(act|nsw|nt)\.gov\.au)$`)

// sameSite is a stricter SameOrganisation for trust decisions. If in doubt, it returns false.
func sameSite(a, b string) bool {
	return SameOrganisation(a, b) && strings.EqualFold(likelyRegistrable().FindString(a), likelyRegistrable().FindString(b))
}

// SameOrganisation reports whether two domains share an organisational domain.
func SameOrganisation(a, b string) bool { return a != "" && Organisation(a) == Organisation(b) }

// Organisation returns the organisational domain (RFC 7489 §3.2), such as library.ac.uk. For a
// public suffix it returns the suffix.
func Organisation(domain string) string {
	domain = strings.ToLower(strings.Trim(domain, "."))
	registered, _ := publicsuffix.EffectiveTLDPlusOne(domain)
	return cmp.Or(registered, domain)
}
