// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"fmt"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/internal/snapshot"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
)

// checkConsistency fails if the log, database and snapshot marker do not match, because one of them
// was lost, replaced or rolled back.
func (n *Node) checkConsistency(newest *snapshot.Marker) error {
	last, err := n.wal.LastIndex()
	if err != nil {
		return fmt.Errorf("the log in %s: %w", n.wal.Dir(), err)
	}

	applied := n.store.Applied()
	if err := checkDatabaseAge(n.cfg.Dir, applied.Index, newest); err != nil {
		return fmt.Errorf("%w; %s", err, raftlog.ReplaceAdvice)
	}

	if newest != nil && last < newest.Index {
		// Raft clears the log after receiving a snapshot, to avoid a gap, but the node may have
		// crashed before that.
		if err := n.wal.Drop(last); err != nil {
			return err
		}
		last = newest.Index
	}

	if err := n.repairMarker(newest, applied); err != nil {
		return err
	}

	term, err := n.wal.Term()
	if err != nil {
		return fmt.Errorf("the log in %s: %w", n.wal.Dir(), err)
	}

	reached, reachedTerm := n.store.Reached()
	if last < reached && n.IsSingleNode() {
		return fmt.Errorf("the log in %s is missing or truncated: it ends at entry %d, and this node has applied %d; later acknowledged writes may be lost; restore a backup",
			n.cfg.Dir, last, reached)
	}
	if last < reached || term < reachedTerm {
		return fmt.Errorf("the log in %s is missing or truncated: it ends at entry %d of term %d, and this node has applied entry %d of term %d; %s",
			n.cfg.Dir, last, term, reached, reachedTerm, raftlog.ReplaceAdvice)
	}

	return n.wal.Check(min(applied.Index, newest.End()))
}

// checkDatabaseAge fails if the database is older than the snapshot marker that was taken of it.
func checkDatabaseAge(dir string, applied uint64, newest *snapshot.Marker) error {
	if newest != nil && newest.Copy == "" && applied < newest.Applied {
		return fmt.Errorf("the database in %s is missing or out of date: it ends at entry %d, but previously reached %d",
			dir, applied, newest.Applied)
	}
	return nil
}

// repairMarker writes a new snapshot marker if there is a gap between the current one and the log,
// because Raft replays from its snapshot. It fails if the database also ends before the log starts.
func (n *Node) repairMarker(newest *snapshot.Marker, applied store.Applied) error {
	first, err := n.wal.FirstIndex()
	if err != nil {
		return fmt.Errorf("the log in %s: %w", n.wal.Dir(), err)
	}
	if first <= newest.End()+1 {
		return nil
	}
	if applied.Index+1 < first || applied.ConfigIndex == 0 {
		return fmt.Errorf("the log in %s begins at entry %d, and the database ends at %d; %s", n.cfg.Dir, first, applied.Index, raftlog.ReplaceAdvice)
	}

	return n.snaps.SaveMarker(&snapshot.Marker{
		Version:     snapshot.Version,
		ID:          fmt.Sprintf("mended-%d", applied.Index),
		Index:       applied.Index,
		Term:        applied.Term,
		Applied:     applied.Index,
		Config:      raft.DecodeConfiguration(applied.Config),
		ConfigIndex: applied.ConfigIndex,
	})
}

// bootstrapRestored initializes Raft for a restored desk. The restored records are in no log, so it
// writes a snapshot marker at index 1, which forces joining nodes to install a snapshot. If it is
// interrupted, the next start repeats it.
func bootstrapRestored(cfg *Config, db *store.Store, w *raftlog.Log, snaps *snapshot.Store) error {
	last, err := w.LastIndex()
	if err != nil {
		return fmt.Errorf("the log in %s: %w", w.Dir(), err)
	}
	if snaps.Newest() != nil || last != 0 || db.Applied().Index != 0 {
		return nil
	}

	var at desk.Cursor
	err = db.View(context.Background(), func(src desk.ReadTx) error {
		at = desk.CurrentCursor(src)
		return nil
	})
	if err != nil || at.Seq == 0 {
		return err
	}

	if cfg.Joined || len(cfg.Members) > 1 {
		return fmt.Errorf("the desk in %s was restored and starts as a single node; remove cluster.peers from its configuration, then join the other nodes to it", cfg.Dir)
	}
	if err := w.SetTerm(1); err != nil {
		return err
	}

	return snaps.SaveMarker(&snapshot.Marker{
		Version: snapshot.Version, ID: "restored", Index: 1, Term: 1,
		Config: cfg.servers(), ConfigIndex: 1,
	})
}
