// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"cmp"
	"errors"
	"io"
)

// framer splits an XML stream into top-level elements without parsing them, and assumes that it is
// well-formed. The clients must be cheap, because they share the CPUs with the server.
type framer struct {
	r     io.Reader
	buf   []byte
	start int // where the current element begins
	pos   int // offset of the first unscanned byte
	end   int
}

// maxElement limits the size of an element, in bytes.
const maxElement = 8 << 20

var (
	errEnd  = errors.New("the server ended the stream")
	errHuge = errors.New("an element is too large")
)

func newFramer(r io.Reader) *framer { return &framer{r: r, buf: make([]byte, 2048)} }

// next returns the name of the next element and its bytes, which are valid until the next call.
// Stream headers and XML declarations are skipped.
func (f *framer) next() (name string, raw []byte, err error) {
	depth := 0
	f.start = f.pos
	for {
		tag, err := f.tag()
		if err != nil {
			return "", nil, err
		}

		switch {
		case tag[1] == '?' || bytes.HasPrefix(tag, []byte("<stream:stream")):
			f.start = f.pos
			continue
		case tag[1] == '/':
			if depth == 0 {
				return "", nil, errEnd
			}
			depth--
		case tag[len(tag)-2] != '/':
			depth++
		}

		if depth == 0 {
			raw := bytes.TrimLeft(f.buf[f.start:f.pos], " \r\n\t")
			return nameOf(raw), raw, nil
		}
	}
}

// tag consumes the next tag and returns it, including the angle brackets.
func (f *framer) tag() ([]byte, error) {
	for {
		if open := bytes.IndexByte(f.buf[f.pos:f.end], '<'); open >= 0 {
			if n := tagLength(f.buf[f.pos+open : f.end]); n > 0 {
				tag := f.buf[f.pos+open : f.pos+open+n]
				f.pos += open + n
				return tag, nil
			}
		}
		if err := f.fill(); err != nil {
			return nil, err
		}
	}
}

// tagLength returns the length of the tag at the start of b, or 0 if it is incomplete. Quoted
// values may contain '>'.
func tagLength(b []byte) int {
	var quote byte
	for i, c := range b {
		switch {
		case quote != 0:
			if c == quote {
				quote = 0
			}
		case c == '\'' || c == '"':
			quote = c
		case c == '>':
			return i + 1
		}
	}

	return 0
}

// fill reads more of the stream.
func (f *framer) fill() error {
	if f.start > 0 {
		f.end = copy(f.buf, f.buf[f.start:f.end])
		f.pos -= f.start
		f.start = 0
	}

	if f.end == len(f.buf) {
		if f.end >= maxElement {
			return errHuge
		}
		f.buf = append(f.buf, make([]byte, len(f.buf))...)
	}

	n, err := f.r.Read(f.buf[f.end:])
	f.end += n
	if n > 0 {
		return nil
	}
	return cmp.Or(err, io.ErrNoProgress)
}

// nameOf returns the qualified name of the element in raw.
func nameOf(raw []byte) string {
	n := bytes.IndexAny(raw, " />\t\r\n")
	if n < 1 {
		return ""
	}
	return string(raw[1:n])
}

// attr returns an attribute of the element in raw, or "" if it is absent.
func attr(raw []byte, name string) string {
	head := raw[:tagLength(raw)]
	for _, q := range []string{"'", "\""} {
		if _, rest, ok := bytes.Cut(head, []byte(" "+name+"="+q)); ok {
			value, _, _ := bytes.Cut(rest, []byte(q))
			return string(value)
		}
	}
	return ""
}
