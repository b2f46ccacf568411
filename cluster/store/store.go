// SPDX-License-Identifier: Apache-2.0

// Package store keeps a desk's records in one SQLite file, which is at the same time the state
// machine's snapshot.
//
// The Raft log, which is synced, makes a change durable. So a commit only publishes its changes in
// memory (pending.go), where reads see them, and they are flushed to SQLite in batches (flush.go). The
// file is in WAL mode with synchronous=NORMAL: a flush costs no sync, and a power cut takes the file
// back to an earlier flush and never damages it. Each flush includes the index of the last log entry
// applied, after which a start replays the log.
//
// There is one writing connection, used by the goroutine that applies the log, and a pool of
// reading ones. Each table of desk.Tables is a WITHOUT ROWID table (key, data), each of its indexes
// another one (value, key).
package store

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/lifetime"
)

// File is the name of the database within the data directory.
const File = "desk.db"

// Applied is a database's position in the Raft log.
type Applied struct {
	Index uint64 // of the last entry applied; 0 for none
	Term  uint64 // that entry's term
	// Config is the encoded Raft configuration from the entry at ConfigIndex.
	ConfigIndex uint64
	Config      []byte
}

// Store is an open database. View is safe for concurrent use. Begin, Install and Close must be
// called from the goroutine that applies the log.
type Store struct {
	dir, path string
	lock      *os.File

	swap      sync.RWMutex // write-locked while the file is replaced or closed
	write     *conn
	cache     *writeCache
	readCache *readCache
	readers   *pool
	closed    bool
	state     atomic.Pointer[state]

	mu      sync.Mutex
	failure error         // of the flush or checkpoint that failed; guarded by mu
	failed  chan struct{} // closed when failure is set

	writing     sync.Mutex  // held from Begin to Commit or Rollback
	reached     reachedFile // guarded by writing
	flushDue    lifetime.Flag
	stopFlushes func()

	pages         int // written since the last checkpoint was due
	checkpointDue lifetime.Flag
	// file and wal are kept for syncing. They must stay open as long as SQLite's connections,
	// because closing any descriptor of a file releases the process's POSIX locks on it.
	file, wal       *os.File
	stopCheckpoints func()
}

// Open opens or creates the database in dir and locks the directory. Its errors are worded for
// administrators.
func Open(dir string) (_ *Store, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("create data directory: %w; choose another, or change its owner", err)
	}

	lock, err := takeLock(dir)
	if err != nil {
		return nil, err
	}

	s := &Store{
		dir:           dir,
		path:          filepath.Join(dir, File),
		lock:          lock,
		failed:        make(chan struct{}),
		flushDue:      lifetime.NewFlag(),
		checkpointDue: lifetime.NewFlag(),
	}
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
	if err := s.reached.load(dir); err != nil {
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

	s.stopFlushes = startLoop(s.flushLoop)
	s.stopCheckpoints = startLoop(s.checkpointLoop)
	return s, nil
}

// startLoop runs loop in a goroutine. stop ends it and waits for it.
func startLoop(loop func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { loop(ctx) })
	return func() {
		cancel()
		running.Wait()
	}
}

// Dir returns the data directory.
func (s *Store) Dir() string { return s.dir }

// Applied returns the log position of the last commit, which may still be pending.
func (s *Store) Applied() Applied { return s.state.Load().applied }

// View calls f with a consistent snapshot. f must not call View.
func (s *Store) View(ctx context.Context, f func(desk.ReadTx) error) (err error) {
	s.swap.RLock()
	defer s.swap.RUnlock()

	if s.closed {
		return ErrClosed
	}

	c, err := s.readers.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { s.readers.release(c) }()

	if c == nil {
		c, err = openConn(s.path, readPragmas())
		if err != nil {
			return s.explain(err)
		}
	}

	// The state is loaded first, so SQLite's snapshot is either its base or a later flush, which has
	// all of its changes.
	now := s.state.Load()
	if err := c.begin(now.generation); err != nil {
		return s.explain(errors.Join(err, c.end()))
	}

	src := &source{c: c, readCache: s.readCache, index: c.readIndex}
	if c.readIndex == now.base {
		src.overlay = now.overlay
		src.index = now.applied.Index
	}

	err = f(viewSource{src})
	if src.err != nil || !c.isCurrent(s.state.Load().generation) {
		src.err = errors.Join(src.err, c.end())
	}
	if src.err != nil {
		return s.explain(src.err)
	}

	return err
}

