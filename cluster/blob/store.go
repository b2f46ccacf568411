// SPDX-License-Identifier: Apache-2.0

package blob

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"refdesk/cluster/lib/disk"
)

// MaxSize is the hard limit on a file's size, in bytes.
const MaxSize = 256 << 20

// DefaultDiskReserve is how many bytes of the disk stay free, unless SetReserve changes it. The raft log is on
// the same disk, and a node stops when it can't write that.
const DefaultDiskReserve = 512 << 20

// fileReserveFactor multiplies the reserve for file writes. If patrons' uploads fill the disk, the
// log must still have room for staff to sign in and delete data.
const fileReserveFactor = 4

// Entries of the store's directory, besides the shards named after a hash's first byte.
const (
	incomingDir   = "incoming" // files that are being written
	quarantineDir = "damaged"  // corrupt files
	scrubFile     = "scrubbed" // its mtime is the time of the last scrub
)

// Store stores files in a directory. It is safe for concurrent use.
type Store struct {
	dir     string
	reserve int64 // bytes of the disk that stay free
	free    func(dir string) (int64, error)
	now     func() time.Time

	mu      sync.Mutex // serializes rename, remove and pin, so a pinned file cannot be removed
	pins    map[Hash]time.Time
	sweepAt int // the number of pins at which expired ones are deleted
}

// Open opens or creates the store in dir and removes partial writes. The caller must ensure that no
// other process uses the directory.
func Open(dir string) (*Store, error) {
	s := &Store{dir: dir, reserve: DefaultDiskReserve, free: disk.FreeSpace, now: time.Now, pins: map[Hash]time.Time{}}
	for _, name := range []string{incomingDir, quarantineDir} {
		if err := os.MkdirAll(filepath.Join(dir, name), 0o700); err != nil {
			return nil, fmt.Errorf("create file store: %w; change the owner of %s", err, dir)
		}
	}

	if err := errors.Join(disk.SyncDir(dir), disk.SyncDir(filepath.Dir(dir))); err != nil {
		return nil, err
	}
	if err := disk.RemoveContents(filepath.Join(dir, incomingDir)); err != nil {
		return nil, fmt.Errorf("clean up file store: %w", err)
	}
	return s, s.createScrubFile()
}

// SetReserve sets how many bytes of the disk stay free, instead of DefaultDiskReserve; none if it is negative.
// It must be called before the store is used.
func (s *Store) SetReserve(reserve int64) { s.reserve = max(0, reserve) }

// path returns the path of the file with a hash. A Hash is 32 bytes, so the path never holds text
// that a user chose.
func (s *Store) path(h Hash) string {
	name := h.String()
	return filepath.Join(s.dir, name[:2], name[2:])
}

func (s *Store) quarantinePath(h Hash) string { return filepath.Join(s.dir, quarantineDir, h.String()) }

// Has reports whether the store has a file, and returns its size.
func (s *Store) Has(h Hash) (int64, bool) {
	info, err := os.Lstat(s.path(h))
	if err != nil || !info.Mode().IsRegular() {
		return 0, false
	}
	return info.Size(), true
}

// Get opens a file without verifying it. The reader stays valid if the file is removed.
func (s *Store) Get(h Hash) (io.ReadSeekCloser, int64, error) {
	f, info, err := s.open(h)
	if err != nil {
		return nil, 0, err
	}
	return f, info.Size(), nil
}

func (s *Store) open(h Hash) (*os.File, fs.FileInfo, error) {
	// The path may not be a regular file, and opening a FIFO would block.
	f, err := os.OpenFile(s.path(h), os.O_RDONLY|syscall.O_NONBLOCK|syscall.O_NOFOLLOW, 0)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ELOOP) {
		return nil, nil, fmt.Errorf("%w: %s", ErrNotFound, h)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("open file %s: %w", h, err)
	}

	info, err := f.Stat()
	if err == nil && !info.Mode().IsRegular() {
		err = fmt.Errorf("%w: %s", ErrNotFound, h)
	}
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	return f, info, nil
}

// Link makes a hard link to a file at a path outside the store, on the same disk, so that the file
// survives its removal here.
func (s *Store) Link(h Hash, path string) error {
	if _, ok := s.Has(h); !ok {
		return fmt.Errorf("%w: %s", ErrNotFound, h)
	}
	if err := os.Link(s.path(h), path); err != nil {
		return fmt.Errorf("link file %s: %w", h, err)
	}
	return nil
}

// Remove durably deletes a file and its quarantined copy, if they exist. It returns ErrPinned if
// the file was pinned within GracePeriod.
func (s *Store) Remove(h Hash) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.pinnedWithin(h, GracePeriod) {
		return fmt.Errorf("%w: %s", ErrPinned, h)
	}

	for _, path := range []string{s.path(h), s.quarantinePath(h)} {
		err := os.Remove(path)
		if err == nil {
			err = disk.SyncDir(filepath.Dir(path))
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("remove file %s: %w", h, err)
		}
	}

	return nil
}

// Walk calls f for each file in hash order, stopping at the first error. Files added or removed
// concurrently may or may not be visited.
func (s *Store) Walk(f func(Ref) error) error {
	shards, err := os.ReadDir(s.dir)
	if err != nil {
		return fmt.Errorf("read file store: %w", err)
	}

	for _, shard := range shards {
		dir := shard.Name()
		if b, err := hex.DecodeString(dir); err != nil || len(b) != 1 {
			continue
		}

		entries, err := os.ReadDir(filepath.Join(s.dir, dir))
		if err != nil {
			return fmt.Errorf("read file store: %w", err)
		}

		for _, e := range entries {
			h, err := ParseHash(dir + e.Name())
			if err != nil {
				continue // not ours
			}

			size, ok := s.Has(h)
			if !ok {
				continue
			}
			if err := f(Ref{Hash: h, Size: size}); err != nil {
				return err
			}
		}
	}
	return nil
}

// CheckSpace returns ErrFull if size more bytes would not leave the reserve free.
func (s *Store) CheckSpace(size int64) error { return s.checkSpace(size, s.reserve) }

// checkFileSpace is like CheckSpace, with the larger reserve for a file of up to limit bytes.
func (s *Store) checkFileSpace(size, limit int64) error {
	if limit <= disk.SmallFile {
		return s.checkSpace(size, disk.SmallFileReserve(s.reserve))
	}
	return s.checkSpace(size, fileReserveFactor*s.reserve)
}

func (s *Store) checkSpace(size, reserve int64) error {
	free, err := s.free(s.dir)
	if err != nil {
		return err
	}
	if free-size < reserve {
		return fmt.Errorf("%w: %d MB free, with %d MB reserved for the Raft log; free up space on the disk that holds %s", ErrFull, free>>20, reserve>>20, s.dir)
	}
	return nil
}
