// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"html"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/richtext"
)

// linkPattern matches, in this order: an inline link or image (groups 1 to 3: opening, destination,
// rest), a reference definition (4 and 5), an autolink (6) and a bare URL (7). A link's text may
// hold an image.
var linkPattern = lazyregexp.New(`(!?\[(?:\\.|!\[[^\]]*\]\([^)]*\)|[^\[\]\\])*\]\()` + destination + `((?:\s+"[^"\n]*")?\))` +
	`|(?m:^)( {0,3}\[[^\]\n]+\]: *)(\S+)` +
	`|<(https?://[^\s<>]+)>` +
	`|(` + richtext.URLPattern + `)|` + escapedMark)

// escapedMark is matched only to be skipped, so that the link in \![a](b) is not read as an image.
const escapedMark = `\\[\\!]`

const destination = `<?((?:\\.|[^\s()<>]|\([^\s()<>]*\))+)>?`

var (
	picturePattern = lazyregexp.New(`(!\[(?:\\.|[^\[\]\\])*\]\()` + destination + `(?:\s+"[^"\n]*")?\)|` + escapedMark)
	markupPattern  = lazyregexp.New("[\\\\\\[\\]*_`<]")
	entityPattern  = lazyregexp.New(`&#?\w+;`)
)

func unescapeURL(markdown string) string {
	return entityPattern().ReplaceAllStringFunc(strings.ReplaceAll(markdown, `\`, ""), html.UnescapeString)
}

// LinkTarget is the new destination of a link.
type LinkTarget struct {
	URL     string
	Title   string // replaces a link text that shows the old URL
	OldHost string // identifies such a text; in lower case, or "" if the old URL has no host
}

// ReplaceLinks calls resolve with the destination of each link in source, except those within the page.
// If it returns true, the link leads to the target instead. The rest of source is unchanged.
func ReplaceLinks(source string, resolve func(link string) (LinkTarget, bool)) string {
	if !strings.Contains(source, "]") && !strings.Contains(source, "://") { // it has no link
		return source
	}

	return linkPattern().ReplaceAllStringFunc(source, func(match string) string {
		m := linkPattern().FindStringSubmatch(match)
		bare := strings.TrimRight(m[7], "*.") // without the end of an emphasis
		link := unescapeURL(m[2] + m[5] + m[6] + bare)
		if link == "" || match[0] == '!' || strings.HasPrefix(link, "#") {
			return match
		}

		target, ok := resolve(link)
		showsURL := target.OldHost != "" && !strings.Contains(m[1], "![") && strings.Contains(strings.ToLower(m[1]), target.OldHost)
		switch {
		case !ok:
			return match
		case m[4] != "":
			return m[4] + target.URL
		case m[1] != "" && !showsURL:
			return m[1] + target.URL + m[3]
		}
		return "[" + markupPattern().ReplaceAllString(target.Title, `\$0`) + "](" + target.URL + ")" + m[7][len(bare):]
	})
}

// ReplaceRemotePictures calls stored with the URL of each image that an answer loads from another
// site. If it returns a file ID, the answer uses that file instead.
func ReplaceRemotePictures(answer string, stored func(url string) (id string)) string {
	return picturePattern().ReplaceAllStringFunc(answer, func(match string) string {
		m := picturePattern().FindStringSubmatch(match)
		u, err := url.Parse(unescapeURL(m[2]))
		if err != nil || (u.Scheme != "http" && u.Scheme != "https") {
			return match
		}

		if id := stored(u.String()); id != "" {
			return m[1] + desk.PictureScheme + id + ")"
		}
		return match
	})
}
