// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/bridge/mail/mimeparse"
)

// QuotedAuthors returns the claimed authors of the messages that m forwards or quotes, from the top down.
// It never returns their recipients. An author whose From field has no address has only a Name.
func (m *Message) QuotedAuthors() (authors []mimeparse.Address) {
	if len(m.Forwarded) > 0 {
		return append([]mimeparse.Address{m.Forwarded[0].FromAddress()}, m.Forwarded[0].QuotedAuthors()...)
	}

	lines := textLines(trimmableStart(m.Text))
	bare := stripQuoting(lines)
	for _, q := range quotedMails(lines, 0) {
		// A message without text shares its head with the next one.
		for head := bare[q.from:q.body]; len(head) > 0; {
			end := slices.IndexFunc(head, func(l line) bool { return strings.TrimSpace(l.plain) == "" })
			if end < 0 {
				end = len(head)
			}

			if author := authorIn(head[:end]); author != (mimeparse.Address{}) {
				authors = append(authors, author)
			}
			head = head[min(end+1, len(head)):]
		}
	}
	return authors
}

// authorIn returns the author that a header block or an attribution names.
func authorIn(head []line) mimeparse.Address {
	firstField := len(head)
	for i, l := range head {
		switch label, _ := labelOf(l.plain); label {
		case labelNone:
		case labelFrom:
			value := fromValue(head[i:])
			if who := addressIn(value); who.Addr != "" {
				return who
			}
			return mimeparse.Address{Name: strings.Trim(value, `"'* `)}
		default:
			firstField = min(firstField, i)
		}
	}
	return mimeparse.Address{Addr: addressIn(unwrap(head[:firstField])).Addr}
}

// fromValue returns the value of the From field that starts lines. It may be wrapped before the address.
func fromValue(lines []line) string {
	_, value := labelOf(lines[0].plain)
	if len(lines) > 1 && !strings.Contains(value, "@") {
		if next, _ := labelOf(lines[1].plain); next == labelNone {
			value += " " + lines[1].plain
		}
	}
	return value
}
