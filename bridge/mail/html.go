// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"io"
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk/lazyregexp"
)

// line is the unit of quote detection. Plain text and HTML are both converted to lines, so that the
// same rules apply.
type line struct {
	text             string
	plain            string // text with normalised spaces and no bidi marks, for matching
	depth            int    // quote depth, from > or the HTML structure
	hasPrefix        bool   // text includes its quote prefix
	marked           bool   // explicitly marked as a quote, not just indented
	intro            bool   // marked as an attribution in the HTML
	startsQuotedMail bool   // marked as the start of a quoted message in the HTML
	quoted           bool   // part of a quote or its attribution; see markQuoted
	ours             bool   // part of our reference footer; see markOurs
	coloured         bool   // red or green, as is common for inline replies
}

const (
	maxTokens     = 400_000
	maxDepth      = 400
	maxAttributes = 64     // of one tag
	maxHTMLLines  = 50_000 // more than a ticket entry can hold
	maxEmptyLines = 20     // in a row
)

// renderer turns HTML into lines: a bounded tokenizer, no tree.
type renderer struct {
	lines    []line
	cur      strings.Builder
	size     int
	stack    []element
	skip     int // depth of elements whose text isn't shown
	pre      int
	depth    int
	marked   int  // quote levels that are explicitly marked
	blank    bool // an empty line is due before the next text
	cutDue   bool
	spaceDue bool            // a space is due before the next character
	coloured bool            // some of the line is in red or green
	linkText strings.Builder // the text of the link that is open

	emptyLines int    // how many of the last lines are empty
	colouring  int    // open elements that colour their text
	striking   int    // open elements that strike out their text
	struck     bool   // the line has a strikeMark that is not closed yet
	raised     bool   // a superscript has just begun
	marker     string // the bullet or number that is due before the next text
	lists      []list
	listSizes  []int // of the reversed lists to come; see countListItems
	tables     []*table
	cells      int  // in all tables so far
	formatted  bool // there is struck-out text or a data table

	references []string // link targets and content pictures, as lower-case plain text would have them
	omitted    []string // link targets above any quoted message that the lines lack
	pastCut    bool     // a quoted message has begun
}

// element is an open element, with the state to undo when it closes.
type element struct {
	name                    string
	spaced                  bool // an empty line stands above and below it
	skip, pre, quote        bool
	struck                  bool
	intro, coloured, marked bool
	target                  string // href of a link
	container, quoteMet     bool   // wraps attribution and quote; the quote has started
}

// tokens iterates over at most maxTokens HTML tokens. Strike-through from a style sheet is inlined.
func tokens(s string) iter.Seq[html.Token] {
	return func(yield func(html.Token) bool) {
		z := html.NewTokenizer(strings.NewReader(s))
		z.SetMaxBuf(4 << 20)
		var sheet strikeRules
		for range maxTokens {
			kind := z.Next()
			if kind == html.ErrorToken {
				if z.Err() != io.EOF {
					yield(html.Token{Type: html.TextToken, Data: string(z.Raw())})
				}
				return
			}

			if !yield(sheet.apply(readToken(z, kind))) {
				return
			}
		}
	}
}

// readToken is Tokenizer.Token with a limit on attributes.
func readToken(z *html.Tokenizer, kind html.TokenType) html.Token {
	if kind != html.StartTagToken && kind != html.SelfClosingTagToken {
		return z.Token()
	}

	name, more := z.TagName()
	t := html.Token{Type: kind, DataAtom: atom.Lookup(name), Data: atom.String(name)}
	for more && len(t.Attr) < maxAttributes {
		var key, value []byte
		key, value, more = z.TagAttr()
		t.Attr = append(t.Attr, html.Attribute{Key: atom.String(key), Val: string(value)})
	}
	return t
}

// htmlLines renders HTML.
func htmlLines(s string) []line { return render(s).lines }

// render returns the renderer after it has read all of s.
func render(s string) *renderer {
	r := &renderer{listSizes: countListItems(s)}
	for t := range tokens(s) {
		switch t.Type {
		case html.TextToken:
			r.text(t.Data)
		case html.StartTagToken, html.SelfClosingTagToken:
			r.start(t)
		case html.EndTagToken:
			r.finish(t)
		}
	}

	r.flush()
	r.closeFrom(0)
	return r
}

