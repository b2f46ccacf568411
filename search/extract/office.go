// SPDX-License-Identifier: Apache-2.0

package extract

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
)

// Limits for zip-based documents. The sizes declared in the archive are not trusted.
const (
	maxParts = 10_000
	maxXML   = 32 << 20 // total uncompressed bytes of XML to read
)

// textParts lists the zip members that hold text, and the element that encloses it. DOCX keeps text
// only in w:t elements; ODT has it anywhere in a paragraph.
var textParts = []struct {
	part   string
	within string // "" means any element
}{
	{"word/document.xml", "t"},
	{"word/footnotes.xml", "t"},
	{"word/endnotes.xml", "t"},
	{"content.xml", ""},
}

// readZip reads a DOCX or an ODT. Any other zip has no text.
func readZip(out *writer, file []byte) error {
	z, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return fmt.Errorf("read a zip file: %w", err)
	}
	if len(z.File) > maxParts {
		return errors.New("read a zip file: it has too many parts")
	}

	left := int64(maxXML)
	for _, d := range textParts {
		i := slices.IndexFunc(z.File, func(f *zip.File) bool { return f.Name == d.part })
		if i < 0 {
			continue
		}
		left, err = readPart(out, z.File[i], d.within, left)
		if err != nil {
			return fmt.Errorf("read %s: %w", d.part, err)
		}
	}

	return nil
}

func readPart(out *writer, f *zip.File, within string, limit int64) (left int64, err error) {
	r, err := f.Open()
	if err != nil {
		return limit, err
	}
	defer func() { err = errors.Join(err, r.Close()) }()

	bounded := &io.LimitedReader{R: r, N: limit}
	err = readXML(out, bounded, within)
	if bounded.N <= 0 {
		err = nil // the XML was truncated at the limit; keep the text so far
	}
	return bounded.N, err
}

// readXML writes the text of an XML document to out. Paragraphs, table cells and line breaks end a
// line; tabs and ODT space elements end a word.
func readXML(out *writer, r io.Reader, within string) error {
	d := xml.NewDecoder(r)
	d.Strict = false
	inside := 0
	for !out.full {
		token, err := d.RawToken()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}

		switch t := token.(type) {
		case xml.StartElement:
			switch t.Name.Local {
			case within:
				inside++
			case "tab", "s":
				out.separate(' ')
			case "br", "cr", "line-break":
				out.separate('\n')
			}
		case xml.EndElement:
			switch t.Name.Local {
			case within:
				inside--
			case "p", "h":
				out.separate('\n')
			}
		case xml.CharData:
			if within == "" || inside > 0 {
				out.add(string(t))
			}
		}
	}

	return nil
}
