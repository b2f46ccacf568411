// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// isWordPressExport reports whether a table has headings that WordPress exports.
func isWordPressExport(heads []string) bool {
	typical := []string{"permalink", "posttype", "posttitle", "postname", "postcontent", "poststatus"}
	return slices.ContainsFunc(heads, func(h string) bool { return slices.Contains(typical, sheet.Key(h)) })
}

// isOrdinaryPostType reports whether a cell is the type that WordPress exports with every row. A site's
// own types may be internal.
func isOrdinaryPostType(heading, cell string) bool {
	return sheet.Key(heading) == "posttype" && slices.Contains([]string{"post", "page", "faq", "faqs"}, sheet.Key(cell))
}

// shortcode matches a WordPress shortcode such as [accordion title="More"] or [/accordion]. The
// last group captures a following "(", which indicates a Markdown link instead.
var shortcode = lazyregexp.New(`\[(/?)([a-zA-Z][a-zA-Z0-9_-]*)((?:\s+[a-zA-Z0-9_-]+\s*=\s*(?:"[^"\]]*"|'[^'\]]*'|[^\s"'\]]+))*)\s*/?\](\(?)`)

var shortcodeURL = lazyregexp.New(`https?://[^\s"']+`)

// withoutShortcodes removes shortcodes but keeps their URLs and enclosed text. A bracketed word
// without attributes counts as a shortcode only if it has a closing tag.
func withoutShortcodes(text string) (plain string, warnings []string) {
	closed := map[string]bool{}
	for _, m := range shortcode().FindAllStringSubmatch(text, -1) {
		if m[1] != "" {
			closed[m[2]] = true
		}
	}

	plain = shortcode().ReplaceAllStringFunc(text, func(tag string) string {
		m := shortcode().FindStringSubmatch(tag)
		if m[4] != "" || (m[3] == "" && !closed[m[2]]) {
			return tag
		}

		if m[3] != "" {
			warnings = append(warnings, fmt.Sprintf("the WordPress shortcode «%s» was removed", textutil.Clean(tag)))
		}
		if target := shortcodeURL().FindString(m[3]); target != "" {
			return " " + target + " "
		}
		return ""
	})

	return strings.TrimSpace(plain), warnings
}
