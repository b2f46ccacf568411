// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"html"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"refdesk/cluster/desk/lazyregexp"
)

// original is a notification that is being matched with its quote, from top to bottom. Matching ignores
// spaces and punctuation, because clients break and join words, and some scripts have no spaces.
type original struct {
	text     string
	key      string       // the matchKey of the text; all offsets are into it
	lines    []string     // the matchKey of each line that has one
	lineEnds map[int]bool // by offset
	wordEnds map[int]bool
	links    []originalLink

	cursor   int // the end of the last match
	runStart int // the end of the last deletion
	replaced int // the end of the last rewritten link
}

// originalLink is a URL, a host or an email address, any of which clients turn into a link.
type originalLink struct {
	from, to int
	wordEnd  int    // clients may extend the link this far, over accents and brackets
	host     string // its matchKey
}

// quoteToken is a word, a link or a link's label in a quote.
type quoteToken struct {
	text string
	key  string
	line int
}

const (
	urlChars = `[!#-;=?-Z\\^-~]` // printable ASCII without quotes, angle brackets and square brackets

	// wordOrSign is a run of ASCII letters and digits, or one other character that can have a matchKey.
	wordOrSign = `[a-zA-Z\d]+|~|[^\x00-\x7f]`

	// linkLabel is a footnote's number, or the host name that a link scanner adds.
	linkLabel = `\[(?:\d{1,3}|[\w-]+(?:\[?\.\]?[\w-]+)+)\]`

	// otherTarget is the target that a client gives to an email address, a phone number or a date.
	otherTarget = `[<\[(]\s*(?:mailto|tel|callto|x-apple-[a-z-]+):[^<>\] ]*?(?:[>\]]|\)(?:\s|$))|<\s*[^<>\s@/]+@[^<>\s]+>`
)

var (
	linkable      = lazyregexp.New(`(?i)(?:https?://([\w.-]+)|(?:[\w.+-]+@)?((?:[\w-]+\.)+[a-z]{2,}|\d+(?:\.\d+){3}))(?:[:/?#]` + urlChars + `*)?`)
	linkTail      = lazyregexp.New(`^[!-~\pL\pM]*`)
	tokenPattern  = lazyregexp.New(`(?i)<\s*https?:[^<> ]*>|(?:<\s*|\[|\]\()?https?://` + urlChars + `*|` + otherTarget + `|` + linkLabel + `|` + wordOrSign)
	wordPattern   = lazyregexp.New(wordOrSign)
	webLink       = lazyregexp.New(`(?i)^(<\s*|\[|\]\()?https?://([\w.\n-]*)`)
	isLinkLabel   = lazyregexp.New(`^` + linkLabel)
	isOtherTarget = lazyregexp.New(`(?i)^(?:` + otherTarget + `)`)
	nextLinePiece = lazyregexp.New(`^\n(` + urlChars + `+)(\n|$)?`)
	capitalised   = lazyregexp.New(`^[A-Z][a-z]*[.!]?$`)

	// conversionDebris matches an emoji that became a picture, and typographic quotes decoded as Windows-1252.
	conversionDebris = lazyregexp.New(`\[(?:image|picture): [^\pL\pN\]]+\]|â€[œ™]?`)
)

// baseLetters replaces the accented letters that have no Unicode decomposition.
var baseLetters = strings.NewReplacer("ł", "l", "đ", "d", "ð", "d", "ħ", "h", "ı", "i", "ø", "o")

// matchKey is a fingerprint that also survives the loss of accents, and Unicode normalisation.
func matchKey(s string) string {
	decomposed := strings.ReplaceAll(norm.NFKD.String(s), string(utf8.RuneError), "")
	return baseLetters.Replace(fingerprint(decomposed))
}

// matchText returns a line without its quote prefix and the debris of conversions.
func matchText(l line) string {
	text := strings.TrimSpace(l.plain)
	if l.hasPrefix {
		text = altQuotePrefix().ReplaceAllString(text, "")
	}
	return conversionDebris().ReplaceAllString(html.UnescapeString(withoutPrefix(text)), "")
}

