// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"refdesk/cluster/disk"
)

// stagingName is the name, or name prefix, of the directory in which a new desk is assembled.
const makingName = ".refdesk-init"

// staging is a new desk that has not been moved into place yet.
type making struct {
	dir  string // staging directory
	to   string
	lock *os.File // lock on dest; nil if dest did not exist
}

// beginStaging creates a staging directory. If dest exists, it is created inside dest, whose parent
// may not be writable. Otherwise it is a sibling that commit renames to dest.
func beginMaking(to string) (*making, error) {
	lock, err := os.Open(to)
	if errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			return nil, fmt.Errorf("make directory: %w; choose another", err)
		}
		dir, err := os.MkdirTemp(filepath.Dir(to), makingName+"-")
		if err != nil {
			return nil, fmt.Errorf("make directory: %w; choose another", err)
		}
		return &making{dir: dir, to: to}, nil
	}

	if err != nil {
		return nil, fmt.Errorf("look into %s: %w; choose another directory", to, err)
	}

	m := &making{dir: filepath.Join(to, makingName), to: to, lock: lock}
	if err := disk.Lock(lock); err != nil {
		busy := fmt.Errorf("a desk is being made in %s already; wait for it, or choose another directory", to)
		return nil, errors.Join(busy, lock.Close())
	}

	err = m.clear()
	if err == nil {
		err = empty(to)
	}

	if err == nil {
		if err = os.Mkdir(m.dir, 0o700); err != nil {
			err = fmt.Errorf("make directory: %w; run this as the directory's owner, or choose another", err)
		}
	}

	if err != nil {
		return nil, errors.Join(err, disk.Unlock(lock))
	}
	return m, nil
}

// clear removes the leftovers of an interrupted attempt. commit moves the data directory last, so
// if that is in place the desk is complete and is left alone.
func (m *making) clear() error {
	if !exists(m.dir) || exists(m.to, dataDir) {
		return nil
	}

	for _, name := range []string{configFile, caFile, certFile, keyFile, serverCertFile, serverKeyFile, makingName} {
		if err := os.RemoveAll(filepath.Join(m.to, name)); err != nil {
			return fmt.Errorf("take away what an interrupted attempt has left: %w", err)
		}
	}
	return nil
}

// commit moves the desk into place.
func (m *making) finish() error {
	if m.lock == nil {
		if err := os.Rename(m.dir, m.to); err != nil {
			return fmt.Errorf("put the desk into %s: %w; choose another directory", m.to, err)
		}
		return nil
	}

	entries, err := os.ReadDir(m.dir)
	if err != nil {
		return fmt.Errorf("put the desk into %s: %w", m.to, err)
	}

	names := []string{dataDir}
	for _, e := range entries {
		if e.Name() != dataDir {
			names = append([]string{e.Name()}, names...)
		}
	}

	if err := HandOver(m.to, makingName); err != nil {
		return err
	}

	for _, name := range names {
		if err := os.Rename(filepath.Join(m.dir, name), filepath.Join(m.to, name)); err != nil {
			return fmt.Errorf("put the desk into %s: %w", m.to, err)
		}
	}
	return nil
}

// cleanup removes anything that was not committed, and releases the lock.
func (m *making) end() {
	if m.lock != nil {
		defer disk.Unlock(m.lock)
		_ = m.clear()
	}
	_ = os.RemoveAll(m.dir)
}