// normaliseSpaces converts Unicode spaces to ASCII, and removes bidi and zero-width characters.
func normaliseSpaces(s string) string {
	if mailtext.IsASCII(s) {
		return s
	}
	return strings.Map(func(r rune) rune {
		switch {
		case r >= 0x80 && unicode.IsSpace(r):
			return ' '
		case unicode.Is(unicode.Bidi_Control, r) || r == 0x200b || r == 0xfeff:
			return -1
		}
		return r
	}, s)
}

// htmlText renders HTML as plain text, quotes marked with >.
func htmlText(s string) string { return joinLines(htmlLines(s)) }

func joinLines(lines []line) string {
	var b strings.Builder
	for i, l := range lines {
		if i > 0 {
			b.WriteByte('\n')
		}
		if l.depth > 0 && !l.hasPrefix {
			b.WriteString(strings.TrimRight(strings.Repeat(">", min(l.depth, 20))+" "+l.text, " "))
			continue
		}
		b.WriteString(l.text)
	}

	return strings.Trim(b.String(), "\n")
}

func (r *renderer) text(s string) {
	if r.skip > 0 || s == "" {
		return
	}
	s = mailtext.Clean(s)
	r.linkText.WriteString(s)
	r.coloured = r.coloured || (r.colouring > 0 && strings.TrimSpace(s) != "")

	for _, c := range s {
		switch {
		case r.pre > 0 && c == '\n':
			r.newline()
		case r.pre > 0:
			r.put(c)
		case c == ' ' || c == '\n' || c == '\t' || c == '\f':
			r.spaceDue = r.cur.Len() > 0
		case c == 0x200b || c == 0xfeff || c == 0xad: // invisible
		case c == 0xa0:
			r.put(' ')
		default:
			r.put(c)
		}
	}
}

// put appends a character to the line, after the space, list marker and other marks that are due.
func (r *renderer) put(c rune) {
	if r.striking == 0 {
		r.endStrike()
	}
	if r.spaceDue {
		r.cur.WriteByte(' ')
		r.spaceDue = false
	}
	r.cur.WriteString(r.marker)
	r.marker = ""

	if r.striking > 0 && !r.struck && !unicode.IsSpace(c) {
		r.cur.WriteString(strikeMark)
		r.struck = true
		r.formatted = true
	}
	if r.raised && (unicode.IsDigit(c) || strings.ContainsRune("+-−", c)) {
		r.cur.WriteByte('^') // 10^3, but 3rd
	}
	r.raised = false

	r.cur.WriteRune(c)
}

// newline ends the current line, even if it is empty.
func (r *renderer) newline() {
	r.endStrike()
	text := strings.TrimRightFunc(r.cur.String(), unicode.IsSpace)
	r.cur.Reset()
	r.spaceDue = false

	r.emptyLines++
	if text != "" {
		r.emptyLines = 0
	}
	r.size += len(text) + 1
	if r.size > 8<<20 || len(r.lines) >= maxHTMLLines || r.emptyLines > maxEmptyLines {
		return
	}

	if r.blank && text != "" && len(r.lines) > 0 && r.lines[len(r.lines)-1].text != "" {
		r.lines = append(r.lines, line{depth: min(r.depth, r.lines[len(r.lines)-1].depth)})
	}

	l := line{text: text, plain: normaliseSpaces(text), depth: r.depth, coloured: r.coloured, marked: r.marked > 0}
	r.coloured = false
	if text != "" {
		r.blank = false
		l.startsQuotedMail = r.cutDue
		r.cutDue = false
		l.intro = r.inAttribution()
	}
	r.lines = append(r.lines, l)
}

// flush ends the current line unless it is empty.
func (r *renderer) flush() {
	if r.cur.Len() > 0 { // a lone &nbsp; keeps a line open
		r.newline()
	}
	r.spaceDue = false
}

// inAttribution reports whether the open elements mark the current text as an attribution.
func (r *renderer) inAttribution() bool {
	return slices.ContainsFunc(r.stack, func(e element) bool {
		return e.intro || (e.container && !e.quoteMet && r.depth == 0)
	})
}

