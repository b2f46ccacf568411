// SPDX-License-Identifier: Apache-2.0

package blob

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/lifetime"
)

// Verify returns ErrDamaged if a file is unreadable or does not match its hash.
func (s *Store) Verify(ctx context.Context, h Hash) error {
	_, err := s.verify(ctx, h, 0)
	return err
}

// verify implements Verify and returns the FileInfo of the file it read. It sleeps for delay before
// each chunk.
func (s *Store) verify(ctx context.Context, h Hash, delay time.Duration) (fs.FileInfo, error) {
	f, info, err := s.open(h)
	if err != nil {
		return nil, err
	}
	defer f.Close()

	sum := sha256.New()
	buf := make([]byte, chunkSize)
	for end := false; !end; {
		if delay > 0 {
			lifetime.Sleep(ctx, delay)
		}
		if err := ctx.Err(); err != nil {
			return info, err
		}

		n, err := f.Read(buf)
		sum.Write(buf[:n])
		end = errors.Is(err, io.EOF)
		if err != nil && !end {
			return info, fmt.Errorf("%w: %s: %w", ErrDamaged, h, err)
		}
	}

	if Hash(sum.Sum(nil)) != h {
		return info, fmt.Errorf("%w: %s, %d bytes", ErrDamaged, h, info.Size())
	}
	return info, nil
}

// Check verifies a file. A damaged one is moved to quarantine, so that it can be fetched again from
// another node, and the error is ErrDamaged.
func (s *Store) Check(ctx context.Context, h Hash) error { return s.check(ctx, h, 0) }

func (s *Store) check(ctx context.Context, h Hash, delay time.Duration) error {
	verified, err := s.verify(ctx, h, delay)
	if !errors.Is(err, ErrDamaged) {
		return err
	}
	return errors.Join(err, s.quarantine(h, verified))
}

// quarantine moves a damaged file aside, unless it was replaced since it was read.
func (s *Store) quarantine(h Hash, verified fs.FileInfo) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	current, err := os.Lstat(s.path(h))
	if err != nil || !os.SameFile(verified, current) {
		return nil
	}
	if err := os.Rename(s.path(h), s.quarantinePath(h)); err != nil {
		return fmt.Errorf("quarantine file %s: %w", h, err)
	}
	return errors.Join(disk.SyncDir(filepath.Dir(s.path(h))), disk.SyncDir(filepath.Join(s.dir, quarantineDir)))
}

// Scrub verifies all files, quarantines the damaged ones and calls found for each of those. To
// limit I/O, it sleeps for delay before each 64 KiB. It carries on after a file that it cannot open,
// and returns that error at the end.
func (s *Store) Scrub(ctx context.Context, delay time.Duration, found func(Ref)) error {
	var failed lifetime.ItemErrors
	err := s.Walk(func(r Ref) error {
		err := s.check(ctx, r.Hash, delay)
		switch {
		case errors.Is(err, ErrDamaged):
			found(r)
		case errors.Is(err, ErrNotFound): // removed since
		case err != nil:
			failed.Add(err)
		}

		return ctx.Err()
	})
	if err := cmp.Or(err, failed.Err()); err != nil {
		return err
	}

	now := s.now()
	return os.Chtimes(filepath.Join(s.dir, scrubFile), now, now)
}

// Scrubbed returns when the last scrub finished or, if there was none, when the store was created.
func (s *Store) Scrubbed() time.Time {
	info, err := os.Stat(filepath.Join(s.dir, scrubFile))
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

// createScrubFile creates the file whose modification time is that of the last scrub.
func (s *Store) createScrubFile() error {
	f, err := os.OpenFile(filepath.Join(s.dir, scrubFile), os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return fmt.Errorf("the file store is not writable: %w; change the owner of %s", err, s.dir)
	}
	return f.Close()
}
