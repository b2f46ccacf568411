// SPDX-License-Identifier: Apache-2.0

// Package snapshot implements raft.SnapshotStore. The database itself serves as the snapshot, so
// only a marker with its log position is stored. A full copy is transferred only to a node that
// needs entries which are no longer in the log.
package snapshot

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/lib/disk"
	"refdesk/cluster/store"
)

// Marker says that the database durably contains everything up to a log entry. Raft treats it as a
// snapshot.
type Marker struct {
	Version     int                `json:"Version"`
	ID          string             `json:"ID"`
	Index       uint64             `json:"Index"`
	Term        uint64             `json:"Term"`    // Raft's position, including entries that change no records
	Applied     uint64             `json:"Applied"` // the last entry that the database must contain
	Config      raft.Configuration `json:"Config"`  // as of ConfigIndex
	ConfigIndex uint64             `json:"ConfigIndex"`
	Copy        string             `json:"Copy,omitempty"` // name of a received database that will replace ours
}

// Version is the newest layout of markers.
const Version = 1

func (m *Marker) meta(size int64) *raft.SnapshotMeta {
	return &raft.SnapshotMeta{
		Version: raft.SnapshotVersionMax, ID: m.ID, Index: m.Index, Term: m.Term,
		Configuration: m.Config, ConfigurationIndex: m.ConfigIndex, Size: size,
	}
}

// End returns the last entry that the marker covers; 0 for a nil marker.
func (m *Marker) End() uint64 {
	if m == nil {
		return 0
	}
	return m.Index
}

// Store stores the newest marker, in a directory of its own beside the database. It copies the
// whole database only when another node needs it.
type Store struct {
	dir        string
	db         *store.Store
	count      atomic.Uint64 // for unique file names and IDs
	generation atomic.Uint64 // incremented by InvalidateCopies

	mu     sync.Mutex
	last   *Marker
	spare  *fullCopy // a copy that couldn't be delivered, for the next attempt
	expiry *time.Timer
	closed bool
}

var _ raft.SnapshotStore = (*Store)(nil)

// subdirectory is the name of the Store's directory.
const subdirectory = "snapshot"

// Open opens the snapshots beside the database in dir, and removes what an interrupted run left behind.
func Open(dir string, db *store.Store) (*Store, error) {
	s := &Store{dir: filepath.Join(dir, subdirectory), db: db}
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return nil, fmt.Errorf("create snapshot directory: %w; change the owner of %s", err, dir)
	}

	var err error
	s.last, err = ReadMarker(dir)
	if err != nil {
		return nil, err
	}
	return s, s.removeLeftovers()
}

// ReadMarker returns the marker beside the database in dir; nil if there is none.
func ReadMarker(dir string) (*Marker, error) {
	dir = filepath.Join(dir, subdirectory)
	data, err := os.ReadFile(filepath.Join(dir, "marker.json"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}

	m := &Marker{}
	if err == nil {
		err = json.Unmarshal(data, m)
	}
	if err == nil && m.Version > Version {
		err = fmt.Errorf("it has format version %d, but this release supports up to %d; upgrade refdesk", m.Version, Version)
	}

	if err != nil {
		return nil, fmt.Errorf("read the marker in %s: %w", dir, err)
	}
	return m, nil
}

func (s *Store) path(name string) string { return filepath.Join(s.dir, name) }

// removeLeftovers removes what an interrupted run left behind.
func (s *Store) removeLeftovers() error {
	files, err := os.ReadDir(s.dir)
	if err != nil {
		return fmt.Errorf("read snapshot directory: %w", err)
	}

	for _, f := range files {
		if f.Name() == "marker.json" || (s.last != nil && f.Name() == s.last.Copy) {
			continue
		}
		if err := os.Remove(s.path(f.Name())); err != nil {
			return fmt.Errorf("clean up snapshot directory: %w", err)
		}
	}

	return nil
}

// Newest returns the newest marker; nil if there is none.
func (s *Store) Newest() *Marker {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.last
}

// SaveMarker stores a marker durably, unless a newer one exists. A local snapshot can finish after a
// newer one was received. It must not replace that one, because the log now starts after it.
func (s *Store) SaveMarker(marker *Marker) error {
	data, err := json.Marshal(marker)
	if err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if s.last != nil && marker.Index <= s.last.Index && marker.Copy == "" {
		return nil
	}
	if s.last != nil && marker.Index < s.last.Index {
		return fmt.Errorf("the snapshot ends at entry %d, before the marker's %d", marker.Index, s.last.Index)
	}
	if err := disk.WriteFile(s.path("marker.json"), data, 0o600); err != nil {
		return fmt.Errorf("write the marker: %w", err)
	}
	if s.last != nil && s.last.Copy != "" && s.last.Copy != marker.Copy {
		_ = os.Remove(s.path(s.last.Copy)) // installed or obsolete; Open removes leftovers
	}

	s.last = marker
	return nil
}

// List returns only the newest marker.
func (s *Store) List() ([]*raft.SnapshotMeta, error) {
	marker := s.Newest()
	if marker == nil {
		return nil, nil
	}
	return []*raft.SnapshotMeta{marker.meta(0)}, nil
}

// Create returns a sink for a marker or a copy. It is a copy if bytes are written.
func (s *Store) Create(
	_ raft.SnapshotVersion, index, term uint64, conf raft.Configuration, confIndex uint64, _ raft.Transport,
) (raft.SnapshotSink, error) {
	id := fmt.Sprintf("%d-%d-%d", term, index, s.count.Add(1))
	return &sink{store: s, marker: &Marker{
		Version: Version, ID: id, Index: index, Term: term, Config: conf, ConfigIndex: confIndex,
	}}, nil
}

// Open returns a received copy to install, or a new copy to send.
func (s *Store) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	marker := s.Newest()
	if marker == nil || marker.ID != id {
		return nil, nil, fmt.Errorf("there is no snapshot %q any more", id)
	}

	if marker.Copy != "" {
		path := s.path(marker.Copy)
		if _, err := os.Stat(path); err == nil {
			return marker.meta(0), &received{path: path}, nil
		}
	}
	return s.openCopy(marker)
}

// received is a copy that another node sent. It is installed by its path, not read.
type received struct{ path string }

// Read always returns io.EOF.
func (*received) Read([]byte) (int, error) { return 0, io.EOF }

// Close does nothing.
func (*received) Close() error { return nil }

// ReceivedCopy returns the path of the copy that raft passes to the state machine to install. ok is
// false if from isn't from Open.
func ReceivedCopy(from io.ReadCloser) (path string, ok bool) {
	if w, ok := from.(raft.ReadCloserWrapper); ok {
		from = w.WrappedReadCloser()
	}
	copied, ok := from.(*received)
	if !ok {
		return "", false
	}
	return copied.path, true
}
