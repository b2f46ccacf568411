// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"
)

// withOwnQuotations returns a copy of lines in which the author's own quotations are ordinary text, so that
// they are not removed with the notification. A reply to any other email has none, since it may quote a
// note or a colleague in a format that is not recognised.
func (c *comparison) withOwnQuotations(lines []line, staffOnly func(string) bool) []line {
	out := slices.Clone(lines)
	for i := range out {
		out[i].quoted = false // for markQuoted to decide again
	}

	if c.thread.Notification == "" {
		return out
	}

	bare := stripQuoting(lines)
	messages := newHistory(c.thread.Messages)
	head := slices.IndexFunc(lines, func(l line) bool { return containsAny(l.plain, staffHeads) })

	inEmail := false // a quoted email has begun, and may continue
	for _, p := range splitSegments(lines, staffHeads) {
		switch p.kind {
		case kindIntro: // "In 1998, Smith wrote:" is the author's
			text := unwrap(lines[p.from:p.to])
			inEmail = inEmail || lines[p.from].intro || hasTime().MatchString(text) || hasAddress().MatchString(text)
		case kindQuote:
			for _, run := range quoteRuns(lines, p) {
				block := bare[run.from:run.to]
				if inEmail || startsGroupWiseQuote(lines[run.from:]) || staffOnly(joinLines(block)) || c.hasEmailText(block, messages) {
					inEmail = !isWholeNotification(block)
				} else if head >= 0 || announcesQuotation(lines[:run.from]) || c.addsToThread(block) {
					markAsText(out[run.from:run.to])
				}
			}
		}
	}
	return out
}

// startsGroupWiseQuote reports whether lines start with ">>> Ann Lee 1/2/2027 8:20 AM >>>", which may be
// wrapped. That attribution looks like a quotation, and the email below it has no prefixes.
func startsGroupWiseQuote(lines []line) bool {
	closes := func(l line) bool { return strings.HasSuffix(strings.TrimSpace(l.plain), ">>>") }
	return strings.HasPrefix(lines[0].plain, ">>> ") && slices.ContainsFunc(lines[:min(3, len(lines))], closes)
}

// quoteRuns splits a quote at its unquoted empty lines.
func quoteRuns(lines []line, quote segment) (runs []segment) {
	for i := quote.from; i < quote.to; i++ {
		switch {
		case lines[i].depth == 0:
		case i == quote.from || lines[i-1].depth == 0:
			runs = append(runs, segment{kindQuote, i, i + 1})
		default:
			runs[len(runs)-1].to = i + 1
		}
	}
	return runs
}

func markAsText(lines []line) {
	for i := range lines {
		text := joinLines(lines[i : i+1])
		lines[i] = line{text: text, plain: normaliseSpaces(text)}
	}
}

func isWholeNotification(block []line) bool {
	key := fingerprint(unwrap(block))
	has := func(sentence string) bool { return strings.Contains(key, fingerprint(sentence)) }
	return (has(StaffMailHeader) && has(StaffMailFooter)) || (has(StaffNoReplyHeader) && has(StaffNoReplyFooter))
}

// hasEmailText reports whether a block without quote prefixes has an attribution, a header, a banner, or text
// that the thread has outside its messages, such as the wording of a notification.
func (c *comparison) hasEmailText(block []line, messages history) bool {
	if mails := quotedMails(block, 0); len(mails) > 1 || mails[0].body > 0 || bannerEnd(block, 0, false) > 0 {
		return true
	}

	return slices.ContainsFunc(block, func(l line) bool {
		key := lettersOf(l.plain)
		key = key[:min(len(key), minDistinctive)]
		return len(key) >= minRun && c.knows(key) && len(messages.letters.Lookup([]byte(key), 1)) == 0
	})
}

// announcesQuotation reports whether the text above a quote ends as in "This one is right:".
func announcesQuotation(above []line) bool {
	for _, l := range slices.Backward(above) {
		if text := strings.TrimSpace(l.plain); text != "" {
			return l.depth == 0 && strings.HasSuffix(text, ":") && !hasWroteVerb(text)
		}
	}
	return false
}

// addsToThread reports whether a block has lines that the thread lacks, and none of them between lines
// that it has.
func (c *comparison) addsToThread(block []line) bool {
	var begun, interrupted, adds bool
	for _, l := range block {
		switch key := fingerprint(link().ReplaceAllString(withoutClientMarks(l.plain), "")); {
		case key == "":
		case !c.knows(key):
			adds = true
			interrupted = begun
		case interrupted:
			return false
		default:
			begun = true
		}
	}
	return adds
}
