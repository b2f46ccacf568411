// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// codeWord matches one word with a digit or "@", such as a PIN or an email address.
var codeWord = lazyregexp.New(`^\S*[\p{Nd}@]\S*$`)

// checkedSubject is a message's subject as it is stored.
type checkedSubject struct {
	text        string
	doubtful    bool // it may have removed text
	unconfirmed bool // a placeholder replaced a word that the quote lacks, and that may therefore be new
}

// checkSubject masks the message's own subject. Unlike a quote, it is often retyped, so a placeholder
// replaces only what it also replaced in the quote, or a code in a subject that has a reply prefix.
func (c *comparison) checkSubject(subject string) checkedSubject {
	isReply := replyWord().MatchString(subject)
	unquoted := func(text string) bool { return !slices.Contains(c.removed, fingerprint(text)) }
	masked, spans := c.maskSubject(subject, func(text string, _ gap) bool {
		return !unquoted(text) || (isReply && codeWord().MatchString(text))
	})

	return checkedSubject{
		text:        masked,
		doubtful:    len(c.subjectGaps) > 0 && BaseSubject(masked) != "" && !c.isThreadSubject(masked),
		unconfirmed: slices.ContainsFunc(spans, unquoted),
	}
}

// maskSubject puts the placeholders of earlier subjects into a subject, provided that this makes it one
// of the thread's. It also returns the texts that they replaced.
func (c *comparison) maskSubject(subject string, accept func(string, gap) bool) (masked string, spans []string) {
	if len(c.subjectGaps) == 0 || c.isThreadSubject(subject) {
		return subject, nil
	}

	topic := BaseSubject(subject)
	masked = fillGaps(topic, c.subjectGaps, func(s *searchText, p span, g gap) bool {
		text := s.text[p.from:p.to]
		ok := isShortPhrase(text) && accept(text, g)
		if ok {
			spans = append(spans, text)
		}
		return ok
	})

	switch {
	case !c.isThreadSubject(masked):
		return subject, nil
	case strings.Contains(subject, topic):
		return strings.Replace(subject, topic, masked, 1), spans
	}
	return masked, spans
}

// fitsQuotedSubject reports whether text can stand for a gap in the Subject line of a quoted header.
func fitsQuotedSubject(text string, g gap) bool {
	return (g.before != "" && g.after != "") || !prose().MatchString(text)
}

// isThreadSubject reports whether the thread has a subject as it is, apart from added prefixes.
func (c *comparison) isThreadSubject(subject string) bool {
	topic := fingerprint(BaseSubject(subject))
	return slices.ContainsFunc(slices.Concat(c.thread.Subjects, c.thread.Removals.Subjects), func(earlier string) bool {
		own := fingerprint(BaseSubject(earlier))
		return own != "" && strings.HasSuffix(topic, own) && SameSubject(subject, earlier)
	})
}

func (c *comparison) noteRemoved(texts ...string) {
	for _, text := range texts {
		c.removed = append(c.removed, fingerprint(withoutClientMarks(text)))
	}
}
