// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
)

// Shown says what a Reply shows of its mail.
type Shown string

// What is shown.
const (
	ShownWhole  Shown = "whole"  // nothing is quoted, or nothing else is there
	ShownTop    Shown = "top"    // what stands above the quote
	ShownBottom Shown = "bottom" // what stands below it
	ShownInline Shown = "inline" // everything: answers stand among the quotes, or may
	ShownNew    Shown = "new"    // all that the thread doesn't have yet, such as a forwarded mail
	ShownNone   Shown = "none"   // nothing: it only quotes the thread, or its files are all that it has to say
)

// Reply is what the writer wrote, as far as it can be told without hiding any of it.
type Reply struct {
	Text  string
	Shown Shown
}

// TrimOptions tell more about a mail.
type TrimOptions struct {
	From       []string // names of the writer: "[Ann Lee] yes" is an answer in Outlook's manner
	Separators []string // lines that our own mails hold above their text
	Known      []string // earlier texts of the thread: only these are folded away, and what else stands in them was written into them
	Own        []string // the names and addresses from which the desk writes in the thread
	forwards   bool     // its subject says that it forwards another
}

// Reply finds what the writer of a message wrote.
func (m *Message) Reply(o TrimOptions) Reply {
	for _, a := range m.From[:min(len(m.From), maxAuthorNames)] {
		if a.Name != "" {
			o.From = append(o.From, a.Name)
		}
	}
	o.forwards = forwardSubject().MatchString(m.Subject)
	html := m.HTML
	if !m.HTMLWhole {
		html = ""
	}
	r := Trim(m.Text, html, o)
	r.Text = m.namePictures(r.Text)
	if text, ok := m.onlyFiles(r.Text); ok && text == "" {
		return Reply{Shown: ShownNone}
	} else if ok {
		r.Text = text
	}
	return r
}

// placeOfPicture is where a text shows a picture.
var placeOfPicture = pattern(`\[picture(: [^\]\n]*)?\]|\x{fffc}`)

// onlyFiles reports whether a message has files, and its text no more than their places and the line that a phone adds. It returns the places.
func (m *Message) onlyFiles(text string) (string, bool) {
	if len(m.Attachments) == 0 || len(text) > 4096 {
		return "", false
	}
	lines := textLines(placeOfPicture().ReplaceAllString(text, ""))
	if !slices.ContainsFunc(lines, func(l line) bool { return phoneSignature(l.plain) }) || withoutOrnaments(lines, 0, len(lines)) > 0 {
		return "", false
	}
	return strings.Trim(strings.Join(placeOfPicture().FindAllString(text, -1), "\n"), "\n\ufffc"), true
}

// Body is the text without the warning that a mail server may have put above it. Of a mail that only brings files it is empty.
func (m *Message) Body() string {
	body := m.Text
	start := trimmableStart(body)
	lines := textLines(start)
	if from := withoutBanner(lines); from > 0 {
		lines[len(lines)-1].text += body[len(start):]
		body = joinLines(lines[from:])
	}

	if places, ok := m.onlyFiles(body); ok {
		return places
	}
	return body
}

// Trim finds the reply in a text, with the help of the HTML that says the same, if there is any. HTML tells quotes from
// text by structure, so where its structure shows a quote it decides.
func Trim(text, html string, o TrimOptions) Reply {
	if !trimmable(text) {
		return Reply{strings.Trim(clean(text), "\n"), ShownWhole}
	}
	if html != "" && len(html) <= maxTrimHTML {
		lines := htmlLines(html)
		structured := slices.ContainsFunc(lines, func(l line) bool { return l.startsQuotedMail || l.depth > 0 || l.intro })
		if structured || strings.TrimSpace(text) == "" {
			if all := joinLines(lines); len(lines) > maxTrimLines || !trimmable(all) {
				return Reply{all, ShownWhole}
			}
			return trimLines(lines, o)
		}
	}
	return trimLines(textLines(text), o)
}

// otherMark is another mark than >: a bar, or the writer's name or initials before the >. It counts below a client's line
// only; elsewhere it may be anything.
var otherMark = pattern(`^(\||\p{L}{1,12}>)`)

// textLines splits plain text; > at the start of a line quotes it.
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
		lines[i] = line{text: t, plain: plain(t)}
		trimmed := strings.TrimLeft(t, " \t")

		inQuote := i > 0 && lines[i-1].depth > 0
		quoted := strings.HasPrefix(trimmed, ">") && (inQuote || !brokenIntro(trimmed))
		if !quoted && otherMark().MatchString(trimmed) {
			afterIntro = endsInIntro(lines[:i], checked, afterIntro)
			checked = i
			quoted = afterIntro
		}

		if quoted {
			lines[i].depth = 1
			lines[i].asIs = true
		}
	}
	return lines
}

