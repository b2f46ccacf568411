// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
)

// File returns the whole directory that Replace would replace, as Encode made it; "" if there is none.
func (d *Directory) File(ctx context.Context, actor desk.Actor, library string) (string, error) {
	list, err := desk.Read(ctx, d.store, actor, func(r desk.Reader) (*desk.PatronList, error) { return r.PatronList(library) })
	if err != nil {
		return "", desk.IgnoreNotFound(err)
	}
	return d.read(ctx, list.Hash)
}

// Compare compares two files that Encode made. It counts the people whose entries are the same, and those who are gone. For each of the others
// it calls differs; known says that the old file has somebody of that name.
func Compare(old, new string, differs func(p desk.Patron, known bool)) (same, gone int) {
	was := map[string]int{}
	for line := range strings.Lines(strings.TrimPrefix(old, fileHeader)) {
		was[line]++
	}
	var others []string
	for line := range strings.Lines(strings.TrimPrefix(new, fileHeader)) {
		if was[line] == 0 {
			others = append(others, line)
			continue
		}
		was[line]--
		same++
	}
	names := map[string]int{}
	for line, n := range was {
		names[nameOf(line)] += n
		gone += n
	}
	for _, line := range others {
		p, _ := parsePerson(strings.TrimSuffix(line, "\n")) // Encode made it
		known := names[nameOf(line)] > 0
		if known {
			names[nameOf(line)]--
			gone--
		}
		differs(p, known)
	}
	return same, gone
}

// nameOf returns the last and the first name in a line.
func nameOf(line string) string {
	last, rest, _ := strings.Cut(line, "\t")
	first, _, _ := strings.Cut(rest, "\t")
	return last + "\t" + first
}
