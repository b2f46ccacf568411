// SPDX-License-Identifier: Apache-2.0

package raftlog

import (
	"bytes"
	"errors"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"

	"refdesk/cluster/disk"
)

// rotation covers two gaps in how raft-wal goes from one file (segment) to the next. It seals the full one, and adds the next in the
// background. If that fails, it only tells its logger. If it stops in between, it takes the sealed file for the open one ever after.
type rotation struct {
	*segment.Filer
	hclog.Logger
	log   *slog.Logger
	dir   string
	files types.VFS
	fail  func(error)
}

// Error stops the node if the next file can't be added. The next write would do so too, but without the cause.
func (r rotation) Error(msg string, args ...any) {
	r.Logger.Error(msg, args...)
	for _, a := range args {
		if err, ok := a.(error); ok && msg == "rotate error" {
			r.fail(explain(r.dir, "add a file to the log", err))
		}
	}
}

// RecoverTail opens the last file. One with a seal, whole or torn, is first replaced by a copy without it.
func (r rotation) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	tail, err := r.Filer.RecoverTail(info)
	if err != nil {
		return nil, err
	}
	sealed, size, err := tail.Sealed()
	if !sealed {
		return tail, err
	}
	r.log.Warn("the node had stopped while it closed a file of its log; if its last write was cut short or damaged, that is dropped",
		"sound up to entry", tail.LastIndex())
	if err := errors.Join(tail.Close(), r.unseal(info, size)); err != nil {
		return nil, err
	}
	return r.Filer.RecoverTail(info)
}

// unseal replaces a file whose entries take size bytes by one with only those. A stop at any moment leaves one of the two.
func (r rotation) unseal(info types.SegmentInfo, size uint64) error {
	info.MinIndex = info.BaseIndex    // entries that were cut off at the front keep their places
	info.SizeLimit = 2 * uint32(size) // or the copy would be full, and sealed in its turn
	tail, err := r.Filer.RecoverTail(info)
	if err != nil {
		return err
	}
	defer tail.Close()
	var entries []types.LogEntry
	for i := info.BaseIndex; i <= tail.LastIndex(); i++ {
		data, err := tail.GetLog(i)
		if err != nil {
			return err
		}
		entries = append(entries, types.LogEntry{Index: i, Data: bytes.Clone(data.Bs)})
		_ = data.Close() // it only returns the buffer to its pool
	}
	dir, name := filepath.Join(r.dir, "unsealed"), segment.FileName(info)
	if err := errors.Join(os.RemoveAll(dir), os.Mkdir(dir, 0o700)); err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	copied, err := segment.NewFiler(dir, r.files).Create(info)
	if err != nil {
		return err
	}
	last := max(len(entries)-1, 0) // in a batch of its own, because raft-wal drops a damaged last batch without a word
	if err := errors.Join(copied.Append(entries[:last]), copied.Append(entries[last:]), copied.Close()); err != nil {
		return err
	}
	return errors.Join(os.Rename(filepath.Join(dir, name), filepath.Join(r.dir, name)), disk.SyncDir(r.dir))
}
