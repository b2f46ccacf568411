// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"
	"unsafe"

	"golang.org/x/text/encoding/htmlindex"
	utf "golang.org/x/text/encoding/unicode"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
)

// Decode converts a file to UTF-8 with LF line endings. It never guesses: the named encoding applies
// unless the file is UTF-8, has a BOM or is XML that declares its own. If it is needed but is "", or
// does not fit, the error is an *EncodingError.
func Decode(data []byte, named string) (text string, d Decoding, err error) {
	return decode(bytes.Clone(data), named)
}

// decode is like Decode, but takes ownership of data and reuses its memory, since files can be
// large.
func decode(data []byte, named string) (text string, d Decoding, err error) {
	if bytes.HasPrefix(data, []byte("\xff\xfe")) || bytes.HasPrefix(data, []byte("\xfe\xff")) {
		data, err = utf.UTF16(utf.LittleEndian, utf.ExpectBOM).NewDecoder().Bytes(data)
		return normalizeNewlines(bytes.TrimPrefix(data, []byte(bom))), Decoding{Name: "UTF-16"}, err
	}

	data, hasBOM := bytes.CutPrefix(data, []byte(bom))
	if !hasBOM && mayBeUTF16(data) {
		return decodeUTF16(data, named)
	}
	if !utf8.Valid(data) {
		data = joinSplitLetters(data)
	}

	text = normalizeNewlines(data)
	if utf8.ValidString(text) {
		return text, Decoding{Name: "UTF-8"}, nil
	}
	if hasBOM {
		return "", d, fmt.Errorf("line %d is not UTF-8, although the file's byte order mark says so; correct that line",
			lineAt(text, firstInvalid(text)))
	}

	if declared := declaredEncoding(text); declared != "" {
		if text, d, err := decodeLegacy(text, declared); err == nil {
			return text, Decoding{Name: d.Name}, nil
		}
	}
	return decodeLegacy(text, named)
}

const bom = "\ufeff"

// decodeLegacy decodes text that is neither UTF-8 nor UTF-16.
func decodeLegacy(raw, named string) (string, Decoding, error) {
	at := firstInvalid(raw)
	q := EncodingQuestion{Line: lineAt(raw, at), mixed: hasUTF8Letters(raw)}
	if !q.mixed {
		q.Default = defaultEncoding
	}

	e, name, err := FindEncoding(named)
	q.Choice = name
	q.Excerpt, _ = q.excerptEncoding().NewDecoder().String(lineAround(raw, at)) // decoders replace what they can't read
	q.Excerpt = textutil.Clean(q.Excerpt)

	cause := fmt.Sprintf("line %d is not UTF-8", q.Line)
	if q.mixed {
		cause += ", although other text in the file is"
	}
	switch {
	case named == "", name == "utf-8":
		return "", Decoding{}, &EncodingError{q, cause}
	case err != nil:
		return "", Decoding{}, &EncodingError{q, cause + ", and " + err.Error()}
	case strings.HasPrefix(name, "utf-16"):
		return "", Decoding{}, &EncodingError{q, fmt.Sprintf("line %d is neither UTF-8 nor %s", q.Line, name)}
	}

	text, err := e.NewDecoder().String(raw)
	if bad := strings.IndexFunc(text, isUndecoded); bad >= 0 {
		return "", Decoding{}, &EncodingError{q, fmt.Sprintf("%s, and line %d is not %s", cause, lineAt(text, bad), name)}
	}
	return text, Decoding{Name: name, Question: &q}, err
}

// isUndecoded reports whether r stands for a byte that is no character in its encoding.
func isUndecoded(r rune) bool { return r == utf8.RuneError || (r >= 0x80 && r < 0xa0) }

// decodeUTF16 decodes a file for which mayBeUTF16 is true. Any other encoding would garble it.
func decodeUTF16(data []byte, named string) (string, Decoding, error) {
	e, name, _ := FindEncoding(named)
	q := EncodingQuestion{Line: 1, Choice: name}
	refusal := &EncodingError{q, "line 1 is not UTF-8: it has zero bytes, as utf-16le and utf-16be do"}
	if !strings.HasPrefix(name, "utf-16") {
		return "", Decoding{}, refusal
	}

	data, err := e.NewDecoder().Bytes(data)
	text := normalizeNewlines(data)
	if err != nil || !strings.Contains(text, "\n") || strings.ContainsAny(text, "\x00\u0a00") { // U+0A00 is LF in the other byte order
		refusal.cause += ", but the file is not " + name
		return "", Decoding{}, refusal
	}

	q.Excerpt = textutil.Clean(lineAround(text, 0))
	return text, Decoding{Name: name, Question: &q}, nil
}

