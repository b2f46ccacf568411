// SPDX-License-Identifier: Apache-2.0

// Package lazyregexp compiles regular expressions on first use. The CLI and the node are one binary, so
// every command would otherwise compile the patterns of every package at start-up.
package lazyregexp

import (
	"regexp"
	"slices"
	"sync"
)

// Regexp returns a compiled expression, the same one each time. It is safe for concurrent use. Like
// regexp.MustCompile, it panics if the expression is invalid.
type Regexp func() *regexp.Regexp

var (
	mu  sync.Mutex
	all []Regexp
)

// New returns expr, to be compiled on first use. It is for fixed expressions, because All keeps each one.
func New(expr string) Regexp {
	re := sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })

	mu.Lock()
	defer mu.Unlock()
	all = append(all, re)
	return re
}

// All returns every result of New so far, so that a test can find an invalid expression before a user does.
func All() []Regexp {
	mu.Lock()
	defer mu.Unlock()
	return slices.Clone(all)
}
