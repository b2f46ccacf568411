// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The tests in this file read the bundles of the patrons' pages, which must work in Chrome 90,
// Firefox 98 and Safari 15.4.

// optionalSelectors may use :has(), because the page is complete and usable without their rules.
var optionalSelectors = []string{
	// Without scripts, the plain forms appear at once instead of after five seconds.
	`#plain:has(noscript p)`,

	// These save a row.
	`#rate-stars:has(#rate-hint:not([hidden])) #rate-ask`,
	`#rate-stars:has(#rate-hint:not([hidden])) .stars`,
	`.chat-card:not([data-phase=pre]):has(#helpline-open) .chat-who p`,
	`.help-top:has(+main :is(.help-form,.help-sent)) :is(.help-search,.help-jump)`,

	// These keep room for suggested FAQs.
	`#start #question:has(+.empty[data-has-faqs])`,
	`#start #question[style*=height]:has(+.empty[data-has-faqs])`,
	`#question:has(+.some)`,

	// These are decoration.
	`.help-options label:has(:checked)`,
	`.help-body:not(:has(.help-side))`,
}

var (
	// newCSS matches nesting, media queries of level 4, individual transforms, and newer at-rules,
	// pseudo-classes and colours.
	newCSS = regexp.MustCompile(`&|\{[^{}@]*;[^{};]*\{|@media not ?\(|@media[^{]*([<>]|\bor\b)|[{;](rotate|scale|translate):|` +
		`@(layer|container|scope)|:(modal|popover-open|user-invalid|open)\b|:dir\(|(light-dark|oklch)\(`)

	// newScript matches ARIA reflection, lookbehind, and methods that esbuild does not replace.
	newScript = regexp.MustCompile(`\.aria[A-Z]\w+|\.(role|inert)=|\(\?<[=!]|AbortSignal\.|:has\(|:modal|\b(structuredClone|reportError)\(|` +
		`\.(at|with|hasOwn|groupBy|findLast|findLastIndex|toSorted|toReversed|toSpliced|withResolvers|canParse|randomUUID|` +
		`throwIfAborted|requestSubmit|checkVisibility|showPopover)\(`)
)

// readBundle returns the one file in dist that matches pattern.
func readBundle(t *testing.T, pattern string) string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("dist", pattern))
	if err != nil || len(files) != 1 {
		t.Fatalf("files that match %s: got %q, %v, want one", pattern, files, err)
	}
	return read(t, files[0])
}

func TestPatronStylesSuitOldBrowsers(t *testing.T) {
	for _, name := range []string{"app-*.css", "help-*.css", "questionform-*.css"} {
		css := readBundle(t, name)
		for _, found := range newCSS.FindAllString(css, -1) {
			t.Errorf("%s uses %q, which old browsers ignore", name, found)
		}

		// An unknown selector voids its whole rule, so the others in its list count too.
		for _, head := range regexp.MustCompile(`[^{}]*:has\([^{}]*`).FindAllString(css, -1) {
			if !slices.Contains(optionalSelectors, strings.TrimSpace(head)) {
				t.Errorf("%s: old browsers drop the rule for %s", name, head)
			}
		}
	}
}

func TestPatronScriptsSuitOldBrowsers(t *testing.T) {
	for _, name := range []string{
		"chat-*.js", "help-*.js", "questionform-*.js", "asked-*.js", "widget.js", "panel.js", "invite.js", "faq.js", "inline.js",
	} {
		for _, found := range newScript.FindAllString(readBundle(t, name), -1) {
			t.Errorf("%s uses %q, which old browsers lack", name, found)
		}
	}
}
