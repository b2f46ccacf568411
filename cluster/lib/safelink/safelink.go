// SPDX-License-Identifier: Apache-2.0

// Package safelink unwraps the links that Microsoft 365's Safe Links has rewritten. A wrapper contains
// the email address of its recipient, so what staff copy from their mail must not reach patrons with it.
// The same applies to the parameters that Safe Links adds to SharePoint links instead.
package safelink

import (
	"cmp"
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/lib/richtext"
)

// maxNesting limits the wrappers around one link. Each organisation that forwards an email can add one.
const maxNesting = 10

var (
	// wrapperPage matches the host and path of the wrappers of Outlook, its US government cloud, and Teams.
	wrapperPage = regexp.MustCompile(`(?i)^[^/]+\.safelinks\.protection\.(?:outlook\.com|office365\.us)(?:/|$)` +
		`|^(?:statics\.teams\.cdn\.office\.net|teams\.public\.onecdn\.static\.microsoft)/evergreen-assets/safelinks/`)

	// wrapperEnd matches a wrapper's last parameter and the character after it, or markup that ends any URL.
	wrapperEnd = regexp.MustCompile("reserved=0[^&#]|&(?:lt|gt|quot|nbsp);|`")

	markdownEscapes = strings.NewReplacer("&amp;", "&", `\&`, "&", `\_`, "_", `\*`, "*", `\~`, "~", `\|`, "|")
)

// Unwrap replaces the wrappers in plain text or Markdown with their targets. A target in brackets
// appears only once if it repeats the word before it. A wrapper within another URL stays. SharePoint links
// lose their tracking parameters.
func Unwrap(text string) string {
	if lower := strings.ToLower(text); !strings.Contains(lower, "safelinks") && !strings.Contains(lower, "sdata=") {
		return text
	}

	var out []byte
	copied := 0
	offset := 0
	for _, part := range richtext.SplitLinks(markEnds(text)) {
		start := offset
		offset += len(part.Text)
		if !part.Link {
			continue
		}

		link := strings.TrimRight(text[start:offset], `*_~\`) // without the end of an emphasis
		target := withoutTracking(cmp.Or(finalTarget(markdownEscapes.Replace(link)), link))
		if target == link {
			continue
		}

		out = append(out, text[copied:start]...)
		copied = start + len(link)
		if merged, ok := mergeWithLabel(out, target, text[copied:]); ok {
			out = merged
			copied++
		} else {
			out = append(out, target...)
		}
	}
	return string(out) + text[copied:]
}

// markEnds returns a text of the same length, with a space wherever markup or a word directly
// follows a wrapper.
func markEnds(text string) string {
	return wrapperEnd.ReplaceAllStringFunc(text, func(match string) string {
		kept := ""
		if strings.HasPrefix(match, "reserved=0") {
			kept = "reserved=0"
		}
		return kept + strings.Repeat(" ", len(match)-len(kept))
	})
}

// mergeWithLabel reports whether a link is in brackets after a word that is its target. If so, it returns
// before with that word as a URL, and without the opening bracket. It may overwrite before.
func mergeWithLabel(before []byte, target, after string) (merged []byte, ok bool) {
	tail := string(before[max(0, len(before)-len(target)-len("https://www./ <")):])

	label, opens := strings.CutSuffix(tail, "<")
	closing := ">"
	if !opens {
		label, opens = strings.CutSuffix(tail, " (")
		closing = ")"
	}
	label = strings.TrimSuffix(label, " ")
	wordStart := strings.LastIndexAny(label, " \n(") + 1
	word := label[wordStart:]
	if !opens || !strings.HasPrefix(after, closing) || bare(word) != bare(target) {
		return nil, false
	}

	if !clickable.MatchString(word) {
		word = target
	}
	return append(before[:len(before)-len(tail)+wordStart], word...), true
}

var clickable = regexp.MustCompile(`(?i)^(?:https?://)?www\.|^https?://`)

// bare strips the scheme, "www." and a trailing slash, for comparison.
func bare(link string) string {
	return strings.TrimSuffix(clickable.ReplaceAllString(strings.ToLower(link), ""), "/")
}

// finalTarget returns the URL within all the wrappers of a link, or "" if it has none.
func finalTarget(link string) (target string) {
	for range maxNesting {
		if link = wrappedURL(link); link == "" {
			break
		}
		target = link
	}

	const punctuation = ".,;:!?'"

	// The wrapper hid the characters that would end the URL, or count as markup or a placeholder.
	target = percentEncode(target, " <>\"\\`{}|")
	if parts := richtext.SplitLinks(target); len(parts) > 1 && parts[1].Text != target {
		body := strings.TrimRight(target, punctuation)
		target = percentEncode(body, "()[]") + percentEncode(target[len(body):], punctuation)
	}
	return target
}

// wrappedURL returns the http or https URL that link wraps, or "".
func wrappedURL(link string) string {
	wrapper, err := url.Parse(link)
	if err != nil || !wrapperPage.MatchString(wrapper.Hostname()+wrapper.Path) {
		return ""
	}

	// In a URL within a URL, a plus sign is no space.
	query, _ := url.ParseQuery(strings.ReplaceAll(wrapper.RawQuery, "+", "%2B")) // other parameters may be malformed
	target := query.Get("url")
	isUnsafe := func(r rune) bool {
		return r != ' ' && (unicode.IsSpace(r) || !unicode.IsGraphic(r) || r == utf8.RuneError)
	}

	u, err := url.Parse(target)
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Host == "" || strings.ContainsFunc(target, isUnsafe) {
		return ""
	}
	return target
}

// percentEncode escapes the given ASCII characters.
func percentEncode(link, characters string) string {
	var out strings.Builder
	for _, r := range link {
		if strings.ContainsRune(characters, r) {
			fmt.Fprintf(&out, "%%%02X", r)
		} else {
			out.WriteRune(r)
		}
	}
	return out.String()
}