// mayBeUTF16 reports whether data starts like UTF-16 without a BOM, which is often valid UTF-8 too. A
// stray zero byte below the first line does not count.
func mayBeUTF16(data []byte) bool {
	start := data[:min(len(data), 4096)]
	zero := bytes.IndexByte(start, 0)
	if zero < 0 {
		return false
	}

	if lineEnd := bytes.IndexAny(start, "\r\n"); lineEnd < 0 || zero <= lineEnd+1 {
		return true
	}

	// Letters such as U+4E0A include the byte of a line break, so the first line may be longer.
	return bytes.Count(start, []byte("\n\x00")) > 1 || bytes.Count(start, []byte("\x00\n")) > 1
}

// firstInvalid returns the offset of the first byte that is not UTF-8, or len(text).
func firstInvalid(text string) int {
	for i, r := range text {
		if r == utf8.RuneError && !strings.HasPrefix(text[i:], "\ufffd") {
			return i
		}
	}
	return len(text)
}

func lineAt(text string, offset int) int { return 1 + strings.Count(text[:offset], "\n") }

// lineAround returns the line at an offset, or the part of a long line that is near it.
func lineAround(text string, offset int) string {
	const reach = 80 // bytes

	before := text[max(0, offset-reach):offset]
	after, _, _ := strings.Cut(text[offset:min(len(text), offset+reach)], "\n")
	return before[strings.LastIndexByte(before, '\n')+1:] + after
}

// hasUTF8Letters reports whether text has a line in UTF-8 that is not ASCII. In the other lines only
// the letters of Latin-1 count, because further sequences occur there by chance.
func hasUTF8Letters(text string) bool {
	isLatin1 := func(r rune) bool { return r >= 'À' && r <= 'ÿ' }
	for line := range strings.Lines(text) {
		if (utf8.ValidString(line) && utf8.RuneCountInString(line) < len(line)) || strings.ContainsFunc(line, isLatin1) {
			return true
		}
	}
	return false
}

var xmlDeclaration = lazyregexp.New(`^\s*<\?xml\s[^>]*encoding\s*=\s*["']([\w-]+)`)

// declaredEncoding returns the encoding in an XML declaration, or "". As in browsers, ISO-8859-1 means
// Windows-1252.
func declaredEncoding(text string) string {
	match := xmlDeclaration().FindStringSubmatch(text[:min(len(text), 200)])
	if match == nil {
		return ""
	}

	e, err := htmlindex.Get(match[1])
	if err != nil {
		return match[1]
	}
	name, _ := htmlindex.Name(e) // it knows what Get returns
	return name
}

// joinSplitLetters moves each fold of a calendar that may split a letter (RFC 5545 §3.1) to the end of
// the continuation line, which keeps the line numbers. It returns other files as they are.
func joinSplitLetters(data []byte) []byte {
	const begin = "BEGIN:VCALENDAR"
	if start := bytes.TrimSpace(data); !bytes.EqualFold(start[:min(len(start), len(begin))], []byte(begin)) {
		return data
	}

	var out []byte
	moved := 0
	for line := range bytes.Lines(data) {
		previous := bytes.TrimSuffix(bytes.TrimSuffix(out, []byte("\n")), []byte("\r"))
		last, _ := utf8.DecodeLastRune(previous)
		if len(previous) > 0 && last == utf8.RuneError && (line[0] == ' ' || line[0] == '\t') {
			out = append(previous, line[1:]...)
			moved++
			continue
		}

		out = append(out, strings.Repeat(" \n", moved)...)
		out = append(out, line...)
		moved = 0
	}
	return out
}

// normalizeNewlines converts CRLF and CR to LF in place. The result aliases data, which must not be
// modified afterwards.
func normalizeNewlines(data []byte) string {
	end := bytes.IndexByte(data, '\r')
	if end < 0 {
		end = len(data)
	}

	plain := data[:end]
	rest := data[end:]
	// rest always starts with CR, so the write position never passes the read position.
	for len(rest) > 0 {
		rest = bytes.TrimPrefix(rest[1:], []byte("\n"))
		end = bytes.IndexByte(rest, '\r')
		if end < 0 {
			end = len(rest)
		}
		plain = append(append(plain, '\n'), rest[:end]...)
		rest = rest[end:]
	}

	return unsafe.String(unsafe.SliceData(plain), len(plain))
}
