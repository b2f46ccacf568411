// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"strings"
	"unicode"
)

// escapingWriter keeps text from files, patrons and remote servers from controlling the terminal.
// It writes control and bidirectional formatting characters as \uXXXX, which leaves the meaning of
// JSON unchanged. Tabs and line ends pass. Each Write must consist of whole characters.
type escapingWriter struct{ raw io.Writer }

func (w escapingWriter) Write(p []byte) (int, error) {
	text := string(p)

	var out strings.Builder
	for i, r := range text {
		isLayout := r == '\n' || r == '\t' || strings.HasPrefix(text[i:], "\r\n")
		if !isLayout && unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp) {
			fmt.Fprintf(&out, `\u%04x`, r)
		} else {
			out.WriteRune(r)
		}
	}

	if _, err := io.WriteString(w.raw, out.String()); err != nil {
		return 0, err
	}
	return len(p), nil
}
