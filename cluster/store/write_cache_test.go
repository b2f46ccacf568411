// SPDX-License-Identifier: Apache-2.0

package store

import (
	"strconv"
	"testing"
)

// Every command rewrites the desk's counters. That mustn't push other records out of the caches, as
// new records do.
func TestRewritingARecordFillsNoCache(t *testing.T) {
	writer := newWriteCache()
	readers := newReadCache(0)
	write := func(key string) {
		at := rowKey{"chat", key}
		writer.write(at, make([]byte, 1000), true)
		readers.publish(readers.upTo+1, []rowKey{at}, writer)
		writer.trim()
	}

	hold := func(want bool) {
		t.Helper()
		at := rowKey{"chat", "quiet"}
		if _, _, known := readers.get(at, readers.upTo); known != want || (writer.rows[at] != nil) != want {
			t.Errorf("the readers have it: %t, the writer: %t; want %t", known, writer.rows[at] != nil, want)
		}
	}

	write("quiet")
	for range max(cacheSize, readCacheSize) / 1000 {
		write("busy")
	}

	hold(true)
	for i := range max(cacheSize, readCacheSize) / 1000 {
		write(strconv.Itoa(i))
	}
	hold(false)
}
