// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"refdesk/cluster/disk"
)

// verifyName is the beginning of the names of directories into which backups are unpacked to be checked.
const verifyName = "refdesk-verify-"

// verifyRoom creates such a directory in tmp, "" = the system's. Done removes it. What killed processes have left there goes first: an
// unpacked backup can be read by whoever gets at the disk.
func verifyRoom(tmp string) (dir string, done func() error, err error) {
	tmp = cmp.Or(tmp, os.TempDir())
	if dir, err = os.MkdirTemp(tmp, verifyName); err != nil { // 0700
		return "", nil, fmt.Errorf("take the database out: %w", err)
	}
	lock, err := os.Open(dir)
	if err == nil {
		err = disk.Lock(lock)
	}
	if err != nil {
		return "", nil, errors.Join(fmt.Errorf("take the database out: %w", err), os.RemoveAll(dir))
	}
	done = func() error { return errors.Join(os.RemoveAll(dir), lock.Close()) }
	left, err := filepath.Glob(filepath.Join(tmp, verifyName+"*"))
	for _, other := range left {
		if other != dir {
			err = errors.Join(err, removeUnused(other))
		}
	}
	if err != nil {
		return "", nil, errors.Join(fmt.Errorf("remove what an interrupted look at a backup left: %w", err), done())
	}
	return dir, done, nil
}

// removeUnused removes a directory that verifyRoom has created, unless its process lives, or has only just created it, or it is somebody
// else's.
func removeUnused(dir string) error {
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
