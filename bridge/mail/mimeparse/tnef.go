// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bufio"
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"strings"
	"unicode/utf16"
)

// TNEF (winmail.dat, [MS-OXTNEF]) is Outlook's proprietary container. It is a sequence of
// attributes, each with a level, ID, length and checksum. A file's long name follows its content.

const (
	tnefSignature    = 0x223e9f78
	maxTNEFAttrBytes = 1 << 20 // bytes of one attribute that is read whole
	maxTNEFAttrs     = 10_000
)

// The attributes that are read.
const (
	tnefBody     = 0x0002800c // level 1, legacy plain text body
	tnefProps    = 0x00069003 // level 1, properties of the mail
	tnefFile     = 0x00069002 // level 2, a file begins
	tnefName     = 0x00018010
	tnefData     = 0x0006800f
	tnefFileInfo = 0x00069005 // properties of the file
)

// The properties that are read ([MS-OXPROPS]).
const (
	propBody     = 0x1000
	propHTML     = 0x1013
	propLongName = 0x3707
	propMIMEType = 0x370e
	propID       = 0x3712
)

var errTNEF = errors.New("no winmail.dat")

// tnef is a parsed winmail.dat.
type tnef struct {
	text, html string
	files      []Attachment
	decoded    int64 // bytes of the attributes that were read whole

	charsetAssumed bool // for text or html; see decodeCharset
}

// readTNEF parses a winmail.dat, and writes the content of its nth file to file(n). It stops at the
// first malformed attribute.
func readTNEF(r io.Reader, file func(n int) io.Writer) (tnef, error) {
	var t tnef
	b := bufio.NewReader(r)
	var head [6]byte
	if _, err := io.ReadFull(b, head[:]); err != nil || binary.LittleEndian.Uint32(head[:]) != tnefSignature {
		return t, errTNEF
	}

	for range maxTNEFAttrs {
		var at [9]byte
		if _, err := io.ReadFull(b, at[:]); err != nil {
			return t, nil //nolint:nilerr // the end, or nothing that can be read
		}

		name := binary.LittleEndian.Uint32(at[1:])
		size := int64(binary.LittleEndian.Uint32(at[5:]))
		if at[0] != 1 && at[0] != 2 {
			return t, nil
		}

		body := io.LimitReader(b, size)
		t.attribute(name, size, body, file)
		if _, err := io.Copy(io.Discard, body); err != nil {
			return t, err
		}
		if _, err := b.Discard(2); err != nil { // the checksum, which is often wrong
			return t, nil //nolint:nilerr // the last one may lack it
		}
	}

	return t, nil
}

// attribute parses one attribute, ignoring unknown and oversized ones.
func (t *tnef) attribute(name uint32, size int64, body io.Reader, file func(int) io.Writer) {
	if name == tnefFile {
		if len(t.files) < 500 {
			t.files = append(t.files, Attachment{})
		}
		return
	}

	var last *Attachment
	if len(t.files) > 0 {
		last = &t.files[len(t.files)-1]
	}
	if name == tnefData && last != nil {
		last.Size, _ = io.Copy(file(len(t.files)-1), body)
		return
	}
	if size > maxTNEFAttrBytes || (name != tnefBody && name != tnefProps && name != tnefName && name != tnefFileInfo) {
		return
	}

	// Decoding has a fixed cost, so a small attribute counts for more than its size.
	t.decoded += max(size, 1<<10)
	if t.decoded > 3*maxTNEFAttrBytes {
		return
	}

	data, err := io.ReadAll(body)
	if err != nil {
		return
	}

	switch {
	case name == tnefBody && t.text == "":
		t.text, t.charsetAssumed = decodeCharset(data, "")
	case name == tnefProps:
		props, assumed := mapiProps(data)
		t.charsetAssumed = assumed || (t.charsetAssumed && props[propBody] == "")
		t.text = cmp.Or(props[propBody], t.text)
		t.html = props[propHTML]
	case name == tnefName && last != nil:
		last.Name, _ = decodeCharset(data, "")
	case name == tnefFileInfo && last != nil:
		props, _ := mapiProps(data)
		last.Name = cmp.Or(props[propLongName], last.Name)
		last.Type = strings.ToLower(props[propMIMEType])
		last.ContentID = strings.Trim(props[propID], "<>")
	}
}

// propReader reads a MAPI property list. ok becomes false if the data is truncated.
type propReader struct {
	b  []byte
	ok bool
}

func (p *propReader) take(n uint32) []byte {
	if uint64(n) > uint64(len(p.b)) {
		p.ok, p.b = false, nil
		return nil
	}
	out := p.b[:n]
	p.b = p.b[n:]
	return out
}

func (p *propReader) number() uint32 {
	if b := p.take(4); b != nil {
		return binary.LittleEndian.Uint32(b)
	}
	return 0
}

// padded reads n bytes and skips the padding to a multiple of four.
func (p *propReader) padded(n uint32) []byte {
	v := p.take(n)
	p.take(min((4-n%4)%4, uint32(len(p.b))))
	return v
}

// fixedPropSizes maps fixed-width property types to their sizes.
var fixedPropSizes = map[uint16]uint32{2: 4, 3: 4, 4: 4, 5: 8, 6: 8, 7: 8, 10: 4, 11: 4, 20: 8, 64: 8, 72: 16}

// mapiProps returns the string properties that we use, by ID. assumed is as for decodeCharset.
func mapiProps(b []byte) (out map[uint16]string, assumed bool) {
	out = map[uint16]string{}
	p := &propReader{b, true}
	for n := p.number(); n > 0 && p.ok; n-- {
		tag := p.number()
		kind := uint16(tag)
		id := uint16(tag >> 16)
		if id >= 0x8000 { // named property: a GUID, then a numeric ID or a string
			p.take(16)
			if p.number() == 0 {
				p.take(4)
			} else {
				p.padded(p.number())
			}
		}

		values := uint32(1)
		if kind&0x1000 != 0 {
			values = p.number()
		}

		size, fixed := fixedPropSizes[kind&^0x1000]
		if !fixed && kind&0x1000 == 0 {
			values = p.number()
		}

		for ; values > 0 && p.ok; values-- {
			if fixed {
				p.padded(size)
				continue
			}

			value := p.padded(p.number())
			needed := slices.Contains([]uint16{propBody, propHTML, propLongName, propMIMEType, propID}, id)
			if _, have := out[id]; needed && !have {
				text, textAssumed := propText(kind&^0x1000, value)
				out[id] = text
				assumed = assumed || textAssumed
			}
		}
	}

	return out, assumed
}

func propText(kind uint16, b []byte) (text string, assumed bool) {
	if kind != 0x1f {
		return decodeCharset(b, "")
	}
	u := make([]uint16, len(b)/2)
	for i := range u {
		u[i] = binary.LittleEndian.Uint16(b[2*i:])
	}
	return strings.TrimRight(string(utf16.Decode(u)), "\x00"), false
}
