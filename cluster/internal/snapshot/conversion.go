// SPDX-License-Identifier: Apache-2.0

package snapshot

import (
	"errors"
	"fmt"
	"os"

	"github.com/hashicorp/raft"

	"refdesk/cluster/lib/disk"
	"refdesk/cluster/store"
)

// Receive takes over the synced database at path, whose position is at, as if a leader had sent it.
// Once the marker is written, every start installs that database, so there is no way back. The
// marker's ID begins with prefix.
func (s *Store) Receive(prefix, path string, at store.Applied) error {
	id := fmt.Sprintf("%s%d-%d", prefix, at.Term, at.Index)
	marker := &Marker{
		Version:     Version,
		ID:          id,
		Index:       at.Index,
		Term:        at.Term,
		Applied:     at.Index,
		Config:      raft.DecodeConfiguration(at.Config),
		ConfigIndex: at.ConfigIndex,
		Copy:        "received-" + id + ".db",
	}

	if err := errors.Join(os.Rename(path, s.path(marker.Copy)), disk.SyncDir(s.dir)); err != nil {
		return fmt.Errorf("store the converted database: %w", err)
	}
	return s.SaveMarker(marker) // after a failure, Open removes the copy unless the marker was written
}

// Pending reports whether a received database has yet to replace this node's.
func (s *Store) Pending() bool {
	m := s.Newest()
	return m != nil && m.Copy != "" && s.db.Applied().Index < m.Applied
}

// InstallPending installs a pending database. Raft must not be running.
func (s *Store) InstallPending() error {
	if !s.Pending() {
		return nil
	}

	if _, err := s.db.Install(s.path(s.Newest().Copy)); err != nil {
		return fmt.Errorf("install snapshot: %w", err)
	}
	return nil
}