func newOriginal(notification string) *original {
	o := &original{text: notification, lineEnds: map[int]bool{}, wordEnds: map[int]bool{}}
	var key strings.Builder
	for text := range strings.Lines(notification) {
		text = matchText(line{plain: text})
		start := key.Len()
		end := start
		for _, word := range wordPattern().FindAllString(text, -1) {
			end += len(matchKey(word))
			o.wordEnds[end] = true
		}

		done := 0
		for _, m := range linkable().FindAllStringSubmatchIndex(text, -1) {
			key.WriteString(matchKey(text[done:m[0]]))
			from := key.Len()
			key.WriteString(matchKey(text[m[0]:m[1]]))
			host := text[max(m[2], m[4]):max(m[3], m[5])] // the other group is -1
			rest := linkTail().FindString(text[m[1]:])
			o.links = append(o.links, originalLink{from, key.Len(), key.Len() + len(matchKey(rest)), matchKey(host)})
			done = m[1]
		}

		key.WriteString(matchKey(text[done:]))
		if key.Len() > start {
			o.lines = append(o.lines, key.String()[start:])
			o.lineEnds[key.Len()] = true
		}
	}

	o.key = key.String()
	return o
}

// tokens splits lines[from:] into tokens.
func (o *original) tokens(lines []line, from int) (tokens []quoteToken) {
	var joined strings.Builder
	for _, l := range lines[from:] {
		joined.WriteString(strings.ReplaceAll(matchText(l), "\n", " ") + "\n") // an entity can decode to a line break
	}
	text := joined.String()

	number := from
	start, end := 0, 0
	for _, m := range tokenPattern().FindAllStringIndex(text, -1) {
		if m[0] < end {
			continue
		}

		number += strings.Count(text[start:m[0]], "\n")
		start, end = m[0], m[1]
		if t := text[start:end]; webLink().MatchString(t) && !strings.HasSuffix(t, ">") && !o.hasLink(matchKey(t)) {
			end = brokenLinkEnd(text, end)
		}
		if key := matchKey(text[start:end]); key != "" {
			tokens = append(tokens, quoteToken{text[start:end], key, number})
		}
	}
	return tokens
}

func (o *original) hasLink(key string) bool {
	return slices.ContainsFunc(o.links, func(l originalLink) bool { return o.key[l.from:l.to] == key })
}

// brokenLinkEnd extends a link that reaches text[end] over the lines onto which a client has wrapped it.
func brokenLinkEnd(text string, end int) int {
	const minWidth, maxWidth = 60, 80 // at which clients wrap

	for {
		m := nextLinePiece().FindStringSubmatch(text[end:])
		if m == nil || webLink().MatchString(m[1]) {
			return end
		}

		piece := m[1]
		width := end - 1 - strings.LastIndexByte(text[:end], '\n')
		lastPiece := width >= minWidth && m[2] != "" && !capitalised().MatchString(piece)
		if width > maxWidth || (!lastPiece && !strings.ContainsAny(piece, "%&=/_$")) {
			return end
		}
		end += 1 + len(piece)
	}
}

// match returns how many of tokens repeat the original in order, allowing for deletions. inLine reports
// that the first other token follows the original's words on its line.
func (o *original) match(tokens []quoteToken) (count int, inLine bool) {
	for i, t := range tokens {
		if i > 0 && t.line != tokens[i-1].line {
			inLine = false
		}

		isNext := strings.HasPrefix(o.key[o.cursor:], t.key)
		switch {
		case o.isAnnotation(t) && (!isNext || !strings.Contains(o.text, t.text)):
		case isNext:
			o.cursor += len(t.key)
			inLine = o.cursor-o.runStart >= minRun
		case o.skipRewrittenLink(t):
			inLine = true
		case !o.skipDeletion(tokens[i:]):
			return i, inLine
		}
	}
	return len(tokens), false
}

