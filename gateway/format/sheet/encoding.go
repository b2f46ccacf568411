// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
)

// EncodingKey is the key in Overrides for the name of the file's encoding.
var EncodingKey = ValueKey("Encoding of the file", "")

// Encoding returns the encoding that the user named, or "".
func (g Overrides) Encoding() string { return g[EncodingKey] }

const defaultEncoding = "windows-1252"

// Encodings lists the encodings to offer. FindEncoding knows more.
func Encodings() []Option {
	return []Option{
		{defaultEncoding, "Western European (Windows-1252)"},
		{"macintosh", "Western European (Macintosh)"},
		{"ibm850", "Western European (DOS, IBM850)"},
		{"iso-8859-15", "Western European (ISO-8859-15)"},
		{"ibm437", "United States (DOS, IBM437)"},
		{"windows-1250", "Central European (Windows-1250)"},
		{"iso-8859-2", "Central European (ISO-8859-2)"},
		{"ibm852", "Central European (DOS, IBM852)"},
		{"windows-1257", "Baltic (Windows-1257)"},
		{"windows-1251", "Cyrillic (Windows-1251)"},
		{"koi8-r", "Cyrillic (KOI8-R)"},
		{"ibm866", "Cyrillic (DOS, IBM866)"},
		{"windows-1253", "Greek (Windows-1253)"},
		{"windows-1254", "Turkish (Windows-1254)"},
		{"windows-1255", "Hebrew (Windows-1255)"},
		{"windows-1256", "Arabic (Windows-1256)"},
		{"windows-874", "Thai (Windows-874)"},
		{"windows-1258", "Vietnamese (Windows-1258)"},
		{"gb18030", "Chinese, simplified (GB18030)"},
		{"big5", "Chinese, traditional (Big5)"},
		{"shift_jis", "Japanese (Shift_JIS)"},
		{"euc-jp", "Japanese (EUC-JP)"},
		{"euc-kr", "Korean (EUC-KR)"},
		{"utf-16le", "Unicode (UTF-16LE)"},
		{"utf-16be", "Unicode (UTF-16BE)"},
	}
}

// FindEncoding returns the encoding with an IANA name, or with a WHATWG label such as cp1252, and its
// preferred name in lower case.
func FindEncoding(name string) (e encoding.Encoding, preferred string, err error) {
	e, _ = ianaindex.IANA.Encoding(name) // nil if it is unknown or unsupported
	if e == nil {
		e, _ = htmlindex.Get(name)
	}

	preferred, err = ianaindex.MIME.Name(e)
	if err != nil || e == encoding.Replacement {
		return nil, "", fmt.Errorf("%.40q is not a known encoding; use an IANA name, such as windows-1252, ibm850 or macintosh", name)
	}
	return e, strings.ToLower(preferred), nil
}

// EncodingQuestion describes a file whose encoding the user must name.
type EncodingQuestion struct {
	Line    int    // the first that is not UTF-8, from 1
	Excerpt string // of that line, read as Choice, or else as Default
	Default string // "" if the file is partly UTF-8, or seems to be UTF-16
	Choice  string // the encoding that the user named, or ""

	mixed bool // the file also has characters in UTF-8
}

// EncodingError means that a file's encoding is not named, or does not fit.
type EncodingError struct {
	EncodingQuestion
	cause string
}

func (e *EncodingError) Error() string { return e.cause }

// Decoding describes how a file was decoded.
type Decoding struct {
	Name     string            // such as "UTF-8"
	Question *EncodingQuestion // nil unless the user's choice applied
}

// Describe adds the encoding to a report.
func (d Decoding) Describe(r *Report) {
	r.Encoding = d.Name
	r.EncodingQuestion = d.Question
	if q := d.Question; q != nil && q.mixed {
		r.Warn(0, "line %d is not UTF-8, but other text in the file seems to be, and would be garbled as %s; "+
			"if so, correct that line and save the file as UTF-8", q.Line, q.Choice)
	}
}

// CheckEncoding returns the error that decoding would give for a file to import. Workbooks pass, and so
// do the formats that Read refuses anyway.
func CheckEncoding(data []byte, named string) error {
	if bytes.HasPrefix(data, []byte(zipMagic)) || bytes.HasPrefix(data, []byte(compoundMagic)) || isHTML(data) {
		return nil
	}

	_, _, err := Decode(data, named)
	return err
}

// excerptEncoding returns the encoding in which to show the line.
func (q *EncodingQuestion) excerptEncoding() encoding.Encoding {
	e, _, err := FindEncoding(cmp.Or(q.Choice, q.Default))
	if err != nil {
		return encoding.Nop
	}
	return e
}
