// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// redactText removes a phrase from a text of a record, and reports whether it occurred. Redacting a word
// always goes through it, so that a preview finds exactly what the command removes.
func (s *state) redactText(in record, text string, p mask.Phrase) (string, bool) {
	matches := p.Find(text)
	s.preview.add(in, text, matches)
	return mask.RedactMatches(text, matches), len(matches) > 0
}

// redactNames removes a phrase from a list of names in place, and reports whether any had it.
func (s *state) redactNames(in record, names []string, p mask.Phrase) (found bool) {
	for i, name := range names {
		if redacted, ok := s.redactText(in, name, p); ok {
			names[i] = redacted
			found = true
		}
	}
	return found
}

// rewriteDraft is rewriteWords for a draft. It rewrites the reply as one text, because a phrase may span
// its lines. rewrite must keep the line breaks.
func (s *state) rewriteDraft(d *Draft, rewrite func(string) string) bool {
	lines := d.Lines
	if len(lines) < 2 {
		return s.rewriteWords(d, rewrite)
	}

	before := d.Text()
	d.Lines = []string{before}
	changed := s.rewriteWords(d, rewrite)

	rest := strings.Split(d.Text(), "\n")
	for i, line := range lines { // an XMPP message may have several lines
		n := strings.Count(line, "\n") + 1
		lines[i] = strings.Join(rest[:n], "\n")
		rest = rest[n:]
	}
	d.Lines = lines
	return changed
}

// redactRemarks removes a phrase from what staff wrote in a chat outside its messages: held texts, and the
// reasons for a transfer and for urgency. It reports whether any had it.
func (s *state) redactRemarks(chat *Chat, p mask.Phrase) (found bool) {
	redact := func(in record, text *string) {
		if redacted, ok := s.redactText(in, *text, p); ok {
			*text = redacted
			put(s, in)
			found = true
		}
	}

	redact(chat, &chat.Offer.Why)
	if u := s.urgent(chat.Number); u != nil {
		redact(u, &u.Why)
	}
	for _, held := range find[HeldText](s, Range{}) {
		if held.Chat == chat.Number {
			redact(held, &held.Text)
		}
	}
	return found
}

// auditRedaction records who redacted in a chat or ticket.
func (s *state) auditRedaction(kind string, number uint64) {
	s.audit(AuditEntry{By: s.staffActor(), What: AuditRedacted, Of: kind, Ref: number})
}
