// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// watchLinks points links to YouTube's embedded player at the video's own page. Our links send no
// referrer, and the player reportedly refuses to play without one. Labels stay as written, also those
// that are the player's URL, since an answer may explain how to embed a video.
type watchLinks struct{}

const youTube = "https://www.youtube.com"

var (
	youTubeHost = regexp.MustCompile(`(?i)^(?:www\.|m\.)?youtube(?:-nocookie)?\.com$`)
	playerPath  = regexp.MustCompile(`^/embed(?:/([\w-]*))?/?$`)
)

// Transform implements parser.ASTTransformer.
func (watchLinks) Transform(doc *ast.Document, reader text.Reader, _ parser.Context) {
	checked := 0
	for _, link := range nodesOf[*ast.Link](doc) {
		checked += len(link.Destination)
		if checked > maxExpansion { // the tree will be discarded
			return
		}

		if page := watchURL(unescape(link.Destination)); page != "" {
			link.Destination = []byte(page)
		}
	}

	source := reader.Source()
	for _, auto := range nodesOf[*ast.AutoLink](doc) {
		if page := watchURL(string(auto.URL(source))); page != "" {
			auto.Parent().ReplaceChild(auto.Parent(), auto, newLink(page, string(auto.Label(source))))
		}
	}
}

// watchURL returns the page of the video or playlist that a player's URL shows, or "" for any other URL.
func watchURL(player string) string {
	u, err := url.Parse(player)
	if err != nil || !youTubeHost.MatchString(u.Host) || (u.Scheme != "" && !strings.HasPrefix(u.Scheme, "http")) {
		return ""
	}
	m := playerPath.FindStringSubmatch(u.Path)
	if m == nil {
		return ""
	}

	id := m[1]
	query := u.Query()
	switch id {
	case "", "videoseries":
		return urlWith(youTube+"/playlist?list=", query.Get("list"), "")
	case "live_stream":
		return urlWith(youTube+"/channel/", query.Get("channel"), "/live")
	}

	fragment, _ := url.ParseQuery(u.Fragment) // a malformed one has no start time
	start := cmp.Or(query.Get("start"), query.Get("t"), fragment.Get("t"))
	return youTube + "/watch?v=" + id + urlWith("&list=", query.Get("list"), "") + urlWith("&t=", start, "")
}

// urlWith returns an escaped value between two parts of a URL, or "" if the value is empty.
func urlWith(before, value, after string) string {
	if value == "" {
		return ""
	}
	return before + url.QueryEscape(value) + after
}

// newLink returns a link with a label in plain text.
func newLink(target, label string) *ast.Link {
	link := ast.NewLink()
	link.Destination = []byte(target)
	link.AppendChild(link, plainString(label))
	return link
}

// plainString returns a node whose backslashes and ampersands are not read as escapes.
func plainString(s string) *ast.String {
	node := ast.NewString([]byte(s))
	node.SetRaw(true)
	return node
}
