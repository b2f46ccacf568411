// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/richtext"
)

// bareURLs links the URLs that richtext.SplitLinks finds, so that nothing within them is taken for
// markup.
type bareURLs struct{}

var (
	urlScheme = lazyregexp.New(`(?i)https?$`)

	// urlTerminator matches the Markdown spellings of what ends a URL in plain text.
	urlTerminator = lazyregexp.New("&(?:lt|gt|quot|nbsp);|`")

	urlsKey = parser.NewContextKey()
)

// Trigger implements parser.InlineParser. Only punctuation can trigger a parser, so it starts after
// the scheme, and takes that back from the preceding text.
func (bareURLs) Trigger() []byte { return []byte{':'} }

// Parse implements parser.InlineParser.
func (bareURLs) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	line, at := block.PeekLine()
	before, ok := parent.LastChild().(*ast.Text)
	if !ok || before.Segment.Stop != at.Start || pc.IsInLinkLabel() || !bytes.HasPrefix(line, []byte("://")) {
		return nil
	}

	source := block.Source()
	scheme := urlScheme().Find(source[max(before.Segment.Start, at.Start-len("https")):at.Start])
	if scheme == nil {
		return nil
	}

	start := at.Start - len(scheme)
	end := min(urlEnd(source, at.Start, pc), at.Stop)
	address := trimMarkup(string(source[start:end]), pc)
	if len(address) <= len(scheme)+len("://") {
		return nil
	}

	before.Segment.Stop = start
	block.Advance(len(address) - len(scheme))

	link := ast.NewLink()
	link.Destination = []byte(address)
	link.AppendChild(link, ast.NewTextSegment(text.NewSegment(start, start+len(address))))
	return link
}

// urlEnd returns the end of the URL that contains an offset, or that offset if there is none.
func urlEnd(source []byte, offset int, pc parser.Context) int {
	urls := pc.ComputeIfAbsent(urlsKey, func() any { return findURLs(string(source)) }).([]text.Segment)
	i, _ := slices.BinarySearchFunc(urls, offset, func(u text.Segment, offset int) int { return u.Stop - offset })
	if i == len(urls) || urls[i].Start > offset {
		return offset
	}
	return urls[i].Stop
}

func findURLs(source string) (urls []text.Segment) {
	source = urlTerminator().ReplaceAllStringFunc(source, func(s string) string { return strings.Repeat(" ", len(s)) })

	start := 0
	for _, part := range richtext.SplitLinks(source) {
		if part.Link {
			urls = append(urls, text.NewSegment(start, start+len(part.Text)))
		}
		start += len(part.Text)
	}
	return urls
}

// trimMarkup removes from the end of a URL a backslash, and the delimiters that close open spans.
func trimMarkup(address string, pc parser.Context) string {
	open := map[byte]int{}
	for d := pc.FirstDelimiter(); d != nil && strings.ContainsAny(address, "*_~"); d = d.NextDelimiter {
		if d.CanClose && open[d.Char] > 0 {
			open[d.Char] = max(0, open[d.Char]-d.Length)
		} else if d.CanOpen {
			open[d.Char] += d.Length
		}
	}

	trimmed := strings.TrimSuffix(address, `\`)
	for open[trimmed[len(trimmed)-1]] > 0 {
		open[trimmed[len(trimmed)-1]]--
		trimmed = trimmed[:len(trimmed)-1]
	}
	if trimmed == address {
		return address
	}

	// It may now end with a sentence's punctuation.
	if urls := findURLs(trimmed); len(urls) > 0 {
		return trimmed[:urls[0].Stop]
	}
	return ""
}
