// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"encoding/binary"
	"hash/crc32"
	"slices"
)

// pngChunks lists the chunks to keep: image data, colour, density and animation (PNG, third
// edition).
var pngChunks = []string{
	"IHDR", "PLTE", "IDAT", "IEND", "tRNS", "cHRM", "gAMA", "iCCP", "sBIT", "sRGB",
	"cICP", "mDCV", "cLLI", "bKGD", "hIST", "pHYs", "sPLT", "acTL", "fcTL", "fdAT",
}

// png copies the chunks needed to display the image.
func (p *parser) png() {
	p.copy(8)
	for kind := ""; kind != "IEND" && p.err == nil; {
		head := p.read(8)
		kind = string(head[4:])
		n := int64(binary.BigEndian.Uint32(head))
		p.inImage = p.inImage || kind == "IDAT"

		switch {
		case slices.Contains(pngChunks, kind):
			p.write(head)
			p.copy(n + 4)
		case kind == "eXIf" && n <= maxExif:
			if o := orientation(p.read(n + 4)[:n]); o != 0 {
				p.write(pngChunk("eXIf", minimalExif(o)))
			}
		default:
			p.skip(n + 4)
		}
	}
}

// pngChunk encodes a chunk with its length and CRC.
func pngChunk(kind string, data []byte) []byte {
	b := binary.BigEndian.AppendUint32(nil, uint32(len(data)))
	b = append(append(b, kind...), data...)
	return binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b[4:]))
}
