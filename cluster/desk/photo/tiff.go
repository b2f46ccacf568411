// SPDX-License-Identifier: Apache-2.0

package photo

import (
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

// holdPositions are the fields that can hold a position. Notes of a camera's maker stay: raw pictures can't be developed without them.
var holdPositions = []uint16{tagXMP, tagIPTC, tagPhotoshop, tagGPS}

// Limits of a TIFF. A file of one page has two or three directories, of some ten fields each.
const (
	maxDirectories = 1000
	maxEntries     = 4000
)

// errNoTIFF says that a file is no TIFF that this package understands.
var errNoTIFF = errors.New("no TIFF")

// tiff reads the directories of a TIFF, or of Exif data, which have the same form.
type tiff struct {
	file  io.ReaderAt
	size  int64
	order binary.ByteOrder
}

// entry is a field of a directory.
type entry struct {
	tag uint16
	raw [12]byte
}

// directory is an image file directory.
type directory struct {
	at      int64
	entries []entry
	next    int64 // where the next one stands, 0 = nowhere
}

// begin reads the header and returns where the first directory stands.
func (t *tiff) begin() (int64, error) {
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
		return 0, errNoTIFF
	}
	return int64(t.order.Uint32(head[4:])), nil
}

// directory reads a directory. One that breaks off has the fields that are there.
func (t *tiff) directory(at int64) (directory, error) {
	d := directory{at: at}
	var count [2]byte
	if _, err := t.file.ReadAt(count[:], at); err != nil {
		return d, err
	}
	n := int(t.order.Uint16(count[:]))
	if n > maxEntries {
		return d, errNoTIFF
	}
	all := make([]byte, n*12+4)
	got, err := t.file.ReadAt(all, at+2)
	if err != nil && !errors.Is(err, io.EOF) {
		return d, err
	}
	for i := range min(n, got/12) {
		e := entry{raw: [12]byte(all[i*12:])}
		e.tag = t.order.Uint16(e.raw[:])
		d.entries = append(d.entries, e)
	}
	if got == len(all) {
		d.next = int64(t.order.Uint32(all[n*12:]))
	}
	return d, nil
}

// sizes are the lengths of the types of values, by their numbers.
var sizes = [...]int64{0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4}

// value returns where the value of a field stands, and its length.
func (t *tiff) value(d directory, i int) (at, length int64) {
	e := d.entries[i]
	kind, count := int(t.order.Uint16(e.raw[2:])), int64(t.order.Uint32(e.raw[4:]))
	length = count
	if kind < len(sizes) {
		length *= sizes[kind]
	}
	if length <= 4 {
		return d.at + 2 + int64(i)*12 + 8, length
	}
	return int64(t.order.Uint32(e.raw[8:])), length
}

