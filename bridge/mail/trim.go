// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// ShownPart indicates which part of a message a Reply contains.
type ShownPart string

// Values of Shown.
const (
	ShownWhole  ShownPart = "whole"  // everything: there is no quote, or only a quote
	ShownTop    ShownPart = "top"    // the text above the quote
	ShownBottom ShownPart = "bottom" // the text below the quote
	ShownInline ShownPart = "inline" // everything: there may be inline replies
	ShownNew    ShownPart = "new"    // all text new to the thread, such as a forwarded message
	ShownNone   ShownPart = "none"   // nothing: there are only known quotes or attachments
)

// Reply is the author's own text. If in doubt, it includes quoted text rather than hiding any.
type Reply struct {
	Text  string
	Shown ShownPart
}

// TrimOptions provides context for Trim.
type TrimOptions struct {
	From       []string // the author's names, for Outlook's inline replies: "[Ann Lee] yes"
	Separators []string // lines that start our own messages
	Known      []string // earlier messages in the thread; if set, only their text is trimmed
	Own        []string // the desk's names and addresses in the thread
	forwards   bool     // the subject has a forward prefix
	quote      quoteState
	answer     bool // it is a staff answer; see withoutSignature
}

// textAbove returns the text of the lines above a quote, without the closing text that is not shown.
func (o TrimOptions) textAbove(lines []line) string {
	if o.answer {
		return trimmedText(withoutSignature(lines))
	}
	return trimmedText(lines[:contentEnd(lines, 0, len(lines))])
}

// Reply returns the message's text without quotes and signatures.
func (m *Message) Reply(o TrimOptions) Reply {
	lines, whole := replyLines(m.displayText(), m.wholeHTML())
	if lines == nil {
		return Reply{m.namePictures(whole), ShownWhole}
	}
	return m.replyIn(lines, o)
}

// replyIn extracts the reply from the message's lines.
func (m *Message) replyIn(lines []line, o TrimOptions) Reply {
	for _, a := range m.From[:min(len(m.From), maxAuthorNames)] {
		if a.Name != "" {
			o.From = append(o.From, a.Name)
		}
	}

	o.forwards = forwardSubject().MatchString(m.Subject)
	r := trimLines(lines, o)
	r.Text = m.namePictures(r.Text)
	if text, ok := m.onlyFiles(r.Text); ok && text == "" {
		return Reply{Shown: ShownNone}
	} else if ok {
		r.Text = text
	}
	return r
}

// imagePlaceholder matches the placeholder for an inline image.
var imagePlaceholder = lazyregexp.New(`\[picture(: [^\]\n]*)?\]|\x{fffc}`)

// onlyFiles reports whether m has attachments, and text has only a mobile signature and image
// placeholders. It returns the placeholders.
func (m *Message) onlyFiles(text string) (string, bool) {
	if len(m.Attachments) == 0 || len(text) > 4096 {
		return "", false
	}

	lines := textLines(imagePlaceholder().ReplaceAllString(text, ""))
	fromPhone := slices.ContainsFunc(lines, func(l line) bool { return phoneSignature(l.plain) })
	if !fromPhone || trimTrailer(lines, 0, len(lines)) > 0 {
		return "", false
	}
	return strings.Trim(strings.Join(imagePlaceholder().FindAllString(text, -1), "\n"), "\n\ufffc"), true
}

// Body returns the text without an external-sender banner. If the message only carries attachments,
// it returns at most their placeholders.
func (m *Message) Body() string { return m.bodyOf(m.displayText()) }

func (m *Message) bodyOf(body string) string {
	start := trimmableStart(body)
	lines := textLines(start)
	if from := skipBanner(lines); from > 0 {
		lines[len(lines)-1].text += body[len(start):]
		body = joinLines(lines[from:])
	}

	if places, ok := m.onlyFiles(body); ok {
		return places
	}
	return body
}

// Trim extracts the reply from text. It prefers the HTML alternative, if that has quote markup.
func Trim(text, html string, o TrimOptions) Reply {
	lines, whole := replyLines(text, html)
	if lines == nil {
		return Reply{whole, ShownWhole}
	}
	return trimLines(lines, o)
}

