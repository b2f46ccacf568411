// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/safelink"
)

// OwnText returns what its author wrote in the stored text of a reply, which has the quote too if there
// are inline replies. t.Texts must have each earlier email once. A text that quotes none is unchanged.
//
// Outlook does not mark quoted lines, and its users also type at their ends. So quotes are compared with
// the thread sentence by sentence.
func OwnText(text string, t Thread) string {
	lines := textLines(text)
	for i := range lines {
		lines[i].plain = safelink.Unwrap(lines[i].plain) // the author's server may have wrapped quoted links
	}
	markOurs(lines)

	m := newQuoteMatcher(compare(lines, nil, t))
	added := make([]string, len(lines)) // what the author typed into each line of the thread
	for i := range lines {
		added[i] = m.matchLine(i)
	}
	if !slices.Contains(m.origins, originThread) {
		return text
	}

	m.findHeadings()
	return m.joinOwnLines(added)
}

// quoteMatcher follows a reply's quotes through the thread. Its keys are fingerprints.
type quoteMatcher struct {
	*comparison

	// If a sentence is ahead more often than it is unquoted, the author has written it too.
	unquoted map[string]int // the thread's sentences, with the occurrences that have not been matched yet
	ahead    map[string]int // the sentences in the rest of the reply's quotes

	previous string // the latest quoted sentence, or as much of it as has been quoted
	complete bool   // previous is a whole sentence
}

func newQuoteMatcher(c *comparison) *quoteMatcher {
	m := &quoteMatcher{comparison: c, unquoted: map[string]int{}, ahead: map[string]int{}, complete: true}
	for _, text := range lastTexts(c.thread.Texts, maxTrimBytes, maxKnownBytes) {
		for l := range strings.Lines(safelink.Unwrap(text)) {
			for _, sentence := range splitSentences(l) {
				m.unquoted[sentenceKey(sentence)]++
			}
		}
	}
	delete(m.unquoted, "")

	for _, l := range c.lines {
		for _, sentence := range splitSentences(l.plain) {
			if l.quoted {
				m.ahead[sentenceKey(sentence)]++
			}
		}
	}
	return m
}

// sentenceTerminator does not match the number of a list item.
var sentenceTerminator = lazyregexp.New(`(?:[^\d\s]\.+|[?!؟]+)["'”’)]*\s+|[。？！]+`)

// splitSentences splits a line into sentences, each with the space after it.
func splitSentences(text string) (sentences []string) {
	from := 0
	for _, end := range sentenceTerminator().FindAllStringIndex(text, -1) {
		sentences = append(sentences, text[from:end[1]])
		from = end[1]
	}
	if from < len(text) {
		sentences = append(sentences, text[from:])
	}
	return sentences
}

func sentenceKey(sentence string) string { return fingerprint(withoutClientMarks(sentence)) }

// matchLine decides whether line i has text of the thread, and sets its origin. If so, it returns the rest
// of the line.
func (m *quoteMatcher) matchLine(i int) (added string) {
	l := m.lines[i]
	isText := m.origins[i] == originNew || m.origins[i] == originThread
	if !isText || (!l.quoted && !m.spillsFromQuote(i)) {
		return ""
	}

	text := withoutPrefix(l.plain)
	if l.ours || (sentenceKey(text) == "" && m.origins[i] == originThread) {
		m.origins[i] = originThread
		return ""
	}

	m.origins[i] = originNew
	var own []byte
	sentences := splitSentences(text)
	for n, sentence := range sentences {
		wraps := n == len(sentences)-1 && m.continuesBelow(i, sentence)
		rest := m.cutQuoted(sentence, wraps, l.depth > 0)
		if rest != sentence {
			m.origins[i] = originThread
			if own = bytes.TrimSpace(own); len(own) > 0 {
				own = append(own, "\n\n"...)
			}
		}
		own = append(own, rest...)
	}
	return string(bytes.TrimSpace(own))
}

// continuesBelow reports whether the end of line i begins a sentence of the thread, which a later line
// continues. An answer may stand between them.
func (m *quoteMatcher) continuesBelow(i int, end string) bool {
	if sentenceTerminator().MatchString(end + " ") {
		return false
	}

	const maxAnswerLines = 10
	key := sentenceKey(end)
	for n := range maxAnswerLines {
		if n > 0 && !m.knows(m.previous+key) {
			break
		}
		if next := m.firstKey(i + 1 + n); next != "" && m.knows(key+next) {
			return true
		}
	}
	return false
}