// Index returns the index of the last log entry in the state that a View reads.
func Index(src desk.ReadTx) uint64 { return src.(viewSource).index }

// Size returns the size of the database file, excluding the WAL.
func (s *Store) Size() (int64, error) {
	info, err := os.Stat(s.path)
	if err != nil {
		return 0, s.explain(err)
	}
	return info.Size(), nil
}

// FullSize is like Size, but includes the WAL, which can hold most of a young database.
func (s *Store) FullSize() (int64, error) {
	size, err := s.Size()
	if info, errWAL := os.Stat(s.path + "-wal"); errWAL == nil {
		size += info.Size()
	}
	return size, err
}

// ErrClosed means that the store was closed.
var ErrClosed = errors.New("store: closed")

// Sync makes all commits so far durable: it flushes them, and syncs the WAL.
func (s *Store) Sync() error {
	s.swap.RLock()
	defer s.swap.RUnlock()
	if err := s.flush(); err != nil {
		return err
	}
	return disk.SyncInChunks(context.Background(), s.wal)
}

// Close waits for all readers, flushes, and closes the database. It may be called twice.
func (s *Store) Close() error {
	s.stopFlushes()
	s.stopCheckpoints()
	s.swap.Lock()
	defer s.swap.Unlock()

	if s.closed {
		return nil
	}

	err := s.flush()
	s.closed = true
	if err == nil {
		err = s.closeConns()
	}
	if err == nil {
		err = os.WriteFile(s.cleanPath(), nil, 0o600)
	}
	return errors.Join(err, s.reached.close(s.state.Load().base), disk.Unlock(s.lock))
}

// openConns opens the write connection, migrates the schema and loads the log position.
func (s *Store) openConns() error {
	c, err := openConn(s.path, writePragmas())
	if err != nil {
		return s.explain(err)
	}

	s.write = c
	s.cache = newWriteCache()
	s.readers = newPool()
	if err := migrate(c); err != nil {
		return s.explain(err)
	}

	s.file, err = os.OpenFile(s.path, os.O_RDWR, 0)
	if err != nil {
		return s.explain(err)
	}

	s.wal, err = os.OpenFile(s.path+"-wal", os.O_RDWR, 0)
	if err != nil {
		return s.explain(err)
	}
	if err := disk.SyncDir(s.dir); err != nil {
		return err
	}

	a, err := readApplied(c)
	if err != nil {
		return s.explain(err)
	}

	s.readCache = newReadCache(a.Index)
	s.state.Store(&state{overlay: overlay{pending: newPending()}, applied: a, base: a.Index, generation: 1})
	return nil
}

// closeConns closes all connections, upon which SQLite checkpoints the write-ahead log and removes
// it. If the store has failed, it leaves them open until the process ends: the log may be the
// only durable copy.
func (s *Store) closeConns() error {
	if s.write == nil {
		return nil
	}
	if err := s.Err(); err != nil {
		return err
	}

	err := errors.Join(s.readers.close(), s.write.close())
	for _, f := range []*os.File{s.file, s.wal} {
		if f != nil {
			err = errors.Join(err, f.Close())
		}
	}

	s.write = nil
	s.file = nil
	s.wal = nil
	return err
}

// Failed returns a channel that is closed when a flush or a checkpoint has failed. No transaction can
// begin after that.
func (s *Store) Failed() <-chan struct{} { return s.failed }

// Err returns why the store has failed, or nil.
func (s *Store) Err() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.failure
}

// fail keeps the first failure.
func (s *Store) fail(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failure == nil {
		s.failure = err
		close(s.failed)
	}
}

// readApplied reads the database's log position.
func readApplied(c *conn) (Applied, error) {
	var a Applied
	err := c.each(statement{text: "SELECT idx, term, config_idx, config FROM applied"}, nil, func(row []driver.Value) {
		a.Index = uint64(row[0].(int64))
		a.Term = uint64(row[1].(int64))
		a.ConfigIndex = uint64(row[2].(int64))
		a.Config, _ = row[3].([]byte)
	})
	return a, err
}
