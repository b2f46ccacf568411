// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// The desk keeps nothing of removed text, so only the words around its placeholder can locate it in a
// quote. Lengths are in bytes of fingerprint.
const (
	maxGaps       = 100 // quotes of further ones are flagged
	contextLength = 24  // compared on each side
	strongContext = 12  // enough without the start or end of a line
	minContext    = 3
)

// placeholders matches a placeholder, or several on one line with only punctuation between them.
var placeholders = lazyregexp.New(placeholdersPattern())

func placeholdersPattern() string {
	var quoted []string
	for _, p := range desk.RemovalPlaceholders() {
		quoted = append(quoted, regexp.QuoteMeta(p))
	}
	one := "(?:" + strings.Join(quoted, "|") + ")"
	return one + `(?:[^\pL\pN\n]{0,4}` + one + `)*`
}

// gap is a placeholder in the thread, with the text around it.
type gap struct {
	before, placeholder, after string
	last                       bool // after runs to the end of the message
}

// findGaps returns the distinct gaps in texts, in reading order. before may include earlier
// placeholders, which are filled in first, whereas after stops at the next one.
func findGaps(texts []string) (gaps []gap) {
	for _, text := range texts {
		text = quoteMarks().ReplaceAllString(text, "")

		// A wrapped phrase has a placeholder on each line, but a quote may wrap it differently.
		own := gapsIn(text)
		joined := gapsIn(strings.ReplaceAll(text, "]\n[", "] ["))
		joined = slices.DeleteFunc(joined, func(g gap) bool { return g.atLineEdge() || slices.Contains(own, g) })
		for _, g := range slices.Concat(joined, own) {
			if len(gaps) < maxGaps && !slices.Contains(gaps, g) {
				gaps = append(gaps, g)
			}
		}
	}
	return gaps
}

func gapsIn(text string) (gaps []gap) {
	const window = 600

	found := placeholders().FindAllStringIndex(text, maxGaps)
	for i, at := range found {
		end := len(text)
		if i+1 < len(found) {
			end = found[i+1][0]
		}
		gaps = append(gaps, gap{tail(text[:at[0]], window), text[at[0]:at[1]], desk.CutBytes(text[at[1]:end], window), end == len(text)})
	}
	return gaps
}

func findSubjectGaps(t Thread) []gap {
	var topics []string
	for _, subject := range t.Removals.Subjects {
		topics = append(topics, BaseSubject(subject))
	}
	return findGaps(topics)
}

// ownLine returns the parts of before and after that are on the placeholder's line.
func (g gap) ownLine() (before, after string) {
	after, _, _ = strings.Cut(g.after, "\n")
	return g.before[strings.LastIndexByte(g.before, '\n')+1:], after
}

// atLineEdge reports whether the placeholder starts or ends its line.
func (g gap) atLineEdge() bool {
	before, after := g.ownLine()
	return strings.TrimSpace(before) == "" || strings.TrimSpace(after) == ""
}

// variants returns g, and then g with its context cut to its own line, for a quote that was shortened
// or has replies between its lines. A placeholder without enough context has none.
func (g gap) variants() (all []gap) {
	add := func(v gap, needed int) {
		if len(fingerprint(placeholders().ReplaceAllString(v.before+v.after, ""))) >= needed && !slices.Contains(all, v) {
			all = append(all, v)
		}
	}
	add(g, minContext)

	if before, after := g.ownLine(); fingerprint(before+after) != "" {
		last := g.last || after != g.after
		add(gap{g.before, g.placeholder, after, last}, strongContext)
		add(gap{before, g.placeholder, g.after, g.last}, strongContext)
		add(gap{before, g.placeholder, after, last}, strongContext)
	}
	return all
}

// searchText is a text that is searched by its fingerprint, so that wrapping makes no difference.
type searchText struct {
	text        string
	skipsMarks  bool // the fingerprint omits client marks
	fingerprint string
	offsets     []int // in text, for each byte of fingerprint
}

func newSearchText(text string, skipMarks bool) *searchText {
	s := &searchText{text: text, skipsMarks: skipMarks}
	var letters []byte
	for at, r := range s.blankMarks(text) {
		if significant(r) {
			letters = utf8.AppendRune(letters, unicode.ToLower(r))
		}
		for len(s.offsets) < len(letters) {
			s.offsets = append(s.offsets, at)
		}
	}
	s.fingerprint = string(letters)
	return s
}

func (s *searchText) blankMarks(text string) string {
	if !s.skipsMarks {
		return text
	}
	return clientMark().ReplaceAllStringFunc(text, func(mark string) string { return strings.Repeat(" ", len(mark)) })
}

// span is a range of bytes.
type span struct{ from, to int }

