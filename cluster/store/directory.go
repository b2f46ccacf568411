// SPDX-License-Identifier: Apache-2.0

package store

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"refdesk/cluster/lib/disk"
)

// The files that show whether the database is in use.
const (
	lockFile  = "lock"  // rewritten by each Open
	cleanFile = "clean" // exists from Close until the next Open
)

// takeLock locks the directory for this process.
func takeLock(dir string) (*os.File, error) {
	f, err := os.OpenFile(filepath.Join(dir, lockFile), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, fmt.Errorf("the data directory can't be written: %w; change its owner, or choose another", err)
	}

	if err := disk.Lock(f); err != nil {
		defer f.Close()
		if errors.Is(err, syscall.EWOULDBLOCK) {
			pid, _ := io.ReadAll(io.LimitReader(f, 20))
			return nil, fmt.Errorf("%s is in use by another refdesk (pid %s); stop that one, or choose another directory",
				dir, strings.TrimSpace(string(pid)))
		}
		return nil, fmt.Errorf("lock the data directory %s: %w", dir, err)
	}

	err = f.Truncate(0)
	if err == nil {
		_, err = f.WriteAt(fmt.Appendf(nil, "%d\n", os.Getpid()), 0)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("the data directory can't be written: %w", err), disk.Unlock(f))
	}
	return f, nil
}

func (s *Store) cleanPath() string { return filepath.Join(s.dir, cleanFile) }

// StoppedCleanly reports whether the database in dir has everything that the last process wrote to it,
// because that process closed it or the machine has not been restarted since. Open destroys the
// evidence. Reached tells whether there were pending changes besides.
func StoppedCleanly(dir string) bool {
	if _, err := os.Stat(filepath.Join(dir, cleanFile)); err == nil {
		return true
	}

	lock, err := os.Stat(filepath.Join(dir, lockFile))
	return err == nil && disk.SinceBoot(lock.ModTime())
}

// markInUse records that the store is open, and reports whether the last process ended without Close.
func (s *Store) markInUse() (unclean bool, err error) {
	err = os.Remove(s.cleanPath())
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, fmt.Errorf("the data directory can't be written: %w", err)
	}
	_, statErr := os.Stat(s.path)
	return err != nil && statErr == nil, nil
}

// maxQuickCheckSize is the largest database that is checked at a start after an unclean stop. A larger one
// would take too long; damage in it shows as an error when the page is read.
const maxQuickCheckSize = 64 << 20

// quickCheck looks for damage in the structure of the database.
func (s *Store) quickCheck() error {
	info, err := os.Stat(s.path)
	if err != nil {
		return s.explain(err)
	}
	if info.Size() > maxQuickCheckSize {
		return nil
	}
	return s.explain(checkIntegrity(s.write))
}

// CheckIntegrity looks for damage in the structure of the database, whatever its size. The caller must
// not be in a transaction.
func (s *Store) CheckIntegrity() error {
	s.writing.Lock()
	defer s.writing.Unlock()
	return checkIntegrity(s.write)
}

func checkIntegrity(c *conn) error {
	found, err := c.queryStrings("PRAGMA quick_check(1)")
	if err == nil && (len(found) != 1 || found[0] != "ok") {
		err = &corruptionError{strings.Join(strings.Fields(strings.Join(found, " ")), " ")}
	}
	return err
}

// corruptionError reports a failed integrity check.
type corruptionError struct{ what string }

func (d *corruptionError) Error() string { return d.what }

// explain wraps a database error with the path and advice for the administrator.
func (s *Store) explain(err error) error {
	var sqliteErr *sqlite.Error
	var corrupt *corruptionError
	var newer *newerError
	var foreign foreignError

	switch {
	case err == nil:
		return nil
	case errors.As(err, &newer), errors.As(err, &foreign):
		return fmt.Errorf("%s %w", s.path, err)
	case errors.As(err, &corrupt):
		return fmt.Errorf("%s is damaged: %w; restore a backup, or rejoin the cluster with an empty directory", s.path, err)
	case errors.Is(err, syscall.ENOSPC):
		return s.explainFull(err)
	case !errors.As(err, &sqliteErr):
		return fmt.Errorf("%s: %w", s.path, err)
	}

	code := sqliteErr.Code() & 0xff
	if sqliteErr.Code() == sqlite3.SQLITE_IOERR_SHMSIZE { // at startup, a full disk first shows when the -shm file grows
		code = sqlite3.SQLITE_FULL
	}

	switch code {
	case sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB:
		return fmt.Errorf("%s is damaged: %w; restore a backup, or rejoin the cluster with an empty directory", s.path, err)
	case sqlite3.SQLITE_FULL:
		return s.explainFull(err)
	case sqlite3.SQLITE_READONLY, sqlite3.SQLITE_CANTOPEN, sqlite3.SQLITE_PERM, sqlite3.SQLITE_AUTH:
		return fmt.Errorf("%s can't be written: %w; change its owner", s.path, err)
	}

	return fmt.Errorf("%s: %w", s.path, err)
}

func (s *Store) explainFull(err error) error {
	return fmt.Errorf("the disk that holds %s is full: %w; free up space, then restart", s.path, err)
}
