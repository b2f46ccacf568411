// SPDX-License-Identifier: Apache-2.0

// Package raftlog stores a node's raft log on its disk. Entries are encrypted, and the first write
// that fails or hangs stops the node.
package raftlog

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"

	"refdesk/cluster/internal/seal"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/wire"
)

// Log implements raft.LogStore and raft.StableStore. The first failed write stops the node. Raft
// would otherwise carry on, and could keep re-electing a leader that cannot write.
type Log struct {
	*wal.WAL
	keys       *seal.Epochs
	dir        string
	fail       func(error)
	start      time.Time     // origin of the two times below
	writeStart atomic.Int64  // 0 if no write is in progress
	rotatedAt  time.Duration // last periodic key rotation
}

// Options configures Open.
type Options struct {
	Dir     string   // the node's data directory; the log is in log/, its keys are in epochs/
	Key     []byte   // contents of desk.key, which wraps the log's keys; nil only in tests
	Older   [][]byte // previous desk keys, which may still wrap some log keys
	Log     *slog.Logger
	Files   types.VFS // test hook; nil means the real file system
	Segment int       // test hook: segment size in bytes; 0 means raft-wal's default
}

// Open opens a node's log and its keys. It calls fail with errors after which the node can't continue.
func Open(o Options, fail func(error)) (*Log, error) {
	dir := filepath.Join(o.Dir, "log")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("create log directory: %w; change the owner of %s", err, o.Dir)
	}

	files := cmp.Or[types.VFS](o.Files, fs.New())
	r := rotation{segment.NewFiler(dir, files), NewLogger(o.Log), o.Log, dir, files, fail}
	meta := &metadb.BoltMetaDB{}
	w, err := wal.Open(dir,
		wal.WithLogger(r), wal.WithSegmentSize(o.Segment), wal.WithSegmentFiler(r), wal.WithMetaStore(meta))
	if err != nil {
		err = errors.Join(err, meta.Close()) // raft-wal leaves it locked
		if disk.IsFull(err) {
			return nil, withAdvice(dir, "open the log", err)
		}
		return nil, fmt.Errorf("the log in %s can't be read: %w; restore a backup, or rejoin the cluster with an empty directory", dir, err)
	}

	last, err := w.LastIndex()
	// raft-wal does not sync the directory entry of a segment that an earlier process created.
	if err = errors.Join(err, disk.SyncDir(dir)); err != nil {
		return nil, errors.Join(fmt.Errorf("the log in %s: %w", dir, err), w.Close())
	}

	keys, err := seal.OpenEpochs(filepath.Join(o.Dir, "epochs"), o.Key, last, o.Older...)
	if err != nil {
		return nil, errors.Join(err, w.Close())
	}

	if lastAtClose := keys.LastAtClose(); last < lastAtClose {
		err = fmt.Errorf("the log in %s is missing or truncated: it ends at entry %d, and it had %d when it was closed; %s", dir, last, lastAtClose, ReplaceAdvice)
	} else {
		err = keys.MarkInUse()
	}

	if err != nil {
		return nil, errors.Join(err, w.Close())
	}
	return &Log{WAL: w, keys: keys, dir: dir, fail: fail, start: time.Now()}, nil
}

// now returns the time since start, never 0.
func (w *Log) now() time.Duration { return time.Since(w.start) + 1 }

// writeTimeout is how long a write may take before the node stops. A leader with a hung disk keeps
// sending heartbeats and would never be replaced.
const writeTimeout = 5 * time.Second

func (w *Log) write(what string, f func() error) error {
	w.writeStart.Store(int64(w.now()))
	err := f()
	w.writeStart.Store(0)
	if err != nil && !errors.Is(err, wal.ErrClosed) {
		err = withAdvice(w.dir, what, err)
		w.fail(err)
	}
	return err
}

// withAdvice wraps a write error with advice for the administrator.
func withAdvice(dir, what string, err error) error {
	if disk.IsFull(err) {
		return fmt.Errorf("the disk that holds %s is full: %s: %w; free up space, then restart", dir, what, err)
	}
	return fmt.Errorf("%s in %s: %w; check the disk, then restart", what, dir, err)
}

// StoreLog writes one entry.
func (w *Log) StoreLog(l *raft.Log) error { return w.StoreLogs([]*raft.Log{l}) }

// StoreLogs writes entries, with one sync for all.
func (w *Log) StoreLogs(logs []*raft.Log) error {
	return w.write("write the log", func() error {
		// Rotate here rather than on a timer, because truncating the whole log keeps only the
		// current key.
		if w.now()-w.rotatedAt > keyRotationInterval {
			w.NewKey()
			w.rotatedAt = w.now()
		}

		sealed := make([]*raft.Log, len(logs))
		for i, l := range logs {
			var err error
			sealed[i], err = w.keys.Seal(l)
			if err != nil {
				return err
			}
		}

		return w.WAL.StoreLogs(sealed)
	})
}

// DeleteRange removes a prefix (after a snapshot) or a suffix (on conflict with a new leader), and
// destroys the keys that are no longer needed.
func (w *Log) DeleteRange(first, last uint64) error {
	return w.write("truncate the log", func() error {
		if err := w.WAL.DeleteRange(first, last); err != nil {
			return err
		}

		newFirst, err := w.WAL.FirstIndex()
		if err != nil {
			return err
		}
		if newFirst == 0 {
			newFirst = math.MaxUint64 // nothing is left
		}
		return w.keys.Trim(newFirst)
	})
}

