// SPDX-License-Identifier: Apache-2.0

// Package unlabelled decodes text that has no usable charset label and whose author cannot be asked:
// email, and attachments for the search index.
package unlabelled

import (
	"bytes"
	"unicode/utf8"

	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/unicode"
)

// Decode converts b to UTF-8. A UTF-16 byte order mark or ISO-2022-JP's escape sequences name the
// encoding. Otherwise, whatever is not UTF-8 is read as Windows-1252, and assumed is true.
func Decode(b []byte) (text string, assumed bool) {
	if bytes.HasPrefix(b, []byte{0xff, 0xfe}) || bytes.HasPrefix(b, []byte{0xfe, 0xff}) {
		out, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder().Bytes(b) // it replaces invalid input
		return string(out), false
	}

	isJIS := HasJISEscapes(b)
	if isJIS {
		out, err := japanese.ISO2022JP.NewDecoder().Bytes(b)
		if err == nil && !bytes.ContainsRune(out, utf8.RuneError) {
			return string(out), false
		}
	}

	if utf8.Valid(b) {
		return string(b), isJIS
	}
	return decodeLines(b, countUTF8(b).isMixed()), true
}

// DecodeUTF8 is Decode for text that claims to be UTF-8, so that less evidence is needed to keep the
// characters next to a stray byte.
func DecodeUTF8(b []byte) (text string, assumed bool) {
	if countUTF8(b).hasStrayBytes() {
		return decodeLines(b, true), true
	}
	return Decode(b)
}

// HasJISEscapes reports whether b contains ISO-2022-JP escape sequences, which are also valid ASCII.
func HasJISEscapes(b []byte) bool {
	return bytes.Contains(b, []byte("\x1b$B")) || bytes.Contains(b, []byte("\x1b$@"))
}
