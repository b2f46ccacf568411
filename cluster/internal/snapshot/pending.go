// SPDX-License-Identifier: Apache-2.0

package snapshot

import (
	"fmt"

	"github.com/hashicorp/raft"

	"refdesk/cluster/store"
)

// PrepareMarker prepares a marker of the database as it is now.
func (s *Store) PrepareMarker() raft.FSMSnapshot {
	return &pending{store: s.db, applied: s.db.Applied().Index}
}

// pending is a snapshot that raft is about to store.
type pending struct {
	store   *store.Store
	applied uint64
}

// Persist makes the database durable up to the marker, then writes the marker.
func (p *pending) Persist(to raft.SnapshotSink) error {
	if err := p.store.Sync(); err != nil {
		return err
	}

	s, ok := to.(*sink)
	if !ok {
		return fmt.Errorf("cluster: a marker can't be written to a %T", to)
	}

	s.marker.Applied = p.applied
	return s.Close()
}

// Release does nothing, because markers hold no resources.
func (p *pending) Release() {}