// endsInIntro reports whether the last unquoted text ends an introduction. If there is none from the
// index on, it returns earlier.
func endsInIntro(lines []line, from int, earlier bool) bool {
	for i := len(lines) - 1; i >= from; i-- {
		if lines[i].depth == 0 && strings.TrimLeft(lines[i].text, " \t") != "" {
			_, s := attribution(lines, i)
			return s != notAtAll
		}
	}
	return earlier
}

// runOnIntro is a client's line with the quoted mail right behind it, as Yahoo's apps write it in plain text.
var runOnIntro = pattern(`^[ \x{a0}]+(\S.{10,250}?<[^<>\s]+@[^<>\s]+>[^:<>]{0,30}:)[ \x{a0}]+(\S.*)$`)

// breakAfterIntro puts such a quote on a line of its own.
func breakAfterIntro(t string) []string {
	if strings.Contains(t, "@") {
		if m := runOnIntro().FindStringSubmatch(t); m != nil && wrote(m[1]) && hasTime().MatchString(m[1]) {
			return []string{m[1], m[2]}
		}
	}
	return []string{t}
}

// brokenIntro knows the end of an address that was broken so that its bracket starts a line: "> wrote:".
func brokenIntro(t string) bool {
	t = strings.TrimSpace(strings.TrimPrefix(t, ">"))
	return len(t) < 40 && !strings.HasPrefix(t, ">") && (t == ":" || strings.HasSuffix(t, ":") && wrote(" "+t) && len(strings.Fields(t)) <= 3)
}

// stretch is a run of lines of one kind.
type stretch struct {
	kind     kind
	from, to int
}

type kind uint8

const (
	kindText     kind = iota
	kindQuote         // marked line by line
	kindIntro         // the client's line above a quote
	kindEmbedded      // a mail that isn't marked: it goes on to the end
)

// trimLines decides. The rules are those of the design: text between or after quotes means that everything is shown,
// except that a lone quote above the answer is folded; and so does a reply without text, unless the thread has all of it.
func trimLines(lines []line, o TrimOptions) Reply {
	if r := decide(lines, o); r.Text != "" || r.Shown == ShownNone {
		return r
	}
	return Reply{text(lines), ShownWhole}
}

func decide(lines []line, o TrimOptions) Reply {
	markOurs(lines)
	lines = lines[withoutBanner(lines):withoutFooter(lines)]
	parts := stretches(lines, o.Separators)
	unsigned := func(p stretch) string { return text(lines[p.from:withoutSignature(lines, p.from, p.to)]) }
	whole := func(s Shown) Reply { return Reply{unsigned(stretch{to: len(lines)}), s} }
	var before, after, quotes, later int
	introduced := false
	var top, bottom stretch
	for i, p := range parts {
		switch {
		case p.kind != kindText:
			quotes++
			if p.kind == kindIntro && quotes == 1 {
				introduced = true
			}
			if after > 0 {
				later++
			}
		case quotes == 0:
			before++
			top = p
		default:
			if i == len(parts)-1 && withoutSignature(lines, p.from, p.to) == p.from {
				continue // nothing but a signature
			}
			after++
			bottom = p
		}
	}
	if quotes == 0 {
		return whole(ShownWhole)
	}

	k := newKnown(o.Known)
	if hidesAnswers(lines, parts, o.From) || (!k.none() && slices.ContainsFunc(parts, func(p stretch) bool { return p.kind != kindText && k.answered(lines[p.from:p.to]) })) {
		return whole(ShownInline)
	}
	if !k.none() {
		quote := parts[min(before, 1)].from
		switch end := newEnd(lines, quote, k, o); {
		case end > quote && after == 0:
			return Reply{strings.TrimSpace(unsigned(top) + "\n\n" + text(lines[quote:end])), ShownNew}
		case end > quote && later > 0:
			return whole(ShownInline)
		case end > quote:
			return whole(ShownNew)
		case after == 0 && withoutOrnaments(lines, top.from, top.to) == top.from && k.untouched(lines[quote:]):
			return Reply{Shown: ShownNone}
		}
	}
	switch {
	case before > 0 && after == 0 && len(parts) == 2 && parts[1].kind == kindQuote && cited(lines, parts[1]) && !k.all(lines[parts[1].from:parts[1].to]):
		return whole(ShownWhole)
	case before > 0 && after == 0:
		return Reply{cmp.Or(unsigned(top), text(lines[top.from:top.to])), ShownTop}
	case before == 0 && after == 1 && later == 0 && introduced:
		return Reply{unsigned(bottom), ShownBottom}
	case before == 0 && len(parts) == 2 && parts[0].kind == kindIntro && parts[1].kind == kindEmbedded && intros(lines, parts[0]):
		return Reply{unsigned(parts[1]), ShownWhole} // the line above says nothing by itself
	case before == 0 && after == 0, before == 0 && !introduced && after == 1 && later == 0:
		return whole(ShownWhole)
	}
	return whole(ShownInline)
}

