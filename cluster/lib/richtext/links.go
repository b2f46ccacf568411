// SPDX-License-Identifier: Apache-2.0

package richtext

import (
	"net/url"
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/net/idna"

	"refdesk/cluster/desk/lazyregexp"
)

// Part is a run of plain text or a URL.
type Part struct {
	Text string
	Link bool // Text is a URL
}

// The same rules are in gateway/web/ui/src/shared/links.ts. That package tests both.
const (
	// urlStop is what ends a URL: spaces, quotes, brackets, and CJK and Arabic punctuation.
	urlStop = `\s\p{Z}<>"()\[\]“”„«»…、。〈-】〔-〛！（），．：；？،؛؟`
	// urlGroup is a balanced pair of brackets, as in "Emma_(novel)".
	urlGroup = `\((?:[^` + urlStop + `]|\([^` + urlStop + `]*\))*\)|\[[^` + urlStop + `]*\]`
	// urlSegment is the part of an older DOI (a SICI) in angle brackets, such as <693::AID-XYZ4>. Unlike
	// a bracketed URL or email address, it has no slash or @, and it never ends a URL.
	urlSegment = `<[\w-]*:[^/@` + urlStop + `]*>`
)

// URLPattern is the regular expression for a URL in text. It has no capturing groups.
const URLPattern = `(?i:https?)://` + urlRest

const (
	urlHost = `(?:[^` + urlStop + `/?#'’]|` + urlGroup + `|` + urlSegment + `)*`
	urlPath = `[/?#](?:[^` + urlStop + `]|` + urlGroup + `|` + urlSegment + `)*`
	urlLast = `(?:[^` + urlStop + `'’.,;:!?]|` + urlGroup + `)`
	urlRest = urlHost + `(?:` + urlPath + `)?` + urlLast

	urlOrWWWPattern = `(?i:https?://|\bwww\.[^./@'’` + urlStop + `]+\.)` + urlRest
)

var (
	urlPattern   = lazyregexp.New(URLPattern)
	urlOrWWW     = lazyregexp.New(urlOrWWWPattern)
	openingQuote = lazyregexp.New(`(?:^|[\s(=:])'`)
)

// SplitLinks splits plain text into URLs and the text between them. An apostrophe ends a host name.
// One at the end of a path belongs to the URL unless the text uses single quotes.
func SplitLinks(text string) (parts []Part) { return splitAt(urlPattern(), text) }

// SplitLinksAndWWW is like SplitLinks, but also finds addresses that start with "www.", which readers
// can click too. LinkTarget returns their URL.
func SplitLinksAndWWW(text string) (parts []Part) { return splitAt(urlOrWWW(), text) }

func splitAt(pattern *regexp.Regexp, text string) (parts []Part) {
	quoted := openingQuote().MatchString(text)

	from := 0
	for _, m := range pattern.FindAllStringIndex(text, -1) {
		end := m[1]
		hasPath := strings.ContainsAny(strings.Replace(text[m[0]:end], "://", "", 1), "/?#")
		if hasPath && !quoted && strings.HasPrefix(text[end:], "'") {
			end++
		}
		parts = append(parts, Part{Text: text[from:m[0]]}, Part{Text: text[m[0]:end], Link: true})
		from = end
	}
	return append(parts, Part{Text: text[from:]})
}

// LinkTarget returns the URL for a link from SplitLinksAndWWW, given the text before it. It returns ""
// for a "www." within an email address, a host name or a path.
func LinkTarget(before, match string) string {
	switch {
	case originPattern().MatchString(match):
		return match
	case !strings.EqualFold(match[:4], "www."), strings.TrimRight(before, `@./\-`) != before:
		return ""
	}
	return "https://" + match
}

var originPattern = lazyregexp.New(`(?i)^https?://[^/?#]+`)

// checkURL reports whether a URL may become a link. It may not if a user name or invisible
// characters could disguise its host. For a non-ASCII host, which could imitate another, it also
// returns the Punycode form.
func checkURL(link string) (punycode string, ok bool) {
	if strings.ContainsFunc(link, func(c rune) bool { return unicode.In(c, unicode.Cc, unicode.Bidi_Control) }) {
		return "", false
	}
	if strings.HasPrefix(link, "mailto:") {
		return "", true
	}

	origin, err := url.Parse(originPattern().FindString(link))
	if err != nil || origin.User != nil || origin.Hostname() == "" {
		return "", false
	}
	if !strings.ContainsFunc(origin.Host, func(c rune) bool { return c > unicode.MaxASCII }) {
		return "", true
	}

	punycode, err = idna.Lookup.ToASCII(origin.Hostname())
	return punycode, err == nil
}
