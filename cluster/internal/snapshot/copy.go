// SPDX-License-Identifier: Apache-2.0

package snapshot

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strconv"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/store"
	"refdesk/cluster/wire"
)

// spareTTL is how long an unsent copy is kept for reuse. Raft opens a snapshot before it dials, and
// retries an unreachable node every ten seconds.
const spareTTL = time.Minute

// fullCopy is a copy of the database to send. Its file is unlinked, so closing it frees the space.
type fullCopy struct {
	meta *raft.SnapshotMeta
	head []byte
	file *os.File
	size int64

	generation uint64 // Store.generation before the copy was made
}

// openCopy returns a copy of the current database, which is newer than the marker, or reuses a
// recent copy that couldn't be delivered.
func (s *Store) openCopy(marker *Marker) (*raft.SnapshotMeta, io.ReadCloser, error) {
	c := s.takeSpare()
	if c == nil {
		var err error
		c, err = s.makeCopy(marker)
		if err != nil {
			return nil, nil, err
		}
	}

	body := io.NewSectionReader(c.file, 0, c.size)
	return c.meta, &copyReader{store: s, copy: c, r: io.MultiReader(bytes.NewReader(c.head), body)}, nil
}

// CopyDatabase returns a copy of the database, its size and its position. The file is unlinked, so
// closing it frees the space.
func (s *Store) CopyDatabase() (*os.File, int64, store.Applied, error) {
	path := s.path("send-" + strconv.FormatUint(s.count.Add(1), 10) + ".db")
	a, err := s.db.Copy(path)
	if err != nil {
		return nil, 0, a, err
	}

	f, err := os.Open(path)
	if err := errors.Join(err, os.Remove(path)); err != nil {
		return nil, 0, a, err
	}

	info, err := f.Stat()
	if err != nil {
		return nil, 0, a, errors.Join(err, f.Close())
	}
	return f, info.Size(), a, nil
}

func (s *Store) makeCopy(marker *Marker) (*fullCopy, error) {
	generation := s.generation.Load()
	f, size, a, err := s.CopyDatabase()
	if err != nil {
		return nil, err
	}

	current := *marker
	if a.Index > marker.Index {
		current.Index = a.Index
		current.Term = a.Term
	}
	if a.ConfigIndex > marker.ConfigIndex {
		current.ConfigIndex = a.ConfigIndex
		current.Config = raft.DecodeConfiguration(a.Config)
	}

	c := &fullCopy{
		head:       wire.AppendSnapshot(nil, wire.Snapshot{Index: a.Index, Term: a.Term, Size: size}),
		file:       f,
		size:       size,
		generation: generation,
	}

	c.meta = current.meta(int64(len(c.head)) + c.size)
	return c, nil
}

// HasCopy reports whether an unsent copy is cached.
func (s *Store) HasCopy() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.spare != nil
}

// takeSpare removes and returns the cached copy, if any.
func (s *Store) takeSpare() *fullCopy {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.spare
	s.spare = nil
	return c
}

// keepSpare caches an unsent copy for spareTTL.
func (s *Store) keepSpare(c *fullCopy) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.spare != nil || s.closed || c.generation != s.generation.Load() {
		c.file.Close()
		return
	}

	s.spare = c
	if s.expiry != nil {
		s.expiry.Stop()
	}
	s.expiry = time.AfterFunc(spareTTL, s.dropSpare)
}

// InvalidateCopies keeps the copies made so far from being reused, because they may contain erased
// text. Retries to an unreachable node would otherwise keep one cached indefinitely.
func (s *Store) InvalidateCopies() {
	s.generation.Add(1)
	s.dropSpare()
}

func (s *Store) dropSpare() {
	if c := s.takeSpare(); c != nil {
		c.file.Close()
	}
}

// Close releases the copy that is kept for another attempt.
func (s *Store) Close() {
	s.mu.Lock()
	s.closed = true
	if s.expiry != nil {
		s.expiry.Stop()
	}
	s.mu.Unlock()
	s.dropSpare()
}

// copyReader streams a fullCopy to another node.
type copyReader struct {
	store *Store
	copy  *fullCopy
	r     io.Reader
	read  bool
	done  bool
}

// Read returns the frame and then the database.
func (s *copyReader) Read(p []byte) (int, error) {
	s.read = true
	return s.r.Read(p)
}

// Close ends the transfer. If nothing was read of the copy, it is kept for the next attempt.
func (s *copyReader) Close() error {
	if s.done {
		return nil
	}

	s.done = true
	if !s.read {
		s.store.keepSpare(s.copy)
		return nil
	}
	return s.copy.file.Close()
}
