// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/unlabelled"
)

// decodeCharset converts b to UTF-8. assumed reports that the label is missing, unknown or wrong and
// that b is not UTF-8 either, so characters may be wrong.
func decodeCharset(b []byte, label string) (text string, assumed bool) {
	text, assumed = decodeLabelled(b, normaliseLabel(label))
	return mailtext.Clean(text), assumed
}

func normaliseLabel(label string) string {
	return strings.ToLower(strings.Trim(strings.TrimSpace(label), `"'`))
}

func isUTF8Label(label string) bool { return label == "utf-8" || label == "utf8" }

// isASCIILabel reports whether a label says nothing about the bytes beyond ASCII.
func isASCIILabel(label string) bool {
	return slices.Contains([]string{"", "us-ascii", "ascii", "unknown-8bit", "x-unknown", "8bit", "binary", "default"}, label)
}

// shiftOut starts the non-ASCII text of ISO-2022-KR (RFC 1557) and ISO-2022-CN (RFC 1922). x/text reads
// neither, and both pass for ASCII.
const shiftOut = 0x0e

// decodeLabelled decodes b with the labelled charset, unless the bytes contradict it.
func decodeLabelled(b []byte, label string) (text string, assumed bool) {
	switch {
	case isUTF8Label(label):
		return unlabelled.DecodeUTF8(b)
	case isASCIILabel(label):
		return unlabelled.Decode(b)
	case label == "utf-7", label == "unicode-1-1-utf-7":
		return decodeUTF7(b), !utf8.Valid(b)
	}

	e := lookupEncoding(label)
	if e == nil {
		text, assumed = unlabelled.Decode(b)
		return text, assumed || strings.ContainsRune(text, shiftOut)
	}

	text, bad := decodeWith(e, b)
	switch {
	case e == charmap.Windows1252: // UTF-8 is often labelled Latin-1, which is almost never valid UTF-8
		actual, assumed := unlabelled.Decode(b)
		return actual, assumed && (actual != text || bad > 0)
	case bad*20 > utf8.RuneCountInString(text):
		return unlabelled.Decode(b)
	case bad > 0 && utf8.Valid(b) && !mailtext.IsASCII(string(b)):
		return string(b), false
	}
	return text, bad > 0
}

// lookupEncoding resolves a charset label. WHATWG names, where Latin-1 means Windows-1252 and
// GB2312 means its supersets, take precedence over IANA names.
func lookupEncoding(label string) encoding.Encoding {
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
		switch name, _ := htmlindex.Name(e); name {
		case "utf-16le": // also "utf-16"; htmlindex leaves the byte order mark to its caller
			return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
		case "utf-16be":
			return unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
		case "replacement":
		default:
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

// decodeRaw is decodeCharset for header values, which have no label.
func decodeRaw(s string) (text string, assumed bool) {
	if utf8.ValidString(s) && !unlabelled.HasJISEscapes([]byte(s)) {
		return s, false
	}
	return decodeCharset([]byte(s), "")
}

// ToUTF8 decodes a header value that has no charset label.
func ToUTF8(s string) string {
	text, _ := decodeRaw(s)
	return text
}

// decodeUTF7 decodes UTF-7 (RFC 2152) leniently.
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
			text, _ := decodeWith(lookupEncoding("utf-16be"), raw[:len(raw)&^1])
			out.WriteString(text)
		}

		if end < len(b) && b[end] == '-' {
			end++
		}
		i = end - 1
	}

	return out.String()
}

var metaLabel = lazyregexp.New(`(?i)<meta[^>]{0,200}charset\s*=\s*["']?\s*([a-z0-9_:.-]{2,40})`)

// metaCharset returns the charset declared in a <meta> tag, or "".
func metaCharset(b []byte) string {
	b = b[:min(len(b), 4096)]
	if m := metaLabel().FindSubmatch(bytes.ToLower(b)); m != nil && string(m[1]) != "utf-16" && string(m[1]) != "unicode" {
		return string(m[1])
	}
	return ""
}
