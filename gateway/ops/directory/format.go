// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
)

// fileHeader is the first line of a stored directory. Each following line holds one patron as six
// tab-separated fields.
const fileHeader = "refdesk patrons 1\n"

// aliasSeparator precedes the preferred name in the first name field, and the other ID in the ID
// field. textutil.Clean removes it from values.
const aliasSeparator = "\u00a0"

// Encode serialises patrons in the storage format, sorted by name so that the output is
// deterministic.
func Encode(people []desk.Patron) []byte {
	people = slices.Clone(people)
	slices.SortStableFunc(people, func(a, b desk.Patron) int {
		return cmp.Or(
			strings.Compare(textutil.Fold(a.Last), textutil.Fold(b.Last)),
			strings.Compare(textutil.Fold(a.First), textutil.Fold(b.First)),
			strings.Compare(a.ID, b.ID),
			strings.Compare(a.Email, b.Email),
		)
	})

	out := []byte(fileHeader)
	for _, p := range people {
		aliases := [6]string{1: p.PreferredName, 4: p.OtherID}
		for i, f := range []string{p.Last, p.First, p.Email, p.Phone, p.ID, p.Group} {
			if i > 0 {
				out = append(out, '\t')
			}
			out = append(out, textutil.Clean(f)...)
			if aliases[i] != "" {
				out = append(out, aliasSeparator+textutil.Clean(aliases[i])...)
			}
		}
		out = append(out, '\n')
	}

	return out
}

// errFormat means that a file wasn't written by Encode.
var errFormat = errors.New("directory: unknown file format")

// parsePerson decodes a line.
func parsePerson(line string) (desk.Patron, error) {
	var f [6]string
	for i := range f {
		cell, rest, more := strings.Cut(line, "\t")
		if more != (i < len(f)-1) {
			return desk.Patron{}, errFormat
		}
		f[i] = cell
		line = rest
	}

	p := desk.Patron{Last: f[0], Email: f[2], Phone: f[3], Group: f[5]}
	p.First, p.PreferredName, _ = strings.Cut(f[1], aliasSeparator)
	p.ID, p.OtherID, _ = strings.Cut(f[4], aliasSeparator)
	return p, nil
}

// Count checks a file written by Encode and returns the number of people in it.
func Count(file []byte) (uint64, error) {
	x, err := newIndex(string(file))
	if err != nil {
		return 0, err
	}
	return uint64(len(x.rows)), nil
}
