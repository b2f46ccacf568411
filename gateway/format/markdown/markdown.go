// SPDX-License-Identifier: Apache-2.0

// Package markdown parses the Markdown of FAQs and library profiles, and renders it as HTML or text.
// It also converts it to and from the HTML of the formatted FAQ editor.
//
// The syntax is CommonMark with tables and strikethrough, and changes that protect what librarians
// write: line breaks and the numbers of a list are kept, a wildcard as in wom*n starts no emphasis, bold
// text may end in punctuation before a word, and bare URLs end where they do in chats and tickets. Safe
// Links are unwrapped, also in text that was stored with them. A source that is too complex (see Check)
// is shown as plain text.
//
// The parser is goldmark v1, because v2 (as of v2.2.1) changes how stored FAQs render. For example, it
// moves the line above a table below it if a rule follows the table, and drops code from alt text. It
// also hides the table transformer and bypasses the delimiter stack, which the guards here depend on.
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

	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/format/internal/htmltext"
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
	for i, block := range blocks {
		switch p := block.Value.(parser.BlockParser); p {
		case parser.NewHTMLBlockParser():
			blocks[i].Value = commentBlocks{p}
		case parser.NewListItemParser():
			blocks[i].Value = numberedItems{p}
		}
	}

	inlines = append(without(inlines, parser.NewEmphasisParser()),
		util.Prioritized(wildcardGuard{parser.NewEmphasisParser()}, 500),
		util.Prioritized(wildcardGuard{extension.NewStrikethroughParser()}, 499), // before the extension's own
		util.Prioritized(bareURLs{}, 500),
		util.Prioritized(networkPaths{}, 500),
	)

	// Linkify is left with what bareURLs does not find: FTP, "www." and email addresses.
	linkify := extension.NewLinkify(extension.WithLinkifyAllowedProtocols([]string{"ftp:"}))

	return goldmark.New(
		goldmark.WithParser(parser.NewParser(
			parser.WithBlockParsers(withDepthGuards(blocks)...),
			parser.WithInlineParsers(inlines...),
			parser.WithParagraphTransformers(parser.DefaultParagraphTransformers()...),
			parser.WithParagraphTransformers(
				util.Prioritized(cellCounter{}, 198),
				util.Prioritized(surplusCellGuard{extension.NewTableParagraphTransformer()}, 199), // before the extension's own
			),
			parser.WithASTTransformers(
				util.Prioritized(lowerHeadings{}, 500),
				util.Prioritized(keepNumbers{}, 500),
				util.Prioritized(imageLinks{}, 500),
				util.Prioritized(lineBreaks{}, 500),
				util.Prioritized(bracketedWords{}, 499), // before lineBreaks
				util.Prioritized(mediaLinks{}, 499),     // before lineBreaks
				util.Prioritized(missingSchemes{}, 501), // after imageLinks
				util.Prioritized(watchLinks{}, 502),     // after missingSchemes
			),
		)),
		goldmark.WithRendererOptions(htmlrenderer.WithHardWraps()),
		goldmark.WithExtensions(extension.Table, extension.Strikethrough, linkify),
	)
}

// parse returns the syntax tree from which every output is rendered, or nil if source exceeds a limit.
// Its segments refer to parsed.
func parse(source string) (doc ast.Node, parsed []byte) {
	source = safelink.Unwrap(source)
	if len(source) > maxSource || isSlowToParse(source) {
		return nil, nil
	}

	md := literal
	parsed = []byte(source)
	if htmltext.IsHTML(source) {
		md = standard
		parsed = blankHiddenHTML(parsed)
	}

	pc := parser.NewContext()
	doc = md.Parser().Parse(text.NewReader(parsed), parser.WithContext(pc))
	if !withinLimits(doc, pc) {
		return nil, nil
	}
	return doc, parsed
}
