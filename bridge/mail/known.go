// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"index/suffixarray"
	"slices"
	"strings"
	"sync"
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
	letters *suffixarray.Index // of all of them, one a line
	mails   func() []string    // newestMail of each
}

// newKnown indexes the last texts, up to maxKnownBytes. Quotes of the others count as new.
func newKnown(texts []string) known {
	var all []string
	for _, t := range lastTexts(texts, maxTrimBytes, maxKnownBytes) {
		all = append(all, lettersOf(t))
	}

	return known{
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

func (k known) none() bool { return len(k.letters.Bytes()) == 0 }

// has reports whether a line was in the thread before; said is false if it says nothing.
func (k known) has(l line) (has, said bool) {
	b := lettersOf(strings.TrimLeft(l.plain, "> \t"))
	return b == "" || len(k.letters.Lookup([]byte(b), 1)) > 0, b != "" && !l.ours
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
	for _, letters := range k.mails() {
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
	lines := textLines(trimmableStart(t))
	return lettersOf(joined(lines[:quotedMails(lines, 0)[0].to]))
}
