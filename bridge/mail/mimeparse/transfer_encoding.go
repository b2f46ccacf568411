// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bufio"
	"bytes"
	"io"
	"strings"
)

// decodeTransfer decodes a Content-Transfer-Encoding (RFC 2045 §6). Invalid input is passed through
// or skipped.
func decodeTransfer(r io.Reader, encoding string) io.Reader {
	switch transferName(encoding) {
	case "base64":
		return &base64Reader{r: r}
	case "quoted-printable":
		return &quotedReader{r: bufio.NewReaderSize(r, 4096)}
	}
	return r
}

func transferName(s string) string {
	s, _, _ = strings.Cut(s, ";")
	return strings.ToLower(strings.Trim(strings.TrimSpace(s), `"'`))
}

type quotedReader struct{ r *bufio.Reader }

func (q *quotedReader) Read(p []byte) (int, error) {
	n := 0
	for n < len(p) {
		c, err := q.r.ReadByte()
		if err != nil {
			if n > 0 {
				return n, nil
			}
			return 0, err
		}

		if c == '=' && q.escape(&c) {
			continue
		}

		p[n] = c
		n++
	}

	return n, nil
}

// escape handles the input after "=". It consumes a soft line break and returns true, or decodes a
// valid =XX into c.
func (q *quotedReader) escape(c *byte) bool {
	next, _ := q.r.Peek(2)
	if decoded, ok := unhex(next); ok {
		*c = decoded
		_, _ = q.r.Discard(2)
		return false
	}

	for n := 1; n <= 64; n++ { // whitespace may precede the line break
		ahead, err := q.r.Peek(n)
		switch {
		case err != nil && len(bytes.TrimSpace(ahead)) == 0: // "=" at the end
			_, _ = q.r.Discard(len(ahead))
			return true
		case err != nil:
			return false
		case ahead[n-1] == '\n':
			_, _ = q.r.Discard(n)
			return true
		case ahead[n-1] != ' ' && ahead[n-1] != '\t' && ahead[n-1] != '\r':
			return false
		}
	}

	return false
}

// mislabelledBase64 reports whether a part that claims to be base64 is really plain text.
func mislabelledBase64(raw []byte, encoding string) bool {
	if transferName(encoding) != "base64" {
		return false
	}

	raw = raw[:min(len(raw), 4096)]
	odd := 0
	for _, c := range raw {
		if !inBase64(c) && c != '=' && c != '\r' && c != '\n' {
			odd++
		}
	}
	return odd*10 > len(raw)
}