// Set stores a value, such as the vote.
func (w *Log) Set(key, value []byte) error {
	return w.write("write the vote", func() error { return w.WAL.Set(key, value) })
}

// SetUint64 stores a number, such as the term.
func (w *Log) SetUint64(key []byte, value uint64) error {
	return w.write("write the term", func() error { return w.WAL.SetUint64(key, value) })
}

// termKey is raft's own key for the current term.
const termKey = "CurrentTerm"

// Term returns the term that raft has stored.
func (w *Log) Term() (uint64, error) { return w.GetUint64([]byte(termKey)) }

// SetTerm stores the term with which raft starts.
func (w *Log) SetTerm(term uint64) error { return w.SetUint64([]byte(termKey), term) }

// Bounds returns the indexes of the first and the last entry; 0 if there is none.
func (w *Log) Bounds() (first, last uint64, err error) {
	first, err = w.FirstIndex()
	if err != nil {
		return 0, 0, err
	}
	last, err = w.LastIndex()
	return first, last, err
}

// Read reads an entry and verifies it, because raft-wal doesn't check checksums on reads. Unlike
// GetLog, it doesn't stop the node if the entry can't be read.
func (w *Log) Read(index uint64, l *raft.Log) error {
	if err := w.WAL.GetLog(index, l); err != nil {
		return err
	}
	if l.Index != index {
		return fmt.Errorf("it has index %d", l.Index)
	}

	err := w.keys.Open(l)
	if errors.Is(err, seal.ErrNoKey) {
		// raft-wal still returns truncated entries while their segment exists.
		if first, err := w.WAL.FirstIndex(); err == nil && (index < first || first == 0) {
			return raft.ErrLogNotFound
		}
	}
	return err
}

// Close closes the log. If clean is true, it records a clean shutdown, so that the next start need
// not verify the entries before the snapshot.
func (w *Log) Close(clean bool) error {
	first, last, err := w.Bounds()
	if err := errors.Join(err, w.WAL.Close()); err != nil {
		return err
	}
	if !clean {
		return nil
	}
	return w.keys.Close(first, last)
}

// GetLog reads an entry.
func (w *Log) GetLog(index uint64, l *raft.Log) error {
	err := w.Read(index, l)
	if err != nil && !errors.Is(err, raft.ErrLogNotFound) && !errors.Is(err, wal.ErrClosed) {
		w.fail(fmt.Errorf("the log in %s is damaged: entry %d: %w; %s", w.dir, index, err, ReplaceAdvice))
	}
	return err
}

// keyRotationInterval is how long the same key is used for new log entries.
const keyRotationInterval = time.Hour

// Watch stops the node if a write hangs, until ctx ends.
func (w *Log) Watch(ctx context.Context) {
	var h hangDetector
	for lifetime.Every(ctx, writeTimeout/10) {
		if h.hung(w.now(), time.Duration(w.writeStart.Load())) {
			w.fail(fmt.Errorf("a write to the log in %s did not finish within %s; check the disk, then restart", w.dir, writeTimeout))
			return
		}
	}
}

// NewKey rotates the encryption key, so that the previous ones can be destroyed when the log is
// truncated. It returns the last index that uses an old key; that entry may not be durable yet.
func (w *Log) NewKey() uint64 { return w.keys.Rotate() }

// Dir returns the directory of the log's files.
func (w *Log) Dir() string { return w.dir }

// hangDetector distinguishes a hanging disk from a process that was stopped or a machine that slept,
// during which no write could finish.
type hangDetector struct {
	last      time.Duration // when it last checked
	resumedAt time.Duration // when the process last resumed from a stall
}

// hung reports whether the write that began at since has timed out. A since of 0 means no write.
func (h *hangDetector) hung(now, since time.Duration) bool {
	if now-h.last > writeTimeout/2 && h.last != 0 {
		h.resumedAt = now
	}
	h.last = now
	return since != 0 && now-max(since, h.resumedAt) > writeTimeout
}

// ReplaceAdvice is the advice appended to errors about unrecoverable node data.
const ReplaceAdvice = "keep this data, and replace the node or restore a backup; see docs/operations/troubleshooting.md"

// Drop removes all entries up to last.
func (w *Log) Drop(last uint64) error {
	first, err := w.FirstIndex()
	if err == nil && first > 0 {
		err = w.DeleteRange(first, last)
	}
	if err != nil {
		return fmt.Errorf("drop the old log in %s: %w", w.dir, err)
	}
	return nil
}

// Check verifies the entries after the given index, or all entries after an unclean shutdown. Raft
// would read them at startup too, but fail with an unhelpful error.
func (w *Log) Check(after uint64) error {
	first, last, err := w.Bounds()
	if err != nil {
		return err
	}

	from := first
	if w.keys.Clean(first, last) {
		from = max(first, after+1)
	}

	for i := from; i <= last && i > 0; i++ {
		var l raft.Log
		err := w.Read(i, &l)
		if err == nil && l.Type == raft.LogCommand && len(l.Data) > 0 {
			_, _, _, err = wire.Split(l.Data)
		}
		if err != nil {
			return fmt.Errorf("the log in %s is damaged: entry %d: %w; %s", w.dir, i, err, ReplaceAdvice)
		}
	}

	if first == 0 {
		first = last + 1
	}
	return w.keys.Trim(first)
}