// replyLines returns the lines to trim or, beyond the limits, nil and the whole text.
func replyLines(text, html string) (_ []line, whole string) {
	if !trimmable(text) {
		return nil, strings.Trim(mailtext.Clean(text), "\n")
	}

	if html != "" && len(html) <= maxTrimHTML {
		lines := htmlLines(html)
		structured := slices.ContainsFunc(lines, func(l line) bool { return l.startsQuotedMail || l.depth > 0 || l.intro })
		if structured || strings.TrimSpace(text) == "" {
			if all := joinLines(lines); len(lines) > maxTrimLines || !trimmable(all) {
				return nil, all
			}
			return lines, ""
		}
	}

	return textLines(text), ""
}

// altQuotePrefix matches quote prefixes such as "|" and "Ann>". They count only after an
// attribution.
var altQuotePrefix = lazyregexp.New(`^(\||\p{L}{1,12}>)`)

// textLines splits plain text into lines and detects quote prefixes.
func textLines(text string) []line {
	text = strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
	var split []string
	for t := range strings.SplitSeq(text, "\n") {
		split = append(split, breakAfterIntro(t)...)
	}

	lines := make([]line, len(split))
	afterIntro := false
	checked := 0 // afterIntro is known for the lines before this one
	for i, t := range split {
		lines[i] = line{text: t, plain: normaliseSpaces(t)}
		trimmed := strings.TrimLeft(t, " \t")

		inQuote := i > 0 && lines[i-1].depth > 0
		quoted := strings.HasPrefix(trimmed, ">") && (inQuote || !brokenIntro(trimmed))
		if !quoted && altQuotePrefix().MatchString(trimmed) {
			afterIntro = endsInIntro(lines[:i], checked, afterIntro)
			checked = i
			quoted = afterIntro
		}

		if quoted {
			lines[i].depth = 1
			lines[i].hasPrefix = true
		}
	}

	return lines
}

// endsInIntro reports whether the last unquoted line in lines[from:] ends an attribution. If there
// is no such line, it returns earlier.
func endsInIntro(lines []line, from int, earlier bool) bool {
	for i := len(lines) - 1; i >= from; i-- {
		if lines[i].depth == 0 && strings.TrimLeft(lines[i].text, " \t") != "" {
			_, s := attribution(lines, i)
			return s != noMatch
		}
	}
	return earlier
}

// runOnIntro matches an attribution with the quote on the same line, as Yahoo's apps write it.
var runOnIntro = lazyregexp.New(`^[ \x{a0}]+(\S.{10,250}?<[^<>\s]+@[^<>\s]+>[^:<>]{0,30}:)[ \x{a0}]+(\S.*)$`)

// breakAfterIntro splits a line that matches runOnIntro in two.
func breakAfterIntro(t string) []string {
	if strings.Contains(t, "@") {
		if m := runOnIntro().FindStringSubmatch(t); m != nil && hasWroteVerb(m[1]) && hasTime().MatchString(m[1]) {
			return []string{m[1], m[2]}
		}
	}
	return []string{t}
}

// brokenIntro reports whether t is the end of an attribution that was wrapped before an address's
// closing bracket: "> wrote:".
func brokenIntro(t string) bool {
	t = strings.TrimSpace(strings.TrimPrefix(t, ">"))
	endsAttribution := t == ":" || (strings.HasSuffix(t, ":") && len(t) < 40 && hasWroteVerb(" "+t) && len(strings.Fields(t)) <= 3)
	return endsAttribution && !strings.HasPrefix(t, ">")
}

// segment is a run of lines of one kind.
type segment struct {
	kind     segmentKind
	from, to int
}

type segmentKind uint8

const (
	kindText     segmentKind = iota
	kindQuote                // explicitly quoted lines
	kindIntro                // an attribution or header block
	kindEmbedded             // a quoted message without prefixes, extending to the end
)

// trimLines applies the rules in DESIGN.md. Text between or after quotes keeps the whole message,
// except that a single quote above the reply is removed. An empty reply also keeps it, unless the
// thread already contains all of it.
func trimLines(lines []line, o TrimOptions) Reply {
	if r := selectReply(lines, o); r.Text != "" || r.Shown == ShownNone {
		return r
	}
	return Reply{trimmedText(lines), ShownWhole}
}

