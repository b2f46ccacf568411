// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"mime/quotedprintable"
	"strings"
	"unicode/utf8"

	"refdesk/bridge/mail/internal/mailtext"
)

// flow encodes text as format=flowed (RFC 3676 §4), with soft breaks at 72 characters so that
// phones can reflow it. Quoted lines and lines without spaces are not wrapped. The first literalLines
// lines are never quotes.
func flow(s string, literalLines int) string {
	var b strings.Builder
	for i, l := range strings.Split(strings.TrimRight(mailtext.Clean(s), "\n"), "\n") {
		if l != "-- " {
			l = strings.TrimRight(l, " \t")
		}
		quoted := i >= literalLines && strings.HasPrefix(l, ">")
		if quoted || strings.HasPrefix(l, "--") {
			b.WriteString(l + "\n")
			continue
		}

		rest := l
		for utf8.RuneCountInString(rest) > 72 {
			at := breakAt(rest)
			if at <= 0 {
				break
			}
			b.WriteString(spaceStuff(rest[:at]) + "\n")
			rest = rest[at:]
		}

		b.WriteString(spaceStuff(rest) + "\n")
	}

	return b.String()
}

// breakAt returns the offset for a soft line break, or -1.
func breakAt(s string) int {
	at, n := -1, 0
	for i, r := range s {
		n++
		if n > 72 && at > 0 {
			break
		}
		if r == ' ' && i > 0 && i+1 < len(s) && s[i+1] != ' ' && s[i+1] != '>' && strings.TrimSpace(s[:i]) != "" {
			at = i + 1
		}
	}

	return at
}

// spaceStuff applies space-stuffing (RFC 3676 §4.4).
func spaceStuff(l string) string {
	if strings.HasPrefix(l, " ") || strings.HasPrefix(l, ">") || strings.HasPrefix(l, "From ") {
		return " " + l
	}
	return l
}

// quotedPrintable encodes text (RFC 2045 §6.7): lines of at most 76 characters, each ending in CRLF.
func quotedPrintable(s string) []byte {
	var out bytes.Buffer
	w := quotedprintable.NewWriter(&out)
	_, _ = w.Write([]byte(strings.TrimSuffix(s, "\n") + "\n")) // a bytes.Buffer never fails
	_ = w.Close()
	return out.Bytes()
}
