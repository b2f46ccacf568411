// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"fmt"
	"strings"

	"golang.org/x/net/idna"

	"refdesk/bridge/mail/internal/mailtext"
)

// specials are the characters that a local part can hold only in quotes (RFC 5322 §3.2.3).
const specials = ` ()<>[]:;@\,"`

var escapeSpecials, unescapeSpecials = specialsReplacers()

func specialsReplacers() (escape, unescape *strings.Replacer) {
	var forward, back []string
	for _, c := range specials {
		escaped := fmt.Sprintf(`\x{%02X}`, c)
		forward = append(forward, string(c), escaped)
		back = append(back, escaped, string(c), strings.ToLower(escaped), string(c))
	}
	return strings.NewReplacer(forward...), strings.NewReplacer(back...)
}

// StoredAddress returns the form in which the desk stores an address. Stored addresses have no
// quotes, spaces or commas, so that no list can split one into another person's address:
// "ann lee"@example.org becomes ann\x{20}lee@example.org. WireAddress reverses this.
func StoredAddress(addr string) string {
	local, domain, ok := splitAddrSpec(addr)
	if !ok {
		return addr
	}
	return escapeSpecials.Replace(local) + "@" + domain
}

// WireAddress returns the form of an address for headers and SMTP commands: the local part in quotes
// if it needs them, and the domain in punycode. Only a non-ASCII local part still requires SMTPUTF8.
func WireAddress(addr string) string {
	local, domain, ok := splitAddrSpec(addr)
	if !ok {
		return addr
	}
	return quoteLocal(local) + "@" + asciiDomain(domain)
}

// splitAddrSpec splits an address in either form, and decodes its local part.
func splitAddrSpec(addr string) (local, domain string, ok bool) {
	at := strings.LastIndexByte(addr, '@')
	if at <= 0 {
		return "", "", false
	}

	local = addr[:at]
	if strings.Contains(local, `"`) {
		return unquoteAll(local), addr[at+1:], true
	}
	return unescapeSpecials.Replace(local), addr[at+1:], !strings.Contains(local, "@")
}

// quoteLocal quotes a local part unless it is a dot-atom.
func quoteLocal(local string) string {
	if strings.ContainsAny(local, specials) || strings.Contains("."+local+".", "..") {
		return QuoteString(local)
	}
	return local
}

// QuoteString returns s as a quoted string (RFC 5322 §3.2.4).
func QuoteString(s string) string {
	s = strings.ReplaceAll(s, `\`, `\\`)
	return `"` + strings.ReplaceAll(s, `"`, `\"`) + `"`
}

// asciiDomain converts an international domain to punycode. An invalid one is returned unchanged.
func asciiDomain(domain string) string {
	const maxBytes = 4 * 253
	if mailtext.IsASCII(domain) || len(domain) > maxBytes {
		return domain
	}

	ascii, err := idna.Lookup.ToASCII(domain)
	if err != nil {
		return domain
	}
	return ascii
}

// unquote decodes a quoted string (RFC 5322 §3.2.4), with s starting after the opening quote. An
// unterminated string consumes all of s.
func unquote(s string) (text, rest string) {
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] == '"' {
			return b.String(), s[i+1:]
		}
		if s[i] == '\\' && i+1 < len(s) {
			i++
		}
		b.WriteByte(s[i])
	}

	return b.String(), ""
}

// unquoteAll removes the quotes and escapes of all quoted strings in s.
func unquoteAll(s string) string {
	var out strings.Builder
	for s != "" {
		var text string
		text, s = unquote(s)
		out.WriteString(text)
	}
	return out.String()
}
