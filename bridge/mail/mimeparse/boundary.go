// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
)

// chunkSize is the read buffer size. Longer lines are returned in fragments.
const chunkSize = 64 << 10

// maxComparisons limits the work on lines that look like boundaries in deeply nested multiparts.
const maxComparisons = 10_000_000

var errBoundaries = errors.New("too many lines look like boundaries")

// Special values of source.hit.
const (
	hitNone = -1 // no boundary has been read yet
	hitEOF  = -2 // the input has ended
)

// source reads a message line by line and tracks the boundaries of open multiparts. An outer
// boundary ends all inner multiparts, because closing delimiters are sometimes missing.
type source struct {
	ctx     context.Context
	r       *bufio.Reader
	open    []string // boundaries, outermost first
	hit     int      // index in open of the last boundary read, or hitNone or hitEOF
	closed  bool     // that boundary was a closing delimiter
	midLine bool     // in the middle of a long line
	back    []byte   // pushed back
	lines   int
	err     error // read error other than io.EOF

	comparisons int // counted against maxComparisons
}

func newSource(ctx context.Context, r io.Reader) *source {
	b := bufio.NewReaderSize(r, chunkSize)
	// Convert classic Mac OS line endings (CR only) up front.
	if head, _ := b.Peek(chunkSize); bytes.IndexByte(head, '\n') < 0 && bytes.IndexByte(head, '\r') >= 0 {
		b = bufio.NewReaderSize(&crReader{b}, chunkSize)
	}
	return &source{ctx: ctx, r: b, hit: hitNone}
}

type crReader struct{ r io.Reader }

func (c *crReader) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	for i := range p[:n] {
		if p[i] == '\r' {
			p[i] = '\n'
		}
	}
	return n, err
}

// next returns the next line or fragment, including its line ending. ok is false at a boundary or
// EOF. The bytes are valid until the next call.
func (s *source) next() (line []byte, ok bool) {
	if s.hit == hitEOF {
		return nil, false
	}

	if n := bytes.IndexByte(s.back, '\n') + 1; n > 0 {
		line = s.back[:n]
		s.back = s.back[n:]
	} else if line = s.read(); line == nil {
		s.hit = hitEOF
		return nil, false
	}

	start := !s.midLine
	s.midLine = line[len(line)-1] != '\n'
	if start && s.boundary(line) {
		return nil, false
	}
	return line, true
}

// unread pushes back complete lines for next to return.
func (s *source) unread(lines []byte) {
	if len(lines) == 0 {
		return
	}
	if lines[len(lines)-1] != '\n' {
		lines = append(lines, '\n')
	}

	s.back = append(lines, s.back...)
	s.midLine = false
	if s.hit == hitEOF {
		s.hit = hitNone
	}
}

// read returns a line from the underlying reader, or nil at EOF or on an error.
func (s *source) read() []byte {
	if s.comparisons > maxComparisons {
		s.err = errBoundaries
		return nil
	}

	s.lines++
	if (s.lines%256 == 0 || s.midLine) && s.ctx.Err() != nil {
		s.err = s.ctx.Err()
		return nil
	}
	line, err := s.r.ReadSlice('\n')
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, bufio.ErrBufferFull) {
		s.err = err
	}
	if len(line) == 0 {
		return nil
	}
	return line
}

// boundary reports whether line delimits an open multipart, and if so sets hit and closed.
func (s *source) boundary(line []byte) bool {
	if len(line) < 3 || line[0] != '-' || line[1] != '-' || len(s.open) == 0 {
		return false
	}

	s.comparisons += len(s.open)
	rest := bytes.TrimRight(line[2:], " \t\r\n")
	for i := len(s.open) - 1; i >= 0; i-- {
		tail, ok := bytes.CutPrefix(rest, []byte(s.open[i]))
		if ok && (len(tail) == 0 || bytes.Equal(tail, []byte("--"))) {
			s.hit = i
			s.closed = len(tail) > 0
			return true
		}
	}
	return false
}

// bodyReader reads up to the next boundary. The line end before a boundary belongs to the boundary (RFC
// 2046 §5.1.1).
type bodyReader struct {
	s    *source
	held []byte // a line end that may belong to a boundary
	rest []byte
	end  bool
	buf  []byte
}

func (b *bodyReader) Read(p []byte) (int, error) {
	for len(b.rest) == 0 {
		if b.end {
			return 0, io.EOF
		}

		line, ok := b.s.next()
		if !ok {
			b.end = true
			if b.s.hit == hitEOF { // without a boundary, the line ending is content
				b.rest = b.held
				b.held = nil
			}
			continue
		}

		text := bytes.TrimSuffix(line, []byte("\n"))
		text = bytes.TrimSuffix(text, []byte("\r"))
		b.buf = append(append(b.buf[:0], b.held...), text...)
		b.held = append(b.held[:0], line[len(text):]...)
		b.rest = b.buf
	}

	n := copy(p, b.rest)
	b.rest = b.rest[n:]
	return n, nil
}
