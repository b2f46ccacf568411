// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

const (
	codedImage = "the coded pixels"
	dublinXMP  = `<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">` +
		`<rdf:Description exif:GPSLatitude="53,20.5N"/></rdf:RDF></x:xmpmeta>`
)

// dublinExif returns an Exif item with orientation 6 and a latitude. prefix precedes the TIFF header.
func dublinExif(prefix string) string {
	return number(4, len(prefix)) + prefix + "MM\x00*" + number(4, 8) +
		"\x00\x02" + "\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00" + "\x88\x25\x00\x04\x00\x00\x00\x01" + number(4, 38) + number(4, 0) +
		"\x00\x01" + "\x00\x02\x00\x05\x00\x00\x00\x02" + number(4, 56) + number(4, 0) + string(latitude[true])
}

func number(width, n int) string {
	return string(binary.BigEndian.AppendUint64(nil, uint64(n))[8-width:])
}

func newBox(kind string, parts ...string) string {
	body := strings.Join(parts, "")
	return number(4, 8+len(body)) + kind + body
}

type testItem struct {
	info    string // the item type, the name and what follows in the infe box
	content string
}

// heifFile describes a HEIF file for a test.
type heifFile struct {
	brands    string // the major brand, the minor version and the compatible brands
	items     []testItem
	version   int // of iloc; 2 also selects the wide versions of iinf and infe
	width     int // of offsets and lengths
	baseWidth int
	method    int  // construction method
	pieces    int  // extents per item, which are stored in reverse order
	largeSize bool // mdat has a 64-bit size
	inTrack   bool // a track repeats the meta box
	shift     int  // added to the offsets of all items but the first
}

func newHEIF() heifFile {
	return heifFile{
		brands: "heic\x00\x00\x00\x00mif1heic",
		items: []testItem{
			{"hvc1\x00", codedImage},
			{"Exif\x00", dublinExif("Exif\x00\x00")},
			{"mime\x00application/rdf+xml\x00", dublinXMP},
		},
		version: 1,
		width:   4,
		pieces:  1,
	}
}

// with returns the file with other contents for the items after the first.
func (f heifFile) with(contents ...string) heifFile {
	f.items = slices.Clone(f.items)
	for i, content := range contents {
		f.items[i+1].content = content
	}
	return f
}

func (f heifFile) bytes() []byte {
	draft, data := f.encode(0)
	if f.method == inItemData {
		return []byte(draft)
	}

	file, _ := f.encode(len(draft) - len(data))
	return []byte(file)
}

// encode returns the file and the data of its items, which is assumed to be at offset start.
func (f heifFile) encode(start int) (file, data string) {
	idWidth := 2 + f.version/2*2
	iinf := number(1, f.version/2) + "\x00\x00\x00" + number(idWidth, len(f.items))
	iloc := number(1, f.version) + "\x00\x00\x00" + number(1, f.width<<4|f.width) + number(1, f.baseWidth<<4) + number(idWidth, len(f.items))
	base := start * min(f.baseWidth, 1)

	for i, it := range f.items {
		iinf += newBox("infe", number(1, 2+f.version/2), "\x00\x00\x00", number(idWidth, i+1), "\x00\x00", it.info)

		var extents string
		for n := f.pieces; n > 0; n-- {
			piece := it.content[len(it.content)*(n-1)/f.pieces : len(it.content)*n/f.pieces]
			extents = number(f.width, start-base+len(data)+f.shift*min(i, 1)) + number(f.width, len(piece)) + extents
			data += piece
		}
		iloc += number(idWidth, i+1) + number(2*min(f.version, 1), f.method) + "\x00\x00" +
			number(f.baseWidth, base) + number(2, f.pieces) + extents
	}

	meta := "\x00\x00\x00\x00" + newBox("hdlr", number(8, 0), "pict") + newBox("iloc", iloc) + newBox("iinf", iinf) +
		newBox("iprp", newBox("ipco", newBox("irot", "\x03")))
	if f.method == inItemData {
		return newBox("ftyp", f.brands) + newBox("meta", meta, newBox("idat", data)), data
	}

	file = newBox("ftyp", f.brands) + newBox("meta", meta)
	if f.inTrack {
		file += newBox("moov", newBox("trak", newBox("meta", meta)))
	}
	if f.largeSize {
		return file + number(4, 1) + "mdat" + number(8, 16+len(data)) + data, data
	}
	return file + newBox("mdat", data), data
}

