// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"
	"slices"
	"strconv"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// CommonMark reads only the first number of a list, and counts up from there. Text may refer to "step 6"
// or "rule 7", so the written numbers are kept. Only a list whose numbers are all the same counts up.

var itemNumbersKey = parser.NewContextKey()

// itemNumbers returns the written numbers of each ordered list's items.
func itemNumbers(pc parser.Context) map[ast.Node][]int {
	return pc.ComputeIfAbsent(itemNumbersKey, func() any { return map[ast.Node][]int{} }).(map[ast.Node][]int)
}

// numberedItems wraps the parser of list items, and records their numbers.
type numberedItems struct{ parser.BlockParser }

// Open implements parser.BlockParser.
func (p numberedItems) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	line, _ := reader.PeekLine()
	item, state := p.BlockParser.Open(parent, reader, pc)

	if list, ok := parent.(*ast.List); ok && item != nil && list.IsOrdered() {
		digits, _, _ := bytes.Cut(line, []byte{list.Marker})
		number, _ := strconv.Atoi(string(bytes.TrimSpace(digits))) // the parser has checked them
		itemNumbers(pc)[list] = append(itemNumbers(pc)[list], number)
	}
	return item, state
}

// keepNumbers starts a new list at each item whose number does not follow the one before.
type keepNumbers struct{}

// Transform implements parser.ASTTransformer.
func (keepNumbers) Transform(doc *ast.Document, _ text.Reader, pc parser.Context) {
	for _, list := range nodesOf[*ast.List](doc) {
		numbers := itemNumbers(pc)[list]
		if len(numbers) > 1 && slices.Min(numbers) != slices.Max(numbers) {
			splitList(list, numbers)
		}
	}
}

func splitList(list *ast.List, numbers []int) {
	parent := list.Parent()
	part := list
	item := list.FirstChild().NextSibling()
	for i := 1; i < len(numbers) && item != nil; i++ {
		if numbers[i] != numbers[i-1]+1 {
			rest := ast.NewList(list.Marker)
			rest.Start = numbers[i]
			rest.IsTight = list.IsTight
			rest.SetBlankPreviousLines(item.HasBlankPreviousLines())
			parent.InsertAfter(parent, part, rest)
			part = rest
		}

		next := item.NextSibling()
		if part != list {
			part.AppendChild(part, item)
		}
		item = next
	}
}
