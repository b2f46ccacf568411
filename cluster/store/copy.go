// SPDX-License-Identifier: Apache-2.0

package store

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
)

// Copy writes a consistent copy of the database to path, which must not exist, and returns its log
// position. After a flush, it blocks neither readers nor the writer, and syncs in chunks to avoid
// delaying them.
func (s *Store) Copy(path string) (_ Applied, err error) {
	s.swap.RLock()
	defer s.swap.RUnlock()

	if err := s.flush(); err != nil {
		return Applied{}, err
	}

	c, err := openConn(s.path, []string{"PRAGMA busy_timeout=5000", "PRAGMA synchronous=OFF"})
	if err != nil {
		return Applied{}, s.explain(err)
	}

	err = c.run("VACUUM INTO ?", driver.NamedValue{Ordinal: 1, Value: path})
	if err := errors.Join(err, c.close()); err != nil {
		return Applied{}, errors.Join(fmt.Errorf("copy %s: %w", s.path, err), removeIfExists(path))
	}
	if err := SyncFile(path); err != nil {
		return Applied{}, errors.Join(err, removeIfExists(path))
	}
	return Inspect(path)
}

// Inspect returns the log position of a copy. It fails if the copy is corrupt or has a newer
// schema.
func Inspect(path string) (_ Applied, err error) {
	if _, err := os.Stat(path); err != nil {
		return Applied{}, err
	}

	c, err := openConn(path, nil)
	if err != nil {
		return Applied{}, err
	}
	defer func() { err = errors.Join(err, c.close()) }()

	if _, err := schemaVersion(c); err != nil {
		return Applied{}, fmt.Errorf("%s %w", filepath.Base(path), err)
	}
	if err := checkIntegrity(c); err != nil {
		return Applied{}, fmt.Errorf("%s is damaged: %w", filepath.Base(path), err)
	}
	return readApplied(c)
}

// Read calls f with the records in a copy. It first migrates a copy that an older version made.
func Read(path string, f func(desk.ReadTx) error) error {
	return read(path, nil, func(c *conn) error {
		if err := errors.Join(migrate(c), c.run("PRAGMA query_only=ON")); err != nil {
			return fmt.Errorf("%s %w", filepath.Base(path), err)
		}
		return nil
	}, f)
}

// Peek calls f with read-only access to a database, which a running node may have open. f must read
// only by key, because another version's database may lack indexes. It does not see pending changes,
// so only the feature level and writeThroughTables are current.
func Peek(path string, f func(desk.ReadTx) error) error {
	return read(path, readPragmas(), func(*conn) error { return nil }, f)
}

func read(path string, pragmas []string, prepare func(*conn) error, f func(desk.ReadTx) error) (err error) {
	if _, err := os.Stat(path); err != nil {
		return err
	}

	c, err := openConn(path, pragmas)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.close()) }()

	if err := prepare(c); err != nil {
		return err
	}

	src := &source{c: c}
	return errors.Join(f(src), src.err)
}

// Install atomically replaces the database with the copy at path, if the copy has a higher applied
// index. The file at path is consumed either way.
func (s *Store) Install(path string) (installed bool, err error) {
	a, err := Inspect(path)
	if err != nil {
		return false, err
	}
	if a.Index <= s.Applied().Index {
		if err := s.Sync(); err != nil { // Raft drops its log next, so the file must have what the copy has
			return false, err
		}
		return false, removeIfExists(path)
	}
	if err := SyncFile(path); err != nil {
		return false, err
	}

	s.swap.Lock()
	defer s.swap.Unlock()

	if err := s.flush(); err != nil {
		return false, err
	}
	if err := s.closeConns(); err != nil {
		return false, s.explain(err)
	}

	// A write-ahead log that is still here would be replayed into the new file.
	if info, err := os.Stat(s.path + "-wal"); err == nil && info.Size() > 0 {
		return false, fmt.Errorf("%s-wal could not be checkpointed; restart the node", s.path)
	}
	if err := errors.Join(removeIfExists(s.path+"-wal"), removeIfExists(s.path+"-shm"), disk.SyncDir(s.dir)); err != nil {
		return false, err
	}
	if err := os.Rename(path, s.path); err != nil {
		return false, fmt.Errorf("install snapshot: %w", err)
	}

	if err := disk.SyncDir(s.dir); err != nil {
		return false, err
	}
	return true, s.openConns()
}

func removeIfExists(path string) error {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// SyncFile makes a copy durable.
func SyncFile(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	if err := errors.Join(disk.SyncInChunks(context.Background(), f), f.Close()); err != nil {
		return fmt.Errorf("sync %s: %w", path, err)
	}
	return nil
}

// ReadFile calls read with the raw database file. No other code in this process may open that file:
// closing it would release SQLite's POSIX locks, and the next process to use the database would
// assume that it is alone and delete the WAL.
func (s *Store) ReadFile(read func(io.Reader) error) error {
	s.swap.RLock()
	defer s.swap.RUnlock()
	return read(io.NewSectionReader(s.file, 0, math.MaxInt64))
}
