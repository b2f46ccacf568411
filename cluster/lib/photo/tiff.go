// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
)

// Tags of TIFF fields (TIFF 6.0, Exif 3.0, DNG 1.7).
const (
	tagOrientation = 0x0112
	tagSubIFDs     = 0x014a
	tagXMP         = 0x02bc
	tagIPTC        = 0x83bb
	tagPhotoshop   = 0x8649
	tagExif        = 0x8769
	tagGPS         = 0x8825
)

// locationTags lists the tags that can hold a location. Maker notes are kept, because raw
// converters need them.
var locationTags = []uint16{tagXMP, tagIPTC, tagPhotoshop, tagGPS}

// Limits for TIFF files. A single-page file has two or three directories with tens of entries each.
const (
	maxDirectories = 1000
	maxEntries     = 4000
)

// errInvalidTIFF means that the TIFF structure is malformed or unsupported.
var errInvalidTIFF = errors.New("no TIFF")

// tiff reads the directories of a TIFF file or of Exif data, which uses the same structure.
type tiff struct {
	file  io.ReaderAt
	size  int64
	order binary.ByteOrder
}

// entry is an IFD entry.
type entry struct {
	tag uint16
	raw [12]byte
}

// directory is an image file directory (IFD).
type directory struct {
	offset  int64
	entries []entry
	next    int64 // offset of the next IFD, or 0
}

// readHeader sets the byte order and returns the offset of the first IFD.
func (t *tiff) readHeader() (int64, error) {
	var head [8]byte
	if _, err := t.file.ReadAt(head[:], 0); err != nil {
		return 0, err
	}

	switch string(head[:4]) {
	case "II*\x00":
		t.order = binary.LittleEndian
	case "MM\x00*":
		t.order = binary.BigEndian
	default:
		return 0, errInvalidTIFF
	}

	return int64(t.order.Uint32(head[4:])), nil
}

// readDirectory reads the IFD at offset. If it is truncated, the complete entries are returned.
func (t *tiff) readDirectory(offset int64) (directory, error) {
	d := directory{offset: offset}
	var count [2]byte
	if _, err := t.file.ReadAt(count[:], offset); err != nil {
		return d, err
	}

	n := int(t.order.Uint16(count[:]))
	if n > maxEntries {
		return d, errInvalidTIFF
	}

	buf := make([]byte, n*12+4)
	got, err := t.file.ReadAt(buf, offset+2)
	if err != nil && !errors.Is(err, io.EOF) {
		return d, err
	}

	for i := range min(n, got/12) {
		e := entry{raw: [12]byte(buf[i*12:])}
		e.tag = t.order.Uint16(e.raw[:])
		d.entries = append(d.entries, e)
	}

	if got == len(buf) {
		d.next = int64(t.order.Uint32(buf[n*12:]))
	}
	return d, nil
}

// typeSizes gives the size in bytes of each TIFF field type.
var typeSizes = [...]int64{0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4}

// valueRange returns the offset and length of the value of entry i.
func (t *tiff) valueRange(d directory, i int) (offset, length int64) {
	e := d.entries[i]
	kind := int(t.order.Uint16(e.raw[2:]))
	count := int64(t.order.Uint32(e.raw[4:]))
	length = count
	if kind < len(typeSizes) {
		length *= typeSizes[kind]
	}
	if length <= 4 {
		return d.offset + 2 + int64(i)*12 + 8, length
	}

	return int64(t.order.Uint32(e.raw[8:])), length
}

func isTIFF(head []byte) bool {
	return bytes.HasPrefix(head, []byte("II*\x00")) || bytes.HasPrefix(head, []byte("MM\x00*"))
}

// stripTIFF erases the location tags of a TIFF file.
func stripTIFF(f *os.File, size int64) error {
	return (&eraser{tiff: tiff{file: f, size: size}, out: f, budget: 2*size + 64<<10}).run()
}

// eraser removes location tags from a TIFF.
type eraser struct {
	tiff
	out    io.WriterAt
	budget int64 // bytes that may still be erased; bounds the work for a malicious file
	seen   []int64
}

