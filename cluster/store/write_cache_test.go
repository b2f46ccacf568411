// SPDX-License-Identifier: Apache-2.0

package store

import (
	"strconv"
	"testing"

	"refdesk/cluster/desk"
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

func TestLargeTransactionLimitsItsCache(t *testing.T) {
	const table, recordSize = "setting", 1 << 20
	s := open(t, t.TempDir())
	tx := begin(t, s)
	defer tx.Rollback()

	records := maxTxCacheSize/recordSize + 2
	for i := range records {
		tx.Put(table, string(rune('A'+i)), make([]byte, recordSize), nil, nil)
		for range tx.Scan("chat", desk.Range{}) {
		}
		if s.cache.size > maxTxCacheSize {
			t.Fatalf("cache size: got %d, want at most %d", s.cache.size, maxTxCacheSize)
		}
	}
	if err := tx.Commit(); err != nil {
		t.Fatal(err)
	}

	err := s.View(t.Context(), func(src desk.ReadTx) error {
		for i := range records {
			if data, _ := src.Get(table, string(rune('A'+i))); len(data) != recordSize {
				t.Errorf("record %d: got %d bytes, want %d", i, len(data), recordSize)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
