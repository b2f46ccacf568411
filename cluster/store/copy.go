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
	"refdesk/cluster/disk"
)

// Copy writes a complete copy of the database to path, which must not exist, and returns how much of the log it contains.
// It reads one state while others go on reading and writing. They would wait long if all of the copy were synced at once.
func (s *Store) Copy(path string) (_ Applied, err error) {
	s.swap.RLock()
	defer s.swap.RUnlock()
	if s.closed {
		return Applied{}, ErrClosed
	}
	c, err := openConn(s.path, []string{"PRAGMA busy_timeout=5000", "PRAGMA synchronous=OFF"})
	if err != nil {
		return Applied{}, s.explain(err)
	}
	err = c.run("VACUUM INTO ?", driver.NamedValue{Ordinal: 1, Value: path})
	if err := errors.Join(err, c.close()); err != nil {
		return Applied{}, errors.Join(fmt.Errorf("copy %s: %w", s.path, err), dropFile(path))
	}
	if err := syncFile(path); err != nil {
		return Applied{}, errors.Join(err, dropFile(path))
	}
	return Inspect(path)
}

// Inspect returns how much of the log a copy contains. It refuses a damaged copy, and one that a later version made.
func Inspect(path string) (_ Applied, err error) {
	if _, err := os.Stat(path); err != nil {
		return Applied{}, err
	}
	c, err := openConn(path, nil)
	if err != nil {
		return Applied{}, err
	}
	defer func() { err = errors.Join(err, c.close()) }()
	if _, err := layoutOf(c); err != nil {
		return Applied{}, fmt.Errorf("%s %w", filepath.Base(path), err)
	}
	if err := checked(c); err != nil {
		return Applied{}, fmt.Errorf("%s is damaged: %w", filepath.Base(path), err)
	}
	return readApplied(c)
}

// Read calls f with the records in a copy. It first migrates a copy that an older version made.
func Read(path string, f func(desk.Source) error) error {
	return read(path, nil, func(c *conn) error {
		if err := errors.Join(migrate(c), c.run("PRAGMA query_only=ON")); err != nil {
			return fmt.Errorf("%s %w", filepath.Base(path), err)
		}
		return nil
	}, f)
}

// Peek calls f with the records in a database and changes nothing, so that a running node may have it open. f must read records by key
// only: a database that another version made can lack indexes.
func Peek(path string, f func(desk.Source) error) error {
	return read(path, readPragmas(), func(*conn) error { return nil }, f)
}

func read(path string, pragmas []string, prepare func(*conn) error, f func(desk.Source) error) (err error) {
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

// Install replaces the database with a copy from another node, unless the database contains at least as much of the log. The copy
// is gone afterwards. If Install is interrupted, either the old database or the new one is there.
func (s *Store) Install(path string) (installed bool, err error) {
	a, err := Inspect(path)
	if err != nil {
		return false, err
	}
	if a.Index <= s.Applied().Index {
		return false, dropFile(path)
	}
	if err := syncFile(path); err != nil {
		return false, err
	}
	s.swap.Lock()
	defer s.swap.Unlock()
	if s.closed {
		return false, ErrClosed
	}
	if err := s.closeConns(); err != nil {
		return false, s.explain(err)
	}
	// A write-ahead log that is still here would be replayed into the new file.
	if info, err := os.Stat(s.path + "-wal"); err == nil && info.Size() > 0 {
		return false, fmt.Errorf("%s-wal could not be folded back; start again", s.path)
	}
	if err := errors.Join(dropFile(s.path+"-wal"), dropFile(s.path+"-shm"), disk.SyncDir(s.dir)); err != nil {
		return false, err
	}
	if err := os.Rename(path, s.path); err != nil {
		return false, fmt.Errorf("install the copy: %w", err)
	}
	if err := disk.SyncDir(s.dir); err != nil {
		return false, err
	}
	return true, s.openConns()
}

func dropFile(path string) error {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

func syncFile(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	if err := errors.Join(disk.SyncInChunks(context.Background(), f), f.Close()); err != nil {
		return fmt.Errorf("sync %s: %w", path, err)
	}
	return nil
}

// ReadFile lets read see the bytes of the database file. Nothing else in this process may open that file: closing it would end SQLite's locks, and
// the next program to look into the database would take itself for the last one and remove the write-ahead log.
func (s *Store) ReadFile(read func(io.Reader) error) error {
	s.swap.RLock()
	defer s.swap.RUnlock()
	return read(io.NewSectionReader(s.file, 0, math.MaxInt64))
}
