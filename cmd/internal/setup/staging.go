// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"refdesk/cluster/lib/disk"
)

// stagingName is the name, or name prefix, of the directory in which a new desk is assembled.
const stagingName = ".refdesk-init"

// staging is a new desk that has not been moved into place yet.
type staging struct {
	dir  string // staging directory
	dest string
	lock *os.File // lock on dest; nil if dest did not exist
}

// beginStaging creates a staging directory. If dest exists, it is created inside dest, whose parent
// may not be writable. Otherwise it is a sibling that commit renames to dest.
func beginStaging(dest string) (*staging, error) {
	lock, err := os.Open(dest)
	if errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(filepath.Dir(dest), 0o755); err != nil {
			return nil, fmt.Errorf("create directory: %w; choose another", err)
		}
		dir, err := os.MkdirTemp(filepath.Dir(dest), stagingName+"-")
		if err != nil {
			return nil, fmt.Errorf("create directory: %w; choose another", err)
		}
		return &staging{dir: dir, dest: dest}, nil
	}

	if err != nil {
		return nil, fmt.Errorf("read %s: %w; choose another directory", dest, err)
	}

	m := &staging{dir: filepath.Join(dest, stagingName), dest: dest, lock: lock}
	if err := disk.Lock(lock); err != nil {
		busy := fmt.Errorf("a desk is already being created in %s; wait for it, or choose another directory", dest)
		return nil, errors.Join(busy, lock.Close())
	}

	err = m.clear()
	if err == nil {
		err = checkEmpty(dest)
	}

	if err == nil {
		if err = os.Mkdir(m.dir, 0o700); err != nil {
			err = fmt.Errorf("create directory: %w; run this as the directory's owner, or choose another", err)
		}
	}

	if err != nil {
		return nil, errors.Join(err, disk.Unlock(lock))
	}
	return m, nil
}

// clear removes the leftovers of an interrupted attempt. commit moves the data directory last, so
// if that is in place the desk is complete and is left alone.
func (s *staging) clear() error {
	if !exists(s.dir) || exists(s.dest, dataDir) {
		return nil
	}

	for _, name := range []string{configFile, caFile, certFile, keyFile, serverCertFile, serverKeyFile, stagingName} {
		if err := os.RemoveAll(filepath.Join(s.dest, name)); err != nil {
			return fmt.Errorf("clean up after an interrupted attempt: %w", err)
		}
	}
	return nil
}

// commit moves the desk into place.
func (s *staging) commit() error {
	if s.lock == nil {
		if err := os.Rename(s.dir, s.dest); err != nil {
			return fmt.Errorf("move the desk into %s: %w; choose another directory", s.dest, err)
		}
		return nil
	}

	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return fmt.Errorf("move the desk into %s: %w", s.dest, err)
	}

	names := []string{dataDir}
	for _, e := range entries {
		if e.Name() != dataDir {
			names = append([]string{e.Name()}, names...)
		}
	}

	if err := ChownToDirOwner(s.dest, stagingName); err != nil {
		return err
	}

	for _, name := range names {
		if err := os.Rename(filepath.Join(s.dir, name), filepath.Join(s.dest, name)); err != nil {
			return fmt.Errorf("move the desk into %s: %w", s.dest, err)
		}
	}
	return nil
}

// cleanup removes anything that was not committed, and releases the lock.
func (s *staging) cleanup() {
	if s.lock != nil {
		defer disk.Unlock(s.lock)
		_ = s.clear()
	}
	_ = os.RemoveAll(s.dir)
}
