// SPDX-License-Identifier: Apache-2.0

package search

import "encoding/binary"

// storedField holds a storedDoc as length-prefixed strings: seven fixed ones, then a label and a
// text for each detail. People are stored as details without a label.
const storedField = "doc"

const storedFixed = 7

// author identifies who wrote a document's text, as desk.MatchingMessage does.
type author struct{ role, account, name string }

func pack(d *Doc, languages string) []byte {
	text := d.Text
	if d.Bare {
		text = ""
	}

	all := []string{string(d.Kind), languages, d.Title, text, d.author.role, d.author.account, d.author.name}
	for _, person := range d.People {
		all = append(all, "", person)
	}
	for _, x := range d.details {
		all = append(all, x.label, x.text)
	}

	b := make([]byte, 0, 64+len(text))
	for _, s := range all {
		b = binary.AppendUvarint(b, uint64(len(s)))
		b = append(b, s...)
	}
	return b
}

// storedDoc is an unpacked storedField.
type storedDoc struct {
	kind        Kind
	languages   string // see analyzer.codes
	title, text string
	people      []string
	author      author
	details     []detail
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

	if len(all) < storedFixed {
		return storedDoc{}
	}

	d := storedDoc{kind: Kind(all[0]), languages: all[1], title: all[2], text: all[3], author: author{all[4], all[5], all[6]}}
	for rest := all[storedFixed:]; len(rest) >= 2; rest = rest[2:] {
		if rest[0] == "" {
			d.people = append(d.people, rest[1])
		} else {
			d.details = append(d.details, detail{rest[0], rest[1]})
		}
	}
	return d
}