// run cleans every reachable IFD.
func (er *eraser) run() error {
	first, err := er.readHeader()
	if err != nil {
		return asDamaged(err)
	}

	for pending := []int64{first}; len(pending) > 0; {
		if len(pending) > maxDirectories {
			return ErrDamaged
		}

		offset := pending[0]
		pending = pending[1:]
		if offset == 0 || slices.Contains(er.seen, offset) {
			continue
		}

		er.seen = append(er.seen, offset)
		if len(er.seen) > maxDirectories {
			return ErrDamaged
		}

		d, err := er.readDirectory(offset)
		if errors.Is(err, io.EOF) && len(er.seen) > 1 {
			continue // tolerate a dangling IFD offset
		}
		if err != nil {
			return asDamaged(err)
		}

		children, err := er.clean(&d)
		if err != nil {
			return err
		}
		pending = append(append(pending, children...), d.next)
	}

	return nil
}

// asDamaged maps format errors to ErrDamaged and returns I/O errors unchanged.
func asDamaged(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, errInvalidTIFF) {
		return ErrDamaged
	}
	return err
}

// clean removes the location tags from d and returns the offsets of its child IFDs.
func (er *eraser) clean(d *directory) (children []int64, err error) {
	kept := make([]entry, 0, len(d.entries))
	for i, e := range d.entries {
		if len(children) > maxDirectories {
			return nil, ErrDamaged
		}

		offset, length := er.valueRange(*d, i)
		switch {
		case e.tag == tagGPS:
			err = er.eraseDirectory(int64(er.order.Uint32(e.raw[8:])))
		case slices.Contains(locationTags, e.tag):
			err = er.erase(offset, length)
		case e.tag == tagExif:
			children = append(children, int64(er.order.Uint32(e.raw[8:])))
		case e.tag == tagSubIFDs:
			buf := make([]byte, min(length, 4*maxDirectories))
			n, rerr := er.file.ReadAt(buf, offset)
			if rerr != nil && !errors.Is(rerr, io.EOF) {
				return nil, rerr
			}
			for ; n >= 4; n -= 4 {
				children = append(children, int64(er.order.Uint32(buf[n-4:])))
			}
		}

		if err != nil {
			return nil, err
		}
		if !slices.Contains(locationTags, e.tag) {
			kept = append(kept, e)
		}
	}

	if len(kept) == len(d.entries) {
		return children, nil
	}

	// Rewrite the IFD without the removed entries, zero-padded to its old size.
	buf := make([]byte, 2+len(d.entries)*12+4)
	er.order.PutUint16(buf, uint16(len(kept)))
	for i, e := range kept {
		copy(buf[2+i*12:], e.raw[:])
	}

	er.order.PutUint32(buf[2+len(kept)*12:], uint32(d.next))
	return children, er.writeAt(buf, d.offset)
}

// eraseDirectory zeroes an IFD and the values that it points to.
func (er *eraser) eraseDirectory(offset int64) error {
	d, err := er.readDirectory(offset)
	if errors.Is(err, io.EOF) || errors.Is(err, errInvalidTIFF) {
		return nil // a dangling offset leaves nothing to erase
	}
	if err != nil {
		return err
	}

	for i := range d.entries {
		if from, length := er.valueRange(d, i); length > 4 {
			if err := er.erase(from, length); err != nil {
				return err
			}
		}
	}
	return er.erase(offset, int64(2+len(d.entries)*12+4))
}

// erase overwrites a part of the file with zeros.
func (er *eraser) erase(offset, length int64) error {
	if offset < 8 || offset >= er.size {
		return nil
	}

	length = min(length, er.size-offset)
	er.budget -= length
	if er.budget < 0 {
		return ErrDamaged
	}
	return overwrite(er.out, span{offset, offset + length}, zeros{})
}

// writeAt writes b, truncated so that the file does not grow.
func (er *eraser) writeAt(b []byte, offset int64) error {
	if offset >= er.size {
		return nil
	}
	if _, err := er.out.WriteAt(b[:min(int64(len(b)), er.size-offset)], offset); err != nil {
		return fmt.Errorf("change a photo: %w", err)
	}
	return nil
}
