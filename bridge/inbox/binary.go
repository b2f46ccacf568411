// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bufio"
	"bytes"
	"io"
	"slices"

	"refdesk/cluster/desk/lazyregexp"
)

// crlfReader normalises line endings to CRLF in a message received with BDAT (RFC 3030), where a
// bare LF cannot be mistaken for the end of data. Binary parts are left unchanged.
type crlfReader struct {
	r                    *bufio.Reader
	rest                 []byte // converted bytes not yet returned
	midLine              bool   // within a line longer than the buffer
	inHeader             bool
	inBinary, binaryNext bool     // in a binary part; in the header of one
	boundaries           [][]byte // of the multiparts seen so far
}

func newCRLFReader(r io.Reader) *crlfReader {
	return &crlfReader{r: bufio.NewReaderSize(r, 64<<10), inHeader: true}
}

var (
	binaryPart   = lazyregexp.New(`(?i)^content-transfer-encoding:\s*binary\b`)
	boundaryName = lazyregexp.New(`(?i)\bboundary\s*=\s*(?:"([^"\r\n]{1,200})"|([^\s;"]{1,200}))`)
)

// maxBoundaries limits the multipart boundaries that are tracked.
const maxBoundaries = 100

func (c *crlfReader) Read(p []byte) (int, error) {
	for len(c.rest) == 0 {
		line, err := c.r.ReadSlice('\n')
		if len(line) == 0 && err != nil {
			return 0, err
		}
		c.rest = c.convert(line)
	}

	n := copy(p, c.rest)
	c.rest = c.rest[n:]
	return n, nil
}

// convert normalises one line, or one fragment of a long line.
func (c *crlfReader) convert(line []byte) []byte {
	whole := !c.midLine
	raw := c.inBinary
	ends := line[len(line)-1] == '\n'
	c.midLine = !ends
	text := bytes.TrimRight(line, "\r\n")
	if whole {
		c.track(text)
	}
	if !ends || (raw && c.inBinary) || bytes.HasSuffix(line, []byte("\r\n")) {
		return line
	}

	return append(bytes.Clone(line[:len(line)-1]), "\r\n"...)
}

// track follows the MIME structure just enough to locate binary parts.
func (c *crlfReader) track(text []byte) {
	rest, dashes := bytes.CutPrefix(text, []byte("--"))
	if dashes && slices.ContainsFunc(c.boundaries, func(b []byte) bool { return bytes.HasPrefix(rest, b) }) {
		c.inHeader = true
		c.inBinary = false
		c.binaryNext = false
		return
	}

	if !c.inHeader {
		return
	}

	if len(text) == 0 {
		c.inHeader = false
		c.inBinary = c.binaryNext
		return
	}

	c.binaryNext = c.binaryNext || binaryPart().Match(text)
	if m := boundaryName().FindSubmatch(text); m != nil && len(c.boundaries) < maxBoundaries {
		c.boundaries = append(c.boundaries, bytes.Clone(append(m[1], m[2]...)))
	}
}
