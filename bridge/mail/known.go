// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
)

// inBrackets are what programs add to a text that they quote: where links lead, and the names of pictures.
var inBrackets = pattern(`<[^<>]*>|\[(cid|picture|image):?[^\[\]]*\]`)

// lettersOf is a text without all that mail programs change when they quote it: only letters and digits are left.
func lettersOf(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, inBrackets().ReplaceAllString(s, ""))
}

// known are the texts of a thread, to compare quotes with.
type known struct {
	letters string   // of all of them, one a line
	texts   []string // as they are
}

func newKnown(texts []string) known {
	all := make([]string, len(texts))
	for i, t := range texts {
		all[i] = lettersOf(t)
	}
	return known{strings.Join(all, "\n"), texts}
}

func (k known) none() bool { return k.letters == "" }

// has reports whether a line was in the thread before; said is false if it says nothing.
func (k known) has(l line) (has, said bool) {
	b := lettersOf(strings.TrimLeft(l.plain, "> \t"))
	return strings.Contains(k.letters, b), b != "" && !l.ours
}

// answered reports whether a quote holds a line that was not in the thread before, between lines that were: somebody has written into it.
// What stands above and below may be put there by mail servers, such as warnings.
func (k known) answered(lines []line) bool {
	begun, fresh := false, false
	for _, l := range lines {
		has, said := k.has(l)
		switch {
		case !said, has && len(lettersOf(l.plain)) < 4: // "To:" stands in any thread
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

// all reports whether every line was in the thread before.
func (k known) all(lines []line) bool {
	for _, l := range lines {
		if has, said := k.has(l); said && !has {
			return false
		}
	}
	return !k.none()
}

// untouched reports whether nobody has written into the newest mail of a quote: it is marked line by line, or all of it was in the thread.
func (k known) untouched(quote []line) bool {
	m := quotedMails(quote, 0)[0]
	body := quote[m.body:m.to]
	if !slices.ContainsFunc(body, func(l line) bool { _, said := k.has(l); return said && l.depth == 0 }) {
		return true
	}
	return k.all(body[withoutBanner(body):withoutSignature(body, 0, len(body))])
}

// most reports whether most of what some lines say was in the thread before.
func (k known) most(lines []line) bool {
	old, all := 0, 0
	for _, l := range lines {
		if has, said := k.has(l); said {
			n := len(lettersOf(l.plain))
			all += n
			if has {
				old += n
			}
		}
	}
	return old*10 >= all*6
}

// newAbove counts the lines that stand above the first one that was in the thread before. Greetings and single words don't count.
func (k known) newAbove(lines []line) int {
	fresh := 0
	for i, l := range lines {
		has, said := k.has(l)
		n := len(lettersOf(l.plain))
		switch {
		case !said, has && n < 10:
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

// mostCompared is how much of a mail is compared with each one of the thread, in lines and in bytes.
const (
	comparedLines = 60
	comparedBytes = 8 << 10
)

// mail reports whether some lines are one of the thread's mails, and not merely a sentence out of it.
func (k known) mail(lines []line) bool {
	var said []string
	for _, l := range lines {
		if b := lettersOf(strings.TrimLeft(l.plain, "> \t")); b != "" && len(said) < comparedLines {
			said = append(said, b)
		}
	}
	for _, t := range k.texts {
		letters := newestMail(t)
		shared := 0
		for _, b := range said {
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

// newestMail is what a text says above the mails that it quotes, as letters.
func newestMail(t string) string {
	lines := textLines(desk.CutBytes(t, comparedBytes))
	return lettersOf(joined(lines[:quotedMails(lines, 0)[0].to]))
}
