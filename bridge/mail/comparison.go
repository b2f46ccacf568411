// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"cmp"
	"index/suffixarray"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
)

// origin says where a line of a message comes from.
type origin uint8

const (
	originNew     origin = iota // not known to the thread
	originLayout                // an empty line, a rule or a picture
	originThread                // quoted from the thread
	originHeading               // the attribution or header block of such a quote
	originBanner                // an external-sender banner within a quote
)

// comparison relates a message's lines to its thread. Unlike history, which guesses what to show, it
// decides what need not be stored, and so it is stricter.
type comparison struct {
	thread  Thread
	lines   []line
	origins []origin        // parallel to lines
	words   map[string]bool // of lines, before masking

	known       *suffixarray.Index // the fingerprints of the thread's texts
	knownLines  map[string]bool    // by lineKey
	headerWords map[string]bool
	subjectGaps []gap
	removed     []string // the fingerprints of what placeholders replaced in the quote

	masked           bool // a placeholder has replaced quoted text
	resemblesRemoved bool // text that was kept has the context of a placeholder
}

const pictureMarks = `\[(?:cid:|picture|image)[^\[\]\n]*\]|\x{fffc}`

var (
	pictureMark = lazyregexp.New(pictureMarks)
	// clientMark matches what clients add to the text that they quote: pictures and link targets.
	clientMark = lazyregexp.New(pictureMarks + `|<(?:https?:|mailto:|tel:|[^<>\s@]+@)[^<>\s]*>`)
)

// minDistinctive is the length from which a fingerprint does not occur in a thread by chance.
const minDistinctive = 24

// compare masks the removed text in the quotes among lines, and finds the origin of each line.
func compare(lines []line, separators []string, t Thread) *comparison {
	c := &comparison{
		thread:      t,
		lines:       lines,
		origins:     make([]origin, len(lines)),
		words:       wordSet(unwrap(lines)),
		headerWords: wordSet(strings.Join(slices.Concat(t.Headers, t.Own), " ")),
		subjectGaps: findSubjectGaps(t),
	}
	c.indexThread()
	markQuoted(lines, separators)
	c.maskRemoved()

	c.findCopies()
	c.findHeadings()
	return c
}

func (c *comparison) indexThread() {
	var all []byte
	c.knownLines = map[string]bool{}
	for _, text := range lastTexts(slices.Concat(c.thread.Texts, c.thread.Headers, c.thread.Own), maxTrimBytes, maxKnownBytes) {
		marks := ""
		if mayHaveMarks(text) {
			marks = strings.Join(clientMark().FindAllString(text, -1), "")
		}
		all = append(all, fingerprint(withoutClientMarks(text))+"\n"+fingerprint(marks)+"\n"...)
		for l := range strings.Lines(text) {
			c.knownLines[lineKey(l)] = true
		}
	}
	c.known = suffixarray.New(all)
}

func (c *comparison) knows(key string) bool { return len(c.known.Lookup([]byte(key), 1)) > 0 }

func markQuoted(lines []line, separators []string) {
	for _, p := range splitSegments(lines, separators) {
		for i := p.from; i < p.to; i++ {
			lines[i].quoted = p.kind != kindText
		}
	}
}

// significant reports whether r survives quoting and has meaning: a letter, a digit, a symbol such as
// a tick, or strike-through.
func significant(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.Is(unicode.So, r) || r == '~'
}

