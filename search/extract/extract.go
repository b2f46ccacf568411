// SPDX-License-Identifier: Apache-2.0

// Package extract extracts text from plain text, PDF, DOCX and ODT files.
//
// Text works on bytes in memory. Files are untrusted, and the PDF library can panic, loop or
// allocate without bound, so a node never calls Text directly. It uses a Process, which runs Serve
// in a child process with a timeout and, on Linux, with limits on memory and file access (see
// refdesk/cluster/lib/sandbox).
package extract

import (
	"bytes"
	"fmt"
	"path"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Per-file limits, in bytes.
const (
	MaxFile = 16 << 20  // larger files are not read
	MaxText = 256 << 10 // extracted UTF-8 text is truncated to this size
)

// Text returns up to MaxText bytes of a file's text. The format is detected from the magic bytes,
// then from the name and media type. An unsupported format yields "" and no error.
func Text(name, mediaType string, file []byte) (text string, err error) {
	defer func() {
		if p := recover(); p != nil { // the PDF library panicked; discard the partial text
			text, err = "", fmt.Errorf("read %s: %v", mediaType, p)
		}
	}()

	out := &writer{}
	if read := readerFor(name, mediaType, file); read != nil {
		err = read(out, file)
	}
	return out.String(), err
}

// readerFor returns the extractor for the file's format, or nil if the file is unsupported or too
// large.
func readerFor(name, mediaType string, file []byte) func(*writer, []byte) error {
	switch {
	case len(file) > MaxFile:
		return nil
	case bytes.Contains(file[:min(len(file), 1024)], []byte("%PDF-")):
		return readPDF
	case bytes.HasPrefix(file, []byte("PK\x03\x04")):
		return readZip
	case isText(name, mediaType):
		return readPlain
	}
	return nil
}

// textExtensions lists the extensions that are treated as plain text, regardless of the declared
// media type.
var textExtensions = map[string]bool{
	".txt": true, ".text": true, ".md": true, ".csv": true, ".tsv": true,
	".log": true, ".bib": true, ".ris": true, ".enw": true, ".tex": true,
}

func isText(name, mediaType string) bool {
	return textExtensions[strings.ToLower(path.Ext(name))] ||
		mediaType == "text/plain" || mediaType == "text/csv" || mediaType == "text/markdown"
}

// writer collects up to MaxText bytes of text, collapsing each run of whitespace into one space or
// newline.
type writer struct {
	b               strings.Builder
	pendingSpace    rune // separator to write before the next character: 0, ' ' or '\n'
	afterSoftHyphen bool // a soft hyphen becomes "-" if a line break follows
	full            bool
}

func (w *writer) String() string { return w.b.String() }

// separate queues a space or newline before the next text. A newline takes precedence.
func (w *writer) separate(r rune) {
	if w.pendingSpace != '\n' && w.b.Len() > 0 {
		w.pendingSpace = r
	}
}

func (w *writer) add(s string) {
	for _, r := range s {
		switch {
		case w.full:
			return
		case r == '\n' || r == '\r' || r == '\f' || r == '\u2028' || r == '\u2029':
			w.separate('\n')
		case unicode.IsSpace(r):
			w.separate(' ')
		case r == softHyphen:
			w.afterSoftHyphen = true
		case r == utf8.RuneError || unicode.IsControl(r) || r == byteOrderMark:
		case w.b.Len()+len("-\n")+utf8.RuneLen(r) > MaxText:
			w.full = true
		default:
			if w.afterSoftHyphen && w.pendingSpace == '\n' {
				w.b.WriteByte('-')
			}
			if w.pendingSpace != 0 {
				w.b.WriteRune(w.pendingSpace)
			}

			w.b.WriteRune(r)
			w.pendingSpace = 0
			w.afterSoftHyphen = false
		}
	}
}

// Invisible characters that can occur inside a word.
const (
	softHyphen    = '\u00ad'
	byteOrderMark = '\ufeff'
)
