// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"encoding/binary"
	"io"
	"slices"
)

// maxParts limits the boxes, items and extents of a HEIF file, in total. A phone's photo has hundreds.
const maxParts = 100_000

// trailer is the kind of the pseudo-box for bytes that follow the last valid box.
const trailer = ""

// box is a box of the ISO base media file format (ISO/IEC 14496-12 §4.2).
type box struct {
	kind  string
	start int64 // of its header
	body  span
}

// heif finds the parts of a HEIF file that can hold a location, and those that must not change.
type heif struct {
	file  io.ReaderAt
	size  int64
	parts int // see maxParts

	isVideo  bool
	metadata []*item
	extras   []box  // vendors' boxes, such as the clip of a motion photo
	needed   []span // the file's structure and its images
}

func (h *heif) parse() error {
	boxes, err := h.readBoxes(span{0, h.size})
	if err != nil {
		return err
	}

	// A second ftyp box starts an appended file.
	if i := slices.IndexFunc(boxes[1:], isKind("ftyp")); i >= 0 {
		boxes[i+1] = newTrailer(boxes[i+1].start, h.size)
		boxes = boxes[:i+2]
	}

	brand, err := h.read(span{8, 12})
	if err != nil {
		return err
	}

	hasTracks := slices.ContainsFunc(boxes, isKind("moov"))
	switch {
	case hasTracks && !slices.Contains(imageBrands, string(brand)):
		h.isVideo = true // with a cover image
		return nil
	case !hasTracks && !slices.ContainsFunc(boxes, isKind("meta")):
		return ErrDamaged
	}
	return h.classify(boxes, "moov", "trak")
}

func isKind(kind string) func(box) bool { return func(b box) bool { return b.kind == kind } }

func newTrailer(start, end int64) box { return box{trailer, start, span{start, end}} }

// classify sorts boxes into the fields of h. path names the nested containers to descend into.
func (h *heif) classify(boxes []box, path ...string) error {
	for _, b := range boxes {
		h.needed = append(h.needed, span{b.start, b.body.start})

		switch {
		case slices.Contains([]string{trailer, "mpvd", "sefd", "udta", "uuid"}, b.kind):
			h.extras = append(h.extras, b)
		case slices.Contains([]string{"mdat", "free", "skip"}, b.kind): // its items say what is needed
		case b.kind == "meta":
			if err := h.parseMeta(b); err != nil {
				return err
			}
		case len(path) > 0 && b.kind == path[0]:
			children, err := h.readBoxes(b.body)
			if err == nil {
				err = h.classify(children, path[1:]...)
			}
			if err != nil {
				return err
			}
		default:
			h.needed = append(h.needed, b.body)
		}
	}
	return nil
}

// readBoxes lists the boxes in a part of the file. The last one may be a trailer.
func (h *heif) readBoxes(within span) (boxes []box, _ error) {
	for at := within.start; at < within.end; {
		if err := h.count(1); err != nil {
			return nil, err
		}

		b, err := h.readBox(span{at, within.end})
		if err != nil {
			return nil, err
		}
		boxes = append(boxes, b)
		at = b.body.end
	}
	return boxes, nil
}

// readBox reads the header of the box at the start of rest. Only image data may be truncated.
func (h *heif) readBox(rest span) (box, error) {
	head, err := h.read(span{rest.start, min(rest.start+16, rest.end)})
	if err != nil || len(head) < 8 {
		return newTrailer(rest.start, rest.end), err
	}

	kind := string(head[4:8])
	size := uint64(binary.BigEndian.Uint32(head))
	headerSize := uint64(8)
	available := uint64(rest.size())
	switch {
	case size == 0:
		size = available
	case size == 1 && len(head) == 16:
		size = binary.BigEndian.Uint64(head[8:])
		headerSize = 16
	}
	if kind == "mdat" {
		size = min(size, available)
	}

	if size < headerSize || size > available || kind == "\x00\x00\x00\x00" {
		return newTrailer(rest.start, rest.end), nil
	}
	return box{kind, rest.start, span{rest.start + int64(headerSize), rest.start + int64(size)}}, nil
}

func (h *heif) read(s span) ([]byte, error) {
	b := make([]byte, s.size())
	_, err := io.ReadFull(io.NewSectionReader(h.file, s.start, s.size()), b)
	return b, err
}

// count adds n parts, and fails if that exceeds maxParts.
func (h *heif) count(n int) error {
	h.parts += n
	if h.parts > maxParts {
		return ErrDamaged
	}
	return nil
}
