// SPDX-License-Identifier: Apache-2.0

package extract

import (
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"

	"refdesk/cluster/lib/unlabelled"
)

func readPlain(out *writer, file []byte) error {
	out.add(decode(file))
	return nil
}

// decode converts a text file to UTF-8, as for an email without a charset. It also recognises UTF-16
// without a byte order mark, which could pass for UTF-8.
func decode(file []byte) string {
	file = file[:min(len(file), 4*MaxText)] // enough to fill MaxText in any encoding
	var from encoding.Encoding
	switch {
	case looksLikeUTF16(file, 1):
		from = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case looksLikeUTF16(file, 0):
		from = unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	default:
		text, _ := unlabelled.Decode(file)
		return text
	}

	text, err := from.NewDecoder().Bytes(file)
	if err != nil {
		return ""
	}
	return string(text)
}

// looksLikeUTF16 reports whether, near the start of the file, most bytes at offsets of the given
// parity are zero and almost none of the others are.
func looksLikeUTF16(file []byte, parity int) bool {
	file = file[:min(len(file), 1000)&^1]
	count := [2]int{}
	for i, c := range file {
		if c == 0 {
			count[i%2]++
		}
	}
	return count[parity]*4 > len(file) && count[1-parity]*20 < len(file)
}
