// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"golang.org/x/net/publicsuffix"

	"refdesk/cluster/desk/lazyregexp"
)

const hostPattern = `(?:[\pL\pN-]+\.)+(\pL{2,})`

var (
	emailTarget = lazyregexp.New(`^[\pL\pN._'+-]+@` + hostPattern + `(?:\?|$)`)
	hostTarget  = lazyregexp.New(`^` + hostPattern + `(?::\d+)?([/?#]|$)`)
)

// missingSchemes completes links that were typed without https:// or mailto:.
type missingSchemes struct{}

// Transform implements parser.ASTTransformer.
func (missingSchemes) Transform(doc *ast.Document, _ text.Reader, _ parser.Context) {
	checked := 0
	for _, link := range nodesOf[*ast.Link](doc) {
		checked += len(link.Destination)
		if checked > maxExpansion { // the tree will be discarded
			return
		}

		if emailTarget().Match(link.Destination) {
			link.Destination = append([]byte("mailto:"), link.Destination...)
		} else if startsWithHost(link.Destination) {
			link.Destination = append([]byte("https://"), link.Destination...)
		}
	}
}

// startsWithHost tells a website from a relative link to an FAQ, whose slug may have dots too. Long
// top-level domains, such as .help, are ordinary words, so they don't count on their own.
func startsWithHost(target []byte) bool {
	m := hostTarget().FindSubmatch(target)
	if m == nil {
		return false
	}

	tld := strings.ToLower(string(m[1]))
	_, registered := publicsuffix.PublicSuffix(tld)
	return strings.HasPrefix(strings.ToLower(string(m[0])), "www.") || string(m[2]) == "/" || (registered && len(tld) <= 3)
}
