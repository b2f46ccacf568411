// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"cmp"
	"net/url"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"refdesk/cluster/desk/lazyregexp"
)

// watchLinks points links to YouTube's embedded player at the video's own page. Our links send no
// referrer, and the player reportedly refuses to play without one. Labels other than standardTitle stay as
// written, also those that are the player's URL, since an answer may explain how to embed a video.
type watchLinks struct{}

const (
	youTube = "https://www.youtube.com"

	// standardTitle is in all of YouTube's embed code, so it does not name a video.
	standardTitle = "YouTube video player"
)

var (
	youTubeHost = lazyregexp.New(`(?i)^(?:www\.|m\.)?youtube(?:-nocookie)?\.com$`)
	playerPath  = lazyregexp.New(`^/embed(?:/([\w-]*))?/?$`)
	channelID   = lazyregexp.New(`^UC[\w-]{22}$`)
)

// Transform implements parser.ASTTransformer.
func (watchLinks) Transform(doc *ast.Document, reader text.Reader, _ parser.Context) {
	source := reader.Source()
	checked := 0
	for _, link := range nodesOf[*ast.Link](doc) {
		checked += len(link.Destination)
		if checked > maxExpansion { // the tree will be discarded
			return
		}

		page := watchURL(unescape(link.Destination))
		if page == "" {
			continue
		}

		link.Destination = []byte(page)
		if strings.EqualFold(textRenderer{source: source}.inlines(link), standardTitle) {
			link.RemoveChildren(link)
			link.AppendChild(link, plainString(page))
		}
	}

	for _, auto := range nodesOf[*ast.AutoLink](doc) {
		if page := watchURL(string(auto.URL(source))); page != "" {
			auto.Parent().ReplaceChild(auto.Parent(), auto, newLink(page, string(auto.Label(source))))
		}
	}
}

// watchURL returns the page of the video, playlist or channel that a player's URL shows, or "" for any
// other URL. gateway/web/ui/src/textbox/video.ts does the same for pasted replies.
func watchURL(player string) string {
	u, err := url.Parse(player)
	if err != nil || !youTubeHost().MatchString(u.Host) || (u.Scheme != "" && !strings.HasPrefix(u.Scheme, "http")) {
		return ""
	}
	m := playerPath().FindStringSubmatch(u.Path)
	if m == nil {
		return ""
	}

	id := m[1]
	query := u.Query()
	list, isPlaylist := listURL(query)
	switch id {
	case "", "videoseries":
		return list
	case "live_stream":
		return urlWith(youTube+"/channel/", query.Get("channel"), "/live")
	}

	if !isPlaylist {
		query.Del("list")
	}

	fragment, _ := url.ParseQuery(u.Fragment) // a malformed one has no start time
	start := cmp.Or(query.Get("start"), query.Get("t"), fragment.Get("t"))
	return youTube + "/watch?v=" + id + urlWith("&list=", query.Get("list"), "") + urlWith("&t=", start, "")
}

// listURL returns the page of a player's list parameter, which can also name a channel or a search.
func listURL(query url.Values) (page string, isPlaylist bool) {
	list := query.Get("list")
	kind := query.Get("listType")
	switch {
	case kind == "search":
		return urlWith(youTube+"/results?search_query=", list, ""), false
	case channelID().MatchString(list):
		return youTube + "/channel/" + list, false
	case strings.HasPrefix(list, "@"):
		return urlWith(youTube+"/@", list[1:], ""), false
	case kind == "user_uploads":
		return urlWith(youTube+"/user/", list, ""), false
	}
	return urlWith(youTube+"/playlist?list=", list, ""), true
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
