// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// A short page from one table would let another table's hashes move a caller's cursor past the rest.
func TestReferencedFilesCountsSharedFilesOnce(t *testing.T) {
	m := desktest.NewMemory()
	log := desktest.CurrentLibraryLog()
	var hashes []string
	for i := range 9 {
		hash := desktest.FileHash(fmt.Sprint(i / 3))
		hashes = append(hashes, hash)
		file := &desk.AddFile{File: desktest.FileID("ana", fmt.Sprint(i)), Hash: hash, Name: "map.txt", Type: "text/plain", Size: 1}
		log = append(log, desk.Envelope{Stamp: desktest.Start, Request: desk.Request{Actor: desk.StaffActor("ana", ""), Command: file}})
	}
	for _, env := range log {
		_, _, err := desk.Apply(m, env)
		must(t, err)
	}

	slices.Sort(hashes)
	hashes = slices.Compact(hashes)
	for after, want := range map[string][]string{"": hashes[:2], hashes[1]: hashes[2:], hashes[2]: nil} {
		if got := desk.ReferencedFiles(m, after, 2); !slices.Equal(got, want) {
			t.Errorf("files after %q = %q, want %q", after, got, want)
		}
	}
}
