// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"net/url"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/locale"
)

const safeLinksDomain = ".safelinks.protection.outlook.com"

// UnwrapSafeLinks replaces the links that Microsoft's Safe Links has rewritten with their targets. A
// target in angle brackets is dropped if it only repeats the word before it.
func UnwrapSafeLinks(text string) string {
	parts := locale.SplitLinks(text) // text and links alternate, with text at both ends

	var b strings.Builder
	for i := 0; i+2 < len(parts); i += 2 {
		before := parts[i].Text
		link := parts[i+1].Text
		target := safeLinkTarget(link)
		if target == "" {
			b.WriteString(before + link)
			continue
		}

		label, opens := strings.CutSuffix(before, "<")
		label = strings.TrimSuffix(label, " ")
		after, closes := strings.CutPrefix(parts[i+2].Text, ">")
		word := label[strings.LastIndexAny(label, " \n(")+1:]
		if label == "" && i > 0 {
			word = parts[i-1].Text
		}

		if opens && closes && bareLink(word) == bareLink(target) {
			b.WriteString(label)
			parts[i+2].Text = after
		} else {
			b.WriteString(before + target)
			parts[i+1].Text = target
		}
	}
	return b.String() + parts[len(parts)-1].Text
}

// safeLinkTarget returns the http or https URL that link wraps, or "".
func safeLinkTarget(link string) string {
	wrapper, err := url.Parse(link)
	if err != nil || !strings.HasSuffix(strings.ToLower(wrapper.Hostname()), safeLinksDomain) {
		return ""
	}

	// In a URL within a URL, a plus sign is no space.
	query, _ := url.ParseQuery(strings.ReplaceAll(wrapper.RawQuery, "+", "%2B")) // other parameters may be malformed
	target := query.Get("url")
	endsLink := func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsGraphic(r) || r == utf8.RuneError }

	u, err := url.Parse(target)
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Host == "" || strings.ContainsFunc(target, endsLink) {
		return ""
	}
	return target
}
