// SPDX-License-Identifier: Apache-2.0

package htmlparse

import (
	"bytes"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// Sizes in bytes. The text of an attribute counts for each copy too, because converters repeat it.
const (
	nodeSize      = 112
	attributeSize = 48
)

// Constants of the HTML standard's tree construction.
const (
	maxIdenticalTags = 3 // that are reopened: the "Noah's Ark clause"
	adoptionRounds   = 8 // in each, a misnested end tag copies its element
	maxImpliedNodes  = 3 // html, head and body; or a cell's tbody and tr
)

// tag is a start or end tag.
type tag struct {
	name  atom.Atom
	raw   string
	size  int // of its element, without children
	isEnd bool
}

// estimate accumulates an upper bound for the size of a tree.
type estimate struct {
	total int

	// nested holds the inline tags that are open and properly nested so far. Only these count as closed by
	// their end tag, because the parser ignores some others.
	nested []tag

	unclosed map[string]int    // number of the other formatting tags, by their text
	openSize int               // of the formatting tags in nested and unclosed
	linkSize int               // the part of openSize that is unclosed links
	blocks   int               // start tags so far that can use up an adoption round
	largest  map[atom.Atom]int // size of the largest formatting tag so far, by name
}

// estimateTreeSize returns an upper bound for the size of source's tree. It stops once that exceeds limit.
func estimateTreeSize(source string, limit int) int {
	e := estimate{total: (1 + maxImpliedNodes) * nodeSize, unclosed: map[string]int{}, largest: map[atom.Atom]int{}}
	tokens := html.NewTokenizer(strings.NewReader(source))
	offset := 0
	mayDiverge := false // the parser may find tags where the tokenizer alone sees text

	for e.total <= limit {
		kind := tokens.Next()
		length := len(tokens.Raw())
		switch {
		case kind == html.ErrorToken:
			return e.total
		case isTag(kind):
			t := readTag(tokens, kind, source[offset:offset+length])
			mayDiverge = mayDiverge || t.name == atom.Noscript || t.name == atom.Svg || t.name == atom.Math
			e.add(t)
		case mayDiverge && mayHideTags(kind, tokens.Raw()):
			e.addEveryPossibleTag(source[offset:], limit)
			return e.total
		default:
			e.total += nodeSize
		}
		offset += length
	}
	return e.total
}

func isTag(kind html.TokenType) bool {
	return kind == html.StartTagToken || kind == html.SelfClosingTagToken || kind == html.EndTagToken
}

// mayHideTags reports whether the parser may split a token differently in noscript, SVG or MathML.
func mayHideTags(kind html.TokenType, raw []byte) bool {
	return (kind == html.TextToken && bytes.ContainsRune(raw, '<')) || bytes.HasPrefix(raw, []byte("<![CDATA["))
}

func readTag(tokens *html.Tokenizer, kind html.TokenType, raw string) tag {
	name, more := tokens.TagName()
	t := tag{name: atom.Lookup(name), raw: raw, size: nodeSize + len(raw), isEnd: kind == html.EndTagToken}
	for more {
		_, _, more = tokens.TagAttr()
		t.size += attributeSize
	}
	return t
}

// add counts a tag, and tracks which formatting tags may be open after it.
func (e *estimate) add(t tag) {
	top := len(e.nested) - 1
	if t.isEnd && top >= 0 && e.nested[top].name == t.name {
		if isFormatting(t.name) {
			e.openSize -= e.nested[top].size
		}
		e.nested = e.nested[:top]
		return
	}

	e.countCopies(t)
	e.countElement(t)
	switch {
	case t.isEnd:
		e.abandonNested()
	case isFormatting(t.name):
		e.openSize += t.size
		e.largest[t.name] = max(e.largest[t.name], t.size)
		e.nested = append(e.nested, t)
	case t.name == atom.Br, t.name == atom.Img:
	case isInline(t.name):
		e.nested = append(e.nested, t)
	default:
		e.abandonNested()
		if !isTablePart(t.name) {
			e.blocks++
		}
	}
}

// countElement counts the element that a tag creates, with those that it implies.
func (e *estimate) countElement(t tag) {
	if !t.isEnd || t.name == atom.P || t.name == atom.Br {
		e.total += t.size
	}
	if !t.isEnd && isTablePart(t.name) {
		e.total += (maxImpliedNodes - 1) * nodeSize
	}
}

// countCopies counts the copies that a tag may cause. Unless it only opens an inline element, it may close any
// formatting tag, which the parser then reopens.
func (e *estimate) countCopies(t tag) {
	adopts := (t.isEnd && isFormatting(t.name)) || t.name == atom.A || t.name == atom.Nobr
	switch {
	case e.openSize == 0:
	case adopts:
		e.total += 2*e.reopenedSize() + adoptionRounds*e.largest[t.name]
	case t.isEnd || !isInline(t.name):
		e.total += e.reopenedSize()
	}
}

// reopenedSize returns the size of the formatting tags that the parser may reopen together. A link closes the
// previous one, unless so many blocks are open within that one that the adoption rounds run out.
func (e *estimate) reopenedSize() int {
	links := 1 + e.blocks/adoptionRounds
	return e.openSize - max(0, e.linkSize-links*e.largest[atom.A])
}

// abandonNested counts the nested formatting tags as open for ever.
func (e *estimate) abandonNested() {
	for _, t := range e.nested {
		if !isFormatting(t.name) {
			continue
		}

		e.unclosed[t.raw]++
		if e.unclosed[t.raw] > maxIdenticalTags {
			e.openSize -= t.size
		} else if t.name == atom.A {
			e.linkSize += t.size
		}
	}
	e.nested = e.nested[:0]
}

// addEveryPossibleTag counts a tag at each "<" in source, even within another token. None counts as closed.
func (e *estimate) addEveryPossibleTag(source string, limit int) {
	for offset, c := range []byte(source) {
		if c != '<' || e.total > limit {
			continue
		}

		tokens := html.NewTokenizer(strings.NewReader(source[offset:]))
		kind := tokens.Next()
		length := len(tokens.Raw())
		e.total += 2*nodeSize + length // a comment and text; the length bounds the time

		e.abandonNested()
		if isTag(kind) {
			e.add(readTag(tokens, kind, source[offset:offset+length]))
		}
	}
}

func isTablePart(name atom.Atom) bool {
	return name == atom.Td || name == atom.Th || name == atom.Tr || name == atom.Col
}

func isInline(name atom.Atom) bool {
	return isFormatting(name) || slices.Contains([]atom.Atom{atom.Span, atom.Sub, atom.Sup, atom.Br, atom.Img}, name)
}

// isFormatting reports whether the parser reopens an element that a block has cut off.
func isFormatting(name atom.Atom) bool {
	switch name {
	case atom.A, atom.B, atom.Big, atom.Code, atom.Em, atom.Font, atom.I, atom.Nobr, atom.S, atom.Small, atom.Strike,
		atom.Strong, atom.Tt, atom.U:
		return true
	default:
		return false
	}
}