func pad(content string, size int, filler string) string {
	return content + strings.Repeat(filler, size-len(content))
}

// cleaned returns what Strip should make of a file that has the items of newHEIF.
func (f heifFile) cleaned() heifFile {
	exif := f.items[1].content
	return f.with(
		pad(exif[:strings.Index(exif, "MM")]+string(minimalExif(6)), len(exif), "\x00"),
		pad(blankPacket, len(f.items[2].content), " "),
	)
}

func TestHEIFLosesOnlyItsMetadata(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		f := newHEIF().with(dublinExif(rapid.SampledFrom([]string{"", "Exif\x00\x00"}).Draw(t, "Exif prefix")))
		f.version = rapid.IntRange(0, 2).Draw(t, "version")
		f.method = rapid.IntRange(0, min(f.version, 1)).Draw(t, "method")
		f.width = rapid.SampledFrom([]int{4, 8}).Draw(t, "width")
		f.baseWidth = rapid.SampledFrom([]int{0, 4, 8}).Draw(t, "base width")
		f.pieces = rapid.IntRange(1, 5).Draw(t, "pieces")
		f.largeSize = rapid.Bool().Draw(t, "large size")
		f.inTrack = rapid.Bool().Draw(t, "in track")
		f.brands = rapid.SampledFrom([]string{"heic", "heix", "mif1", "avif", "avis", "msf1"}).Draw(t, "brand") + number(4, 0)

		want := f.cleaned().bytes()
		for _, photo := range [][]byte{f.bytes(), want} {
			if got, err := strip(bytes.NewReader(photo)); err != nil || !bytes.Equal(got, want) {
				t.Fatalf("got %q, %v, want %q", got, err, want)
			}
		}
	})
}

