// SPDX-License-Identifier: Apache-2.0

// Package markdown parses the Markdown of FAQs and library profiles, and renders it as HTML or text.
//
// The syntax is CommonMark with tables and strikethrough, and three changes that protect what
// librarians write: line breaks are kept, a wildcard as in wom*n starts no emphasis, and bare URLs end
// where they do in chats and tickets.
package markdown

import (
	"slices"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	htmlrenderer "github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"refdesk/cluster/desk/faqfile"
)

var (
	standard = newMarkdown(parser.DefaultBlockParsers(), parser.DefaultInlineParsers())

	// literal is for sources without HTML. It shows <words in brackets> as text.
	literal = newMarkdown(
		without(parser.DefaultBlockParsers(), parser.NewHTMLBlockParser()),
		without(parser.DefaultInlineParsers(), parser.NewRawHTMLParser()),
	)
)

func without(all []util.PrioritizedValue, unwanted any) []util.PrioritizedValue {
	return slices.DeleteFunc(all, func(v util.PrioritizedValue) bool { return v.Value == unwanted })
}

func newMarkdown(blocks, inlines []util.PrioritizedValue) goldmark.Markdown {
	inlines = append(without(inlines, parser.NewEmphasisParser()),
		util.Prioritized(wildcardGuard{parser.NewEmphasisParser()}, 500),
		util.Prioritized(wildcardGuard{extension.NewStrikethroughParser()}, 499), // before the extension's own
		util.Prioritized(bareURLs{}, 500),
	)

	// Linkify is left with what bareURLs does not find: FTP, "www." and email addresses.
	linkify := extension.NewLinkify(extension.WithLinkifyAllowedProtocols([]string{"ftp:"}))

	return goldmark.New(
		goldmark.WithParser(parser.NewParser(
			parser.WithBlockParsers(blocks...),
			parser.WithInlineParsers(inlines...),
			parser.WithParagraphTransformers(parser.DefaultParagraphTransformers()...),
			parser.WithASTTransformers(util.Prioritized(lowerHeadings{}, 500), util.Prioritized(imageLinks{}, 500)),
		)),
		goldmark.WithRendererOptions(htmlrenderer.WithHardWraps()),
		goldmark.WithExtensions(extension.Table, extension.Strikethrough, linkify),
	)
}

// parse returns the syntax tree from which every output is rendered.
func parse(source string) ast.Node {
	md := literal
	if faqfile.IsHTML(source) {
		md = standard
	}
	return md.Parser().Parse(text.NewReader([]byte(source)))
}
