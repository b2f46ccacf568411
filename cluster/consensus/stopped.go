// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/internal/snapshot"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
)

// EntryID identifies an entry of the Raft log.
type EntryID struct{ Term, Index uint64 }

// Before reports whether a log that ends with e is less up to date than one that ends with other.
func (e EntryID) Before(other EntryID) bool {
	return e.Term < other.Term || (e.Term == other.Term && e.Index < other.Index)
}

// StoppedNode is the data of a node whose Raft is not running, opened for a recovery or a conversion.
type StoppedNode struct {
	Store     *store.Store
	Log       *raftlog.Log
	Snapshots *snapshot.Store
	// Orderly means that the database has every command that the node had applied when it last ran.
	// It is set only below desk.Floor.
	Orderly bool

	dir     string
	checked bool // the log has passed Check, so it can be closed as clean
}

// OpenStopped locks and opens the data in o.Dir. The caller must call Close.
func OpenStopped(o raftlog.Options) (_ *StoppedNode, err error) {
	s := &StoppedNode{dir: o.Dir}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.Close())
		}
	}()

	if err := noteInterruption(o.Dir); err != nil {
		return nil, err
	}

	s.Store, err = store.Open(o.Dir)
	if err != nil {
		return nil, err
	}

	s.Log, err = raftlog.Open(o, func(error) {}) // failures are also returned by each call
	if err != nil {
		return nil, err
	}

	s.Snapshots, err = snapshot.Open(o.Dir, s.Store)
	if err != nil {
		return nil, err
	}

	if err := s.loadOrderly(); err != nil {
		return nil, err
	}
	return s, nil
}

// Close closes the data.
func (s *StoppedNode) Close() (err error) {
	if s.Snapshots != nil {
		s.Snapshots.Close()
	}
	if s.Log != nil {
		err = s.Log.Close(s.checked)
	}
	if s.Store != nil {
		err = errors.Join(err, s.Store.Close())
	}
	return err
}

// Prepare does what a start does before it runs Raft: it installs a received snapshot, and gives a
// restored desk its first position.
func (s *StoppedNode) Prepare(cfg Config) error {
	if err := s.Snapshots.InstallPending(); err != nil {
		return err
	}
	return bootstrapRestored(&cfg, s.Store, s.Log, s.Snapshots)
}

// RaftState is what a stopped node knows of its cluster.
type RaftState struct {
	Level   uint64  // feature level of the database
	Applied EntryID // last entry in the database
	Last    EntryID // last entry of the log, or the snapshot marker's if the log is empty

	// Config is the latest configuration, committed or not, from the entry at ConfigIndex.
	Config      raft.Configuration
	ConfigIndex uint64
}

// Servers maps each member's ID to whether it is a voter.
func (r RaftState) Servers() map[string]bool { return serversOf(r.Config) }

// State checks that the log, the database and the snapshot marker fit together, and returns their
// state. Like a start, it drops a log that a received snapshot has replaced.
func (s *StoppedNode) State() (r RaftState, err error) {
	applied := s.Store.Applied()
	marker := s.Snapshots.Newest()
	if err := checkDatabaseAge(s.dir, applied.Index, marker); err != nil {
		return r, err
	}
	if err := s.Log.Check(min(applied.Index, marker.End())); err != nil {
		return r, err
	}

	s.checked = true
	r.Applied = EntryID{Term: applied.Term, Index: applied.Index}
	r.Level, err = s.level()
	if err != nil {
		return r, err
	}

	r.Last, err = s.lastEntry(marker)
	if err != nil {
		return r, fmt.Errorf("the log in %s: %w", s.dir, err)
	}
	if reached, _ := s.Store.Reached(); r.Last.Index < reached {
		return r, fmt.Errorf("the log in %s is missing or truncated: it ends at entry %d, and this node has applied entry %d",
			s.dir, r.Last.Index, reached)
	}

	if applied.ConfigIndex > 0 {
		r.Config = raft.DecodeConfiguration(applied.Config)
		r.ConfigIndex = applied.ConfigIndex
	}
	if marker != nil && marker.ConfigIndex > r.ConfigIndex {
		r.Config = marker.Config
		r.ConfigIndex = marker.ConfigIndex
	}

	err = s.eachEntry(applied.Index, func(l *raft.Log) error {
		if l.Type == raft.LogConfiguration {
			r.Config = raft.DecodeConfiguration(l.Data)
			r.ConfigIndex = l.Index
		}
		return nil
	})
	return r, err
}

func (s *StoppedNode) level() (level uint64, err error) {
	err = s.Store.View(context.Background(), func(src desk.ReadTx) error {
		level = desk.FeatureLevel(src)
		return nil
	})
	return level, err
}

// lastEntry returns the end of the log. After a purge or a snapshot, that is the marker's entry.
func (s *StoppedNode) lastEntry(marker *snapshot.Marker) (EntryID, error) {
	index, err := s.Log.LastIndex()
	if err != nil {
		return EntryID{}, err
	}

	var l raft.Log
	if index > 0 {
		if err := s.Log.GetLog(index, &l); err != nil {
			return EntryID{}, fmt.Errorf("entry %d: %w", index, err)
		}
	}

	last := EntryID{Term: l.Term, Index: l.Index}
	if marker == nil || (last.Index >= marker.Index && last.Term >= marker.Term) {
		return last, nil
	}
	return EntryID{Term: marker.Term, Index: marker.Index}, s.Log.Drop(index)
}

// eachEntry calls f with the log's entries after an index. It skips those that a snapshot has
// removed beyond its database's last entry, which are Raft's own and change no records.
func (s *StoppedNode) eachEntry(after uint64, f func(*raft.Log) error) error {
	first, last, err := s.Log.Bounds()
	if err != nil {
		return fmt.Errorf("the log in %s: %w", s.dir, err)
	}
	if first > max(after, s.Snapshots.Newest().End())+1 {
		return fmt.Errorf("the log in %s begins at entry %d, and the database ends at %d", s.dir, first, after)
	}

	for i := max(first, after+1); i <= last; i++ {
		var l raft.Log
		err := s.Log.GetLog(i, &l)
		if err == nil {
			err = f(&l)
		}
		if err != nil {
			return fmt.Errorf("log entry %d: %w", i, err)
		}
	}
	return nil
}
