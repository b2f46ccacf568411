// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// strikeMark stands on both sides of struck-out text. It has no letters, so it suits any language
// and does not affect the comparison of quotes with the thread.
const strikeMark = "~~"

// struckOut reports whether an element strikes out its text.
func struckOut(t html.Token) bool {
	switch t.DataAtom {
	case atom.S, atom.Strike, atom.Del:
		return true
	}

	// Word also writes "text-line-through:none", so only values count.
	for declaration := range strings.SplitSeq(strings.ToLower(attr(t, "style")), ";") {
		if _, value, _ := strings.Cut(declaration, ":"); strings.Contains(value, "line-through") {
			return true
		}
	}
	return false
}

// endStrike closes the line's open strikeMark, if any.
func (r *renderer) endStrike() {
	if r.struck {
		r.cur.WriteString(strikeMark)
		r.struck = false
	}
}
