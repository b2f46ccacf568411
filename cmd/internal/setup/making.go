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

// makingName is the directory in which a new desk is created if its own directory existed before.
const makingName = ".refdesk-init"

// making is a new desk that hasn't been moved into its place yet.
type making struct {
	dir  string // where it is made
	to   string
	lock *os.File // on the directory, if that was there before
}

// beginMaking creates a directory for a new desk. A directory that exists is used as it is, since its owner may write nothing beside it;
// another one appears when the desk is whole.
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
		return nil, errors.Join(fmt.Errorf("a desk is being made in %s already; wait for it, or choose another directory", to), lock.Close())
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

// clear removes what an interrupted attempt has left. The data directory is the last thing that finish moves: where it is, the desk is
// whole.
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

// finish moves the desk into its place.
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

// end removes what hasn't been moved into its place.
func (m *making) end() {
	if m.lock != nil {
		defer disk.Unlock(m.lock)
		_ = m.clear()
	}
	_ = os.RemoveAll(m.dir)
}
