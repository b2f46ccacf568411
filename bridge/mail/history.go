// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"index/suffixarray"
	"slices"
	"strings"
	"sync"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// inBrackets matches the link targets and image placeholders that clients add when quoting.
var inBrackets = lazyregexp.New(`<[^<>]*>|\[(cid|picture|image):?[^\[\]]*\]`)

// lettersOf reduces s to lower-case letters and digits, which survive quoting unchanged.
func lettersOf(s string) string {
	if mayHaveMarks(s) {
		s = inBrackets().ReplaceAllString(s, "")
	}

	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, s)
}

// history indexes the earlier messages of a thread, for comparison with quotes.
type history struct {
	letters *suffixarray.Index // lettersOf each message, joined by newlines
	mails   func() []string    // newestMail of each
}

// newHistory indexes the last texts, up to maxKnownBytes. Quotes of the others count as new.
func newHistory(texts []string) history {
	var all []string
	for _, t := range lastTexts(texts, maxTrimBytes, maxKnownBytes) {
		all = append(all, lettersOf(t))
	}

	return history{
		letters: suffixarray.New([]byte(strings.Join(all, "\n"))),
		mails: sync.OnceValue(func() []string {
			var mails []string
			for _, t := range lastTexts(texts, comparedBytes, maxTrimBytes/2) {
				mails = append(mails, newestMail(t))
			}
			return mails
		}),
	}
}

// lastTexts cuts texts to maxEach bytes, and returns the last ones that fit into maxTotal.
func lastTexts(texts []string, maxEach, maxTotal int) []string {
	var last []string
	for _, t := range slices.Backward(texts) {
		t = desk.CutBytes(t, maxEach)
		if len(t) <= maxTotal {
			last = append(last, t)
			maxTotal -= len(t)
		}
	}

	return last
}

func (h history) empty() bool { return len(h.letters.Bytes()) == 0 }

// has reports whether l occurs in the thread. significant is false for our footer and for lines
// without letters or digits.
func (h history) has(l line) (has, significant bool) {
	b := lettersOf(strings.TrimLeft(l.plain, "> \t"))
	return b == "" || len(h.letters.Lookup([]byte(b), 1)) > 0, b != "" && !l.ours
}

// hasInlineReply reports whether a quote has a new line between known lines. New text above or
// below is ignored, since servers add banners and disclaimers there.
func (h history) hasInlineReply(lines []line) bool {
	begun := false
	fresh := false
	for _, l := range lines {
		has, significant := h.has(l)
		switch {
		case !significant, has && len(lettersOf(l.plain)) < 4: // short lines such as "To:" match any thread
		case has && fresh:
			return true
		case has:
			begun = true
		default:
			fresh = begun
		}
	}

	return false
}

// hasAll reports whether every significant line occurs in the thread.
func (h history) hasAll(lines []line) bool {
	for _, l := range lines {
		if has, significant := h.has(l); significant && !has {
			return false
		}
	}
	return !h.empty()
}

// unedited reports whether the newest quoted message has no inline replies: either every line is
// marked as quoted, or all of it occurs in the thread.
func (h history) unedited(quote []line) bool {
	m := quotedMails(quote, 0)[0]
	body := quote[m.body:m.to]
	if !slices.ContainsFunc(body, func(l line) bool { _, significant := h.has(l); return significant && l.depth == 0 }) {
		return true
	}
	return h.hasAll(body[skipBanner(body):contentEnd(body, 0, len(body))])
}

// hasMost reports whether at least 60% of the text occurs in the thread.
func (h history) hasMost(lines []line) bool {
	old, all := 0, 0
	for _, l := range lines {
		if has, significant := h.has(l); significant {
			n := len(lettersOf(l.plain))
			all += n
			if has {
				old += n
			}
		}
	}

	return old*10 >= all*6
}

// newAbove returns the number of new lines before the first known one. Greetings and other short
// text are ignored.
func (h history) newAbove(lines []line) int {
	fresh := 0
	for i, l := range lines {
		has, significant := h.has(l)
		n := len(lettersOf(l.plain))
		switch {
		case !significant, has && n < 10:
		case !has:
			fresh += n
		case fresh < 15:
			return 0
		default:
			return i
		}
	}

	return 0
}

// Limits on how much of a message matchesMessage compares.
const (
	comparedLines = 60
	comparedBytes = 8 << 10
)

// matchesMessage reports whether lines reproduce most of an earlier message, not just an excerpt.
func (h history) matchesMessage(lines []line) bool {
	var significant []string
	for _, l := range lines {
		if b := lettersOf(strings.TrimLeft(l.plain, "> \t")); b != "" && len(significant) < comparedLines {
			significant = append(significant, b)
		}
	}

	for _, letters := range h.mails() {
		shared := 0
		for _, b := range significant {
			if strings.Contains(letters, b) {
				shared += len(b)
			}
		}

		if letters != "" && shared*10 >= len(letters)*6 {
			return true
		}
	}

	return false
}

// newestMail returns lettersOf the text above the first quoted message.
func newestMail(t string) string {
	lines := textLines(trimmableStart(t))
	return lettersOf(unwrap(lines[:quotedMails(lines, 0)[0].to]))
}
