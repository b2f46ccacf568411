// SPDX-License-Identifier: Apache-2.0

// Package disk offers what Go's library lacks: it makes directories durable, locks them, writes large files in chunks, and tells how much room is left.
package disk

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"

	"github.com/google/renameio/v2"
)

// SyncDir makes the entries of a directory durable: a file that was created, renamed or removed in it stays so after a power cut.
func SyncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return fmt.Errorf("sync directory %s: %w", dir, err)
	}
	if err := errors.Join(d.Sync(), d.Close()); err != nil {
		return fmt.Errorf("sync directory %s: %w", dir, err)
	}
	return nil
}

// WriteFile replaces a file as a whole. When it returns, the new one stays after a power cut.
func WriteFile(name string, data []byte, mode os.FileMode) error {
	if err := renameio.WriteFile(name, data, mode, renameio.WithTempDir(filepath.Dir(name))); err != nil {
		return err
	}
	return SyncDir(filepath.Dir(name))
}

// Free returns how many bytes an ordinary user may still write to the disk of a directory.
func Free(dir string) (int64, error) {
	var s syscall.Statfs_t
	if err := syscall.Statfs(dir, &s); err != nil {
		return 0, fmt.Errorf("ask for the free space of %s: %w", dir, err)
	}
	return int64(s.Bavail) * int64(s.Bsize), nil
}

// IsFull reports whether err says that a disk, or the user's quota on it, is full.
func IsFull(err error) bool { return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) }

// Empty removes everything in a directory. It goes on after an error.
func Empty(dir string) error {
	left, err := os.ReadDir(dir)
	for _, e := range left {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
	}
	return err
}

// Lock locks an open file or directory until Unlock, or until the process ends, however it does. If another has it, the error is EWOULDBLOCK.
func Lock(f *os.File) error { return syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) }

// Unlock unlocks and closes a file. Closing isn't enough: a program that is just being started shares all open files, and their locks.
func Unlock(f *os.File) error {
	return errors.Join(syscall.Flock(int(f.Fd()), syscall.LOCK_UN), f.Close())
}
