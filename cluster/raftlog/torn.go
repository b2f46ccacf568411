// SPDX-License-Identifier: Apache-2.0

package raftlog

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
)

// WarnTorn logs a warning if an unclean shutdown left data after the last valid entry. That is
// either a torn write, which was never acknowledged, or corruption of synced entries; raft-wal
// assumes the former. The log is later checked against the database. Entries missing from both are
// lost on a single node, and are replicated again in a cluster.
func (w *Log) WarnTorn(log *slog.Logger) error {
	first, last, err := w.Bounds()
	if err != nil || w.keys.Clean(first, last) {
		return err
	}

	torn, err := tornBytes(w.dir, w.WAL, last)
	if err == nil && torn > 0 {
		log.Warn("the end of the log is unreadable (torn write or corruption); on a single node, those entries are lost",
			"last_valid_entry", last, "trailing_bytes", torn)
	}
	return err
}

// maxTrailerSize bounds what raft-wal writes after an entry's data: the rest of its frame, padding
// and the commit frame.
const maxTrailerSize = 48

// tornBytes returns how many bytes follow the last entry in the log's last file; 0 if that file has
// no entries.
func tornBytes(dir string, w raft.LogStore, last uint64) (int, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.wal"))
	if err != nil || len(files) == 0 {
		return 0, err
	}

	var l raft.Log
	if err := w.GetLog(last, &l); err != nil || len(l.Data) == 0 {
		return 0, nil // Check reports unreadable entries
	}

	data, err := os.ReadFile(files[len(files)-1]) // segment names sort by first index
	if err != nil {
		return 0, fmt.Errorf("read the end of the log: %w", err)
	}

	// Most of a segment is preallocated zeros. The entry itself may end with some.
	written := len(bytes.TrimRight(data, "\x00"))
	i := bytes.LastIndex(data[:min(len(data), written+len(l.Data))], l.Data)
	if i < 0 {
		return 0, nil
	}
	return max(0, written-i-len(l.Data)-maxTrailerSize), nil
}
