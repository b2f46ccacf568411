// SPDX-License-Identifier: Apache-2.0

package search

import "encoding/binary"

// storedField holds a document's kind, title, text and people as length-prefixed strings.
const storedField = "doc"

func pack(d Doc) []byte {
	text := d.Text
	if d.Bare {
		text = ""
	}

	var b []byte
	for _, s := range append([]string{string(d.Kind), d.Title, text}, d.People...) {
		b = binary.AppendUvarint(b, uint64(len(s)))
		b = append(b, s...)
	}
	return b
}

// storedDoc is an unpacked storedField.
type storedDoc struct {
	kind        Kind
	title, text string
	people      []string
}

// unpack decodes the output of pack, stopping at the first corrupt length.
func unpack(b []byte) storedDoc {
	var all []string
	for len(b) > 0 {
		n, w := binary.Uvarint(b)
		if w <= 0 || n > uint64(len(b)-w) {
			break
		}
		all = append(all, string(b[w:w+int(n)]))
		b = b[w+int(n):]
	}

	if len(all) < 3 {
		return storedDoc{}
	}
	return storedDoc{kind: Kind(all[0]), title: all[1], text: all[2], people: all[3:]}
}