func TestUntidyHEIF(t *testing.T) {
	photo := string(newHEIF().bytes())
	clean := string(newHEIF().cleaned().bytes())
	changed := func(change func(*heifFile)) heifFile {
		f := newHEIF()
		change(&f)
		return f
	}
	encode := func(f heifFile) string { return string(f.bytes()) }
	zeroed := func(s string) string { return pad("", len(s), "\x00") }

	video := newBox("ftyp", "qt  \x00\x00\x00\x00qt  ") + newBox("moov", newBox("udta", "City")) + newBox("mdat", codedImage)
	covered := encode(changed(func(f *heifFile) { f.brands, f.inTrack = "mp42\x00\x00\x00\x00mif1", true }))
	compatible := changed(func(f *heifFile) { f.brands = "abcd\x00\x00\x00\x00mif1" })
	compressed := changed(func(f *heifFile) { f.items[2].info += "gzip\x00" })
	iptc := changed(func(f *heifFile) { f.items = append(f.items, testItem{"iptc\x00", "City"}) })
	other := changed(func(f *heifFile) { f.items = append(f.items, testItem{"mime\x00image/jpeg\x00", codedImage}) })
	emptyExif := "\x00\x00\x00\x00MM\x00*\x00\x00\x00\x08\x00\x00\x00\x00\x00\x00"

	for name, c := range map[string]struct {
		photo string
		want  string // "" = ErrDamaged
	}{
		"a video":                 {video, video},
		"a video with a cover":    {covered, covered},
		"an unknown major brand":  {encode(compatible), encode(compatible.cleaned())},
		"compressed XMP":          {encode(compressed), strings.Replace(encode(compressed.cleaned()), "gzip", zeroed("gzip"), 1)},
		"IPTC":                    {encode(iptc), strings.Replace(encode(iptc.cleaned()), "City", zeroed("City"), 1)},
		"an image by media type":  {encode(other), encode(other.cleaned())},
		"tiny items":              {encode(newHEIF().with(emptyExif, "City")), encode(newHEIF().with(emptyExif, "    "))},
		"a motion photo's clip":   {photo + newBox("mpvd", video), clean + newBox("free", zeroed(video))},
		"an appended video":       {photo + video, clean + zeroed(video)},
		"appended bytes":          {photo + "City of Dublin", clean + zeroed("City of Dublin")},
		"truncated data":          {photo[:len(photo)-5], clean[:len(clean)-5]},
		"a truncated meta box":    {photo[:100], ""},
		"no meta box":             {newBox("ftyp", "mif3\x00\x00\x00\x00") + newBox("mini", dublinXMP), ""},
		"an oversized infe box":   {strings.Replace(photo, "\x00\x15infe", "\x70\x15infe", 1), ""},
		"metadata in the image":   {encode(changed(func(f *heifFile) { f.shift = -1 })), ""},
		"metadata in the boxes":   {encode(changed(func(f *heifFile) { f.shift = -200 })), ""},
		"metadata in other items": {encode(changed(func(f *heifFile) { f.method = 2 })), ""},
		"too many boxes":          {photo + strings.Repeat(newBox("free"), maxParts), ""},
	} {
		got, err := strip(strings.NewReader(c.photo))
		if string(got) != c.want || errors.Is(err, ErrDamaged) != (c.want == "") {
			t.Errorf("%s: got %.900q, %v, want %q", name, got, err, c.want)
		}
	}
}

func heifSeeds() [][]byte {
	wide := newHEIF()
	wide.version = 2
	wide.width = 8
	wide.baseWidth = 4
	wide.pieces = 2
	wide.largeSize = true
	wide.inTrack = true

	inMeta := newHEIF()
	inMeta.method = inItemData
	return [][]byte{newHEIF().bytes(), wide.bytes(), inMeta.bytes()}
}

// checkHEIF checks that a file is refused, or keeps its size and all bytes that are needed to decode it.
func checkHEIF(t fataler, photo []byte) {
	checkStrip(t, photo)
	got, err := strip(bytes.NewReader(photo))
	if err != nil || !hasImageBrand(photo[:min(len(photo), sniffLen)]) || photo[0] != 0 {
		return
	}

	h := &heif{file: bytes.NewReader(photo), size: int64(len(photo))}
	if err := h.parse(); err != nil || len(got) != len(photo) {
		t.Fatalf("got %d bytes and error %v, want %d bytes", len(got), err, len(photo))
	}

	// These are the only changes to the structure.
	for _, b := range h.extras {
		copy(got[b.start:b.body.start], photo[b.start:])
	}
	for _, it := range h.metadata {
		copy(got[it.encoding.start:it.encoding.end], photo[it.encoding.start:])
	}

	for _, s := range h.needed {
		if !bytes.Equal(got[s.start:s.end], photo[s.start:s.end]) {
			t.Fatalf("bytes %d to %d have changed", s.start, s.end)
		}
	}
}

func TestDamagedHEIF(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		photo := bytes.Clone(rapid.SampledFrom(heifSeeds()).Draw(t, "photo"))
		for range rapid.IntRange(1, 4).Draw(t, "changes") {
			photo[rapid.IntRange(0, len(photo)-1).Draw(t, "at")] = rapid.Byte().Draw(t, "byte")
		}
		checkHEIF(t, photo[:len(photo)-rapid.IntRange(0, len(photo)).Draw(t, "cut")])
	})
}

func FuzzHEIF(f *testing.F) {
	for _, photo := range heifSeeds() {
		f.Add(photo)
	}
	f.Fuzz(func(t *testing.T, photo []byte) { checkHEIF(t, photo) })
}
