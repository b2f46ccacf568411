// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode/utf32"

	"refdesk/cluster/desk/codepage"
)

// decodeCharset makes text of bytes. The label is a hint: senders leave it out, make it up, or leave it at their default.
func decodeCharset(b []byte, label string) string {
	return clean(decodeLabelled(b, strings.ToLower(strings.Trim(strings.TrimSpace(label), `"'`))))
}

// decodeLabelled follows a label as far as the bytes bear it out.
func decodeLabelled(b []byte, label string) string {
	switch label {
	case "utf-8", "utf8":
		if countUTF8(b).hasStrayBytes() {
			return decodeMixed(b)
		}
		return guess(b)
	case "", "us-ascii", "ascii", "unknown-8bit", "x-unknown", "8bit", "binary", "default":
		return guess(b)
	case "utf-7", "unicode-1-1-utf-7":
		return decodeUTF7(b)
	}
	e := lookup(label)
	if e == nil {
		return guess(b)
	}
	// The label Latin-1 is what careless programs write on UTF-8. Bytes that are valid UTF-8 and not ASCII are, in
	// practice, UTF-8.
	if e == charmap.Windows1252 && utf8.Valid(b) {
		return string(b)
	}
	if e == charmap.Windows1252 && countUTF8(b).isMixed() {
		return decodeMixed(b)
	}

	text, bad := decodeWith(e, b)
	if bad*20 > utf8.RuneCountInString(text) {
		return guess(b)
	}
	return text
}

// lookup finds an encoding: first by the names that browsers know, for which Latin-1 means Windows-1252 and GB2312 means
// its supersets, then by those of IANA.
func lookup(label string) encoding.Encoding {
	switch label {
	case "gb2312", "gbk", "gb18030", "x-gbk", "cp936", "gb_2312-80", "euc-cn":
		return simplifiedchinese.GB18030
	case "hz-gb-2312":
		return simplifiedchinese.HZGB2312
	case "cp932", "ms932", "sjis", "x-sjis", "shift-jis", "windows-31j":
		return japanese.ShiftJIS
	case "iso-2022-jp", "iso-2022-jp-1", "iso-2022-jp-2", "iso-2022-jp-3", "iso-2022-jp-ms", "cp50220", "cp50221":
		return japanese.ISO2022JP
	case "ks_c_5601-1987", "ks_c_5601", "cp949", "uhc", "euc-kr":
		return korean.EUCKR
	case "cp1252", "latin-1", "iso8859-1", "iso-8859-1-windows-3.1-latin-1":
		return charmap.Windows1252
	case "cp1251", "win-1251":
		return charmap.Windows1251
	case "utf-32", "utf-32be":
		return utf32.UTF32(utf32.BigEndian, utf32.UseBOM)
	case "utf-32le":
		return utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)
	}
	if e, err := htmlindex.Get(label); err == nil {
		if name, _ := htmlindex.Name(e); name != "replacement" {
			return e
		}
	}
	if e, err := ianaindex.MIME.Encoding(label); err == nil && e != nil {
		return e
	}
	return nil
}

func decodeWith(e encoding.Encoding, b []byte) (text string, bad int) {
	out, err := e.NewDecoder().Bytes(b)
	if err != nil {
		return strings.ToValidUTF8(string(b), "\ufffd"), len(b)
	}
	return string(out), bytes.Count(out, []byte("\ufffd"))
}

// toUTF8 is decodeCharset for header values, which have no label.
func toUTF8(s string) string {
	if utf8.ValidString(s) && !escapes([]byte(s)) {
		return s
	}
	return decodeCharset([]byte(s), "")
}

// escapes finds the shifts of ISO-2022-JP, which look like ASCII.
func escapes(b []byte) bool {
	return bytes.Contains(b, []byte("\x1b$B")) || bytes.Contains(b, []byte("\x1b$@"))
}

// guess finds the encoding of bytes that came without a true label, by what the text would be like in each.
func guess(b []byte) string {
	switch {
	case bytes.HasPrefix(b, []byte{0xff, 0xfe}), bytes.HasPrefix(b, []byte{0xfe, 0xff}):
		text, _ := decodeWith(lookup("utf-16"), b)
		return text
	case escapes(b):
		if text, bad := decodeWith(japanese.ISO2022JP, b); bad == 0 {
			return text
		}
	case utf8.Valid(b):
		return string(b)
	}
	if countUTF8(b).isMixed() {
		return decodeMixed(b)
	}
	guessed, _ := codepage.Guess(b)
	text, _ := decodeWith(guessed, b)
	return text
}

// clean drops what no text should hold: NUL and other controls but tab and line feed, invalid bytes; line ends become \n.
func clean(s string) string {
	s = strings.ToValidUTF8(s, "\ufffd")
	s = strings.TrimPrefix(s, "\ufeff")
	s = strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\r", "\n")
	return strings.Map(func(r rune) rune {
		if r < ' ' && r != '\n' && r != '\t' || r >= 0x7f && r < 0xa0 {
			return -1
		}
		return r
	}, s)
}

// decodeUTF7 is RFC 2152, leniently.
func decodeUTF7(b []byte) string {
	var out strings.Builder
	for i := 0; i < len(b); i++ {
		if b[i] != '+' {
			out.WriteByte(b[i])
			continue
		}
		end := i + 1
		for end < len(b) && inBase64(b[end]) {
			end++
		}
		if end == i+1 {
			out.WriteByte('+') // "+-", or a stray plus
		} else {
			raw := decodeBase64(b[i+1 : end])
			text, _ := decodeWith(lookup("utf-16be"), raw[:len(raw)&^1])
			out.WriteString(text)
		}
		if end < len(b) && b[end] == '-' {
			end++
		}
		i = end - 1
	}
	return out.String()
}
