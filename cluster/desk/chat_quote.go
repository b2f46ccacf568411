// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// maxQuoteBytes limits the text that a reply quotes.
const maxQuoteBytes = 80

// QuotePrefix returns the prefix with which a staff reply quotes l: "> ", its first words and a
// newline.
func (m *ChatMessage) QuotePrefix() string {
	text := strings.Join(strings.Fields(m.Body()), " ")
	if len(text) > maxQuoteBytes {
		text = CutBytes(text, maxQuoteBytes)
		if i := strings.LastIndexByte(text, ' '); i > 0 { // half a word would escape redaction
			text = text[:i]
		}
		text += " …"
	}
	return "> " + text + "\n"
}

// cutQuotation returns reply without its leading quotation of l. A shortened quotation may end
// anywhere, because redacting a word of l moves the point at which QuotePrefix cuts it.
func (m *ChatMessage) cutQuotation(reply string) (rest string, found bool) {
	first, rest, _ := strings.Cut(reply, "\n")
	whole := "> " + strings.Join(strings.Fields(m.Body()), " ")
	start, shortened := strings.CutSuffix(first, " …")
	return rest, first == whole || (shortened && len(start) > len("> ") && strings.HasPrefix(whole, start))
}

// hasExcerpt reports whether text is l on one line, or its beginning followed by an ellipsis. The
// Create ticket form suggests such a subject.
func (m *ChatMessage) hasExcerpt(text string) bool {
	whole := strings.Join(strings.Fields(m.Body()), " ")
	start, shortened := strings.CutSuffix(text, "…")
	return start != "" && (text == whole || (shortened && strings.HasPrefix(whole, start)))
}

// redactQuotations removes the quotation of a patron's message from the replies to it.
func (s *state) redactQuotations(chat *Chat, quoted *ChatMessage) {
	if quoted.From != FromPatron {
		return
	}

	for _, m := range find[ChatMessage](s, Range{Prefix: string(chatKey(chat.Number)), After: string(quoted.key())}) {
		if rest, ok := quoted.cutQuotation(m.Text); ok && m.From == FromStaff {
			s.redactTicket(chat, m, mask.Phrase{})
			s.redact(chat, m, "> "+redactedMask+"\n"+rest)
		}
	}
}
