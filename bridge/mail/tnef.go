// SPDX-License-Identifier: Apache-2.0

package mail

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

// winmail.dat is what Outlook makes of a mail that it takes for an Outlook user's ([MS-OXTNEF]): a run of attributes, each with a level,
// a name, its length and a checksum. Files come after one another, their full names behind their content.

const (
	tnefSignature = 0x223e9f78
	mostProps     = 1 << 20 // bytes of one attribute that is read whole
	mostAttrs     = 10_000
)

// The attributes that are read.
const (
	tnefBody     = 0x0002800c // level 1, the text in an old form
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

// tnef is what a winmail.dat holds.
type tnef struct {
	text, html string
	files      []Attachment
	decoded    int64 // bytes of the attributes that were read whole
}

// readTNEF takes a winmail.dat apart and passes on the content of its files. It reads as far as the bytes make sense.
func readTNEF(r io.Reader, file func(n int) io.Writer) (tnef, error) {
	var t tnef
	b := bufio.NewReader(r)
	var head [6]byte
	if _, err := io.ReadFull(b, head[:]); err != nil || binary.LittleEndian.Uint32(head[:]) != tnefSignature {
		return t, errTNEF
	}
	for range mostAttrs {
		var at [9]byte
		if _, err := io.ReadFull(b, at[:]); err != nil {
			return t, nil //nolint:nilerr // the end, or nothing that can be read
		}
		name, size := binary.LittleEndian.Uint32(at[1:]), int64(binary.LittleEndian.Uint32(at[5:]))
		if at[0] != 1 && at[0] != 2 {
			return t, nil
		}
		body := io.LimitReader(b, size)
		t.attribute(name, size, body, file)
		if _, err := io.Copy(io.Discard, body); err != nil {
			return t, err
		}
		if _, err := b.Discard(2); err != nil { // the checksum, which several programs get wrong
			return t, nil //nolint:nilerr // the last one may lack it
		}
	}
	return t, nil
}

// attribute reads one attribute, or leaves it.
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
	if size > mostProps || name != tnefBody && name != tnefProps && name != tnefName && name != tnefFileInfo {
		return
	}

	// Decoding has a fixed cost, so a small attribute counts for more than its size.
	t.decoded += max(size, 1<<10)
	if t.decoded > 3*mostProps {
		return
	}

	data, err := io.ReadAll(body)
	if err != nil {
		return
	}
	switch {
	case name == tnefBody && t.text == "":
		t.text = ansi(data)
	case name == tnefProps:
		props := mapiProps(data)
		t.text, t.html = cmp.Or(props[propBody], t.text), props[propHTML]
	case name == tnefName && last != nil:
		last.Name = ansi(data)
	case name == tnefFileInfo && last != nil:
		props := mapiProps(data)
		last.Name = cmp.Or(props[propLongName], last.Name)
		last.Type, last.ContentID = strings.ToLower(props[propMIMEType]), strings.Trim(props[propID], "<>")
	}
}

// ansi reads a text that says nothing of its encoding.
func ansi(b []byte) string { return decodeCharset(b, "") }

// props reads a list of properties bytewise; ok is false once the bytes have run out.
type props struct {
	b  []byte
	ok bool
}

func (p *props) take(n uint32) []byte {
	if uint64(n) > uint64(len(p.b)) {
		p.ok, p.b = false, nil
		return nil
	}
	out := p.b[:n]
	p.b = p.b[n:]
	return out
}

func (p *props) number() uint32 {
	if b := p.take(4); b != nil {
		return binary.LittleEndian.Uint32(b)
	}
	return 0
}

// padded takes a value that is filled up to four bytes.
func (p *props) padded(n uint32) []byte {
	v := p.take(n)
	p.take(min((4-n%4)%4, uint32(len(p.b))))
	return v
}

// sizes are those of values with a fixed one, by their type.
var sizes = map[uint16]uint32{2: 4, 3: 4, 4: 4, 5: 8, 6: 8, 7: 8, 10: 4, 11: 4, 20: 8, 64: 8, 72: 16}

// mapiProps reads the properties that are texts, by their number.
func mapiProps(b []byte) map[uint16]string {
	out := map[uint16]string{}
	p := &props{b, true}
	for n := p.number(); n > 0 && p.ok; n-- {
		tag := p.number()
		kind, id := uint16(tag), uint16(tag>>16)
		if id >= 0x8000 { // one with a name: a GUID, then a number or a text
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
		size, fixed := sizes[kind&^0x1000]
		if !fixed && kind&0x1000 == 0 {
			values = p.number()
		}
		for ; values > 0 && p.ok; values-- {
			if fixed {
				p.padded(size)
				continue
			}

			value := p.padded(p.number())
			if _, have := out[id]; !have && slices.Contains([]uint16{propBody, propHTML, propLongName, propMIMEType, propID}, id) {
				out[id] = propText(kind&^0x1000, value)
			}
		}
	}
	return out
}

func propText(kind uint16, b []byte) string {
	if kind != 0x1f {
		return ansi(b)
	}
	u := make([]uint16, len(b)/2)
	for i := range u {
		u[i] = binary.LittleEndian.Uint16(b[2*i:])
	}
	return strings.TrimRight(string(utf16.Decode(u)), "\x00")
}
