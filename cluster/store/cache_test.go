// SPDX-License-Identifier: Apache-2.0

package store

import (
	"strconv"
	"testing"
)

// Every command rewrites the desk's counters. That mustn't push other records out of the caches, as new records do.
func TestRewritingARecordFillsNoCache(t *testing.T) {
	writer, readers := newCache(), newShared(0)
	write := func(key string) {
		at := row{"chat", key}
		writer.change(at, make([]byte, 1000), true)
		readers.publish(readers.upTo+1, []row{at}, writer)
		writer.trim()
	}
	hold := func(want bool) {
		t.Helper()
		at := row{"chat", "quiet"}
		if _, _, known := readers.get(at, readers.upTo); known != want || (writer.rows[at] != nil) != want {
			t.Errorf("the readers have it: %t, the writer: %t; want %t", known, writer.rows[at] != nil, want)
		}
	}
	write("quiet")
	for range max(cacheSize, sharedSize) / 1000 {
		write("busy")
	}
	hold(true)
	for i := range max(cacheSize, sharedSize) / 1000 {
		write(strconv.Itoa(i))
	}
	hold(false)
}
