// SPDX-License-Identifier: Apache-2.0

package photo

import (
	"bytes"
	"errors"
	"image"
	_ "image/jpeg"
	_ "image/png"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"pgregory.net/rapid"
)

// loadPhotos returns images tagged with a Dublin location in every way that ExifTool supports. They
// are rotated by 90° and have a colour profile.
func loadPhotos(t testing.TB) map[string][]byte {
	t.Helper()
	names, err := filepath.Glob("testdata/position.*")
	if err != nil || len(names) != 4 {
		t.Fatalf("got %v, %v, want 4 photos", names, err)
	}

	all := map[string][]byte{}
	for _, name := range names {
		data, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		all[strings.TrimPrefix(filepath.Ext(name), ".")] = data
	}

	return all
}

func strip(r io.Reader) ([]byte, error) {
	out, err := Strip(r)
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(out)
	return data, errors.Join(err, out.Close())
}

// latitude is how Exif writes the degrees and minutes of the photos' latitude: 53/1, 20/1.
var latitude = map[bool][]byte{true: {0, 0, 0, 53, 0, 0, 0, 1, 0, 0, 0, 20, 0, 0, 0, 1}, false: {53, 0, 0, 0, 1, 0, 0, 0, 20, 0, 0, 0, 1, 0, 0, 0}}

// findLocation returns any trace of the location that remains in data.
func findLocation(data []byte) string {
	for _, word := range []string{"GPSLatitude", "53,20", "City", string(latitude[true]), string(latitude[false])} {
		if bytes.Contains(data, []byte(word)) {
			return word
		}
	}
	return ""
}

func TestStrip(t *testing.T) {
	profile := []byte("acsp") // stands in every colour profile
	for format, photo := range loadPhotos(t) {
		if findLocation(photo) == "" || (!bytes.Contains(photo, profile) && format != "png") {
			t.Fatalf("%s has no position or no colour profile", format)
		}

		got, err := strip(iotest.OneByteReader(bytes.NewReader(photo)))
		if err != nil {
			t.Errorf("stripping metadata from %s: %v", format, err)
			continue
		}
		if word := findLocation(got); word != "" {
			t.Errorf("%s: %q is left", format, word)
		}
		if (!bytes.Contains(got, profile) && format != "png") || (format == "png" && !bytes.Contains(got, []byte("iCCP"))) {
			t.Errorf("%s has lost its colour profile", format)
		}

		exif := got
		if format != "tif" {
			exif = got[max(0, bytes.Index(got, []byte("II*\x00"))):]
		}
		if o := orientation(exif); o != 6 {
			t.Errorf("%s is turned by %d, not 6", format, o)
		}
		if again, err := strip(bytes.NewReader(got)); err != nil || !bytes.Equal(again, got) {
			t.Errorf("%s: a second time changes it (%v)", format, err)
		}

		if format == "jpg" || format == "png" {
			assertSamePixels(t, photo, got)
		}
	}
}

// assertSamePixels checks that two images decode to the same pixels.
func assertSamePixels(t *testing.T, a, b []byte) {
	t.Helper()
	one, _, err1 := image.Decode(bytes.NewReader(a))
	two, kind, err2 := image.Decode(bytes.NewReader(b))
	if err := errors.Join(err1, err2); err != nil {
		t.Fatal(err)
	}

	for y := range one.Bounds().Dy() {
		for x := range one.Bounds().Dx() {
			if one.At(x, y) != two.At(x, y) {
				t.Fatalf("%s: the dot at %d, %d has changed", kind, x, y)
			}
		}
	}
}

