// SPDX-License-Identifier: Apache-2.0

package richtext

import (
	"strconv"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	// inlineSyntax matches what ends with a character that CommonMark could take for markup. Its first
	// alternative consumes underscores within a word, which are literal.
	inlineSyntax = lazyregexp.New("[\\pL\\pN]+(?:_+[\\pL\\pN]+)+|[\\\\*_`<~|]|\\][(:]|&#?\\w+;")

	// blockSyntax matches the start of a heading, quotation, list item or rule, up to its marker.
	blockSyntax = lazyregexp.New(`^(?:([#>+=-])|\d+([.)])(?:\s|$))`)
)

// Markdown converts a message to CommonMark that reads the same. Bare URLs are not escaped.
func Markdown(m Message) string {
	var blocks []string
	for _, b := range splitBlocks(m.Text) {
		lines := strings.Split(inlineMarkdown(strings.Join(b.lines, "\n"), m.Formatted), "\n")
		if !b.isMarkdownList() {
			for i, line := range lines {
				lines[i] = escapeBlockSyntax(strings.TrimSpace(line))
			}
		}
		blocks = append(blocks, strings.Join(lines, "\n"))
	}
	return strings.Join(blocks, "\n\n")
}

// isMarkdownList reports whether b is a list that CommonMark would neither renumber nor nest.
func (b block) isMarkdownList() bool {
	for i, line := range b.lines {
		item := listItemPattern().FindStringSubmatch(line)
		if item == nil || blockSyntax().MatchString(item[2]) || (b.tag == "ol" && item[1] != strconv.Itoa(i+1)) {
			return false
		}
	}
	return true
}

func escapeBlockSyntax(line string) string {
	m := blockSyntax().FindStringSubmatchIndex(line)
	if m == nil {
		return line
	}

	marker := max(m[2], m[4])
	return line[:marker] + `\` + line[marker:]
}

func inlineMarkdown(text string, formatted bool) string {
	if !formatted {
		return escapeInline(text)
	}

	var out strings.Builder
	for _, s := range splitSpans(text) {
		switch {
		case s.bold:
			out.WriteString("**" + inlineMarkdown(s.text, true) + "**")
		case s.italic:
			out.WriteString("_" + inlineMarkdown(s.text, true) + "_")
		case s.url != "":
			out.WriteString("[" + inlineMarkdown(s.text, true) + "](" + s.url + ")")
		default:
			out.WriteString(escapeInline(s.text))
		}
	}
	return out.String()
}

func escapeInline(text string) string {
	escape := func(match string) string {
		last := len(match) - 1
		if isWord := last > 0 && match[0] != ']' && match[0] != '&'; isWord {
			return match
		}
		return match[:last] + `\` + match[last:]
	}

	var out strings.Builder
	for _, part := range SplitLinks(text) {
		if part.Link {
			out.WriteString(part.Text)
		} else {
			out.WriteString(inlineSyntax().ReplaceAllStringFunc(part.Text, escape))
		}
	}
	return out.String()
}