func selectReply(lines []line, o TrimOptions) Reply {
	markOurs(lines)
	footer := listFooterStart(lines)
	if o.answer && !slices.ContainsFunc(lines[:footer], func(l line) bool { return l.quoted }) {
		footer = len(lines)
	}

	lines = lines[skipBanner(lines):footer]
	parts := splitSegments(lines, o.Separators)
	unsigned := func(p segment) string { return trimmedText(lines[p.from:contentEnd(lines, p.from, p.to)]) }
	whole := func(s ShownPart) Reply { return Reply{unsigned(segment{to: len(lines)}), s} }

	// Count the text segments before and after the first quote.
	var before, after, quotes, laterQuotes int
	introduced := false
	var top, bottom segment
	for i, p := range parts {
		switch {
		case p.kind != kindText:
			quotes++
			if p.kind == kindIntro && quotes == 1 {
				introduced = true
			}
			if after > 0 {
				laterQuotes++
			}
		case quotes == 0:
			before++
			top = p
		default:
			if i == len(parts)-1 && contentEnd(lines, p.from, p.to) == p.from {
				continue // nothing but a signature
			}
			after++
			bottom = p
		}
	}

	if quotes == 0 {
		return Reply{o.textAbove(lines), ShownWhole}
	}

	k := newHistory(o.Known)
	edited := func(p segment) bool { return p.kind != kindText && k.hasInlineReply(lines[p.from:p.to]) }
	hinted := o.quote == quoteUnknown && mayHaveInlineReplies(lines, parts, o.From)
	if o.quote == quoteEdited || hinted || (!k.empty() && slices.ContainsFunc(parts, edited)) {
		return whole(ShownInline)
	}

	if !k.empty() {
		quote := parts[min(before, 1)].from
		switch end := newContentEnd(lines, quote, k, o); {
		case end > quote && after == 0:
			return Reply{strings.TrimSpace(o.textAbove(lines[top.from:top.to]) + "\n\n" + trimmedText(lines[quote:end])), ShownNew}
		case end > quote && laterQuotes > 0:
			return whole(ShownInline)
		case end > quote:
			return whole(ShownNew)
		case after == 0 && trimTrailer(lines, top.from, top.to) == top.from && k.unedited(lines[quote:]):
			return Reply{Shown: ShownNone}
		}
	}

	switch {
	case before > 0 && after == 0 && len(parts) == 2 && parts[1].kind == kindQuote &&
		isManualQuote(lines, parts[1]) && !k.hasAll(lines[parts[1].from:parts[1].to]):
		return whole(ShownWhole)
	case before > 0 && after == 0:
		return Reply{cmp.Or(o.textAbove(lines[top.from:top.to]), trimmedText(lines[top.from:top.to])), ShownTop}
	case before == 0 && after == 1 && laterQuotes == 0 && introduced:
		return Reply{unsigned(bottom), ShownBottom}
	case before == 0 && len(parts) == 2 && parts[0].kind == kindIntro && parts[1].kind == kindEmbedded &&
		isAttribution(lines, parts[0]):
		return Reply{unsigned(parts[1]), ShownWhole} // the attribution alone adds nothing
	case before == 0 && after == 0, before == 0 && !introduced && after == 1 && laterQuotes == 0:
		return whole(ShownWhole)
	}
	return whole(ShownInline)
}

// isAttribution reports whether a segment is a line such as "Ann wrote:", rather than a header
// block.
func isAttribution(lines []line, p segment) bool {
	first, s := attribution(lines, p.to-1)
	return s != noMatch && first == p.from
}

func trimmedText(lines []line) string {
	return strings.Trim(strings.TrimRight(joinLines(lines), " \t\n"), "\n")
}

// splitSegments groups lines by kind. Empty lines do not end a segment.
func splitSegments(lines []line, own []string) []segment {
	var parts []segment
	add := func(k segmentKind, from, to int) {
		if n := len(parts); n > 0 && parts[n-1].kind == k {
			parts[n-1].to = to
			return
		}
		parts = append(parts, segment{k, from, to})
	}

	intros := findAttributions(lines)
	for i := 0; i < len(lines); i++ {
		l := lines[i]
		if strings.TrimSpace(l.text) == "" {
			continue
		}
		if l.depth > 0 {
			add(kindQuote, i, i+1)
			continue
		}

		if in, ok := intros[i]; ok {
			if k, ok := kindAfterIntro(lines, in.to, in.s); ok {
				add(kindIntro, i, in.to)
				if k == kindEmbedded {
					add(kindEmbedded, in.to, len(lines))
					return parts
				}
				i = in.to - 1
				continue
			}
		}

		if end, ok := separator(lines, i, own); ok {
			if k, _ := kindAfterIntro(lines, end, strong); k == kindQuote {
				add(kindIntro, i, end)
				i = max(i, end-1)
				continue
			}
			add(kindEmbedded, i, len(lines))
			return parts
		}

		add(kindText, i, i+1)
	}

	return parts
}

