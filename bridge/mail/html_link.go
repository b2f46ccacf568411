// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk/lazyregexp"
)

// maxURLLength is the length of the longest link target that is shown.
const maxURLLength = 2000

// locator matches the link targets that are worth keeping as text.
var locator = lazyregexp.New(`(?i)^(https?|s?ftp|file|smb|tel|mailto):`)

// link appends " <target>" after a link's text, unless the text already contains the target. It leaves
// out the links that Gmail adds to a quote, which would make the quote differ from the original.
func (r *renderer) link(target string) {
	if target == "" || r.skip > 0 {
		return
	}

	label := strings.TrimSpace(r.linkText.String())
	r.linkText.Reset()
	quoted := r.depth > 0 || r.pastCut
	if quoted && isGmailMapLink(target) {
		return
	}

	if (label == "" || linkTarget(target) == "") && !quoted && locator().MatchString(target) {
		r.omitted = append(r.omitted, mailtext.Clip(mailtext.OneLine(target), maxURLLength))
	}
	if label == "" {
		return
	}

	target = linkTarget(target)
	if to, ok := strings.CutPrefix(target, "mailto:"); ok {
		target, _, _ = strings.Cut(to, "?")
	}
	r.references = append(r.references, bareLink(target))
	if target == "" || strings.Contains(bareLink(label), bareLink(target)) {
		return
	}
	r.text(" <" + target + ">")
	r.linkText.Reset()
}

// isGmailMapLink reports whether Gmail has made a link, from a street address to its map.
func isGmailMapLink(target string) bool { return strings.Contains(matchKey(target), "entrygmail") }

// linkTarget returns href cleaned up if it is an http, https or mailto URL, and "" otherwise.
func linkTarget(href string) string {
	href = strings.TrimSpace(strings.Map(func(c rune) rune {
		if c <= ' ' || c == '<' || c == '>' {
			return -1
		}
		return c
	}, mailtext.Clean(href)))

	scheme, rest, ok := strings.Cut(href, ":")
	scheme = strings.ToLower(scheme)
	if !ok || len(href) > maxURLLength || rest == "" || (scheme != "http" && scheme != "https" && scheme != "mailto") {
		return ""
	}
	return scheme + ":" + rest
}

// bareLink strips the scheme, "www." and a trailing slash, for comparison.
func bareLink(s string) string {
	s = strings.ToLower(strings.TrimSpace(s))
	s = strings.TrimPrefix(strings.TrimPrefix(s, "https://"), "http://")
	return strings.TrimSuffix(strings.TrimPrefix(s, "www."), "/")
}
