// SPDX-License-Identifier: Apache-2.0

package snapshot

import (
	"errors"
	"fmt"
	"os"

	"refdesk/cluster/store"
	"refdesk/cluster/wire"
)

// sink implements raft.SnapshotSink. A local snapshot writes no bytes and stores only a marker. A
// snapshot from the leader consists of a header frame and the database.
type sink struct {
	store     *Store
	marker    *Marker
	headerBuf []byte // header bytes received so far
	header    wire.Snapshot
	file      *os.File
	written   int64
	done      bool
	err       error
}

// ID returns the snapshot's id.
func (s *sink) ID() string { return s.marker.ID }

// Write receives bytes of a copy.
func (s *sink) Write(p []byte) (int, error) {
	if s.done {
		return 0, os.ErrClosed
	}

	rest := p
	if missing := wire.SnapshotSize - len(s.headerBuf); missing > 0 {
		n := min(missing, len(rest))
		s.headerBuf = append(s.headerBuf, rest[:n]...)
		rest = rest[n:]
		if len(s.headerBuf) < wire.SnapshotSize {
			return len(p), nil
		}
		if err := s.begin(); err != nil {
			return 0, err
		}
	}

	n, err := s.file.Write(rest)
	s.written += int64(n)
	if err == nil && s.written > s.header.Size {
		err = errors.New("the snapshot exceeds its declared size")
	}
	if err != nil {
		return len(p) - len(rest) + n, fmt.Errorf("receive snapshot: %w", err)
	}

	return len(p), nil
}

// begin parses the header and creates the database file.
func (s *sink) begin() (err error) {
	s.header, err = wire.ParseSnapshot(s.headerBuf)
	if err != nil {
		return err
	}
	s.marker.Copy = "received-" + s.marker.ID + ".db"
	s.file, err = os.OpenFile(s.store.path(s.marker.Copy), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	return err
}

// Close makes the marker, and the copy if there is one, durable. It may be called twice.
func (s *sink) Close() error {
	if s.done {
		return s.err
	}
	s.done = true
	if s.err = s.finish(); s.err != nil {
		s.drop()
	}
	return s.err
}

func (s *sink) finish() error {
	if s.file == nil {
		if len(s.headerBuf) > 0 {
			return errors.New("the snapshot header is truncated")
		}
		return s.store.SaveMarker(s.marker)
	}

	if err := errors.Join(s.file.Sync(), s.file.Close()); err != nil {
		return fmt.Errorf("receive snapshot: %w", err)
	}
	if s.written != s.header.Size {
		return fmt.Errorf("the snapshot has %d of %d bytes", s.written, s.header.Size)
	}

	a, err := store.Inspect(s.store.path(s.marker.Copy))
	if err != nil {
		return err
	}
	if a.Index != s.header.Index {
		return fmt.Errorf("the snapshot ends at entry %d, expected %d", a.Index, s.header.Index)
	}

	s.marker.Applied = a.Index
	return s.store.SaveMarker(s.marker)
}

// Cancel discards the snapshot.
func (s *sink) Cancel() error {
	if s.done {
		return nil
	}

	s.done = true
	if s.file != nil {
		s.file.Close()
	}

	s.drop()
	return nil
}

func (s *sink) drop() {
	if s.marker.Copy != "" {
		_ = os.Remove(s.store.path(s.marker.Copy)) // best effort; Open removes leftovers
	}
}
