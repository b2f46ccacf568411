// SPDX-License-Identifier: Apache-2.0

// Package photo strips location metadata from images without decoding them.
//
// JPEG, PNG and WebP files keep only the image data, colour profile and orientation, because a
// location can be not just in Exif and XMP but also in maker notes, thumbnails and appended videos.
// TIFF files, including many camera raw formats, lose only the tags that may hold a location. HEIF
// files, such as HEIC and AVIF, keep their layout, but their metadata items and appended videos are
// blanked. Other formats, including videos in the same container, pass through unchanged.
package photo

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"iter"
	"slices"
)

// ErrDamaged means that a file is truncated or malformed before its image data starts.
var ErrDamaged = errors.New("the photo is damaged")

// sniffLen is the number of bytes needed to detect the format. A HEIF file starts with a list of brands.
const sniffLen = 256

// Strip returns a reader of r without location metadata, which the caller must close. TIFF and HEIF
// are spooled to a temporary file; other formats are streamed. Errors from r are returned unwrapped, by
// Strip or by Read.
func Strip(r io.Reader) (io.ReadCloser, error) {
	in := bufio.NewReaderSize(r, 64<<10)
	head, err := in.Peek(sniffLen)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}

	var parse func(*parser)
	switch {
	case bytes.HasPrefix(head, []byte("\xff\xd8\xff")):
		parse = (*parser).jpeg
	case bytes.HasPrefix(head, []byte("\x89PNG\r\n\x1a\n\x00\x00\x00\x0dIHDR")):
		parse = (*parser).png
	case bytes.HasPrefix(head, []byte("RIFF")) && len(head) >= 16 && string(head[8:12]) == "WEBP":
		parse = (*parser).webp
	case isTIFF(head):
		return editInPlace(in, stripTIFF)
	case hasImageBrand(head):
		return editInPlace(in, stripHEIF)
	default:
		return io.NopCloser(in), nil
	}

	next, stop := iter.Pull2(func(yield func([]byte, error) bool) {
		p := &parser{in: in, yield: yield}
		parse(p)
		if err := p.result(); err != nil {
			yield(nil, err)
		}
	})
	return &reader{next: next, stop: stop}, nil
}

// reader adapts a parser's output to io.ReadCloser.
type reader struct {
	next    func() ([]byte, error, bool)
	stop    func()
	pending []byte
	err     error
}

// Read implements io.Reader.
func (r *reader) Read(b []byte) (int, error) {
	for len(r.pending) == 0 && r.err == nil {
		part, err, more := r.next()
		if !more {
			err = io.EOF
		}
		r.pending, r.err = part, err
	}

	if len(r.pending) == 0 {
		return 0, r.err
	}

	n := copy(b, r.pending)
	r.pending = r.pending[n:]
	return n, nil
}

// Close implements io.Closer.
func (r *reader) Close() error {
	r.stop()
	return nil
}

// errStopped aborts a parser whose reader was closed.
var errStopped = errors.New("stopped")

// parser reads an image and yields the bytes to keep. Each slice is valid until the next yield.
// After the first error, reads and writes do nothing.
type parser struct {
	in      *bufio.Reader
	yield   func([]byte, error) bool
	inImage bool // the image data has started
	err     error
}

// result returns the error to report to the reader. Once the image data has started, corruption
// merely ends the output, as it would in an image viewer.
func (p *parser) result() error {
	broken := errors.Is(p.err, io.EOF) || errors.Is(p.err, io.ErrUnexpectedEOF) || errors.Is(p.err, ErrDamaged)
	switch {
	case errors.Is(p.err, errStopped), broken && p.inImage:
		return nil
	case broken:
		return ErrDamaged
	}
	return p.err
}

// Write implements io.Writer.
func (p *parser) Write(part []byte) (int, error) {
	p.write(part)
	return len(part), p.err
}

func (p *parser) write(parts ...[]byte) {
	for _, part := range parts {
		if p.err == nil && len(part) > 0 && !p.yield(part, nil) {
			p.err = errStopped
		}
	}
}

// read returns the next n bytes, or n zero bytes after an error.
func (p *parser) read(n int64) []byte {
	b := make([]byte, n)
	if p.err == nil {
		_, p.err = io.ReadFull(p.in, b)
	}
	if p.err != nil {
		clear(b)
	}
	return b
}

// copy copies n bytes to the output.
func (p *parser) copy(n int64) { p.copyN(p, p.in, n) }

// skip discards n bytes.
func (p *parser) skip(n int64) { p.copyN(io.Discard, p.in, n) }

func (p *parser) copyN(to io.Writer, from io.Reader, n int64) {
	if p.err == nil {
		_, p.err = io.CopyN(to, from, n)
	}
}

// zeros is an endless reader of zero bytes.
type zeros struct{}

func (zeros) Read(b []byte) (int, error) {
	clear(b)
	return len(b), nil
}

// maxExif limits the size of Exif data that is searched for the orientation tag.
const maxExif = 64 << 10

// orientation returns the Exif orientation, or 0 if it is absent or the default.
func orientation(exif []byte) byte {
	exif = bytes.TrimPrefix(exif, []byte("Exif\x00\x00"))
	t := &tiff{file: bytes.NewReader(exif), size: int64(len(exif))}
	first, err := t.readHeader()
	if err != nil {
		return 0
	}

	d, err := t.readDirectory(first)
	if err != nil {
		return 0
	}

	i := slices.IndexFunc(d.entries, func(e entry) bool { return e.tag == tagOrientation })
	if i < 0 {
		return 0
	}
	if v := t.order.Uint16(d.entries[i].raw[8:]); v >= 2 && v <= 8 {
		return byte(v)
	}
	return 0
}

// minimalExif returns Exif data that contains only an orientation tag.
func minimalExif(orientation byte) []byte {
	return []byte{
		'I', 'I', '*', 0, 8, 0, 0, 0, // header: the first IFD is at offset 8
		1, 0, 0x12, 1, 3, 0, 1, 0, 0, 0, orientation, 0, 0, 0, // one entry of type SHORT
		0, 0, 0, 0, // no next IFD
	}
}
