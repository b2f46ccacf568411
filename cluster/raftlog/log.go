// SPDX-License-Identifier: Apache-2.0

// Package raftlog stores a node's raft log on its disk. Entries are encrypted, and the first write that fails or hangs stops the
// node.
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

	"refdesk/cluster/disk"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/seal"
	"refdesk/cluster/wire"
)

// Log is raft's log store and stable store. Raft itself would continue after a failed write, as a leader that is elected again and
// again; here the first failure stops the node.
type Log struct {
	*wal.WAL
	keys  *seal.Epochs
	dir   string
	fail  func(error)
	start time.Time     // of the monotonic clock that measures writes
	since atomic.Int64  // when the current write began, by that clock; 0 = none
	keyed time.Duration // when StoreLogs last changed the key, by that clock
}

// Options says where the log is stored and how.
type Options struct {
	Dir     string   // the node's data directory; the log is in log/, its keys are in epochs/
	Key     []byte   // desk.key, with which the log's keys are encrypted. Only tests have none
	Older   [][]byte // the desk's previous keys, with which some may still be encrypted
	Log     *slog.Logger
	Files   types.VFS // where the log's files are stored; nil = the file system. Tests
	Segment int       // size of the log's files in bytes; 0 = raft-wal's default. Tests
}

// Open opens a node's log and its keys. It calls fail with errors after which the node can't continue.
func Open(o Options, fail func(error)) (*Log, error) {
	dir := filepath.Join(o.Dir, "log")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("make the directory of the log: %w; change the owner of %s", err, o.Dir)
	}
	files := cmp.Or[types.VFS](o.Files, fs.New())
	r, meta := rotation{segment.NewFiler(dir, files), NewLogger(o.Log), o.Log, dir, files, fail}, &metadb.BoltMetaDB{}
	w, err := wal.Open(dir, wal.WithLogger(r), wal.WithSegmentSize(o.Segment), wal.WithSegmentFiler(r), wal.WithMetaStore(meta))
	if err != nil {
		if err = errors.Join(err, meta.Close()); disk.IsFull(err) { // raft-wal leaves it locked
			return nil, explain(dir, "open the log", err)
		}
		return nil, fmt.Errorf("the log in %s can't be read: %w; restore a backup, or join the desk again with an empty directory", dir, err)
	}
	last, err := w.LastIndex()
	if err = errors.Join(err, disk.SyncDir(dir)); err != nil { // raft-wal doesn't sync the name of a file that an earlier run has made
		return nil, errors.Join(fmt.Errorf("the log in %s: %w", dir, err), w.Close())
	}
	keys, err := seal.OpenEpochs(filepath.Join(o.Dir, "epochs"), o.Key, last, o.Older...)
	if err != nil {
		return nil, errors.Join(err, w.Close())
	}
	if was := keys.LastAtClose(); last < was {
		err = fmt.Errorf("the log in %s is lost or cut off: it ends at entry %d, and it had %d when it was closed; %s", dir, last, was, Rejoin)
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

// hangs is how long a write may take before the node stops. A leader whose disk hangs would lead for ever, because its heartbeats
// continue.
const hangs = 5 * time.Second

func (w *Log) write(what string, f func() error) error {
	w.since.Store(int64(w.now()))
	err := f()
	w.since.Store(0)
	if err != nil && !errors.Is(err, wal.ErrClosed) {
		err = explain(w.dir, what, err)
		w.fail(err)
	}
	return err
}

// explain adds what to do about a write that has failed.
func explain(dir, what string, err error) error {
	if disk.IsFull(err) {
		return fmt.Errorf("the disk that holds %s is full: %s: %w; make room, then start again", dir, what, err)
	}
	return fmt.Errorf("%s in %s: %w; look at the disk, then start again", what, dir, err)
}

// StoreLog writes one entry.
func (w *Log) StoreLog(l *raft.Log) error { return w.StoreLogs([]*raft.Log{l}) }

// StoreLogs writes entries, with one sync for all.
func (w *Log) StoreLogs(logs []*raft.Log) error {
	return w.write("write the log", func() error {
		if w.now()-w.keyed > newKeyEvery { // here, and not by a timer: a cut of the whole log spares only the current key
			w.NewKey()
			w.keyed = w.now()
		}
		sealed := make([]*raft.Log, len(logs))
		for i, l := range logs {
			var err error
			if sealed[i], err = w.keys.Seal(l); err != nil {
				return err
			}
		}
		return w.WAL.StoreLogs(sealed)
	})
}

// DeleteRange removes entries, at the front after a snapshot or at the end if another leader has overruled them. It destroys keys
// that no entry needs any more.
func (w *Log) DeleteRange(first, last uint64) error {
	return w.write("cut the log", func() error {
		if err := w.WAL.DeleteRange(first, last); err != nil {
			return err
		}
		begins, err := w.WAL.FirstIndex()
		if err != nil {
			return err
		}
		if begins == 0 {
			begins = math.MaxUint64 // nothing is left
		}
		return w.keys.Trim(begins)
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
	if first, err = w.FirstIndex(); err != nil {
		return 0, 0, err
	}
	last, err = w.LastIndex()
	return first, last, err
}

// Read reads an entry and verifies it, because raft-wal doesn't check checksums on reads. Unlike GetLog, it doesn't stop the node
// if the entry can't be read.
func (w *Log) Read(index uint64, l *raft.Log) error {
	if err := w.WAL.GetLog(index, l); err != nil {
		return err
	}
	if l.Index != index {
		return fmt.Errorf("it calls itself %d", l.Index)
	}
	err := w.keys.Open(l)
	if errors.Is(err, seal.ErrNoKey) {
		// raft-wal finds entries that were cut off at the front as long as their file is there.
		if first, err := w.WAL.FirstIndex(); err == nil && (index < first || first == 0) {
			return raft.ErrLogNotFound
		}
	}
	return err
}

// Close closes the log. inOrder says that the node hasn't failed, so that the next start can trust entries before the snapshot.
func (w *Log) Close(inOrder bool) error {
	first, last, err := w.Bounds()
	if err := errors.Join(err, w.WAL.Close()); err != nil {
		return err
	}
	if !inOrder {
		return nil
	}
	return w.keys.Close(first, last)
}

// GetLog reads an entry.
func (w *Log) GetLog(index uint64, l *raft.Log) error {
	err := w.Read(index, l)
	if err != nil && !errors.Is(err, raft.ErrLogNotFound) && !errors.Is(err, wal.ErrClosed) {
		w.fail(fmt.Errorf("the log in %s is damaged: entry %d: %w; %s", w.dir, index, err, Rejoin))
	}
	return err
}

// newKeyEvery is how long the same key is used for new log entries.
const newKeyEvery = time.Hour

// Watch stops the node if a write hangs, until ctx ends.
func (w *Log) Watch(ctx context.Context) {
	var h hangWatch
	for lifetime.Every(ctx, hangs/10) {
		if h.hung(w.now(), time.Duration(w.since.Load())) {
			w.fail(fmt.Errorf("a write to the log in %s has not ended within %s; look at the disk, then start again", w.dir, hangs))
			return
		}
	}
}

// NewKey encrypts the following entries with a new key, so that the previous keys can be destroyed when the log is truncated. It
// returns the last index that needs them, whose entry may still be on its way to the disk.
func (w *Log) NewKey() uint64 { return w.keys.Rotate() }

// Dir returns the directory of the log's files.
func (w *Log) Dir() string { return w.dir }

// hangWatch distinguishes a hanging disk from a process that was stopped or a machine that slept, during which no write could
// finish.
type hangWatch struct {
	last  time.Duration // when it last checked
	awake time.Duration // when it last started to check without a gap
}

// hung reports whether the write that began at since, 0 = none, has been under way for too long.
func (h *hangWatch) hung(now, since time.Duration) bool {
	if now-h.last > hangs/2 && h.last != 0 {
		h.awake = now
	}
	h.last = now
	return since != 0 && now-max(since, h.awake) > hangs
}

// Rejoin says what to do with a node whose data can't be trusted.
const Rejoin = "empty the directory and join the desk again with a new id, or restore a backup"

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

// Check reads all entries after a given one or, after an unclean stop, all entries. When raft starts, it would read entries after
// its snapshot itself, but without a helpful error.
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
			return fmt.Errorf("the log in %s is damaged: entry %d: %w; %s", w.dir, i, err, Rejoin)
		}
	}
	if first == 0 {
		first = last + 1
	}
	return w.keys.Trim(first)
}