// TestUntidyPhotos has what cameras, phones and programs leave in and after photos.
func TestUntidyPhotos(t *testing.T) {
	all := loadPhotos(t)
	jpeg := all["jpg"]
	png := all["png"]
	tiff := all["tif"]
	clean, err := strip(bytes.NewReader(jpeg))
	if err != nil {
		t.Fatal(err)
	}

	for name, c := range map[string]struct {
		photo []byte
		want  []byte // nil: no more than that nothing tells the place
		err   error
	}{
		"a film after the picture":         {append(bytes.Clone(jpeg), "ftypmp42 City of Dublin"...), clean, nil},
		"a second photo after the picture": {append(bytes.Clone(jpeg), jpeg...), clean, nil},
		"filling bytes before a marker":    {append([]byte{0xff, 0xd8, 0xff, 0xff}, jpeg[2:]...), clean, nil},
		"bytes that belong to nothing":     {append([]byte{0xff, 0xd8, 0xff, 0xfe, 0, 2, 'C', 'i', 't', 'y'}, jpeg[2:]...), clean, nil},
		"a photo that breaks off":          {jpeg[:len(jpeg)-20], clean[:len(clean)-20], nil},
		"one that breaks off early":        {jpeg[:200], nil, ErrDamaged},
		"a segment without a length":       {[]byte("\xff\xd8\xff\xe1\x00\x01GPSLatitude"), nil, ErrDamaged},
		"a PNG that breaks off":            {png[:len(png)-30], nil, nil},
		"a PNG without a picture":          {png[:60], nil, ErrDamaged},
		"a TIFF without directories":       {tiff[:8], nil, ErrDamaged},
		"a text":                           {[]byte("City"), []byte("City"), nil},
		"nothing":                          {nil, []byte{}, nil},
	} {
		got, err := strip(bytes.NewReader(c.photo))
		switch {
		case !errors.Is(err, c.err):
			t.Errorf("%s: got error %v, want %v", name, err, c.err)
		case c.want != nil && !bytes.Equal(got, c.want):
			t.Errorf("%s: %d bytes, not %d", name, len(got), len(c.want))
		case c.want == nil && err == nil && findLocation(got) != "":
			t.Errorf("%s: %s is left", name, findLocation(got))
		}
	}

	broken := errors.New("the line is cut")
	if _, err := strip(io.MultiReader(bytes.NewReader(jpeg[:300]), iotest.ErrReader(broken))); !errors.Is(err, broken) {
		t.Errorf("when reading fails: %v", err)
	}
}

// TestDamagedPhotos changes photos anywhere: what comes out is never much longer, and the same
// however it is read.
func TestDamagedPhotos(t *testing.T) {
	all := loadPhotos(t)
	rapid.Check(t, func(t *rapid.T) {
		photo := bytes.Clone(all[rapid.SampledFrom([]string{"jpg", "png", "tif", "webp"}).Draw(t, "format")])
		for range rapid.IntRange(1, 8).Draw(t, "changes") {
			photo[rapid.IntRange(0, len(photo)-1).Draw(t, "at")] = rapid.Byte().Draw(t, "byte")
		}
		photo = photo[:rapid.IntRange(0, len(photo)).Draw(t, "length")]
		checkStrip(t, photo)
	})
}

// fataler is implemented by both testing.T and rapid.T.
type fataler interface{ Fatalf(string, ...any) }

func checkStrip(t fataler, photo []byte) {
	got, err := strip(bytes.NewReader(photo))
	slow, slowErr := strip(iotest.HalfReader(bytes.NewReader(photo)))
	if len(got) > len(photo)+64 || !bytes.Equal(got, slow) || (err == nil) != (slowErr == nil) {
		t.Fatalf("%d bytes of %d, or %d if they come slowly (%v, %v)", len(got), len(photo), len(slow), err, slowErr)
	}
	if err != nil && !errors.Is(err, ErrDamaged) {
		t.Fatalf("got error %v, want nil or ErrDamaged", err)
	}
}

func FuzzStrip(f *testing.F) {
	for _, photo := range loadPhotos(f) {
		f.Add(photo)
	}
	f.Fuzz(func(t *testing.T, photo []byte) { checkStrip(t, photo) })
}