func (r *renderer) start(t html.Token) {
	if isBlock(t.DataAtom) {
		r.flush()
	}
	r.closeImplied(t.DataAtom)

	switch t.DataAtom {
	case atom.Br:
		if r.skip == 0 {
			r.newline()
		}
		return
	case atom.Li:
		r.startItem(t)
	case atom.Tr:
		r.startRow()
	case atom.Td, atom.Th:
		r.startCell(t)
	case atom.Sup:
		r.raised = true
	case atom.Hr:
		r.rule(t)
		return
	case atom.Img:
		r.picture(t)
		return
	case atom.Input:
		r.text(checkboxMark(t))
	}

	nestedList := len(r.lists) > 0 && (t.DataAtom == atom.Ul || t.DataAtom == atom.Ol)
	margin := hasMargin(t) && !nestedList
	r.blank = r.blank || margin

	empty := slices.Contains(emptyElements, t.DataAtom) || (t.Type == html.SelfClosingTagToken && !isBlock(t.DataAtom))
	if !empty && len(r.stack) < maxDepth {
		r.push(t, margin)
	}
}

func (r *renderer) push(t html.Token, margin bool) {
	e := element{
		name:     t.Data,
		spaced:   margin,
		skip:     slices.Contains(hiddenElements, t.DataAtom),
		pre:      t.DataAtom == atom.Pre,
		coloured: coloured(t),
	}
	e.struck = struckOut(t)

	switch t.DataAtom {
	case atom.A:
		e.target = attr(t, "href")
		r.linkText.Reset()
	case atom.Ul, atom.Ol:
		r.startList(t)
	case atom.Table:
		r.startTable()
	}

	switch quoteRoleOf(t) {
	case roleCut:
		r.pastCut = true
		r.cutDue = true
	case roleQuote:
		r.flush()
		e.quote = true
		e.marked = t.DataAtom != atom.Blockquote || attr(t, "type") != "" || attr(t, "cite") != "" || attr(t, "class") != ""
		r.quoteBegins(len(r.stack))
	case roleIntro:
		r.flush()
		e.intro = true
	case roleContainer:
		r.flush()
		e.container = true
	}
	r.stack = append(r.stack, e)
	r.count(e, 1)
}

// quoteBegins notes in the first n open elements that what follows is quoted.
func (r *renderer) quoteBegins(n int) {
	for i := range r.stack[:n] {
		r.stack[i].quoteMet = true
	}
}

func (r *renderer) count(e element, by int) {
	if e.skip {
		r.skip += by
	}
	if e.struck {
		r.striking += by
	}
	if e.coloured {
		r.colouring += by
	}
	if e.pre {
		r.pre += by
	}

	if e.quote {
		r.depth += by
	}
	if e.marked {
		r.marked += by
	}
}

// finish handles an end tag, closing any unclosed children. Unmatched end tags are ignored.
func (r *renderer) finish(t html.Token) {
	if isBlock(t.DataAtom) {
		r.flush()
	}
	for i := len(r.stack) - 1; i >= 0; i-- {
		if r.stack[i].name != t.Data {
			continue
		}
		r.blank = r.blank || r.stack[i].spaced
		r.link(r.stack[i].target)
		r.closeFrom(i)
		return
	}
}

// closeFrom closes the open element at an index of the stack, and those within it.
func (r *renderer) closeFrom(index int) {
	for i := len(r.stack) - 1; i >= index; i-- {
		e := r.stack[i]
		if e.quote || e.intro || e.container {
			r.flush()
		}
		if e.intro {
			r.quoteBegins(i) // Gmail doesn't mark what it forwards
		}

		switch e.name {
		case "ul", "ol":
			r.lists = r.lists[:len(r.lists)-1]
		case "li":
			r.marker = ""
		case "sup":
			r.raised = false
		case "table":
			r.endTable()
		}
		r.count(e, -1)
	}
	r.stack = r.stack[:index]
}

// closeImplied closes the previous paragraph, item, row or cell, whose end tag is optional.
func (r *renderer) closeImplied(next atom.Atom) {
	if i := impliedEnd(next, len(r.stack), func(i int) string { return r.stack[i].name }); i >= 0 {
		r.closeFrom(i)
	}
}

// impliedEnd returns the index of the open element that a start tag implicitly closes, or -1.
func impliedEnd(next atom.Atom, open int, name func(int) string) int {
	const maxDistance = 16

	var siblings, parents []string
	switch next {
	case atom.P:
		siblings = []string{"p"}
		parents = []string{"div", "blockquote", "table", "ul", "ol"}
	case atom.Li:
		siblings = []string{"li"}
		parents = []string{"ul", "ol", "blockquote", "table"}
	case atom.Tr:
		siblings = []string{"tr"}
		parents = []string{"table"}
	case atom.Td, atom.Th:
		siblings = []string{"td", "th"}
		parents = []string{"tr", "table"}
	default:
		return -1
	}

	for i := open - 1; i >= max(0, open-maxDistance) && !slices.Contains(parents, name(i)); i-- {
		if slices.Contains(siblings, name(i)) {
			return i
		}
	}
	return -1
}