// occurrences returns the first places where the text has a fingerprint.
func (s *searchText) occurrences(key string) (found []span) {
	const limit = 200

	for at := 0; len(found) < limit; {
		i := strings.Index(s.fingerprint[at:], key)
		if i < 0 {
			break
		}

		at += i + len(key)
		_, size := utf8.DecodeRuneInString(s.text[s.offsets[at-1]:])
		found = append(found, span{s.offsets[at-len(key)], s.offsets[at-1] + size})
	}
	return found
}

// lineAt returns the line that has an offset.
func (s *searchText) lineAt(at int) span {
	rest, _, _ := strings.Cut(s.text[at:], "\n")
	return span{strings.LastIndexByte(s.text[:at], '\n') + 1, at + len(rest)}
}

// find returns the spans that have g's context around them. On a side without context, a span extends
// to the edge of its line.
func (s *searchText) find(g gap) (found []span) {
	before := s.blankMarks(g.before)
	after := s.blankMarks(g.after)
	left := tail(fingerprint(before), contextLength)
	right := desk.CutBytes(fingerprint(after), contextLength)
	opening := before[len(strings.TrimRightFunc(before, insignificant)):]
	closing := strings.TrimSuffix(after, strings.TrimLeftFunc(after, insignificant))

	distinctive := len(left+right) >= contextLength && left != "" && right != ""
	starts := s.starts(left, opening, !distinctive)
	ends := s.ends(right, closing, g.last && !distinctive)
	if left == "" {
		for _, to := range ends {
			found = append(found, span{s.skipForward(s.lineAt(to).from, opening), to})
		}
	}

	for _, from := range starts {
		if right == "" {
			found = append(found, span{from, s.skipBack(s.unwrappedEnd(from, g), closing)})
			found = append(found, span{from, s.skipBack(s.lineAt(from).to, closing)})
		} else if i := slices.IndexFunc(ends, func(to int) bool { return to > from }); i >= 0 {
			found = append(found, span{from, ends[i]})
		}
	}
	return slices.DeleteFunc(found, func(p span) bool { return p.from >= p.to || p.to-p.from > maxURLLength })
}

func insignificant(r rune) bool { return !significant(r) }

// starts returns the offsets that follow a left context and its punctuation.
func (s *searchText) starts(key, punctuation string, startsLine bool) (offsets []int) {
	if key == "" {
		return nil
	}

	for _, p := range s.occurrences(key) {
		next, _ := utf8.DecodeRuneInString(s.text[p.to:])
		anchored := len(key) >= strongContext || !startsLine || !strings.ContainsFunc(s.text[s.lineAt(p.from).from:p.from], significant)
		if anchored && (punctuation == "" || !significant(next)) {
			offsets = append(offsets, s.skipForward(p.to, punctuation))
		}
	}
	return offsets
}

// ends returns the offsets that precede a right context and its punctuation.
func (s *searchText) ends(key, punctuation string, endsLine bool) (offsets []int) {
	if key == "" {
		return nil
	}

	for _, p := range s.occurrences(key) {
		previous, _ := utf8.DecodeLastRuneInString(s.text[:p.from])
		anchored := len(key) >= strongContext || !endsLine || !strings.ContainsFunc(s.text[p.to:s.lineAt(p.to).to], significant)
		if anchored && (punctuation == "" || !significant(previous)) {
			offsets = append(offsets, s.skipBack(p.from, punctuation))
		}
	}
	return offsets
}

// unwrappedEnd returns the end of the line at an offset, or of the next line if that continues it.
func (s *searchText) unwrappedEnd(at int, g gap) int {
	l := s.lineAt(at)
	if g.last && s.wrapped(l) {
		return s.lineAt(l.to + 1).to
	}
	return l.to
}

// wrapped reports whether the next word might not have fitted on a line.
func (s *searchText) wrapped(l span) bool {
	const minWidth = 60

	if l.to == len(s.text) {
		return false
	}
	word, _, _ := strings.Cut(s.text[l.to+1:s.lineAt(l.to+1).to], " ")
	return word != "" && l.to-l.from+len(word) >= minWidth
}

// skipForward moves an offset past white space and as much of the punctuation as is there.
func (s *searchText) skipForward(at int, punctuation string) int {
	rest := strings.TrimLeftFunc(s.text[at:], unicode.IsSpace)
	for _, r := range punctuation {
		rest = strings.TrimLeftFunc(strings.TrimPrefix(rest, string(r)), unicode.IsSpace)
	}
	return len(s.text) - len(rest)
}

// skipBack is skipForward in the other direction.
func (s *searchText) skipBack(at int, punctuation string) int {
	rest := strings.TrimRightFunc(s.text[:at], unicode.IsSpace)
	for _, r := range slices.Backward([]rune(punctuation)) {
		rest = strings.TrimRightFunc(strings.TrimSuffix(rest, string(r)), unicode.IsSpace)
	}
	return len(rest)
}