// intros reports whether a stretch is a line such as "Ann wrote:", rather than the header of a forwarded mail.
func intros(lines []line, p stretch) bool {
	first, s := attribution(lines, p.to-1)
	return s != notAtAll && first == p.from
}

func text(lines []line) string {
	return strings.Trim(strings.TrimRight(joinLines(lines), " \t\n"), "\n")
}

// stretches takes a text apart; empty lines go with what is around them.
func stretches(lines []line, own []string) []stretch {
	var parts []stretch
	add := func(k kind, from, to int) {
		if n := len(parts); n > 0 && parts[n-1].kind == k {
			parts[n-1].to = to
			return
		}
		parts = append(parts, stretch{k, from, to})
	}
	intros := introductions(lines)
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
			if k, ok := follows(lines, in.to, in.s); ok {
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
			if k, _ := follows(lines, end, strong); k == kindQuote {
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

// introduction is a client's line above a quote; it may be wrapped.
type introduction struct {
	to int
	s  strength
}

// introductions finds them all, by the line they begin at.
func introductions(lines []line) map[int]introduction {
	found := map[int]introduction{}
	for i, l := range lines {
		if l.depth > 0 || strings.TrimSpace(l.text) == "" {
			continue
		}
		if first, s := attribution(lines, i); s != notAtAll {
			if have, ok := found[first]; !ok || have.s <= s {
				found[first] = introduction{i + 1, s}
			}
		} else if l.intro {
			found[i] = introduction{i + 1, weak}
		}
	}
	return found
}

// follows says what comes after a client's line: a marked quote, or a mail without marks, for which the line has to be a
// strong one.
func follows(lines []line, at int, s strength) (kind, bool) {
	for end := at + 40; at < len(lines); at++ { // nothing is as far from its introduction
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

// hidesAnswers reports whether there may be answers in what would be folded: the writer says so, or marks them by name
// or colour.
func hidesAnswers(lines []line, parts []stretch, names []string) bool {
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
			if l.coloured || signed(l.plain, names) {
				return true
			}
		}
		if p.kind == kindEmbedded && interleaved(lines[p.from:p.to]) {
			return true
		}
	}
	return false
}

// interleaved reports whether text follows a marked quote within a mail that isn't marked itself. It may be part of the old
// mail; it may be an answer as well.
func interleaved(lines []line) bool {
	quoted := false
	for i, l := range lines[:withoutSignature(lines, 0, len(lines))] {
		switch {
		case l.depth > 0:
			quoted = true
		case !quoted || strings.TrimSpace(l.text) == "" || l.ours:
		default:
			if k, ok := follows(lines, i+1, weak); ok && k == kindQuote {
				quoted = false // perhaps an introduction
				continue
			}
			return true
		}
	}
	return false
}

// signed knows Outlook's "[Ann Lee] yes", also with the first name or the initials.
func signed(text string, names []string) bool {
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
		if strings.EqualFold(inner, n) || len(words) > 0 && strings.EqualFold(inner, words[0]) || len(words) > 1 && strings.EqualFold(inner, initials) {
			return true
		}
	}
	return false
}

// cited reports whether a quote at the end may have been put there by hand: a few lines that nothing introduces, neither
// above nor within.
func cited(lines []line, q stretch) bool {
	full := 0
	for i := q.from; i < q.to; i++ {
		t := strings.TrimSpace(strings.TrimLeft(lines[i].plain, "> \t"))
		if t == "" {
			continue
		}
		if lines[i].marked {
			return false
		}
		if l, _ := labelOf(t); l != labelNone || forwardWords().MatchString(t) || originalWords().MatchString(t) || wrote(t) && hasDigit().MatchString(t) || hasAddress().MatchString(t) {
			return false
		}
		if full++; full > 5 {
			return false
		}
	}
	return true
}