// firstKey returns the key of the first sentence in line i, or "".
func (m *quoteMatcher) firstKey(i int) string {
	if i >= len(m.lines) || m.lines[i].plain == "" {
		return ""
	}
	return sentenceKey(splitSentences(m.lines[i].plain)[0])
}

// spillsFromQuote reports whether line i continues a quoted sentence, which a client has wrapped without
// repeating the quote prefix.
func (m *quoteMatcher) spillsFromQuote(i int) bool {
	if m.complete || i == 0 || m.origins[i-1] != originThread {
		return false
	}

	joined := m.previous + m.firstKey(i)
	_, endsSentence := m.unquoted[joined]
	next := m.firstKey(i + 1)
	return endsSentence || (next != "" && m.knows(joined+next))
}

// minExcerpt is minDistinctive for a line that has a quote prefix.
const minExcerpt = 10

// cutQuoted returns what is left of a sentence without the thread's text. wraps is from continuesBelow,
// and hasPrefix says that the line is marked as a quote.
func (m *quoteMatcher) cutQuoted(sentence string, wraps, hasPrefix bool) string {
	key := sentenceKey(sentence)
	if key == "" {
		if m.previous != "" && clientMark().MatchString(sentence) && !m.hasNewReference(sentence) {
			return "" // the target of a quoted link
		}
		return sentence
	}

	count, isSentence := m.unquoted[key]
	follows := m.previous != "" && m.knows(m.previous+key)
	distinctive := len(key) >= minDistinctive || (hasPrefix && len(key) >= minExcerpt)
	echoes := strings.Contains(m.previous, key) // as in a question that is confirmed in its own words
	isDue := count > 0 && (hasPrefix || count >= m.ahead[key])
	m.ahead[key]--

	switch {
	case follows && !m.complete:
		m.advance(m.previous + key)
	case isDue, isSentence && follows, wraps, distinctive && !echoes && m.knows(key):
		m.advance(key)
	default:
		return m.cutQuotedStart(sentence)
	}
	return ""
}

// maxSentenceWords limits how far cutQuotedStart searches.
const maxSentenceWords = 100

// cutQuotedStart is cutQuoted for an answer that follows a line without closing punctuation.
func (m *quoteMatcher) cutQuotedStart(sentence string) string {
	key := ""
	if !m.complete {
		key = m.previous
	}

	rest := sentence
	for range maxSentenceWords {
		word, after, found := strings.Cut(rest, " ")
		if !found {
			break
		}

		key += sentenceKey(word)
		rest = after
		first, _ := utf8.DecodeRuneInString(rest)
		isSetOff := unicode.IsPunct(first) || unicode.IsSymbol(first) // as in "[Ann] yes" or "=> yes"
		if m.unquoted[key] > 0 && (len(key) >= minDistinctive || isSetOff) {
			m.advance(key)
			return rest
		}
	}
	return sentence
}

// advance records that the reply has quoted a sentence, or the beginning of one.
func (m *quoteMatcher) advance(key string) {
	const maxKeyBytes = 4 << 10 // a longer sentence is followed by its end alone

	m.previous = key[max(0, len(key)-maxKeyBytes):]
	_, m.complete = m.unquoted[key]
	if m.complete {
		m.unquoted[key]--
	}
}

// joinOwnLines returns the author's lines, with one empty line in place of each quote.
func (m *quoteMatcher) joinOwnLines(added []string) string {
	var own []string
	add := func(text string) {
		if text != "" || (len(own) > 0 && own[len(own)-1] != "") {
			own = append(own, text)
		}
	}

	inThreadQuote := false // as opposed to a quotation of the author's, which keeps its prefix
	for i, l := range m.lines {
		inThreadQuote = m.origins[i] == originThread || (inThreadQuote && l.depth > 0)
		isPicture := m.origins[i] == originLayout && pictureMark().MatchString(l.plain) && !m.knows(fingerprint(l.plain))
		switch {
		case m.origins[i] == originThread:
			add("")
			add(added[i])
		case l.quoted && m.origins[i] != originNew && !isPicture:
			add("")
		case inThreadQuote:
			add(withoutPrefix(l.text))
		default:
			add(strings.TrimRight(l.text, " \t"))
		}
	}
	return strings.TrimRight(strings.Join(own, "\n"), "\n")
}
