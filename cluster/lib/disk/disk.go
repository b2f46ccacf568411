// SPDX-License-Identifier: Apache-2.0

// Package disk provides file system helpers: directory fsync, locking, atomic writes, paced
// writeback and free space.
package disk

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"

	"github.com/google/renameio/v2"
)

// SyncDir makes the entries of a directory durable: a file that was created, renamed or removed in
// it stays so after a power cut.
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

// WriteFile replaces a file atomically and durably.
func WriteFile(name string, data []byte, mode os.FileMode) error {
	if err := renameio.WriteFile(name, data, mode, renameio.WithTempDir(filepath.Dir(name))); err != nil {
		return err
	}
	return SyncDir(filepath.Dir(name))
}

// FreeSpace returns the bytes available to unprivileged users on dir's file system.
func FreeSpace(dir string) (int64, error) {
	var s syscall.Statfs_t
	if err := syscall.Statfs(dir, &s); err != nil {
		return 0, fmt.Errorf("check free space of %s: %w", dir, err)
	}
	return int64(s.Bavail) * int64(s.Bsize), nil
}

// IsFull reports whether err says that a disk, or the user's quota on it, is full.
func IsFull(err error) bool { return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) }

// LostAndFound is the directory that mkfs creates at the root of a volume. Only root can read it.
const LostAndFound = "lost+found"

// RemoveContents removes everything in a directory. It goes on after an error.
func RemoveContents(dir string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
	}
	return err
}

// Lock takes an exclusive flock on a file or directory, held until Unlock or process exit. It
// returns EWOULDBLOCK if the lock is taken.
func Lock(f *os.File) error { return syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) }

// Unlock unlocks and closes f. Closing alone is not enough, because a child between fork and exec
// shares the descriptor and its lock.
func Unlock(f *os.File) error {
	return errors.Join(syscall.Flock(int(f.Fd()), syscall.LOCK_UN), f.Close())
}
