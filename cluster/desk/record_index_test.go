// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"testing"
)

// A store creates only the indexes that a type declares, so a record must have rows in no others, and
// must be able to list its rows.
func TestRecordsHaveRowsInDeclaredIndexesOnly(t *testing.T) {
	for _, kind := range recordTypes {

		rows, err := IndexEntries(kind.zero.table(), encode(nil, fullRecord(kind)))
		if err != nil {
			t.Errorf("computing the index entries of %s: %v", kind.zero.table(), err)
		}

		for _, e := range rows {
			if !slices.Contains(kind.indexes, e.Index) {
				t.Errorf("%s has a row in %q, which it doesn't declare", kind.zero.table(), e.Index)
			}
		}
	}
	if _, err := IndexEntries("no such table", nil); err == nil {
		t.Error("a table that nobody declares has entries")
	}
}

func TestRecordsWithIndexesHaveEntries(t *testing.T) {
	for _, kind := range recordTypes {
		if _, has := kind.zero.(interface{ entries() []IndexEntry }); has != (len(kind.indexes) > 0) {
			t.Errorf("the table %s has %d indexes; its records have the method entries: %t", kind.zero.table(), len(kind.indexes), has)
		}
	}
}
