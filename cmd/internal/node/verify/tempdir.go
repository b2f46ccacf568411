// SPDX-License-Identifier: Apache-2.0

package verify

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"refdesk/cluster/lib/disk"
)

// tempPrefix starts the names of the directories into which backups are extracted.
const tempPrefix = "refdesk-verify-"

// makeTempDir creates and locks a private directory in tmp, or in the system's temporary directory.
// It also removes those left by killed processes, because they hold unencrypted data.
func makeTempDir(tmp string) (dir string, done func() error, err error) {
	tmp = cmp.Or(tmp, os.TempDir())
	dir, err = os.MkdirTemp(tmp, tempPrefix)
	if err != nil {
		return "", nil, fmt.Errorf("extract the database: %w", err)
	}

	lock, err := os.Open(dir)
	if err == nil {
		err = disk.Lock(lock)
	}
	if err != nil {
		return "", nil, errors.Join(fmt.Errorf("extract the database: %w", err), os.RemoveAll(dir))
	}

	done = func() error { return errors.Join(os.RemoveAll(dir), lock.Close()) }
	left, err := filepath.Glob(filepath.Join(tmp, tempPrefix+"*"))
	for _, other := range left {
		if other != dir {
			err = errors.Join(err, removeAbandoned(other))
		}
	}

	if err != nil {
		return "", nil, errors.Join(fmt.Errorf("clean up interrupted backup verification: %w", err), done())
	}
	return dir, done, nil
}

// removeAbandoned removes a directory from makeTempDir unless it is locked, less than a minute old,
// or owned by another user.
func removeAbandoned(dir string) error {
	f, err := os.OpenFile(dir, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_DIRECTORY, 0)
	if err != nil {
		return nil
	}
	defer func() { _ = f.Close() }()

	info, err := f.Stat()
	if err != nil || time.Since(info.ModTime()) < time.Minute || disk.Lock(f) != nil {
		return nil
	}
	if err = os.RemoveAll(dir); errors.Is(err, fs.ErrPermission) {
		return nil
	}
	return err
}
