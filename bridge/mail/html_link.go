// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"

	"golang.org/x/net/html"
)

// mostTarget is the longest address of a link that is shown.
const mostTarget = 2000

// link writes where a link leads behind its text, as mail programs do in plain text, unless the text says it already.
func (r *renderer) link(target string) {
	if target == "" || r.skip > 0 {
		return
	}

	said := strings.TrimSpace(r.said.String())
	r.said.Reset()
	if said == "" {
		return
	}

	target = linkTarget(target)
	if to, ok := strings.CutPrefix(target, "mailto:"); ok {
		target, _, _ = strings.Cut(to, "?")
	}
	if target == "" || strings.Contains(bareLink(said), bareLink(target)) {
		return
	}
	r.text(" <" + target + ">")
	r.said.Reset()
}

// linkTarget is the address of a link to another page or to somebody's mail; "" for a place on the page, a script and all else.
func linkTarget(href string) string {
	href = strings.TrimSpace(strings.Map(func(c rune) rune {
		if c <= ' ' || c == '<' || c == '>' {
			return -1
		}
		return c
	}, clean(href)))
	scheme, rest, ok := strings.Cut(href, ":")
	scheme = strings.ToLower(scheme)
	if !ok || len(href) > mostTarget || rest == "" || scheme != "http" && scheme != "https" && scheme != "mailto" {
		return ""
	}
	return scheme + ":" + rest
}

// bareLink is a link without what people leave out.
func bareLink(s string) string {
	s = strings.ToLower(strings.TrimSpace(s))
	s = strings.TrimPrefix(strings.TrimPrefix(s, "https://"), "http://")
	return strings.TrimSuffix(strings.TrimPrefix(s, "www."), "/")
}

// picture keeps the place of a picture that came with the mail. Message.namePictures gives it its name.
func (r *renderer) picture(t html.Token) {
	if id, ok := strings.CutPrefix(attr(t, "src"), "cid:"); ok && !strings.ContainsAny(id, "[]\r\n") {
		r.text("[cid:" + id + "]")
	}
}

// Outlook writes the same into its plain text.
var pictureMark = pattern(`\[cid:([^\[\]\s]{1,300})\]`)

// namePictures puts the names of pictures where the text shows their places.
func (m *Message) namePictures(text string) string {
	const maxNamed = 1000

	count := 0
	return pictureMark().ReplaceAllStringFunc(text, func(mark string) string {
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
