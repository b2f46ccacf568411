// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"

	"golang.org/x/net/html"
)

// maxURLLength is the length of the longest link target that is shown.
const maxURLLength = 2000

// link appends " <target>" after a link's text, unless the text already contains the target.
func (r *renderer) link(target string) {
	if target == "" || r.skip > 0 {
		return
	}

	label := strings.TrimSpace(r.linkText.String())
	r.linkText.Reset()
	if label == "" {
		return
	}

	target = linkTarget(target)
	if to, ok := strings.CutPrefix(target, "mailto:"); ok {
		target, _, _ = strings.Cut(to, "?")
	}
	if target == "" || strings.Contains(bareLink(label), bareLink(target)) {
		return
	}
	r.text(" <" + target + ">")
	r.linkText.Reset()
}

// linkTarget returns href cleaned up if it is an http, https or mailto URL, and "" otherwise.
func linkTarget(href string) string {
	href = strings.TrimSpace(strings.Map(func(c rune) rune {
		if c <= ' ' || c == '<' || c == '>' {
			return -1
		}
		return c
	}, clean(href)))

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

// picture writes a placeholder for an inline image. Message.namePictures fills in the file name.
func (r *renderer) picture(t html.Token) {
	if id, ok := strings.CutPrefix(attr(t, "src"), "cid:"); ok && !strings.ContainsAny(id, "[]\r\n") {
		r.text("[cid:" + id + "]")
	}
}

// cidPlaceholder matches inline image placeholders, which Outlook also writes in plain text.
var cidPlaceholder = pattern(`\[cid:([^\[\]\s]{1,300})\]`)

// namePictures replaces cid placeholders with the images' file names.
func (m *Message) namePictures(text string) string {
	const maxNamed = 1000

	count := 0
	return cidPlaceholder().ReplaceAllStringFunc(text, func(mark string) string {
		count++
		if count > maxNamed {
			return "[picture]"
		}

		id := mark[len("[cid:") : len(mark)-1]
		for _, a := range m.Attachments {
			if strings.EqualFold(a.ContentID, id) {
				return "[picture: " + a.Name + "]"
			}
		}
		return "[picture]"
	})
}
