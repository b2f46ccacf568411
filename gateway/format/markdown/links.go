// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/util"
)

// Link is a link in rendered Markdown.
type Link struct {
	Label string // plain text; "" for a picture
	URL   string // as in the href attribute, so it may be relative
}

// Links lists the links that HTML renders, in order.
func Links(source string) (links []Link) {
	doc, parsed := parse(source)
	if doc == nil {
		return nil
	}

	r := textRenderer{source: parsed}
	for _, node := range nodesOf[ast.Node](doc) {
		switch n := node.(type) {
		case *ast.Link:
			links = append(links, Link{strings.TrimSpace(r.inlines(n)), string(util.URLEscape(n.Destination, true))})
		case *ast.AutoLink:
			if n.AutoLinkType == ast.AutoLinkURL {
				links = append(links, Link{string(n.Label(parsed)), string(util.URLEscape(n.URL(parsed), false))})
			}
		}
	}
	return links
}
