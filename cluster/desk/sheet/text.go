// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
	"unsafe"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	utf "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/unicode/norm"

	"refdesk/cluster/desk/codepage"
)

// Decode converts a file to UTF-8 with LF line endings, and returns the name of its encoding. It
// handles UTF-8 and UTF-16, with or without a BOM, and the legacy encodings of package codepage.
// Legacy and UTF-8 lines may be mixed, as happens when files are concatenated.
func Decode(data []byte) (text, encoding string, err error) {
	text, info, err := decode(bytes.Clone(data))
	return text, info.name, err
}

// encodingInfo is the result of encoding detection.
type encodingInfo struct {
	name string
	// ambiguousWord is a word that an equally likely encoding decodes differently, or "".
	ambiguousWord string
}

// note adds a remark to r if the encoding is ambiguous.
func (e encodingInfo) note(r *Report) {
	if e.ambiguousWord != "" {
		r.Note(0, "the file's encoding had to be guessed; read as %s, it has «%.60s». If that is wrong, save the file as UTF-8 and import it again", e.name, e.ambiguousWord)
	}
}

// decode is like Decode, but takes ownership of data and reuses its memory, since files can be
// large.
func decode(data []byte) (text string, info encodingInfo, err error) {
	info.name = "UTF-8"
	if e := detectUTF16(data); e != nil {
		info.name = "UTF-16"
		data, err = e.NewDecoder().Bytes(data)
		if err != nil {
			return "", info, fmt.Errorf("the file's encoding can't be read; save it as UTF-8: %w", err)
		}
	}

	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	if utf8.Valid(data) {
		return normalizeNewlines(data), info, nil
	}

	guess := codepage.Guess
	if hasMacNewlines(data) {
		guess = codepage.GuessMac
	}

	sample := legacySample(data)
	guessed, runnerUp := guess(sample)
	info = encodingInfo{fmt.Sprint(guessed), firstDifferingWord(sample, guessed, runnerUp)}
	page, ok := guessed.(*charmap.Charmap)
	if !ok {
		data, err = guessed.NewDecoder().Bytes(data)
		return normalizeNewlines(data), info, err
	}

	var b bytes.Buffer
	for line := range bytes.Lines(data) {
		decodeLine(&b, line, page)
	}
	return normalizeNewlines(b.Bytes()), info, nil
}

// hasMacNewlines reports whether the first line ends in a bare CR, as in Excel's "CSV (Macintosh)".
func hasMacNewlines(data []byte) bool {
	beforeLF, _, _ := bytes.Cut(data, []byte("\n"))
	return bytes.ContainsRune(bytes.TrimRight(beforeLF, "\r"), '\r')
}

// firstDifferingWord returns the first word that the two encodings decode differently, as decoded
// by first. A lone character, such as £, counts only if it may be an initial.
func firstDifferingWord(text []byte, first, second encoding.Encoding) string {
	if second == nil {
		return ""
	}

	for line := range bytes.Lines(text[:min(len(text), maxSampleBytes)]) {
		one, err := first.NewDecoder().Bytes(line)
		other, otherErr := second.NewDecoder().Bytes(line)
		if err != nil || otherErr != nil || bytes.Equal(one, other) {
			continue
		}

		known := splitWords(string(other))
		for _, w := range splitWords(string(one)) {
			lone := utf8.RuneCountInString(w) == 1 && !mayBeInitial(w, one)
			if !lone && !slices.Contains(known, w) {
				return w
			}
		}
	}

	return ""
}

// mayBeInitial reports whether a character is followed by a full stop and, unlike in "10¢.", does not
// end a number.
func mayBeInitial(character string, line []byte) bool {
	before, _, found := bytes.Cut(line, []byte(character+"."))
	last, _ := utf8.DecodeLastRune(before)
	return found && !unicode.IsDigit(last)
}

// splitWords splits a line at ASCII characters other than letters.
func splitWords(line string) []string {
	return strings.FieldsFunc(line, func(r rune) bool { return r < utf8.RuneSelf && !unicode.IsLetter(r) })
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

// maxSampleBytes limits the text used for encoding detection.
const maxSampleBytes = 8192

// legacySample collects the lines for which isLegacy is true.
func legacySample(data []byte) (out []byte) {
	for line := range bytes.Lines(data) {
		if isLegacy(line) {
			out = append(out, line...)
		}
		if len(out) >= maxSampleBytes {
			break
		}
	}
	return out
}

// isLegacy reports whether a line has more invalid UTF-8 bytes than valid multi-byte characters.
// Many double-byte Chinese characters happen to be valid UTF-8, so two-byte sequences next to
// invalid bytes are not counted.
func isLegacy(line []byte) bool {
	letters, strays := 0, 0
	for run := range bytes.FieldsFuncSeq(line, func(r rune) bool { return r < utf8.RuneSelf }) {
		valid := utf8.Valid(run)
		for len(run) > 0 {
			_, size := utf8.DecodeRune(run)
			run = run[size:]
			if size == 1 {
				strays++
			} else if valid || size > 2 {
				letters++
			}
		}
	}

	return strays > letters
}

// decodeLine writes line to b as UTF-8. It uses page for the whole of a legacy line, and otherwise
// only for invalid bytes.
func decodeLine(b *bytes.Buffer, line []byte, page *charmap.Charmap) {
	legacy := isLegacy(line)
	for i := 0; i < len(line); {
		r, size := utf8.DecodeRune(line[i:])
		if legacy || (r == utf8.RuneError && size == 1) {
			r = page.DecodeByte(line[i])
			size = 1
		}
		b.WriteRune(r)
		i += size
	}
}

// detectUTF16 returns the UTF-16 variant of data, or nil if it is not UTF-16.
func detectUTF16(data []byte) encoding.Encoding {
	start := data[:min(len(data), 400)]
	even, odd := 0, 0 // zero bytes by offset parity; in Latin UTF-16 text every other byte is zero
	for i, b := range start {
		if b == 0 {
			even += 1 - i&1
			odd += i & 1
		}
	}

	switch {
	case bytes.HasPrefix(start, []byte{0xff, 0xfe}), odd > len(start)/4 && even == 0:
		return utf.UTF16(utf.LittleEndian, utf.UseBOM)
	case bytes.HasPrefix(start, []byte{0xfe, 0xff}), even > len(start)/4 && odd == 0:
		return utf.UTF16(utf.BigEndian, utf.UseBOM)
	}
	return nil
}

// Clean collapses a cell to a single line and removes control, zero-width and bidi characters.
func Clean(cell string) string {
	cell = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r), r < ' ', r >= 0x7f && r < 0xa0:
			return ' '
		case r == 0x061c, r == 0x200b, r == 0x200e, r == 0x200f,
			r >= 0x202a && r <= 0x202e, r >= 0x2060 && r <= 0x206f, r == 0xfeff:
			return -1
		}
		return r
	}, cell)
	return strings.Join(strings.Fields(cell), " ")
}

// plainLetters replaces letters that have no Unicode decomposition with their usual ASCII spelling.
var plainLetters = strings.NewReplacer(
	"ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "đ", "d", "ð", "d", "ł", "l", "þ", "th", "ı", "i")

// Fold normalises a text for comparison: lower case, without accents.
func Fold(s string) string {
	ascii := true
	for i := 0; i < len(s) && ascii; i++ {
		ascii = s[i] < utf8.RuneSelf
	}

	s = strings.ToLower(s)
	if ascii {
		return s
	}

	return plainLetters.Replace(strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}, norm.NFKD.String(s)))
}

// Key normalizes a heading or ID for comparison, keeping only its folded letters and digits.
func Key(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, Fold(s))
}
