// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bytes"
	"encoding/base64"
	"math/bits"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
)

// Limits on the work of a tokenScanner.
const (
	maxBase64Depth = 3
	maxTokenPieces = 5    // prose has more words than this in a token's length
	maxScannedLine = 4096 // a multiple of 4, so that longer lines of base64 decode in pieces
)

// tokenGaps may interrupt a token: wrapping, quote marks, and the soft line breaks of quoted-printable.
const tokenGaps = " \t\r\n>|="

// tokenScanner is a writer that reports each string that may be the token of a one-time link. It ignores
// MIME structure and decodes any line that is valid base64, so it also searches nested messages and
// those that a bounce has copied into its text.
type tokenScanner struct {
	report func(token []byte)

	run    []byte // the latest token characters, without gaps
	starts uint64 // bit n is set if a token may start n characters before the last
	inWord bool   // the previous byte was a token character

	line    []byte
	decoded []byte
	inner   *tokenScanner // scans decoded lines; nil at the maximum depth
}

func newTokenScanner(depth int, report func(token []byte)) *tokenScanner {
	s := &tokenScanner{report: report}
	if depth > 0 {
		s.inner = newTokenScanner(depth-1, report)
	}
	return s
}

// Write implements io.Writer. It never fails.
func (s *tokenScanner) Write(p []byte) (int, error) {
	for _, c := range p {
		switch {
		case c == 0: // every other byte of UTF-16
			continue
		case isTokenChar(c):
			s.extendRun(c)
		case c < utf8.RuneSelf && strings.IndexByte(tokenGaps, c) < 0:
			s.run = s.run[:0]
		}
		s.inWord = isTokenChar(c)

		s.line = append(s.line, c)
		if c == '\n' || len(s.line) == maxScannedLine {
			s.decodeLine()
		}
	}
	return len(p), nil
}

// extendRun adds a character, and reports the token that may end with it.
func (s *tokenScanner) extendRun(c byte) {
	const length = desk.OneTimeTokenLength

	// Mail filters percent-encode the URL within their own, some of them repeatedly.
	afterSlash := bytes.HasSuffix(s.run, []byte("2F")) || bytes.HasSuffix(s.run, []byte("2f"))
	s.starts = (s.starts << 1) & (1<<length - 1)
	if !s.inWord || afterSlash {
		s.starts |= 1
	}

	if len(s.run) == length {
		s.run = append(s.run[:0], s.run[1:]...)
	}
	s.run = append(s.run, c)

	complete := len(s.run) == length && bits.Len64(s.starts) == length
	if complete && bits.OnesCount64(s.starts) <= maxTokenPieces {
		s.report(s.run)
	}
}

// decodeLine ends the current line and, if it is base64, scans its content.
func (s *tokenScanner) decodeLine() {
	line := bytes.Trim(s.line, "> \t\r\n")
	s.line = s.line[:0]
	if s.inner == nil {
		return
	}

	var err error
	s.decoded, err = base64.StdEncoding.AppendDecode(s.decoded[:0], line)
	if err != nil || len(line) == 0 {
		s.decoded = append(s.decoded[:0], '\n') // separates the parts
	}
	_, _ = s.inner.Write(s.decoded)
}

// isTokenChar reports whether c is in the base64url alphabet (RFC 4648 §5).
func isTokenChar(c byte) bool {
	return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || ('0' <= c && c <= '9') || c == '-' || c == '_'
}
