// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"
)

// quoteState is the result of comparing a quoted notification with the stored one.
type quoteState uint8

const (
	quoteUnknown quoteState = iota // there is no stored copy, or there is unknown text around the quote
	quoteIntact                    // dropping the quote loses nothing that the author wrote
	quoteEdited                    // the author has written in it
)

// checkQuote compares the quote in lines with the stored notification, and restores quote prefixes that
// wrapping has lost. It reads the words from unmasked, because a placeholder may have replaced an answer.
// Both are parallel to c.lines.
func (c *comparison) checkQuote(lines, unmasked []line) quoteState {
	o := newOriginal(c.thread.Notification)
	first := slices.IndexFunc(lines, func(l line) bool { return l.quoted })
	if first < 0 || o.key == "" {
		return quoteUnknown
	}
	for !lines[len(lines)-1].quoted {
		lines = lines[:len(lines)-1]
	}

	tokens := o.tokens(unmasked[:len(lines)], first)
	start := o.findHead(tokens)
	if start < 0 {
		body := o.headlessStart(lines, first)
		start = slices.IndexFunc(tokens, func(t quoteToken) bool { return t.line >= body })
	}
	if start < 0 {
		return quoteUnknown
	}

	from := tokens[start].line
	to := len(lines)
	count, inLine := o.match(tokens[start:])
	if start+count < len(tokens) {
		to = tokens[start+count].line
	}

	// A footer that was added to the notification is quoted only below its last sentence.
	below := lines[to : to+boilerplateStart(stripQuoting(lines[to:]))]
	continues := !o.finished() && slices.ContainsFunc(below, func(l line) bool { return l.depth > 0 || o.begins(l) })
	spills := len(unmasked) > len(lines) && o.continuesWith(unmasked[len(lines)]) // wrapped without a prefix
	if inLine || continues || spills || c.quotesOtherEmail(lines[:from], first) {
		return quoteEdited
	}

	restoreQuoteDepth(lines[from:to])
	sharesLine := start > 0 && tokens[start-1].line == from
	if sharesLine || len(below) > 0 || c.hasNewQuotedLine(lines[:from], first) {
		return quoteUnknown
	}
	return quoteIntact
}

// headlessStart returns the first line of a notification whose first sentence is not quoted, or len(lines).
func (o *original) headlessStart(lines []line, first int) int {
	body := quotedMails(lines, first)[0].body
	body += skipBanner(stripQuoting(lines[body:]))
	for body < len(lines) && lines[body].depth == 0 && !o.begins(lines[body]) {
		body++
	}
	return body
}

// quotesOtherEmail reports whether the lines above a notification have another, unknown email, which the
// author must have pasted.
func (c *comparison) quotesOtherEmail(above []line, first int) bool {
	mails := quotedMails(above, first)
	return slices.ContainsFunc(mails[:len(mails)-1], func(m quotedMail) bool { return c.hasNewQuotedLine(above[:m.to], m.body) })
}

func (c *comparison) hasNewQuotedLine(lines []line, from int) bool {
	for i := from; i < len(lines); i++ {
		if lines[i].quoted && c.origins[i] == originNew {
			return true
		}
	}
	return false
}

// boilerplateStart returns the index at which the disclaimers at the end of lines start. Unlike
// contentEnd, it stops at a paragraph whose first line could be an answer.
func boilerplateStart(lines []line) int {
	end := trimTrailer(lines, 0, len(lines))
	for range maxNotices {
		start := noticeStart(lines, 0, end)
		if start == end {
			break
		}

		first := strings.ToLower(lines[start].plain)
		if isHardBreak(first) && !noticeTitle().MatchString(first) && !isNotice(first) && isNotice(unwrap(lines[start+1:end])) {
			return start + 1
		}
		end = trimTrailer(lines, 0, start)
	}
	return end
}

// restoreQuoteDepth marks as quoted the lines that continue a long quoted line without a prefix.
func restoreQuoteDepth(lines []line) {
	for i := 1; i < len(lines); i++ {
		if !lines[i].quoted && lineText(lines[i]) != "" && !isHardBreak(lines[i-1].plain) {
			lines[i].depth = 1
		}
	}
}
