// SPDX-License-Identifier: Apache-2.0

package element

import (
	"errors"
	"io"
	"strings"
	"unicode"
	"unicode/utf16"
)

// input feeds the tokenizer and enforces the byte limit. The limit must apply here because the
// tokenizer buffers a whole text, attribute or comment before returning it.
type input struct {
	r     io.Reader
	buf   []byte
	pos   int
	end   int
	count int   // bytes handed out since the last reset
	limit int   // maximum for count
	err   error // sticky read or limit error

	refLen    int  // length so far of a possible character reference, 0 = none
	base      int  // 10 or 16
	char      int  // the code point parsed so far
	surrogate bool // saw a reference to a surrogate, which the tokenizer turns into U+FFFD
}

// inputSize is how much is read at a time. It is small because idle streams keep their buffer, and
// the TLS layer below buffers a whole record anyway.
const inputSize = 256

// ReadByte implements io.ByteReader, so that encoding/xml adds no buffer of its own.
func (in *input) ReadByte() (byte, error) {
	if in.pos == in.end {
		if err := in.fill(); err != nil {
			return 0, err
		}
	}

	if in.count >= in.limit {
		in.err = tooLarge("too many bytes")
		return 0, in.err
	}

	in.count++
	b := in.buf[in.pos]
	in.pos++
	if b == '&' || in.refLen > 0 {
		in.scanReference(b)
	}
	return b, nil
}

// scanReference advances the parser for character references such as "&#xD800;" by one byte.
func (in *input) scanReference(b byte) {
	digit := strings.IndexByte("0123456789abcdef", b|0x20)
	if b < 'A' {
		digit = strings.IndexByte("0123456789", b)
	}

	in.refLen++
	switch {
	case b == '&':
		in.refLen = 1
		in.base = 10
		in.char = 0
	case in.refLen == 2 && b == '#':
	case in.refLen == 3 && b == 'x':
		in.base = 16
	case in.refLen > 2 && 0 <= digit && digit < in.base && in.char <= unicode.MaxRune:
		in.char = in.char*in.base + digit
	default:
		in.surrogate = in.surrogate || (b == ';' && utf16.IsSurrogate(rune(in.char)))
		in.refLen = 0
	}
}

// Read exists because encoding/xml requires an io.Reader; it is never called.
func (in *input) Read([]byte) (int, error) { return 0, errors.ErrUnsupported }

// peek returns the next byte that isn't white space, without reading it. Skipped white space isn't
// counted, since it is a keepalive between stanzas (RFC 6120 §4.6.1).
func (in *input) peek() (byte, error) {
	for {
		if in.pos == in.end {
			if err := in.fill(); err != nil {
				return 0, err
			}
		}
		switch b := in.buf[in.pos]; b {
		case ' ', '\t', '\r', '\n':
			in.pos++
		default:
			return b, nil
		}
	}
}

func (in *input) fill() error {
	if in.err != nil {
		return in.err
	}

	for range 100 {
		n, err := in.r.Read(in.buf)
		if n > 0 {
			in.pos, in.end = 0, n
			return nil // the next Read repeats any error
		}
		if err != nil {
			in.err = err
			return err
		}
	}

	in.err = io.ErrNoProgress
	return in.err
}
