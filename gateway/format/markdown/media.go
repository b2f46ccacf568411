// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"golang.org/x/net/html"

	"refdesk/cluster/desk/lazyregexp"
)

// mediaLinks replaces the embed code of a video or page with a link to it, since HTML is not rendered.
type mediaLinks struct{}

var (
	mediaElements = []string{"iframe", "video", "audio", "source", "embed"}
	webURL        = lazyregexp.New(`^(?i:https?:)?//\S+$`)
)

// Transform implements parser.ASTTransformer.
func (mediaLinks) Transform(doc *ast.Document, reader text.Reader, _ parser.Context) {
	for _, tag := range nodesOf[*ast.RawHTML](doc) {
		target, title := mediaSource(tag.Segments.Value(reader.Source()))
		if target == "" || tag.Parent().Kind() == ast.KindLink {
			continue
		}

		tag.Parent().ReplaceChild(tag.Parent(), tag, newLink(target, cmp.Or(title, watchURL(target), target)))
	}
}

// mediaSource returns the absolute URL that a visible tag embeds, or "", and the tag's title.
func mediaSource(raw []byte) (target, title string) {
	z := html.NewTokenizer(bytes.NewReader(raw))
	z.Next()
	tag := z.Token()

	i := slices.IndexFunc(tag.Attr, func(a html.Attribute) bool { return a.Key == "src" && webURL().MatchString(a.Val) })
	if i < 0 || !slices.Contains(mediaElements, tag.Data) || hidesContent(tag) {
		return "", ""
	}

	target = tag.Attr[i].Val
	if target[0] == '/' {
		target = "https:" + target
	}

	if i := slices.IndexFunc(tag.Attr, func(a html.Attribute) bool { return a.Key == "title" }); i >= 0 {
		title = strings.Join(strings.Fields(tag.Attr[i].Val), " ")
	}
	return target, title
}
