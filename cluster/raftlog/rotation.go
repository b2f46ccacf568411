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

	"refdesk/cluster/lib/disk"
)

// rotation works around two flaws in raft-wal's segment rotation, which seals the full segment and
// creates the next in the background. A failure there is only logged. After a crash between the two
// steps, raft-wal keeps treating the sealed segment as the writable tail.
type rotation struct {
	*segment.Filer
	hclog.Logger
	log   *slog.Logger
	dir   string
	files types.VFS
	fail  func(error)
}

// Error stops the node if rotation failed. The next write would fail too, but without the cause.
func (r rotation) Error(msg string, args ...any) {
	r.Logger.Error(msg, args...)
	for _, a := range args {
		if err, ok := a.(error); ok && msg == "rotate error" {
			r.fail(withAdvice(r.dir, "add a log segment", err))
		}
	}
}

// RecoverTail opens the last segment. If it is sealed, even partially, it is first replaced by an
// unsealed copy.
func (r rotation) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	tail, err := r.Filer.RecoverTail(info)
	if err != nil {
		return nil, err
	}

	sealed, size, err := tail.Sealed()
	if !sealed {
		return tail, err
	}

	r.log.Warn("the node stopped during log rotation; an incomplete or corrupt last write will be discarded",
		"last_valid_entry", tail.LastIndex())
	if err := errors.Join(tail.Close(), r.unseal(info, size)); err != nil {
		return nil, err
	}
	return r.Filer.RecoverTail(info)
}

// unseal atomically replaces a sealed segment with an unsealed copy. size is the total size of its
// entries.
func (r rotation) unseal(info types.SegmentInfo, size uint64) error {
	info.MinIndex = info.BaseIndex    // include truncated entries, to preserve offsets
	info.SizeLimit = 2 * uint32(size) // so that the copy is not sealed as well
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

	dir := filepath.Join(r.dir, "unsealed")
	name := segment.FileName(info)
	if err := errors.Join(os.RemoveAll(dir), os.Mkdir(dir, 0o700)); err != nil {
		return err
	}
	defer os.RemoveAll(dir)

	copied, err := segment.NewFiler(dir, r.files).Create(info)
	if err != nil {
		return err
	}

	// The last entry gets its own batch, because raft-wal silently drops a corrupt final batch.
	last := max(len(entries)-1, 0)
	if err := errors.Join(copied.Append(entries[:last]), copied.Append(entries[last:]), copied.Close()); err != nil {
		return err
	}
	return errors.Join(os.Rename(filepath.Join(dir, name), filepath.Join(r.dir, name)), disk.SyncDir(r.dir))
}
