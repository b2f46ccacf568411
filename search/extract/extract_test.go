// SPDX-License-Identifier: Apache-2.0

package extract

import (
	"archive/zip"
	"bytes"
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	"refdesk/cluster/lib/sandbox"
)

// TestMain is the program that Process starts, too.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == Subcommand {
		os.Exit(sandbox.Serve(os.Args, Serve))
	}
	os.Exit(m.Run())
}

// makeZip builds a zip file from name, content pairs.
func makeZip(t testing.TB, parts ...string) []byte {
	t.Helper()
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for i := 0; i < len(parts); i += 2 {
		w, err := z.Create(parts[i])
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write([]byte(parts[i+1])); err != nil {
			t.Fatal(err)
		}
	}

	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// makePDF builds a PDF from one content stream per page. Glyphs of its font F1 are half an em wide.
func makePDF(pages ...string) []byte {
	var b bytes.Buffer
	var offsets []int
	object := func(format string, args ...any) {
		offsets = append(offsets, b.Len())
		fmt.Fprintf(&b, "%d 0 obj\n"+format+"\nendobj\n", append([]any{len(offsets)}, args...)...)
	}

	b.WriteString("%PDF-1.4\n")
	var kids strings.Builder
	for i := range pages {
		fmt.Fprintf(&kids, "%d 0 R ", 4+2*i)
	}

	object("<< /Type /Catalog /Pages 2 0 R >>")
	object("<< /Type /Pages /Count %d /Kids [%s] >>", len(pages), kids.String())
	object("<< /Type /Font /Subtype /Type1 /BaseFont /Courier /Encoding /WinAnsiEncoding >>")
	for i, p := range pages {
		object("<< /Type /Page /Parent 2 0 R /Contents %d 0 R /Resources << /Font << /F1 3 0 R >> >> >>", 5+2*i)
		object("<< /Length %d >>\nstream\n%s\nendstream", len(p), p)
	}

	start := b.Len()
	fmt.Fprintf(&b, "xref\n0 %d\n0000000000 65535 f \n", len(offsets)+1)
	for _, o := range offsets {
		fmt.Fprintf(&b, "%010d 00000 n \n", o)
	}

	fmt.Fprintf(&b, "trailer\n<< /Size %d /Root 1 0 R >>\nstartxref\n%d\n%%%%EOF\n", len(offsets)+1, start)
	return b.Bytes()
}

// glyphs draws letters that F1 doesn't have.
func glyphs(all ...string) (operators string) {
	for _, g := range all {
		operators += "/Span << /ActualText <FEFF"
		for _, r := range g {
			operators += fmt.Sprintf("%04X", r)
		}
		operators += "> >> BDC (?) Tj EMC "
		if isVowelMark(g) {
			operators += "[500] TJ "
		}
	}
	return operators
}

const docx = `<w:document xmlns:w="x"><w:body><w:p><w:r><w:t>My the</w:t></w:r><w:r><w:t>sis</w:t><w:tab/><w:t>on atlases</w:t></w:r></w:p>` +
	`<w:p><w:r><w:instrText>PAGEREF</w:instrText><w:t xml:space="preserve">M&#252;ller &amp; Co</w:t></w:r></w:p></w:body></w:document>`

const odt = `<office:document-content xmlns:office="o" xmlns:text="t"><text:h>My thesis</text:h><text:p>on<text:s/>atla<text:span>ses</text:span></text:p></office:document-content>`

func TestText(t *testing.T) {
	for name, c := range map[string]struct {
		file, mediaType string
		data            []byte
		want            string
	}{
		"UTF-8":                  {"a.txt", "", []byte("Café\r\n\r\n  naïve"), "Café\nnaïve"},
		"UTF-8 with a mark":      {"a.txt", "", []byte("\xef\xbb\xbfCafé"), "Café"},
		"UTF-16, little-endian":  {"a.txt", "", []byte("\xff\xfeC\x00a\x00f\x00\xe9\x00"), "Café"},
		"UTF-16, big-endian":     {"a.txt", "", []byte("\xfe\xff\x00C\x00a\x00f\x00\xe9"), "Café"},
		"UTF-16 without a mark":  {"a.txt", "", []byte("C\x00a\x00f\x00\xe9\x00"), "Café"},
		"Windows-1252":           {"a.txt", "", []byte("Caf\xe9 \x80 5"), "Café € 5"},
		"pound signs":            {"a.txt", "", []byte("\xa35 or \xa310"), "£5 or £10"},
		"a stray byte in UTF-8":  {"a.txt", "", []byte("it\x92s Zoë"), "it’s Zoë"},
		"text by its media type": {"notes", "text/plain", []byte("Café"), "Café"},
		"an empty file":          {"a.txt", "text/plain", nil, ""},
		"a picture":              {"a.png", "image/png", []byte("\x89PNG\r\n\x1a\nCafé"), ""},
		"DOCX":                   {"a.docx", "", makeZip(t, "word/document.xml", docx, "word/footnotes.xml", "<w:p><w:t>a note</w:t></w:p>"), "My thesis on atlases\nMüller & Co\na note"},
		"ODT":                    {"a.odt", "", makeZip(t, "content.xml", odt), "My thesis\non atlases"},
		"another zip":            {"a.zip", "", makeZip(t, "a.txt", "thesis"), ""},
		"PDF": {"a.pdf", "", makePDF(
			"BT /F1 10 Tf 50 700 Td (My the) Tj (sis) Tj 0 -12 Td [(on) -300 (at) 20 (lases)] TJ ET", "BT /F1 10 Tf 50 700 Td (Caf\\351) Tj 40 0 Td (open) Tj ET",
		), "My thesis\non atlases\nCafé open"},
		"a soft hyphen": {"a.txt", "", []byte("mi\u00adcro\u00ad\nfilm"), "micro-\nfilm"},
		"PDF that says what a glyph stands for": {"a.pdf", "", makePDF(
			"BT /F1 10 Tf /Span << /ActualText (fi) >> BDC /X BMC (?) Tj EMC (?) Tj EMC (lm) Tj ET",
		), "film"},
		"PDF in Arabic, drawn from the left": {"a.pdf", "", makePDF("BT /F1 10 Tf " + glyphs("ب", "ا", "ت", "ك") + "( 12 ) Tj " + glyphs("م", "لا", "َ", "س") + "ET"), "سلام 12 كتاب"},
		"PDF in Hebrew, its words drawn from the right": {"a.pdf", "", makePDF(
			"BT /F1 10 Tf 90 0 Td " + glyphs("ר", "פ", "ס") + "-30 0 Td (PDF) Tj -30 0 Td " + glyphs("ש", "ד", "ח") + "ET",
		), "ספר PDF חדש"},
		"PDF with a Hebrew title in English":  {"a.pdf", "", makePDF("BT /F1 10 Tf (I need ) Tj " + glyphs("ש", "ד", "ח", " ", "ר", "פ", "ס") + "(, please) Tj ET"), "I need ספר חדש, please"},
		"PDF with a page that makes no sense": {"a.pdf", "", makePDF("BT /F1 10 Tf ) ] >> Q Q (x Tj", "BT /F1 10 Tf (thesis) Tj ET"), "thesis"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := Text(c.file, c.mediaType, c.data)
			if err != nil || got != c.want {
				t.Errorf("%q, %v; want %q", got, err, c.want)
			}
		})
	}
}

