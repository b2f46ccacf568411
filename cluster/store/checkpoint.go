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

	"refdesk/cluster/disk"
	"refdesk/cluster/lifetime"
)

// SQLite by itself checkpoints within a commit: it copies the write-ahead log into the database and syncs all of it at once.
// That commit, and every other sync on the same disk, would wait for 16 MB. So checkpoints run here in a goroutine of their
// own, beside the writer, and sync in chunks. Only the last few pages are copied while the writer waits.
const (
	checkpointAfter = 16 << 20 / pageSize // pages written, after which a checkpoint is due
	checkpointRest  = 1 << 20 / pageSize  // the most pages that the writer may have to wait for

	// A file system frees a large file slowly, here 64 MB in 20 ms. So the write-ahead log is cut in pieces, and kept at a length that it
	// usually needs, with room for what is written during a checkpoint.
	keptLog   = 32 << 20
	cutAtOnce = 4 << 20
	logHeader = 32            // bytes, as SQLite's file format has it
	logFrame  = pageSize + 24 // one page in the log
)

// wrote counts the pages that a commit has written, and requests a checkpoint when there are many.
func (s *Store) wrote() {
	pages, _, _ := s.write.c.(sqlite.DBStatus).Status(sqlite.DBStatusCacheWrite, true) // it only fails for unknown counters
	if s.pages += pages; s.pages >= checkpointAfter {
		s.pages = 0
		s.due.Set()
	}
}

// checkpointLoop runs a checkpoint whenever the write-ahead log has become long. If one fails, so does the next transaction.
func (s *Store) checkpointLoop(ctx context.Context) {
	for lifetime.Wait(ctx, s.due) {
		if err := s.checkpoint(ctx, keptLog); err != nil && !errors.Is(err, context.Canceled) {
			s.mu.Lock()
			s.checkpointErr = err
			s.mu.Unlock()
			return
		}
	}
}

// checkpoint copies pages while the writer goes on, until few are left, and copies those while the writer waits. SQLite then
// overwrites the write-ahead log from its start. While a reader uses an older state it can't; the log grows until the next
// checkpoint. What of its file is longer than keep, and not in use, is cut off.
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
	err = s.shortenLog(c, keep)
	rest := math.MaxInt
	for before := rest; err == nil && rest > checkpointRest; before = rest {
		if rest, err = s.checkpointCommitted(ctx, c, inChunks); rest >= before {
			break // somebody reads an older state
		}
	}
	if err == nil && rest > 0 && rest <= checkpointRest {
		s.writing.Lock()
		_, err = s.checkpointCommitted(ctx, c, (*os.File).Sync)
		s.writing.Unlock()
	}
	return s.explain(errors.Join(err, c.close()))
}

// shortenLog truncates the write-ahead log behind the frames that SQLite uses: after a checkpoint SQLite starts the file anew, but leaves
// it as long as it was.
func (s *Store) shortenLog(c *conn, keep int64) error {
	for {
		cut, err := s.cutLog(c, keep)
		if err != nil || !cut {
			return err
		}
	}
}

// cutLog removes one piece from the end, and reports whether there was one to remove.
func (s *Store) cutLog(c *conn, keep int64) (bool, error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	info, err := s.log.Stat()
	if err != nil || info.Size() <= keep {
		return false, err
	}
	busy, frames := int64(1), int64(-1) // frames is -1, too, when SQLite can't tell
	err = c.each(statement{text: "PRAGMA wal_checkpoint(NOOP)"}, nil, func(row []driver.Value) { busy, frames = row[0].(int64), row[1].(int64) })
	if err != nil || busy != 0 || frames < 0 {
		return false, err
	}
	size := max(info.Size()-cutAtOnce, keep, logHeader+frames*logFrame)
	if size >= info.Size() {
		return false, nil
	}
	return true, s.log.Truncate(size)
}

// checkpointCommitted copies what is committed so far into the database and returns how many pages are left. It syncs both
// files itself, because c runs with synchronous=OFF: first the write-ahead log, then the database. It holds a read transaction
// meanwhile, so that SQLite neither copies later commits nor overwrites the log before the database is durable. After an error
// that transaction stays open for good, which protects the log.
func (s *Store) checkpointCommitted(ctx context.Context, c *conn, sync func(*os.File) error) (rest int, err error) {
	reader, err := s.readers.take(ctx)
	if err != nil {
		return 0, err
	}
	if reader == nil {
		if reader, err = openConn(s.path, readPragmas()); err != nil {
			return 0, err
		}
	}
	if err := errors.Join(reader.end(), reader.begin(s.shared.newest()), sync(s.log)); err != nil {
		return 0, err
	}
	err = c.each(statement{text: "PRAGMA wal_checkpoint(PASSIVE)"}, nil, func(row []driver.Value) {
		rest = int(row[1].(int64) - row[2].(int64))
	})
	if err := errors.Join(err, sync(s.file)); err != nil {
		return 0, err
	}
	err = reader.end()
	s.readers.give(reader)
	return rest, err
}

const (
	// truncateRetry is how long TruncateLog waits between two attempts while somebody reads an old state.
	truncateRetry = 20 * time.Millisecond
	// truncatePatience is how many attempts a long log gets to be shortened first. That takes a commit; where nobody commits, nobody waits.
	truncatePatience = 10
)

// TruncateLog checkpoints the write-ahead log and empties its file, so that it holds nothing of what was deleted. The database
// itself overwrites what is deleted (secure_delete). TruncateLog waits for those who read an older state.
func (s *Store) TruncateLog(ctx context.Context) error {
	for attempt := 1; ; attempt++ {
		err := s.checkpoint(ctx, 0) // of most of it, while others write
		if err != nil {
			return err
		}
		done, err := s.tryTruncateLog(ctx, attempt > truncatePatience)
		if done || err != nil {
			return err
		}
		if !lifetime.Sleep(ctx, truncateRetry) {
			return errors.Join(fmt.Errorf("empty %s-wal: somebody reads an old state for too long", s.path), ctx.Err())
		}
	}
}

// tryTruncateLog copies the rest, and empties the file while the writer waits. SQLite needn't sync then: the database is durable already.
// Of a long file it does so only when told to.
func (s *Store) tryTruncateLog(ctx context.Context, long bool) (bool, error) {
	s.swap.RLock()
	defer s.swap.RUnlock()
	if s.closed {
		return false, ErrClosed
	}
	if info, err := s.log.Stat(); err != nil || info.Size() > cutAtOnce && !long {
		return false, s.explain(err)
	}
	c, err := openConn(s.path, []string{"PRAGMA busy_timeout=0", "PRAGMA synchronous=OFF"})
	if err != nil {
		return false, s.explain(err)
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	rest, err := s.checkpointCommitted(ctx, c, (*os.File).Sync)
	if err != nil || rest > 0 {
		return false, s.explain(errors.Join(err, c.close()))
	}
	busy := 1
	if err = s.readers.endIdle(); err == nil {
		busy, err = number(c, "PRAGMA wal_checkpoint(TRUNCATE)")
	}
	if lite, ok := errors.AsType[*sqlite.Error](err); ok && lite.Code()&0xff == sqlite3.SQLITE_BUSY {
		busy, err = 1, nil
	}
	if err := errors.Join(err, c.close()); err != nil {
		return false, s.explain(err)
	}
	return busy == 0, nil
}
