// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"bytes"
	"slices"
	"strings"
)

// itemKind says what an item of a HEIF file holds.
type itemKind int

const (
	itemImage itemKind = iota // or anything else that is kept
	itemExif
	itemXMP
	itemOtherMetadata // IPTC or compressed Exif
)

// item is an item of a meta box (ISO/IEC 14496-12 §8.11).
type item struct {
	kind     itemKind
	extents  []span
	encoding span // the name of an XMP item's compression, in its infe box
}

func (it *item) size() (n int64) {
	for _, s := range it.extents {
		n += s.size()
	}
	return n
}

// Construction methods of the iloc box.
const (
	inFile     = 0
	inItemData = 1 // in the idat box
)

// parseMeta adds the items of a meta box to h.
func (h *heif) parseMeta(meta box) error {
	children, err := h.readChildren(meta, 4)
	if err != nil {
		return err
	}

	sources := map[uint64]span{inFile: {0, h.size}}
	metadata := map[uint64]*item{}
	for _, b := range children {
		switch b.kind {
		case "idat":
			sources[inItemData] = b.body
			b.body.end = b.body.start // its items say what is needed
		case "iinf":
			if err := h.parseItemInfos(b, metadata); err != nil {
				return err
			}
		}
		h.needed = append(h.needed, span{b.start, b.body.end})
	}

	for _, b := range children {
		if b.kind == "iloc" {
			if err := h.parseLocations(b, sources, metadata); err != nil {
				return err
			}
		}
	}
	return nil
}

// readChildren lists the boxes that follow the first skip bytes of a box's body. All must be valid,
// because a lost one could describe a metadata item.
func (h *heif) readChildren(b box, skip int64) ([]box, error) {
	if b.body.size() < skip {
		return nil, ErrDamaged
	}
	h.needed = append(h.needed, span{b.body.start, b.body.start + skip})

	children, err := h.readBoxes(span{b.body.start + skip, b.body.end})
	if slices.ContainsFunc(children, func(c box) bool { return c.kind == trailer && c.body.size() >= 8 }) {
		return nil, ErrDamaged
	}
	return children, err
}

// parseItemInfos adds the metadata items of an iinf box to h, and to metadata by their ID.
func (h *heif) parseItemInfos(iinf box, metadata map[uint64]*item) error {
	version, err := h.read(span{iinf.body.start, min(iinf.body.start+1, iinf.body.end)})
	if err != nil {
		return err
	}

	countSize := int64(4)
	if bytes.Equal(version, []byte{0}) {
		countSize = 2
	}
	entries, err := h.readChildren(iinf, 4+countSize)
	if err != nil {
		return err
	}

	for _, b := range entries {
		if b.kind != "infe" {
			continue
		}

		id, it, err := h.parseItemInfo(b)
		if err != nil {
			return err
		}
		if it.kind != itemImage {
			metadata[id] = it
			h.metadata = append(h.metadata, it)
		}
	}
	return nil
}

// parseItemInfo reads an infe box.
func (h *heif) parseItemInfo(infe box) (id uint64, _ *item, _ error) {
	body, err := h.read(infe.body)
	if err != nil {
		return 0, nil, err
	}

	f := &fields{rest: body}
	version := f.uint(4) >> 24
	id = f.uint(widthIf(version >= 3))
	f.uint(2) // protection index
	itemType := "mime"
	if version >= 2 {
		itemType = strings.ToLower(string(f.take(4)))
	}
	if f.short {
		return 0, nil, ErrDamaged
	}

	it := &item{}
	switch itemType {
	case "exif":
		it.kind = itemExif
	case "iptc", "dexf":
		it.kind = itemOtherMetadata
	case "mime":
		f.text() // name
		if contentType := strings.ToLower(f.text()); strings.Contains(contentType, "xml") || strings.Contains(contentType, "xmp") {
			it.kind = itemXMP
			it.encoding.start = infe.body.end - int64(len(f.rest))
			it.encoding.end = it.encoding.start + int64(len(f.text()))
		}
	}
	return id, it, nil
}

// parseLocations reads an iloc box. It adds each extent to its item in metadata, or else to h.needed.
// sources has the part of the file that each construction method refers to.
func (h *heif) parseLocations(iloc box, sources map[uint64]span, metadata map[uint64]*item) error {
	body, err := h.read(iloc.body)
	if err != nil {
		return err
	}

	f := &fields{rest: body}
	layout := locationLayout{version: f.uint(4) >> 24, widths: f.uint(2)}
	if layout.version > 2 {
		return ErrDamaged
	}

	for left := f.uint(widthIf(layout.version == 2)); left > 0 && !f.short; left-- {
		id, extents, resolved := layout.readLocation(f, sources)
		if err := h.count(1 + len(extents)); err != nil {
			return err
		}

		switch it := metadata[id]; {
		case it == nil:
			h.needed = append(h.needed, extents...)
		case !resolved:
			return ErrDamaged
		default:
			it.extents = append(it.extents, extents...)
		}
	}

	if f.short {
		return ErrDamaged
	}
	return nil
}

// locationLayout is the header of an iloc box.
type locationLayout struct {
	version uint64
	widths  uint64 // four bits each: the bytes of an offset, a length, a base offset and an index
}

// readLocation reads one item's entry. Extents are clipped to their source. If sources lacks that,
// resolved is false and they are empty.
func (l locationLayout) readLocation(f *fields, sources map[uint64]span) (id uint64, extents []span, resolved bool) {
	id = f.uint(widthIf(l.version == 2))
	var method, indexWidth uint64
	if l.version > 0 {
		method = f.uint(2) & 0xf
		indexWidth = l.widths & 0xf
	}
	f.uint(2) // data reference index, which decoders ignore

	source, resolved := sources[method]
	limit := uint64(source.size())
	base := min(f.uint(l.widths>>4&0xf), limit)
	for left := f.uint(2); left > 0 && !f.short; left-- {
		f.uint(indexWidth)
		offset := base + min(f.uint(l.widths>>12), limit-base)
		length := f.uint(l.widths >> 8 & 0xf)
		if length == 0 || length > limit-offset { // 0 means the rest of the source
			length = limit - offset
		}

		start := source.start + int64(offset)
		extents = append(extents, span{start, start + int64(length)})
	}
	return id, extents, resolved
}

// widthIf returns the size of an item ID or count, which later versions of a box widen.
func widthIf(wide bool) uint64 {
	if wide {
		return 4
	}
	return 2
}

// fields reads the fields of a box's body. Past its end, it sets short and returns zero values.
type fields struct {
	rest  []byte
	short bool
}

func (f *fields) take(n uint64) []byte {
	if n > uint64(len(f.rest)) {
		f.short = true
		return nil
	}

	b := f.rest[:n]
	f.rest = f.rest[n:]
	return b
}

// uint reads a big-endian number of n bytes.
func (f *fields) uint(n uint64) (v uint64) {
	for _, b := range f.take(n) {
		v = v<<8 | uint64(b)
	}
	return v
}

// text reads a string that ends with NUL or with the body.
func (f *fields) text() string {
	text, rest, _ := bytes.Cut(f.rest, []byte{0})
	f.rest = rest
	return string(text)
}
