// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"fmt"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// escaping is a way to write a line as Markdown. Each is safer and less readable than the one before.
type escaping int

const (
	asTyped       escaping = iota
	escapeStart            // a backslash where the line would start a block
	escapeSigns            // and before other signs, except within words and addresses
	linkAddresses          // bare addresses become explicit links
	spellEdges             // character references on both sides of a style's delimiters, where needed
	dropEmphasis           // the last resort keeps the words
)

// These mark places where the character next to some markup may need an escape. They are control
// characters, which no line contains.
const (
	outsideStyle = '\x00' // before an opening delimiter, or after a closing one
	insideStyle  = '\x01' // after an opening delimiter
	beforeLink   = '\x02'
)

var (
	blockStart = lazyregexp.New(`^(\d+)([.)](?: |$))|^([-+>=:|#])`)
	starStart  = lazyregexp.New(`^(?:\* |[*_~\x60]{3})`)

	// signs matches what may count as markup. The first alternative consumes underscores within a word.
	signs  = lazyregexp.New(`(?:[\pL\pN]+_+)+[\pL\pN]|&#?\w+;|[\\*_~\x60\[\]<&]|#+$`)
	entity = lazyregexp.New(`&(#?\w+;)`)

	destinationEscaper = strings.NewReplacer("(", `\(`, ")", `\)`, " ", "%20", "<", "%3C", ">", "%3E", `\`, "%5C", "|", "%7C", "`", "%60")
)

// writeLine writes a line as Markdown. Nothing can start a block within a table cell.
func writeLine(l line, how escaping, inCell bool) string {
	text := resolveMarks(spanWriter{syntax: markdownSyntax{how}}.write(l), how)

	switch {
	case inCell:
	case how == escapeStart && starStart().MatchString(l.text()) && sameFormat(l[0], char{}):
		return `\` + text
	case how >= escapeStart:
		return blockStart().ReplaceAllString(text, `$1\$2$3`)
	}
	return text
}

// resolveMarks removes the marks from a line, and escapes their neighbours. A delimiter may not work
// with a letter outside it, or with punctuation inside.
func resolveMarks(text string, how escaping) string {
	runes := []rune(" " + text + " ")

	var out strings.Builder
	for i := 1; i < len(runes)-1; i++ {
		before, r, after := runes[i-1], runes[i], runes[i+1]
		inWord := unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark, unicode.Cf)
		touchesStyle := inWord && (before == outsideStyle || after == outsideStyle)
		blocksStyle := !inWord && before == insideStyle && !strings.ContainsRune("&<`\\", r) // those start markup

		switch {
		case r <= beforeLink:
		case r == '!' && after == beforeLink: // it would make the link an image
			out.WriteString(`\!`)
		case how == spellEdges && (touchesStyle || blocksStyle):
			fmt.Fprintf(&out, "&#%d;", r)
		default:
			out.WriteRune(r)
		}
	}
	return out.String()
}

// markdownSyntax is the inlineSyntax of answers.
type markdownSyntax struct{ how escaping }

func (m markdownSyntax) text(text string) string {
	if m.how < escapeSigns {
		return text
	}

	return signs().ReplaceAllStringFunc(text, func(match string) string {
		switch {
		case match == "<":
			return "&lt;" // htmltext.IsHTML does not know backslashes
		case m.how == spellEdges && len(match) == 1: // a backslash does not keep it from a delimiter
			return fmt.Sprintf("&#%d;", match[0])
		case match == "&":
			return match
		case match[0] == '&':
			return "&amp;" + match[1:]
		case len(match) == 1 || match[0] == '#':
			return `\` + match
		}
		return match
	})
}

func (markdownSyntax) code(text string) string {
	fence := fenceFor(text, "`")
	if len(fence) > 1 {
		text = " " + text + " "
	}
	return fence + text + fence
}

// fenceFor returns a run of backticks that text does not contain, and that is at least as long as shortest.
func fenceFor(text, shortest string) string {
	longest := 0
	for run := range strings.FieldsFuncSeq(text, func(r rune) bool { return r != '`' }) {
		longest = max(longest, len(run))
	}
	return strings.Repeat("`", max(len(shortest), longest+1))
}

func (m markdownSyntax) address(text string) string {
	switch {
	case m.how < linkAddresses:
		return text
	case wholeEmail().MatchString(text):
		return "<" + text + ">"
	}
	return m.link(addressTarget(text), m.text(text))
}

func (m markdownSyntax) picture(id, alt string) string {
	return "![" + m.text(alt) + "](" + desk.PictureScheme + id + ")"
}

func (m markdownSyntax) styled(s style, inner string) string {
	delimiter := map[style]string{bold: "**", italic: "*", struck: "~~"}[s]
	switch {
	case m.how == dropEmphasis && s != struck: // strikethrough changes the meaning
		return inner
	case m.how == spellEdges && s == italic:
		delimiter = "_" // it cannot merge with the asterisks of bold
	}
	return string(outsideStyle) + delimiter + string(insideStyle) + inner + delimiter + string(outsideStyle)
}

func (markdownSyntax) link(href, inner string) string {
	return string(beforeLink) + "[" + inner + "](" + escapeDestination(href) + ")"
}

func escapeDestination(href string) string {
	return entity().ReplaceAllString(destinationEscaper.Replace(href), "&amp;$1")
}
