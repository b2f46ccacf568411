// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"
)

// stripNotification returns the text above and below a quoted notification. If the quote is not one
// block, it returns the text unchanged and false, since the answers would make no sense without it. The
// author's own quotations above the notification are kept.
func (c *comparison) stripNotification(reply Reply, o TrimOptions, staffOnly func(string) bool) (_ string, ok bool) {
	text := reply.Text
	lines := c.withOwnQuotations(textLines(text), staffOnly)
	blocks := quoteBlocks(splitSegments(lines, nil))

	isHead := func(l line) bool { return strings.Contains(l.plain, StaffMailHeader) }
	head := slices.IndexFunc(lines, isHead)
	if head < 0 && reply.Shown == ShownTop && slices.ContainsFunc(c.lines, isHead) {
		head = len(lines) // the notification is already trimmed
	}

	first := slices.IndexFunc(blocks, func(b segment) bool {
		block := lines[b.from:b.to]
		pasted := b.to <= head && block[0].depth > 0
		return staffOnly(joinLines(block)) || (!pasted && c.quotesEmail(block))
	})
	if first < 0 {
		return text, true
	}

	quote := blocks[first]
	wroteAbove := trimmedText(lines[:contentEnd(lines, 0, quote.from)]) != ""
	below := trimmedText(lines[quote.to:])
	_, startsNote := o.cutNoteLabel(strings.TrimSpace(below))
	switch {
	case first < len(blocks)-1:
		return text, false
	case wroteAbove && quote.kind == kindEmbedded: // without quote prefixes, the authors cannot be told apart
		return text, false
	case wroteAbove && noteWord().MatchString(below):
		return text, false
	case !wroteAbove && startsNote:
		return strings.TrimSpace(below), true
	}
	return strings.TrimSpace(o.textAbove(lines[:quote.from]) + "\n\n" + below), true
}

// quoteBlocks joins adjacent quotes and attributions. A block has the kind of its last segment.
func quoteBlocks(parts []segment) (blocks []segment) {
	for i, p := range parts {
		switch {
		case p.kind == kindText:
		case i == 0 || parts[i-1].kind == kindText:
			blocks = append(blocks, p)
		default:
			last := &blocks[len(blocks)-1]
			last.kind = p.kind
			last.to = p.to
		}
	}
	return blocks
}

// quotesEmail reports whether a block has a client's attribution, or text from the thread.
func (c *comparison) quotesEmail(block []line) bool {
	if block[0].depth == 0 && hasTime().MatchString(block[0].plain) {
		return true
	}

	allKnown := true
	for _, l := range block {
		key := fingerprint(withoutClientMarks(l.plain))
		known := key == "" || c.knows(key)
		if known && len(key) >= minDistinctive {
			return true
		}
		allKnown = allKnown && known
	}
	return allKnown
}

// mayHaveAnswersInQuote reports whether the author announces or marks inline replies, and the quote has
// lines that the thread lacks. Dropping it could then drop answers.
func (c *comparison) mayHaveAnswersInQuote(lines []line, author string) bool {
	for i, l := range lines {
		if l.depth > 0 && c.origins[i] == originNew {
			return mayHaveInlineReplies(lines, splitSegments(lines, staffHeads), []string{author})
		}
	}
	return false
}
