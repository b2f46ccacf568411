// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
)

// JPEG markers (ITU-T T.81, table B.1).
const (
	markSOI  = 0xd8
	markEOI  = 0xd9
	markSOS  = 0xda
	markRST0 = 0xd0
	markRST7 = 0xd7
	markTEM  = 0x01
	markAPP0 = 0xe0
	markAPPF = 0xef
	markCOM  = 0xfe
)

// jpeg copies the segments needed to display the image. It stops at EOI, because phones append
// videos and further images.
func (p *parser) jpeg() {
	p.copy(2) // SOI
	oriented := false
	for next := p.nextMarker; p.err == nil; {
		marker := next()
		next = p.nextMarker
		switch {
		case marker == markEOI:
			p.write([]byte{0xff, marker})
			return
		case marker == markSOI, marker == markTEM, marker >= markRST0 && marker <= markRST7: // standalone markers
			continue
		}

		length := p.read(2)
		n := int64(binary.BigEndian.Uint16(length)) - 2
		if n < 0 {
			p.err = cmp.Or(p.err, ErrDamaged)
			return
		}

		body := p.read(n)
		if bytes.HasPrefix(body, []byte("Exif\x00\x00")) && marker == markAPP0+1 && !oriented {
			if o := orientation(body); o != 0 {
				oriented = true
				exif := append([]byte("Exif\x00\x00"), minimalExif(o)...)
				p.write([]byte{0xff, marker, 0, byte(len(exif) + 2)}, exif)
			}
		} else if keepsSegment(marker, body) {
			p.write([]byte{0xff, marker}, length, body)
		}

		if marker == markSOS && p.err == nil {
			p.inImage = true
			next = p.copyScan
		}
	}
}

// keepsSegment reports whether to copy a segment. Comments are dropped, as are all APPn segments
// except those for colour and pixel density.
func keepsSegment(marker byte, body []byte) bool {
	switch {
	case marker == markAPP0:
		return bytes.HasPrefix(body, []byte("JFIF\x00"))
	case marker == markAPP0+2:
		return bytes.HasPrefix(body, []byte("ICC_PROFILE\x00"))
	case marker == markAPP0+14:
		return bytes.HasPrefix(body, []byte("Adobe"))
	}
	return marker != markCOM && (marker < markAPP0 || marker > markAPPF)
}

// nextMarker returns the next marker. Like image viewers, it skips any garbage before it.
func (p *parser) nextMarker() byte {
	for before := byte(0); p.err == nil; {
		c := p.readByte()
		if before == 0xff && c != 0xff && c != 0 {
			return c
		}
		before = c
	}
	return 0
}

func (p *parser) readByte() (c byte) {
	if p.err == nil {
		c, p.err = p.in.ReadByte()
	}
	return c
}

// copyScan copies entropy-coded data and returns the marker that ends it.
func (p *parser) copyScan() byte {
	for p.err == nil {
		part, err := p.in.ReadSlice(0xff)
		p.write(bytes.TrimSuffix(part, []byte{0xff}))
		if errors.Is(err, bufio.ErrBufferFull) {
			continue
		}

		p.err = cmp.Or(p.err, err)
		c := p.readByte()
		for c == 0xff { // fill bytes before a marker
			c = p.readByte()
		}

		if c != 0 && (c < markRST0 || c > markRST7) {
			return c
		}
		p.write([]byte{0xff, c}) // a stuffed 0xff or a restart marker
	}
	return 0
}
