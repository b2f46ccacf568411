// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/richtext"
)

var (
	codeOrWord = lazyregexp.New("(?s)```.*?```|`[^`\n]+`|[^\\s`]+")

	// windowsPath matches a word that starts like \\server or C:\*, or has a backslash that escapes
	// nothing.
	windowsPath = lazyregexp.New(`^[("'“*]*(?:\\\\[\pL\pN]|[A-Z]:\\[^\\])|[^\\]\\[\pL\pN]`)

	// deliberateSyntax matches what plain text hardly ever has.
	deliberateSyntax = lazyregexp.New("(?m)\\]\\(|\\*\\*\\pL|^##+ |^```")
)

// FromCell converts a spreadsheet cell that may hold either plain text or Markdown. It escapes the
// backslashes of Windows paths. doubtful reports that other characters, such as those around *this*,
// count as markup although nothing else shows that the cell is Markdown.
func FromCell(cell string) (source string, doubtful bool) {
	source = codeOrWord().ReplaceAllStringFunc(cell, func(word string) string {
		losesBackslash := word[0] != '`' && strings.Contains(word, `\`) && unescape([]byte(word)) != word
		if losesBackslash && windowsPath().MatchString(word) {
			return strings.ReplaceAll(word, `\`, `\\`)
		}
		return word
	})
	if len(source) > desk.MaxBody || deliberateSyntax().MatchString(source) {
		return source, false
	}

	return source, characters(Text(source, "")) != characters(addWatchURLs(cell))
}

// addWatchURLs follows each video player's URL in plain text with that of its page, as Text does.
func addWatchURLs(plain string) string {
	var b strings.Builder
	for _, part := range richtext.SplitLinks(plain) {
		b.WriteString(part.Text)
		if page := watchURL(addressTarget(part.Text)); page != "" {
			b.WriteString(" (" + page + ")")
		}
	}
	return b.String()
}

// layoutSyntax matches spaces, bullets, and the punctuation after the number of a list item.
var layoutSyntax = lazyregexp.New(`(?m)^ *(?:[*+-]|(\d+)[.)]) |\s`)

// characters returns a text without its layout.
func characters(s string) string { return layoutSyntax().ReplaceAllString(s, "$1") }
