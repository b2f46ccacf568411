// SPDX-License-Identifier: Apache-2.0

package store

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"math"
	"os"
	"time"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/lifetime"
)

// SQLite's automatic checkpoint runs inside a commit and syncs everything at once, which stalls
// that commit and every other fsync on the disk. So checkpoints run in a background goroutine and
// sync in chunks. Only the last few pages are copied with the writer blocked.
const (
	checkpointAfter  = 16 << 20 / pageSize // pages written, after which a checkpoint is due
	maxBlockingPages = 1 << 20 / pageSize  // pages that may be copied with the writer blocked

	// Freeing a large file is slow (about 20 ms for 64 MB). So the WAL is truncated in steps, and
	// kept at its usual size plus room for writes during a checkpoint.
	retainedWALSize = 32 << 20
	truncateStep    = 4 << 20
	walHeaderSize   = 32            // bytes; see the SQLite file format
	walFrameSize    = pageSize + 24 // one page in the log
)

// countWrittenPages counts the pages that a commit has written, and requests a checkpoint when there are many.
func (s *Store) countWrittenPages() {
	pages, _, _ := s.write.c.(sqlite.DBStatus).Status(sqlite.DBStatusCacheWrite, true) // fails only for unknown counters
	s.pages += pages
	if s.pages >= checkpointAfter {
		s.pages = 0
		s.checkpointDue.Set()
	}
}

// checkpointLoop runs a checkpoint whenever the write-ahead log has become long. If one fails, so
// does the store.
func (s *Store) checkpointLoop(ctx context.Context) {
	for lifetime.Wait(ctx, s.checkpointDue) {
		if err := s.checkpoint(ctx, retainedWALSize); err != nil && !errors.Is(err, context.Canceled) {
			s.fail(err)
			return
		}
	}
}

// checkpoint copies WAL pages to the database concurrently with the writer, then blocks the writer
// for the last few. That lets SQLite restart the WAL, unless a reader holds an older snapshot; it
// then grows until the next checkpoint. Unused WAL space beyond keep bytes is truncated.
func (s *Store) checkpoint(ctx context.Context, keep int64) error {
	s.swap.RLock()
	defer s.swap.RUnlock()

	if s.closed {
		return nil
	}

	c, err := openConn(s.path, []string{"PRAGMA busy_timeout=0", "PRAGMA synchronous=OFF"})
	if err != nil {
		return s.explain(err)
	}

	inChunks := func(f *os.File) error { return disk.SyncInChunks(ctx, f) }
	err = s.shrinkWAL(c, keep)
	remaining := math.MaxInt
	for before := remaining; err == nil && remaining > maxBlockingPages; before = remaining {
		remaining, err = s.checkpointCommitted(ctx, c, inChunks)
		if remaining >= before {
			break // a reader holds an older snapshot
		}
	}

	if err == nil && remaining > 0 && remaining <= maxBlockingPages {
		s.writing.Lock()
		_, err = s.checkpointCommitted(ctx, c, (*os.File).Sync)
		s.writing.Unlock()
	}
	return s.explain(errors.Join(err, c.close()))
}

// shrinkWAL truncates the unused end of the WAL. SQLite reuses the file after a checkpoint but
// never shortens it.
func (s *Store) shrinkWAL(c *conn, keep int64) error {
	for {
		cut, err := s.shrinkWALStep(c, keep)
		if err != nil || !cut {
			return err
		}
	}
}

// shrinkWALStep truncates up to truncateStep bytes and reports whether it did.
func (s *Store) shrinkWALStep(c *conn, keep int64) (bool, error) {
	s.writing.Lock()
	defer s.writing.Unlock()

	info, err := s.wal.Stat()
	if err != nil || info.Size() <= keep {
		return false, err
	}

	busy := int64(1)
	frames := int64(-1) // SQLite also reports -1 if it cannot tell
	err = c.each(statement{text: "PRAGMA wal_checkpoint(NOOP)"}, nil, func(row []driver.Value) {
		busy = row[0].(int64)
		frames = row[1].(int64)
	})
	if err != nil || busy != 0 || frames < 0 {
		return false, err
	}

	size := max(info.Size()-truncateStep, keep, walHeaderSize+frames*walFrameSize)
	if size >= info.Size() {
		return false, nil
	}
	return true, s.wal.Truncate(size)
}