// stripTIFF copies a TIFF to the disk, where fields can be reached in any order, and returns it without those that may hold a position.
func stripTIFF(r io.Reader) (io.ReadCloser, error) {
	f, err := os.CreateTemp("", "photo")
	if err != nil {
		return nil, fmt.Errorf("keep a photo: %w", err)
	}
	// Without a name it goes with the last who has it open, also when the program ends.
	if err := os.Remove(f.Name()); err != nil {
		return nil, errors.Join(fmt.Errorf("keep a photo: %w", err), f.Close())
	}
	size, err := io.Copy(f, r)
	if err == nil {
		err = (&eraser{tiff: tiff{file: f, size: size}, out: f, budget: 2*size + 64<<10}).run()
	}
	if err == nil {
		_, err = f.Seek(0, io.SeekStart)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// eraser takes fields out of a TIFF.
type eraser struct {
	tiff
	out    io.WriterAt
	budget int64 // how many bytes may be erased: more than there are means that a file wants to keep us busy
	seen   []int64
}

// run goes through all directories.
func (x *eraser) run() error {
	first, err := x.begin()
	if err != nil {
		return damaged(err)
	}
	for pending := []int64{first}; len(pending) > 0; {
		if len(pending) > maxDirectories {
			return ErrDamaged
		}
		at := pending[0]
		pending = pending[1:]
		if at == 0 || slices.Contains(x.seen, at) {
			continue
		}
		if x.seen = append(x.seen, at); len(x.seen) > maxDirectories {
			return ErrDamaged
		}
		d, err := x.directory(at)
		if errors.Is(err, io.EOF) && len(x.seen) > 1 {
			continue // an untidy program has left a reference to nothing
		}
		if err != nil {
			return damaged(err)
		}
		further, err := x.clean(&d)
		if err != nil {
			return err
		}
		pending = append(append(pending, further...), d.next)
	}
	return nil
}

// damaged returns ErrDamaged for the errors that a file is to blame for.
func damaged(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, errNoTIFF) {
		return ErrDamaged
	}
	return err
}

// clean erases fields of a directory, and returns the directories that it refers to.
func (x *eraser) clean(d *directory) (further []int64, err error) {
	kept := make([]entry, 0, len(d.entries))
	for i, e := range d.entries {
		if len(further) > maxDirectories {
			return nil, ErrDamaged
		}
		at, length := x.value(*d, i)
		switch {
		case e.tag == tagGPS:
			err = x.eraseDirectory(int64(x.order.Uint32(e.raw[8:])))
		case slices.Contains(holdPositions, e.tag):
			err = x.erase(at, length)
		case e.tag == tagExif:
			further = append(further, int64(x.order.Uint32(e.raw[8:])))
		case e.tag == tagSubIFDs:
			all := make([]byte, min(length, 4*maxDirectories))
			n, rerr := x.file.ReadAt(all, at)
			if rerr != nil && !errors.Is(rerr, io.EOF) {
				return nil, rerr
			}
			for ; n >= 4; n -= 4 {
				further = append(further, int64(x.order.Uint32(all[n-4:])))
			}
		}
		if err != nil {
			return nil, err
		}
		if !slices.Contains(holdPositions, e.tag) {
			kept = append(kept, e)
		}
	}
	if len(kept) == len(d.entries) {
		return further, nil
	}
	// What follows the fields moves up, and zeros take the place that is left.
	all := make([]byte, 2+len(d.entries)*12+4)
	x.order.PutUint16(all, uint16(len(kept)))
	for i, e := range kept {
		copy(all[2+i*12:], e.raw[:])
	}
	x.order.PutUint32(all[2+len(kept)*12:], uint32(d.next))
	return further, x.writeAt(all, d.at)
}

// eraseDirectory erases a directory with the values of its fields.
func (x *eraser) eraseDirectory(at int64) error {
	d, err := x.directory(at)
	if errors.Is(err, io.EOF) || errors.Is(err, errNoTIFF) {
		return nil // the reference leads to nothing that could be read
	}
	if err != nil {
		return err
	}
	for i := range d.entries {
		if from, length := x.value(d, i); length > 4 {
			if err := x.erase(from, length); err != nil {
				return err
			}
		}
	}
	return x.erase(at, int64(2+len(d.entries)*12+4))
}

// erase overwrites a part of the file with zeros.
func (x *eraser) erase(at, length int64) error {
	if at < 8 || at >= x.size {
		return nil
	}
	length = min(length, x.size-at)
	if x.budget -= length; x.budget < 0 {
		return ErrDamaged
	}
	if _, err := io.CopyN(io.NewOffsetWriter(x.out, at), zeros{}, length); err != nil {
		return fmt.Errorf("change a photo: %w", err)
	}
	return nil
}

// writeAt writes within the file, which doesn't grow.
func (x *eraser) writeAt(b []byte, at int64) error {
	if at >= x.size {
		return nil
	}
	if _, err := x.out.WriteAt(b[:min(int64(len(b)), x.size-at)], at); err != nil {
		return fmt.Errorf("change a photo: %w", err)
	}
	return nil
}