// A file may be made to do harm, or be cut off.
func TestTextIsBounded(t *testing.T) {
	long := strings.Repeat("thesis ", MaxText)
	for name, data := range map[string][]byte{
		"long text":            []byte(long),
		"letters of two bytes": []byte(strings.Repeat("é", MaxText)),
		"a zip that grows":     makeZip(t, "word/document.xml", "<w:t>"+strings.Repeat(" ", maxXML+1000)+"thesis</w:t>"),
		"a long DOCX":          makeZip(t, "word/document.xml", "<w:t>"+long+"</w:t>"),
		"a long PDF":           makePDF("BT /F1 10 Tf (" + long + ") Tj ET"),
	} {
		t.Run(name, func(t *testing.T) {
			got, err := Text("a.txt", "", data)
			if err != nil || len(got) > MaxText || !utf8.ValidString(got) {
				t.Errorf("%d bytes, %v", len(got), err)
			}
		})
	}
}

func TestAProcessReadsFiles(t *testing.T) {
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}

	p := Process{Program: program}
	for name, c := range map[string]struct {
		data []byte
		want string
	}{
		"a PDF":          {makePDF("BT /F1 10 Tf (My thesis) Tj ET"), "My thesis"},
		"a damaged PDF":  {[]byte("%PDF-1.4 and nothing else"), ""},
		"a damaged DOCX": {[]byte("PK\x03\x04 and nothing else"), ""},
	} {
		got, err := p.Text(t.Context(), "a", "", c.data)
		if err != nil || got != c.want {
			t.Errorf("%s: %q, %v; want %q", name, got, err, c.want)
		}
	}

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := p.Text(ended, "a.txt", "", []byte("thesis")); err == nil {
		t.Error("a file that was not read has no error")
	}
	if _, err := (Process{Program: program + "-not-there"}).Text(t.Context(), "a.txt", "", []byte("thesis")); err == nil {
		t.Error("a program that isn't there has no error")
	}
}

func FuzzText(f *testing.F) {
	f.Add("a.txt", []byte("Caf\xe9"))
	f.Add("a.docx", makeZip(f, "word/document.xml", docx))
	f.Add("a.odt", makeZip(f, "content.xml", odt))
	f.Fuzz(func(t *testing.T, name string, data []byte) {
		if bytes.Contains(data, []byte("%PDF-")) {
			t.Skip("its library may loop: that is what Process is for")
		}
		got, _ := Text(name, "", data)
		if len(got) > MaxText || !utf8.ValidString(got) {
			t.Errorf("%d bytes", len(got))
		}
	})
}

// The values are those of docs/reference/limits.md.
func TestDocumentedLimits(t *testing.T) {
	for size, want := range map[int]int{256 << 10: 256, 256<<10 + 1: 256, 16 << 20: 256, 16<<20 + 1: 0} {
		text, _ := Text("thesis.txt", "text/plain", []byte(strings.Repeat("x", size)))
		if got := (len(text) + 1023) >> 10; got != want {
			t.Errorf("text from a file of %d bytes = %d KB, want %d", size, got, want)
		}
	}
}
