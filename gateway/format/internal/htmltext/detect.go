// SPDX-License-Identifier: Apache-2.0

// Package htmltext converts the cells of imported tables, which may or may not be HTML, to plain
// text or Markdown. Every visible word ends up in the result or in a warning.
package htmltext

import (
	"strings"

	"golang.org/x/net/html"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	// tagPattern matches a comment, a declaration or a possible tag. Its groups are the slash of an
	// end tag, the name and the attributes.
	tagPattern = lazyregexp.New(`(?s)<!--.*?(?:-->|\z)|<(?i:!doctype|\?xml|!\[if|!\[endif)[^<>]*>|` +
		`<(/?)([a-zA-Z][a-zA-Z0-9:-]*)(\s(?:="[^"<]*"|[^<>])*)?/?>`)
	attribute = lazyregexp.New(`[a-zA-Z]\s*=\s*\S`)
	ampersand = lazyregexp.New(`&(?:#?[a-zA-Z0-9]+;)?`)
	codeSpan  = lazyregexp.New("(?s)```.*?```|`[^`\n]+`")

	blockElements = elementSet("address article aside blockquote caption center dd details div dl dt fieldset " +
		"figcaption figure footer form h1 h2 h3 h4 h5 h6 header hr legend li main nav ol p " +
		"pre section summary table tr ul")
	otherElements = elementSet("a abbr audio b big body br button canvas cite code col colgroup del em embed font " +
		"head html i iframe img input ins kbd label link mark math meta noscript object " +
		"oembed option picture q s script select small source span strike strong style sub sup svg " +
		"tbody td textarea tfoot th thead time tt u video wbr")
	// optionalEnd lists the elements that commonly have neither attributes nor an end tag.
	optionalEnd = elementSet("br col dd dt hr li p tbody td th tr wbr")
)

// elementSet returns the set of the space-separated element names.
func elementSet(names string) map[string]bool {
	set := map[string]bool{}
	for name := range strings.FieldsSeq(names) {
		set[name] = true
	}
	return set
}

// findTags returns the positions of the markup in text, or nil if it has no HTML element or comment.
// Words in angle brackets, such as <card number> or <title>, are not markup: a start tag needs an
// attribute value or an end tag.
func findTags(text string) (tags [][]int) {
	if !strings.Contains(text, "<") {
		return nil
	}

	candidates := tagPattern().FindAllStringSubmatchIndex(text, -1)
	closed := map[string]bool{}
	for _, m := range candidates {
		if m[3] > m[2] {
			closed[strings.ToLower(text[m[4]:m[5]])] = true
		}
	}

	isHTML := false
	for _, m := range candidates {
		if m[4] < 0 {
			unclosedComment := strings.HasPrefix(text[m[0]:], "<!--") && !strings.HasSuffix(text[:m[1]], "-->")
			if !unclosedComment {
				tags = append(tags, m)
				isHTML = true
			}
			continue
		}

		name := strings.ToLower(text[m[4]:m[5]])
		attributes := ""
		if m[6] >= 0 {
			attributes = strings.Trim(text[m[6]:m[7]], "/ \t\n")
		}

		// "<a book>" and "<i think>" are prose even next to real links and italics.
		paired := closed[name] && (attributes == "" || len(name) > 1 || attributes == "hidden")
		if paired || attribute().MatchString(attributes) || (attributes == "" && optionalEnd[name]) {
			tags = append(tags, m)
			isHTML = isHTML || blockElements[name] || otherElements[name]
		}
	}

	if !isHTML {
		return nil
	}
	return tags
}

// IsHTML reports whether text has HTML markup outside Markdown code spans.
func IsHTML(text string) bool {
	return strings.Contains(text, "<") && findTags(codeSpan().ReplaceAllString(text, "")) != nil
}

var (
	breakTag = lazyregexp.New(`(?i)<br\s*/?>`)

	// delimiterRow matches the line below the header of a Markdown table.
	delimiterRow = lazyregexp.New(`(?m)^[ >]*(?:\| *:?-+|:?-+:? *\|)[-:| ]*\r?$`)

	// markdownSyntax matches a link, bold text or a subheading.
	markdownSyntax = lazyregexp.New(`(?m)\]\((?:\w+:|/)|(?:^|\s)\*\*\pL[^\n]*\S\*\*|^##+ `)
)

// listEnd is the comment that Markdown writes between two lists, which would otherwise merge.
const listEnd = "<!--THE END-->"

// isMarkdownWithBreaks reports whether text is clearly Markdown, and has no HTML but <br> and listEnd.
func isMarkdownWithBreaks(text string) bool {
	if IsHTML(breakTag().ReplaceAllString(strings.ReplaceAll(text, listEnd, " "), " ")) {
		return false
	}
	return delimiterRow().MatchString(text) || markdownSyntax().MatchString(text) || strings.Contains(text, listEnd)
}

// escapedBlock matches text that starts with an escaped block element and ends with an escaped tag.
var escapedBlock = lazyregexp.New(`(?s)^&(?:lt|#60);(?:p|div|h\d|ul|ol|table)[ &].*&(?:gt|#62);$`)

// unwrap decodes HTML that was escaped as a whole, as GLPI stores it.
func unwrap(source string) string {
	if !strings.Contains(source, "<") && escapedBlock().MatchString(source) {
		return unescape(source)
	}
	return source
}

// rewrite maps the markup and the text between it separately.
func rewrite(source string, markup, text func(string) string) string {
	var b strings.Builder
	end := 0
	for _, m := range findTags(source) {
		b.WriteString(text(source[end:m[0]]))
		b.WriteString(markup(source[m[0]:m[1]]))
		end = m[1]
	}

	b.WriteString(text(source[end:]))
	return b.String()
}

// unescape decodes only the character references that end in a semicolon, so that a URL with
// "&copy=1" or "&region=eu" survives.
func unescape(text string) string {
	if !strings.Contains(text, "&") {
		return text
	}
	return ampersand().ReplaceAllStringFunc(text, html.UnescapeString)
}

// stripTags is the fallback for HTML that is too large or too deeply nested to parse.
func stripTags(source string) string {
	return strings.TrimSpace(rewrite(source, func(string) string { return " " }, unescape))
}
