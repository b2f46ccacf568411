// SPDX-License-Identifier: Apache-2.0

// Package store keeps a desk's records in one SQLite file, which is at the same time the state machine's snapshot.
//
// The file is in WAL mode with synchronous=NORMAL: a commit costs no sync, a power cut takes the file back to an earlier
// commit and never damages it, and the raft log, which is synced, holds what was lost. That is why the index of the last
// log entry applied is written in the same transaction as the entry's effects.
//
// There is one writing connection, used by the goroutine that applies the log, and a pool of reading ones. Each table of
// desk.Tables is a WITHOUT ROWID table (key, data), each of its indexes another one (value, key).
package store

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/cluster/disk"
	"refdesk/cluster/lifetime"
)

// File is the name of the database within the data directory.
const File = "desk.db"

// Applied says how much of the log a database contains.
type Applied struct {
	Index uint64 // of the last entry applied; 0 for none
	Term  uint64 // that entry's term
	// Config is the encoded list of members as of the entry ConfigIndex.
	ConfigIndex uint64
	Config      []byte
}

// Store is an open database. View may be called by many goroutines; Begin, Install and Close by the one that applies.
type Store struct {
	dir, path string
	lock      *os.File

	swap    sync.RWMutex // held for writing while the file is exchanged
	write   *conn
	cache   *cache  // of the writing side
	shared  *shared // of the readers
	readers *pool
	closed  bool
	applied Applied // of the last commit; guarded by mu
	mu      sync.Mutex

	writing       sync.Mutex // held from Begin to Commit or Rollback
	pages         int        // written since the last checkpoint was due
	due           lifetime.Flag
	checkpointErr error // of the checkpoint that failed; guarded by mu
	// file and log are the database and its write-ahead log, to be synced. They are open as long as SQLite has them: it would
	// lose its locks on a file that this process closes (POSIX, fcntl).
	file, log *os.File
	end       func() // ends checkpointLoop
}

// Open opens the database in dir, and creates both if need be. It takes the directory for this process alone. Errors are sentences that say
// what to do.
func Open(dir string) (_ *Store, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("make the data directory: %w; choose another, or change its owner", err)
	}
	lock, err := takeLock(dir)
	if err != nil {
		return nil, err
	}
	s := &Store{dir: dir, path: filepath.Join(dir, File), lock: lock, due: lifetime.NewFlag(), end: func() {}}
	defer func() {
		if err != nil {
			s.closeConns()
			_ = disk.Unlock(lock)
		}
	}()
	unclean, err := s.markInUse()
	if err != nil {
		return nil, err
	}
	if err := s.openConns(); err != nil {
		return nil, err
	}
	if unclean {
		if err := s.quickCheck(); err != nil {
			return nil, err
		}
	}
	ctx, stop := context.WithCancel(context.Background())
	var checkpoints sync.WaitGroup
	checkpoints.Go(func() { s.checkpointLoop(ctx) })
	s.end = func() {
		stop()
		checkpoints.Wait()
	}
	return s, nil
}

// Dir returns the data directory.
func (s *Store) Dir() string { return s.dir }

// Applied returns how much of the log the last commit contains.
func (s *Store) Applied() Applied {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.applied
}

// View calls f with one consistent state. It must not be called within f.
func (s *Store) View(ctx context.Context, f func(desk.Source) error) (err error) {
	s.swap.RLock()
	defer s.swap.RUnlock()
	if s.closed {
		return ErrClosed
	}
	c, err := s.readers.take(ctx)
	if err != nil {
		return err
	}
	defer func() { s.readers.give(c) }()
	if c == nil {
		if c, err = openConn(s.path, readPragmas()); err != nil {
			return s.explain(err)
		}
	}
	if err := c.begin(s.shared.newest()); err != nil {
		return s.explain(errors.Join(err, c.end()))
	}
	src := &source{c: c, shared: s.shared, at: c.at}
	err = f(src)
	if src.err != nil || c.at != s.shared.newest() {
		src.err = errors.Join(src.err, c.end())
	}
	if src.err != nil {
		return s.explain(src.err)
	}
	return err
}

// Index returns the index of the last log entry in the state that a View reads.
func Index(src desk.Source) uint64 { return src.(*source).at }

// Size returns how many bytes the database takes, without what only the write-ahead log holds.
func (s *Store) Size() (int64, error) {
	info, err := os.Stat(s.path)
	if err != nil {
		return 0, s.explain(err)
	}
	return info.Size(), nil
}

// ErrClosed means that the store was closed.
var ErrClosed = errors.New("store: closed")

// Sync makes everything committed so far durable. It syncs the write-ahead log beside the database; SQLite itself syncs
// that before it copies pages from it.
func (s *Store) Sync() error {
	s.swap.RLock()
	defer s.swap.RUnlock()
	if s.closed {
		return ErrClosed
	}
	return disk.SyncInChunks(context.Background(), s.log)
}

// Close waits for all readers, and closes the database. It may be called twice.
func (s *Store) Close() error {
	s.end()
	s.swap.Lock()
	defer s.swap.Unlock()
	if s.closed {
		return nil
	}
	s.closed = true
	err := s.closeConns()
	if err == nil {
		err = os.WriteFile(s.cleanPath(), nil, 0o600)
	}
	return errors.Join(err, disk.Unlock(s.lock))
}

// openConns opens the connection for writing, brings the tables up to date, and reads how much is applied.
func (s *Store) openConns() error {
	c, err := openConn(s.path, writePragmas())
	if err != nil {
		return s.explain(err)
	}
	s.write, s.cache, s.readers = c, newCache(), newPool()
	if err := migrate(c); err != nil {
		return s.explain(err)
	}
	if s.file, err = os.OpenFile(s.path, os.O_RDWR, 0); err != nil {
		return s.explain(err)
	}
	if s.log, err = os.OpenFile(s.path+"-wal", os.O_RDWR, 0); err != nil {
		return s.explain(err)
	}
	if err := disk.SyncDir(s.dir); err != nil {
		return err
	}
	a, err := readApplied(c)
	if err != nil {
		return s.explain(err)
	}
	s.shared = newShared(a.Index)
	s.mu.Lock()
	s.applied = a
	s.mu.Unlock()
	return nil
}

// closeConns closes all connections, upon which SQLite checkpoints the write-ahead log and removes it. If an earlier checkpoint
// has failed, it leaves them open until the process ends: the log may be the only durable copy.
func (s *Store) closeConns() error {
	if s.write == nil {
		return nil
	}
	if err := s.checkpointFailure(); err != nil {
		return err
	}
	err := errors.Join(s.readers.close(), s.write.close())
	for _, f := range []*os.File{s.file, s.log} {
		if f != nil {
			err = errors.Join(err, f.Close())
		}
	}
	s.write, s.file, s.log = nil, nil, nil
	return err
}

// checkpointFailure returns the error of the checkpoint that failed, if one did.
func (s *Store) checkpointFailure() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.checkpointErr
}

// readApplied reads how much of the log the database contains.
func readApplied(c *conn) (Applied, error) {
	var a Applied
	err := c.each(statement{text: "SELECT idx, term, config_idx, config FROM applied"}, nil, func(row []driver.Value) {
		a.Index, a.Term, a.ConfigIndex = uint64(row[0].(int64)), uint64(row[1].(int64)), uint64(row[2].(int64))
		a.Config, _ = row[3].([]byte)
	})
	return a, err
}
