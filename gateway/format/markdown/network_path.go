// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"refdesk/cluster/desk/lazyregexp"
)

// networkPaths keeps the backslashes of a UNC path such as \\server\printer, which CommonMark reads as
// escapes. The single backslash after the host shows that the author did not escape them.
type networkPaths struct{}

var networkPath = lazyregexp.New(`^\\\\[\w.-]{1,253}\\[\pL\pN](?:[\pL\pN_$%.\\-]*[\pL\pN\\])?`)

// Trigger implements parser.InlineParser.
func (networkPaths) Trigger() []byte { return []byte{'\\'} }

// Parse implements parser.InlineParser.
func (networkPaths) Parse(_ ast.Node, block text.Reader, _ parser.Context) ast.Node {
	line, _ := block.PeekLine()
	before := block.PrecendingCharacter()
	withinPath := before == '\\' || before == ':' || endsWord(before)
	if withinPath {
		return nil
	}

	path := networkPath().Find(line)
	if path == nil {
		return nil
	}

	block.Advance(len(path))
	node := ast.NewString(path)
	node.SetRaw(true)
	return node
}
