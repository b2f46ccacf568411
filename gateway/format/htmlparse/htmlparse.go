// SPDX-License-Identifier: Apache-2.0

// Package htmlparse parses untrusted HTML with bounded memory.
//
// The parser reopens every unclosed formatting tag, with its attributes, in each later block, so a tree can
// grow with the square of its source. The parser has no budget, so this package estimates an upper bound
// from the tokens first.
package htmlparse

import (
	"errors"
	"strings"

	"golang.org/x/net/html"
)

// ErrTooComplex means that HTML is nested too deeply, or that its tree could be too large.
var ErrTooComplex = errors.New("the HTML is too complex")

// maxTreeSize limits the estimated size of a tree, in bytes.
const maxTreeSize = 24 << 20

// Parse is html.ParseWithOptions for untrusted input. The only error is ErrTooComplex.
func Parse(source string, options ...html.ParseOption) (*html.Node, error) {
	if estimateTreeSize(source, maxTreeSize) > maxTreeSize {
		return nil, ErrTooComplex
	}

	root, err := html.ParseWithOptions(strings.NewReader(source), options...)
	if err != nil { // reading a string cannot fail, so this is the nesting limit
		return nil, ErrTooComplex
	}
	return root, nil
}
