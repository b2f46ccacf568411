// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"slices"
)

// imageBrands are the brands of HEIF images and image sequences (ISO/IEC 23008-12), including AVIF.
var imageBrands = []string{
	"heic", "heix", "heim", "heis", "hevc", "hevx", "hevm", "hevs", "avif", "avis", "avio", "mif1", "mif2", "mif3", "msf1", "miaf",
}

// hasImageBrand reports whether a file starts with an ftyp box that lists one of imageBrands.
func hasImageBrand(head []byte) bool {
	if len(head) < 12 || string(head[4:8]) != "ftyp" {
		return false
	}

	end := min(int64(binary.BigEndian.Uint32(head)), int64(len(head)))
	for i := int64(8); i+4 <= end; i += 4 {
		if slices.Contains(imageBrands, string(head[i:i+4])) {
			return true
		}
	}
	return false
}

// blankPacket is an XMP packet without properties.
const blankPacket = `<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"/></x:xmpmeta>`

// stripHEIF overwrites the metadata of a HEIF file. Nothing moves, so all offsets stay valid.
func stripHEIF(f *os.File, size int64) error {
	h := &heif{file: f, size: size}
	if err := h.parse(); err != nil || h.isVideo {
		return err
	}

	needed := mergeSpans(h.needed)
	budget := 2 * size // a sequence's track can share the items of its cover image
	for _, it := range h.metadata {
		budget -= it.size()
		if budget < 0 || slices.ContainsFunc(it.extents, needed.overlaps) {
			return ErrDamaged
		}
		if err := blankItem(f, it); err != nil {
			return err
		}
	}

	for _, b := range h.extras {
		if needed.overlaps(b.body) {
			continue
		}
		if err := blankBox(f, b); err != nil {
			return err
		}
	}
	return nil
}

// blankItem replaces an item with one of the same size that holds at most the orientation. Decoders
// reject a file with a malformed Exif or XMP item.
func blankItem(f *os.File, it *item) error {
	var content io.Reader = zeros{}
	switch it.kind {
	case itemExif:
		old, err := readItem(f, it, maxExif)
		if err != nil {
			return err
		}
		content = io.MultiReader(bytes.NewReader(blankExif(old)), zeros{})
	case itemXMP:
		padded := bytes.Repeat([]byte(" "), int(it.size()))
		if len(padded) >= len(blankPacket) {
			copy(padded, blankPacket)
		}
		content = bytes.NewReader(padded)
	}

	for _, s := range it.extents {
		if err := overwrite(f, s, content); err != nil {
			return err
		}
	}
	return overwrite(f, it.encoding, zeros{}) // the new content is not compressed
}

// readItem returns up to limit bytes from the start of an item.
func readItem(f io.ReaderAt, it *item, limit int64) ([]byte, error) {
	var parts []io.Reader
	for _, s := range it.extents {
		parts = append(parts, io.NewSectionReader(f, s.start, s.size()))
	}
	return io.ReadAll(io.LimitReader(io.MultiReader(parts...), limit))
}

// blankExif returns the start of an Exif item that has only the orientation of old. An item begins with
// the offset of its TIFF header, which usually follows "Exif\0\0" or nothing.
func blankExif(old []byte) []byte {
	prefix := []byte("\x00\x00\x00\x06Exif\x00\x00")
	if !bytes.HasPrefix(old, prefix) {
		prefix = make([]byte, 4)
	}
	if len(old) < len(prefix)+len(minimalExif(1)) {
		return old // too short for a position
	}

	// Some writers get the offset wrong, so decoders search for the header.
	for len(old) > 0 && !isTIFF(old) {
		old = old[1:]
	}
	return append(prefix, minimalExif(max(orientation(old), 1))...)
}

// blankBox turns a box into free space.
func blankBox(f io.WriterAt, b box) error {
	if b.kind != trailer {
		if err := overwrite(f, span{b.start + 4, b.start + 8}, bytes.NewReader([]byte("free"))); err != nil {
			return err
		}
	}
	return overwrite(f, b.body, zeros{})
}

func overwrite(f io.WriterAt, s span, content io.Reader) error {
	if _, err := io.CopyN(io.NewOffsetWriter(f, s.start), content, s.size()); err != nil {
		return fmt.Errorf("change a photo: %w", err)
	}
	return nil
}

// span is a range of bytes in a file. end is exclusive.
type span struct{ start, end int64 }

func (s span) size() int64 { return s.end - s.start }

// spanSet is a sorted list of disjoint spans.
type spanSet []span

// mergeSpans returns the union of spans, which it reorders.
func mergeSpans(spans []span) (set spanSet) {
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.start, b.start) })
	for _, s := range spans {
		last := len(set) - 1
		switch {
		case s.size() == 0:
		case last >= 0 && s.start <= set[last].end:
			set[last].end = max(set[last].end, s.end)
		default:
			set = append(set, s)
		}
	}
	return set
}

func (set spanSet) overlaps(s span) bool {
	i, _ := slices.BinarySearchFunc(set, s.start+1, func(x span, end int64) int { return cmp.Compare(x.end, end) })
	return s.size() > 0 && i < len(set) && set[i].start < s.end
}
