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

	"refdesk/cluster/lib/disk"
)

// PinTTL is how long a file is kept that no record refers to yet. A command that refers to it must
// be committed within it.
const PinTTL = time.Hour

// GracePeriod is the minimum time that a file is kept after Put or Pin, because a command that references
// it may be in flight.
const GracePeriod = 30 * time.Second

// Pin protects a file from removal for PinTTL. The pin is also stored as the file's mtime, to
// survive a restart. When Pin returns, the file is durable, even if a concurrent Put has not
// finished. It returns ErrNotFound if the file is missing.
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
	if len(s.pins) >= s.sweepAt {
		maps.DeleteFunc(s.pins, func(_ Hash, until time.Time) bool { return until.Before(now) })
		s.sweepAt = 2*len(s.pins) + 64
	}

	err := os.Chtimes(s.path(h), now, now)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w: %s", ErrNotFound, h)
	}
	if err != nil {
		return fmt.Errorf("pin file %s: %w", h, err)
	}

	s.pins[h] = now.Add(PinTTL)
	return nil
}

// Unpin removes a pin early. It is for tests.
func (s *Store) Unpin(h Hash) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.pins, h)
	old := s.now().Add(-2 * PinTTL)
	if err := os.Chtimes(s.path(h), old, old); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("unpin file %s: %w", h, err)
	}
	return nil
}

// PinnedWithin reports whether the file was put or pinned within d, which must not exceed PinTTL.
func (s *Store) PinnedWithin(h Hash, d time.Duration) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.pinnedWithin(h, d)
}

// pinnedWithin implements PinnedWithin. The caller holds mu.
func (s *Store) pinnedWithin(h Hash, d time.Duration) bool {
	now := s.now()
	if until, ok := s.pins[h]; ok && now.Before(until.Add(d-PinTTL)) {
		return true
	}
	info, err := os.Lstat(s.path(h))
	// A time in the future comes from a clock that was wrong; it must not pin the file for years.
	return err == nil && now.Before(info.ModTime().Add(d)) && !info.ModTime().After(now.Add(PinTTL))
}