// fingerprint reduces s to its significant characters, in lower case.
func fingerprint(s string) string {
	return strings.Map(func(r rune) rune {
		if significant(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, s)
}

// mayHaveMarks reports whether clientMark or inBrackets could match. Every email is compared with its
// whole thread, and this is much faster than either pattern.
func mayHaveMarks(s string) bool {
	return strings.ContainsAny(s, "<[") || strings.Contains(s, "\ufffc")
}

func withoutClientMarks(s string) string {
	if !mayHaveMarks(s) {
		return s
	}
	return clientMark().ReplaceAllString(s, "")
}

func withoutPrefix(s string) string { return strings.TrimLeft(s, "> \t") }

// lineKey returns the fingerprint of a quoted line or, if it has none, its punctuation.
func lineKey(s string) string {
	s = withoutClientMarks(withoutPrefix(normaliseSpaces(s)))
	return cmp.Or(fingerprint(s), strings.TrimSpace(s))
}

// lineText returns a line without its quote prefix and pictures.
func lineText(l line) string {
	return strings.TrimSpace(withoutPrefix(pictureMark().ReplaceAllString(l.plain, "")))
}

// findCopies finds the quoted lines that the thread has. A short one such as "Tuesday" may be an
// answer that was typed into the quote, so it must also have the same neighbour as in the thread.
func (c *comparison) findCopies() {
	previous := -1
	previousKey := ""
	mayEcho := false // the previous line follows a copy, whose last words it may repeat as an answer
	for i, l := range c.lines {
		text := lineText(l)
		if text == "" || (onlyPunctuation().MatchString(text) && (l.quoted || !meaningfulPunctuation(text))) {
			c.origins[i] = originLayout
			continue
		}
		if !l.quoted {
			continue
		}

		key := lineKey(text)
		switch {
		case key == "": // a link target on a line of its own
			if !c.hasNewReference(text) {
				c.origins[i] = originThread
			}
			continue
		case previous >= 0 && c.knows(previousKey+key):
			if !mayEcho || c.knownLines[previousKey] {
				c.origins[previous] = originThread
			}
			c.origins[i] = originThread
		case len(key) >= minDistinctive && c.knows(key), l.depth > 0 && c.knownLines[key]:
			c.origins[i] = originThread
		}

		mayEcho = previous >= 0 && c.origins[previous] == originThread
		previous = i
		previousKey = key
	}
}

// findHeadings finds what clients and servers have written above the quoted messages.
func (c *comparison) findHeadings() {
	first := slices.IndexFunc(c.lines, func(l line) bool { return l.quoted })
	if first < 0 || len(c.thread.Texts) == 0 {
		return
	}

	bare := stripQuoting(c.lines)
	attributions := findAttributions(bare)
	for n, m := range quotedMails(c.lines, first) {
		start := m.body
		if n < maxQuotedMails {
			start += skipBanner(bare[m.body:m.to])
			c.setOrigin(m.body, start, originBanner)
		}
		if c.knownLines[lineKey(unwrap(bare[start:m.to]))] { // a short message has no neighbours
			c.setOrigin(start, m.to, originThread)
		}
		if !slices.Contains(c.origins[m.from:m.to], originThread) {
			continue
		}

		for i := m.from; i < m.to; i++ {
			a, ok := attributions[i]
			for end := i + 1; end < a.to; end++ { // it may have taken in a first line that ends in a colon
				if strings.HasSuffix(strings.TrimSpace(bare[end-1].plain), ":") {
					a.to = end
				}
			}

			if ok && c.onlyAttribution(unwrap(bare[i:a.to])) {
				c.setOrigin(i, a.to, originHeading)
			} else if i < m.body && isHeaderLine(bare[i].plain) {
				c.setOrigin(i, i+1, originHeading)
			}
		}
	}
}

// setOrigin sets the origin of the quoted lines in a range that have none yet.
func (c *comparison) setOrigin(from, to int, o origin) {
	for i := from; i < to; i++ {
		if c.lines[i].quoted && c.origins[i] == originNew {
			c.origins[i] = o
		}
	}
}

func isHeaderLine(text string) bool {
	l, _ := labelOf(text)
	if name, _, _ := strings.Cut(text, " "); l == labelNone {
		l = labelIndex[strings.ToLower(name)] // see fieldsEnd
	}
	return l != labelNone || originalWords().MatchString(text) || forwardWords().MatchString(text)
}

// onlyAttribution reports whether text has a date or an address, and no more words than an attribution
// needs. People also type their reply on that line.
func (c *comparison) onlyAttribution(text string) bool {
	const maxBeforeDate, maxWords = 3, 12 // besides names and numbers

	count := 0
	dated := false
	for _, word := range wordsOf(hasAddress().ReplaceAllString(text, " 0 ")) {
		if strings.ContainsFunc(word, unicode.IsDigit) {
			dated = true
		} else if !c.headerWords[word] {
			count++
		}
		if count > maxWords || (count > maxBeforeDate && !dated) {
			return false
		}
	}
	return dated
}

// remainder returns the lines that are neither in shown nor from the thread. unverified reports whether
// they or shown include quoted text that could have been removed from the thread.
func (c *comparison) remainder(shown string) (trimmed string, unverified bool) {
	inShown := map[string]int{}
	for _, l := range textLines(shown) {
		inShown[lineText(l)]++
	}

	var rest []line
	for i, l := range c.lines {
		from := c.origins[i]
		text := lineText(l)
		if from == originThread && c.hasAddedLink(text) {
			from = originNew
		}

		isShown := inShown[text] > 0
		inShown[text]--

		if l.quoted && from != originLayout && from != originBanner {
			unverified = unverified || from == originNew || (isShown && c.mayHideRemoved(text))
		}

		if !isShown && (from == originNew || from == originBanner) {
			rest = append(rest, l)
		} else if len(rest) > 0 && rest[len(rest)-1].text != "" {
			rest = append(rest, line{})
		}
	}
	return trimmedText(rest), unverified
}

// mayHideRemoved reports whether a heading, or a copy of the thread, could still have removed text.
func (c *comparison) mayHideRemoved(text string) bool {
	l, subject := labelOf(text)
	doubtfulSubject := l == labelSubject && len(c.subjectGaps) > 0 && !placeholders().MatchString(subject)
	return c.thread.Flagged || doubtfulSubject || c.hasNewReference(text)
}

// hasAddedLink reports whether the author has put a link on quoted words. A target that contains
// another URL was rewritten by a link scanner instead.
func (c *comparison) hasAddedLink(text string) bool {
	return slices.ContainsFunc(clientMark().FindAllString(text, -1), func(mark string) bool {
		return strings.Count(mark, "http") == 1 && c.hasNewReference(mark)
	})
}

// hasNewReference reports whether text has an email address or a URL that the thread lacks.
func (c *comparison) hasNewReference(text string) bool {
	text = strings.NewReplacer("<", " ", ">", " ").Replace(text)
	newAddress := func(a string) bool { return !c.knows(fingerprint(a)) && !c.knows(fingerprint(withoutTag(a))) }
	newLink := func(url string) bool { return !c.knows(fingerprint(bareLink(url))) }
	return slices.ContainsFunc(hasAddress().FindAllString(text, -1), newAddress) ||
		slices.ContainsFunc(link().FindAllString(text, -1), newLink)
}
