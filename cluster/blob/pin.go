// SPDX-License-Identifier: Apache-2.0

package blob

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"time"

	"refdesk/cluster/disk"
)

// PinTime is how long a file is kept that no record refers to yet. A command that refers to it must be committed within it.
const PinTime = time.Hour

// Grace is how long a file is kept at least after it was put or pinned, even if no record refers to it: a command that refers to
// it may be on its way.
const Grace = 30 * time.Second

// Pin protects a file from removal for PinTime. Pins are kept in memory and, to survive a restart, as the file's modification time. When
// Pin returns, the file is on the disk, even if a Put of it is still under way. A file that isn't here is ErrNotFound.
func (s *Store) Pin(h Hash) error {
	s.mu.Lock()
	err := s.pin(h)
	s.mu.Unlock()
	if err != nil {
		return err
	}
	return disk.SyncDir(filepath.Dir(s.path(h)))
}

func (s *Store) pin(h Hash) error {
	now := s.now()
	if len(s.pins) >= s.sweep {
		maps.DeleteFunc(s.pins, func(_ Hash, until time.Time) bool { return until.Before(now) })
		s.sweep = 2*len(s.pins) + 64
	}
	err := os.Chtimes(s.path(h), now, now)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w: %s", ErrNotFound, h)
	}
	if err != nil {
		return fmt.Errorf("pin file %s: %w", h, err)
	}
	s.pins[h] = now.Add(PinTime)
	return nil
}

// Unpin ends a pin early, for tests that can't wait.
func (s *Store) Unpin(h Hash) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.pins, h)
	old := s.now().Add(-2 * PinTime)
	if err := os.Chtimes(s.path(h), old, old); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("unpin file %s: %w", h, err)
	}
	return nil
}

// PinnedWithin reports whether a file was put or pinned within the last d, at most PinTime, and not unpinned since.
func (s *Store) PinnedWithin(h Hash, d time.Duration) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.pinnedWithin(h, d)
}

// pinnedWithin reports whether the last pin is younger than d, which is PinTime or less.
func (s *Store) pinnedWithin(h Hash, d time.Duration) bool {
	now := s.now()
	if until, ok := s.pins[h]; ok && now.Before(until.Add(d-PinTime)) {
		return true
	}
	info, err := os.Lstat(s.path(h))
	// A time in the future comes from a clock that was wrong; it must not pin the file for years.
	return err == nil && now.Before(info.ModTime().Add(d)) && !info.ModTime().After(now.Add(PinTime))
}