// rule renders <hr>, which several clients put above the quoted message.
func (r *renderer) rule(t html.Token) {
	switch attr(t, "id") {
	case "stopSpelling", "zwchr": // Hotmail; Zimbra
		r.cutDue = true
		return
	}
	if r.skip == 0 {
		r.cur.WriteString(strings.Repeat("_", 20))
		r.newline()
	}
}

// checkboxMark returns the state of a checkbox or radio button as text, or "" for other inputs.
func checkboxMark(t html.Token) string {
	if kind := strings.ToLower(attr(t, "type")); (kind != "checkbox" && kind != "radio") || isHidden(t) {
		return ""
	}
	if slices.ContainsFunc(t.Attr, func(a html.Attribute) bool { return a.Key == "checked" }) {
		return " ☑ "
	}
	return " ☐ "
}

// noMargin matches styles with a zero vertical margin.
var noMargin = lazyregexp.New(`(^|;)\s*margin(-(top|bottom):\s*0|:\s*0[a-z%.0]*(\s+\S+(\s+0[a-z%.0]*(\s+\S+)?)?)?\s*(;|!|$))`)

// hasMargin reports whether an element has a vertical margin. Several clients make each line a
// paragraph without one.
func hasMargin(t html.Token) bool {
	switch t.DataAtom {
	case atom.H1, atom.H2, atom.H3, atom.H4, atom.Ul, atom.Ol, atom.Table, atom.Pre:
		return true
	case atom.P:
		fromOffice := strings.Contains(strings.ToLower(attr(t, "class")), "mso")
		return !fromOffice && !noMargin().MatchString(strings.ToLower(attr(t, "style")))
	}
	return false
}

// Void elements that render nothing, and elements whose content is not displayed.
var (
	emptyElements  = []atom.Atom{atom.Input, atom.Meta, atom.Link, atom.Base, atom.Area, atom.Col, atom.Wbr, atom.Embed, atom.Source, atom.Track, atom.Param}
	hiddenElements = []atom.Atom{atom.Script, atom.Style, atom.Head, atom.Title, atom.Template, atom.Noscript, atom.Object, atom.Svg, atom.Select, atom.Textarea, atom.Math}
)

func isBlock(a atom.Atom) bool {
	switch a {
	case atom.Address, atom.Article, atom.Aside, atom.Blockquote, atom.Body, atom.Center, atom.Dd, atom.Div, atom.Dl, atom.Dt,
		atom.Fieldset, atom.Footer, atom.Form, atom.H1, atom.H2, atom.H3, atom.H4, atom.H5, atom.H6, atom.Header, atom.Hr, atom.Li,
		atom.Main, atom.Nav, atom.Ol, atom.P, atom.Pre, atom.Section, atom.Table, atom.Tbody, atom.Td, atom.Th, atom.Tr, atom.Ul:
		return true
	}
	return false
}

func attr(t html.Token, name string) string {
	for _, a := range t.Attr {
		if strings.EqualFold(a.Key, name) {
			return a.Val
		}
	}
	return ""
}

// intAttr returns an attribute's value if it is an integer.
func intAttr(t html.Token, name string) (int, bool) {
	value := strings.TrimSpace(attr(t, name))
	if value == "" {
		return 0, false
	}

	n, err := strconv.ParseInt(value, 10, 32)
	return int(n), err == nil
}

var redOrGreen = lazyregexp.New(`(?i)^#?(red|ff0000|c00000|00b050|green);|(^|;)\s*color:\s*(red|#ff0000|#f00|#c00000|#00b050|green|rgb\(255, ?0, ?0\)|rgb\(192, ?0, ?0\)|rgb\(0, ?176, ?80\))`)

// coloured reports whether an element's text is red or green, the usual colours of inline replies.
func coloured(t html.Token) bool {
	return len(t.Attr) > 0 && redOrGreen().MatchString(attr(t, "color")+";"+attr(t, "style"))
}