// finished reports whether the end of the original has been matched.
func (o *original) finished() bool { return o.cursor == len(o.key) && o.cursor-o.runStart >= minRun }

// continuesWith reports whether l has the text at the cursor.
func (o *original) continuesWith(l line) bool {
	key := matchKey(matchText(l))
	return key != "" && strings.HasPrefix(o.key[o.cursor:], key)
}

// isAnnotation reports whether t is a target or label that a program has put on the text at the cursor.
func (o *original) isAnnotation(t quoteToken) bool {
	web := webLink().FindStringSubmatch(t.text)
	switch {
	case isLinkLabel().MatchString(t.text):
		return slices.ContainsFunc(o.links, func(l originalLink) bool { return l.from <= o.cursor && o.cursor <= l.to })
	case web == nil:
		return isOtherTarget().MatchString(t.text)
	case web[1] != "" && isGmailMapLink(t.text):
		return true
	}

	return slices.ContainsFunc(o.links, func(l originalLink) bool {
		follows := l.from < o.cursor && o.cursor <= l.wordEnd
		repeats := follows && o.replaced != l.to && matchKey(web[2]) == l.host && strings.HasSuffix(t.key, o.key[l.from:l.to])
		return repeats || (follows && web[1] != "")
	})
}

// skipRewrittenLink moves the cursor past the link that a scanner has replaced with t, if there is one. The
// replacement has another host, and either is in the link's place or names the link's host.
func (o *original) skipRewrittenLink(t quoteToken) bool {
	web := webLink().FindStringSubmatch(t.text)
	if web == nil || o.hasLink(t.key) {
		return false
	}

	host := matchKey(web[2])
	path := matchKey(t.text[len(web[0]):])
	for _, l := range o.links {
		if l.host != host && (l.from == o.cursor || (l.from > o.cursor && strings.Contains(path, l.host))) {
			o.cursor = l.to
			o.replaced = l.to
			return true
		}
	}
	return false
}

// minRun is the length below which text may match a deleted part of the original by chance.
const minRun = 12

// skipDeletion moves the cursor past the first of tokens, at the place where the most of them match.
func (o *original) skipDeletion(tokens []quoteToken) bool {
	var from, to, count int
	for at := o.cursor; at < len(o.key); at++ {
		if !o.wordEnds[at] {
			continue
		}

		end, n := at, 0
		for n < len(tokens) && strings.HasPrefix(o.key[end:], tokens[n].key) {
			end += len(tokens[n].key)
			n++
		}
		if n > count || (n == count && o.lineEnds[end] && !o.lineEnds[to]) {
			from, to, count = at, end, n
		}
	}
	if count == 0 {
		return false
	}

	// A typed "No" must not pass for what is left of a deleted sentence.
	endsLine := count == len(tokens) || tokens[count].line != tokens[count-1].line
	if to-from < minRun && endsLine && !o.lineEnds[to] {
		return false
	}

	o.runStart = from
	o.cursor = from + len(tokens[0].key)
	return true
}

// begins reports whether l begins with a distinctive part of the original, or is one of its lines.
func (o *original) begins(l line) bool {
	key := matchKey(matchText(l))
	if len(key) >= minDistinctive && strings.Contains(o.key, key[:minDistinctive]) {
		return true
	}
	return slices.ContainsFunc(o.lines, func(own string) bool {
		return key == own || (len(own) >= minRun && strings.HasPrefix(key, own))
	})
}

// findHead returns the index of the token at which the original's first line starts, or -1.
func (o *original) findHead(tokens []quoteToken) int {
	for i := range tokens {
		rest := o.lines[0]
		for j := i; j < len(tokens); j++ {
			if strings.HasPrefix(tokens[j].key, rest) {
				return i
			}
			if !strings.HasPrefix(rest, tokens[j].key) {
				break
			}
			rest = rest[len(tokens[j].key):]
		}
	}
	return -1
}