// checkpointCommitted copies what is committed so far into the database and returns how many pages
// are left. It syncs both files itself, because c runs with synchronous=OFF: first the write-ahead
// log, then the database. It holds a read transaction meanwhile, so that SQLite neither copies
// later commits nor overwrites the log before the database is durable. After an error that
// transaction stays open for good, which protects the log.
func (s *Store) checkpointCommitted(ctx context.Context, c *conn, sync func(*os.File) error) (remaining int, err error) {
	reader, err := s.readers.acquire(ctx)
	if err != nil {
		return 0, err
	}

	if reader == nil {
		reader, err = openConn(s.path, readPragmas())
		if err != nil {
			return 0, err
		}
	}

	if err := errors.Join(reader.begin(unknownGeneration), sync(s.wal)); err != nil {
		return 0, err
	}

	err = c.each(statement{text: "PRAGMA wal_checkpoint(PASSIVE)"}, nil, func(row []driver.Value) {
		remaining = int(row[1].(int64) - row[2].(int64))
	})

	if err := errors.Join(err, sync(s.file)); err != nil {
		return 0, err
	}

	err = reader.end()
	s.readers.release(reader)
	return remaining, err
}

const (
	// truncateRetry is the delay between TruncateLog's attempts.
	truncateRetry = 20 * time.Millisecond
	// maxShrinkAttempts is how often TruncateLog tries to shrink a large WAL in steps before
	// truncating it at once. Shrinking needs a commit, and without commits there is no writer to
	// delay.
	maxShrinkAttempts = 10
)

// TruncateLog flushes, checkpoints and empties the WAL, so that it retains no deleted data. The
// database file is covered by secure_delete and WipeUnusedSpace. TruncateLog waits for readers of older
// snapshots.
func (s *Store) TruncateLog(ctx context.Context) error {
	if err := s.Flush(); err != nil {
		return err
	}

	for attempt := 1; ; attempt++ {
		err := s.checkpoint(ctx, 0) // do most of the work without blocking the writer
		if err != nil {
			return err
		}

		done, err := s.tryTruncateLog(ctx, attempt > maxShrinkAttempts)
		if done || err != nil {
			return err
		}
		if !lifetime.Sleep(ctx, truncateRetry) {
			return errors.Join(fmt.Errorf("truncate %s-wal: blocked by a long-running reader", s.path), ctx.Err())
		}
	}
}

// tryTruncateLog blocks the writer, checkpoints the remaining pages and truncates the WAL. SQLite
// need not sync, because the database is durable by then. A large WAL is skipped unless force is
// set.
func (s *Store) tryTruncateLog(ctx context.Context, force bool) (bool, error) {
	s.swap.RLock()
	defer s.swap.RUnlock()

	if s.closed {
		return false, ErrClosed
	}
	if info, err := s.wal.Stat(); err != nil || (info.Size() > truncateStep && !force) {
		return false, s.explain(err)
	}

	c, err := openConn(s.path, []string{"PRAGMA busy_timeout=0", "PRAGMA synchronous=OFF"})
	if err != nil {
		return false, s.explain(err)
	}

	s.writing.Lock()
	defer s.writing.Unlock()

	remaining, err := s.checkpointCommitted(ctx, c, (*os.File).Sync)
	if err != nil || remaining > 0 {
		return false, s.explain(errors.Join(err, c.close()))
	}

	busy := 1
	if err = s.readers.endIdle(); err == nil {
		busy, err = queryInt(c, "PRAGMA wal_checkpoint(TRUNCATE)")
	}
	if sqliteErr, ok := errors.AsType[*sqlite.Error](err); ok && sqliteErr.Code()&0xff == sqlite3.SQLITE_BUSY {
		busy = 1
		err = nil
	}
	if err := errors.Join(err, c.close()); err != nil {
		return false, s.explain(err)
	}

	return busy == 0, nil
}
