// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"encoding/binary"
	"slices"
)

// webpChunks lists the chunks to keep: image data, colour and animation (RFC 9649).
var webpChunks = []string{"VP8 ", "VP8L", "VP8X", "ALPH", "ANIM", "ANMF", "ICCP"}

// webpXMP is the VP8X flag that announces an XMP chunk.
const webpXMP = 0x04

// webp copies the chunks needed to display the image. The RIFF header declares the file size up
// front, so other chunks become zero-filled JUNK chunks of the same size. The EXIF chunk keeps its
// size and only the orientation.
func (p *parser) webp() {
	riff := p.read(12)
	p.write(riff)
	for left := int64(binary.LittleEndian.Uint32(riff[4:])) - 4; left >= 8 && p.err == nil; {
		head := p.read(8)
		kind := string(head[:4])
		n := int64(binary.LittleEndian.Uint32(head[4:]))
		n += n & 1 // chunks are padded to an even length
		left -= 8 + n
		p.inImage = p.inImage || kind == "VP8 " || kind == "VP8L" || kind == "ANMF"

		switch {
		case kind == "VP8X" && n == 10:
			body := p.read(n)
			body[0] &^= webpXMP
			p.write(head, body)
		case slices.Contains(webpChunks, kind):
			p.write(head)
			p.copy(n)
		case kind == "EXIF" && n >= int64(len(minimalExif(1))) && n <= maxExif:
			body := make([]byte, n)
			copy(body, minimalExif(max(orientation(p.read(n)), 1)))
			p.write(head, body)
		default:
			p.write([]byte("JUNK"), head[4:])
			p.skip(n)
			p.copyN(p, zeros{}, n)
		}
	}
}