// attributionSpan is the end and strength of a possibly wrapped attribution.
type attributionSpan struct {
	to int
	s  strength
}

// findAttributions returns all attributions, keyed by their first line.
func findAttributions(lines []line) map[int]attributionSpan {
	found := map[int]attributionSpan{}
	for i, l := range lines {
		if l.depth > 0 || strings.TrimSpace(l.text) == "" {
			continue
		}
		if first, s := attribution(lines, i); s != noMatch {
			if have, ok := found[first]; !ok || have.s <= s {
				found[first] = attributionSpan{i + 1, s}
			}
		} else if l.intro {
			found[i] = attributionSpan{i + 1, weak}
		}
	}

	return found
}

// kindAfterIntro classifies the text after an attribution: an explicit quote or, if the attribution
// is strong, an embedded message.
func kindAfterIntro(lines []line, at int, s strength) (segmentKind, bool) {
	for end := at + 40; at < len(lines); at++ { // a quote never starts further away
		if at == end {
			return kindText, false
		}

		switch l := lines[at]; {
		case strings.TrimSpace(l.text) == "", l.intro:
			continue
		case l.depth > 0:
			return kindQuote, true
		case s == strong:
			return kindEmbedded, true
		}

		return kindText, false
	}
	return kindEmbedded, s == strong
}

// mayHaveInlineReplies reports whether the author announces inline replies, or marks them by name
// or colour.
func mayHaveInlineReplies(lines []line, parts []segment, names []string) bool {
	searched := 0
	for i, p := range parts {
		for _, l := range lines[p.from:p.to] {
			if p.kind == kindText {
				if i > 0 || searched > desk.MaxBody { // a ticket entry ends before the quote then
					break
				}
				searched += len(l.plain)
				if inlineHints().MatchString(l.plain[:min(len(l.plain), 4096)]) {
					return true
				}
				continue
			}
			if l.coloured || hasNameTag(l.plain, names) {
				return true
			}
		}
		if p.kind == kindEmbedded && interleaved(lines[p.from:p.to]) {
			return true
		}
	}

	return false
}

// interleaved reports whether unquoted text follows a quote within an embedded message. That text
// could be old, but it could also be a reply.
func interleaved(lines []line) bool {
	quoted := false
	for i, l := range lines[:contentEnd(lines, 0, len(lines))] {
		switch {
		case l.depth > 0:
			quoted = true
		case !quoted || strings.TrimSpace(l.text) == "" || l.ours:
		default:
			if k, ok := kindAfterIntro(lines, i+1, weak); ok && k == kindQuote {
				quoted = false // possibly an attribution
				continue
			}
			return true
		}
	}

	return false
}

// hasNameTag reports whether text starts with Outlook's inline reply tag, as in "[Ann Lee] yes". A
// first name or initials also match.
func hasNameTag(text string, names []string) bool {
	inner, _, ok := strings.Cut(strings.TrimLeft(text, "> \t"), "]")
	inner, open := strings.CutPrefix(inner, "[")
	if !ok || !open || inner == "" {
		return false
	}

	for _, n := range names {
		words := strings.Fields(n)
		initials := ""
		for _, w := range words {
			r, _ := utf8.DecodeRuneInString(w)
			initials += string(r)
		}

		byFirstName := len(words) > 0 && strings.EqualFold(inner, words[0])
		byInitials := len(words) > 1 && strings.EqualFold(inner, initials)
		if strings.EqualFold(inner, n) || byFirstName || byInitials {
			return true
		}
	}

	return false
}

// isManualQuote reports whether a trailing quote looks pasted in by the author: a few lines without
// any attribution.
func isManualQuote(lines []line, q segment) bool {
	nonEmpty := 0
	for i := q.from; i < q.to; i++ {
		t := strings.TrimSpace(strings.TrimLeft(lines[i].plain, "> \t"))
		if t == "" {
			continue
		}
		if lines[i].marked {
			return false
		}

		l, _ := labelOf(t)
		isSeparator := l != labelNone || forwardWords().MatchString(t) || originalWords().MatchString(t)
		if isSeparator || (hasWroteVerb(t) && hasDigit().MatchString(t)) || hasAddress().MatchString(t) {
			return false
		}

		nonEmpty++
		if nonEmpty > 5 {
			return false
		}
	}

	return true
}
