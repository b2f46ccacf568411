// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"context"
	"strings"

	"refdesk/cluster/desk"
)

// File returns a library's current directory in Encode's format, or "" if it has none. library is
// as for Replace.
func (d *Directory) File(ctx context.Context, actor desk.Actor, library string) (string, error) {
	list, err := desk.Read(ctx, d.store, actor, func(r desk.Reader) (*desk.PatronList, error) {
		return r.PatronList(library)
	})
	if err != nil {
		return "", desk.IgnoreNotFound(err)
	}
	return d.read(ctx, list.Hash)
}

// Compare diffs two files in Encode's format and returns the number of unchanged and removed
// patrons. It calls differs for each new or changed patron; known reports whether old has a patron
// with that name.
func Compare(old, new string, differs func(p desk.Patron, known bool)) (same, removed int) {
	oldLines := map[string]int{}
	for line := range strings.Lines(strings.TrimPrefix(old, fileHeader)) {
		oldLines[line]++
	}

	var others []string
	for line := range strings.Lines(strings.TrimPrefix(new, fileHeader)) {
		if oldLines[line] == 0 {
			others = append(others, line)
			continue
		}
		oldLines[line]--
		same++
	}

	names := map[string]int{}
	for line, n := range oldLines {
		names[nameOf(line)] += n
		removed += n
	}

	for _, line := range others {
		p, _ := parsePerson(strings.TrimSuffix(line, "\n")) // Encode's output always parses
		known := names[nameOf(line)] > 0
		if known {
			names[nameOf(line)]--
			removed--
		}
		differs(p, known)
	}

	return same, removed
}

// nameOf returns the last and the first name in a line.
func nameOf(line string) string {
	last, rest, _ := strings.Cut(line, "\t")
	first, _, _ := strings.Cut(rest, "\t")
	first, _, _ = strings.Cut(first, aliasSeparator)
	return last + "\t" + first
}
