// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/disk"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/snapshot"
	"refdesk/cluster/store"
)

// recoveryMarker is the content of recover.json, which exists from a forced recovery until
// finishRecovery has committed it.
type recoveryMarker struct {
	ID string // idempotency key
}

func recoveryFile(dir string) string { return filepath.Join(dir, "recover.json") }

// Recovery describes the effect of a forced recovery.
type Recovery struct {
	ID      string
	Lost    []string // nodes to be removed permanently
	Last    uint64   // the last entry of this node's log
	Applied uint64
	Damage  string // what is wrong with the database, if anything
}

// Recover turns a stopped node into a single-node cluster after a permanent loss of quorum. Entries
// that only the other nodes had are lost. Without force, it only reports what it would do. Either
// way, it refuses a node that cannot apply its own log. A damaged database is refused only without
// force, since it may be the last copy. key is desk.key, and older holds the previous keys.
func Recover(dir, id string, key []byte, force bool, older ...[]byte) (r Recovery, err error) {
	if _, err := os.Stat(filepath.Join(dir, "log")); err != nil {
		return r, fmt.Errorf("there is no desk in %s: %w", dir, err)
	}

	s, err := store.Open(dir)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()

	options := raftlog.Options{Dir: dir, Key: key, Older: older, Log: slog.New(slog.DiscardHandler)}
	w, err := raftlog.Open(options, func(error) {}) // failures are also returned by each call
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, w.Close(err == nil)) }()

	last, term, conf, err := readRaftState(w, s)
	if err != nil {
		return r, fmt.Errorf("the log in %s: %w", dir, err)
	}

	snapshots, err := snapshot.Open(dir, s)
	if err != nil {
		return r, err
	}
	defer snapshots.Close()

	if m := snapshots.Newest(); m != nil && m.Copy != "" {
		return r, errors.New("this node was receiving a snapshot when it stopped; start it once, stop it, then try again")
	} else if m != nil {
		last = max(last, m.Index)
	}

	r = Recovery{ID: id, Last: last, Applied: s.Applied().Index}
	found := false
	for _, x := range conf.Servers {
		if string(x.ID) == id {
			found = true
		} else {
			r.Lost = append(r.Lost, string(x.ID))
		}
	}

	slices.Sort(r.Lost)
	if err := checkRecoverable(dir, w, s, snapshots.Newest()); err != nil {
		return r, fmt.Errorf("%s can't be recovered, because it would not start: %w. Nothing was changed. "+
			"Keep every node's data, and recover another node or restore a backup", id, err)
	}

	switch {
	case !found:
		return r, fmt.Errorf("the desk in %s has the nodes %v, but not %q; set cluster.id to this node's original ID", dir, r.Lost, id)
	case len(r.Lost) == 0:
		return r, fmt.Errorf("%s is already the only node; start it", id)
	}

	if err := checkDatabase(s); err != nil {
		r.Damage = fmt.Sprintf("%s is damaged: %v", filepath.Join(dir, store.File), err)
	}

	switch {
	case force:
		return r, recoverLog(dir, id, w, last, term)
	case r.Damage != "":
		return r, fmt.Errorf("%s. Nothing was changed. Keep every node's data, and recover another node or restore a backup. "+
			"If this is the only copy, --force recovers it with the damage", r.Damage)
	}
	return r, nil
}

// checkDatabase returns the first problem in the database's structure or its records.
func checkDatabase(s *store.Store) error {
	if err := s.CheckIntegrity(); err != nil {
		return err
	}

	return s.View(context.Background(), func(src desk.Source) error {
		report, err := desk.Verify(src)
		if err == nil && len(report.Problems) > 0 {
			return errors.New(report.Problems[0])
		}
		return err
	})
}

// checkRecoverable applies the rest of the log in a transaction that it rolls back. A recovered node
// commits all of those entries, including the digest check that stopped it if it has diverged.
func checkRecoverable(dir string, w *raftlog.Log, s *store.Store, newest *snapshot.Marker) error {
	applied := s.Applied().Index
	if err := checkDatabaseAge(dir, applied, newest); err != nil {
		return err
	}

	last, err := w.LastIndex()
	if err != nil {
		return err
	}

	tx, err := s.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()

	for i := applied + 1; i <= last; i++ {
		var l raft.Log
		err := w.GetLog(i, &l)
		if err == nil && l.Type == raft.LogCommand {
			_, _, err = applyOne(tx, &l)
		}
		if err != nil {
			return fmt.Errorf("log entry %d: %w", i, err)
		}
	}
	return nil
}

// readRaftState returns the last log index, the current term and the latest configuration.
func readRaftState(w *raftlog.Log, s *store.Store) (last, term uint64, conf raft.Configuration, err error) {
	a := s.Applied()
	if a.ConfigIndex > 0 {
		conf = raft.DecodeConfiguration(a.Config)
	}

	first, last, err := w.Bounds()
	if err != nil {
		return 0, 0, conf, err
	}

	term, err = w.Term()
	if err != nil {
		return 0, 0, conf, err
	}

	for i := max(first, a.ConfigIndex+1); i <= last && i > 0; i++ {
		var l raft.Log
		if err = w.GetLog(i, &l); err != nil {
			return 0, 0, conf, fmt.Errorf("entry %d: %w", i, err)
		}
		if l.Type == raft.LogConfiguration {
			conf = raft.DecodeConfiguration(l.Data)
		}
	}

	if last < a.Index {
		return 0, 0, conf, fmt.Errorf("it ends at entry %d, and the database has entry %d", last, a.Index)
	}
	return last, term, conf, nil
}

// recoverLog appends an entry that makes this node the only member. Raft uses the newest such
// entry, committed or not, so the node elects itself and commits everything it has.
func recoverLog(dir, id string, w *raftlog.Log, last, term uint64) error {
	marker, err := json.Marshal(recoveryMarker{ID: rand.Text()})
	if err != nil {
		return err
	}
	if err := disk.WriteFile(recoveryFile(dir), marker, 0o600); err != nil {
		return fmt.Errorf("record the recovery: %w", err)
	}

	// Use a new term, so that this entry cannot match one that a lost node has at the same index.
	if err := w.SetTerm(term + 1); err != nil {
		return fmt.Errorf("write the term: %w", err)
	}

	alone := raft.Configuration{Servers: []raft.Server{{ID: raft.ServerID(id), Address: raft.ServerAddress(id)}}}
	err = w.StoreLogs([]*raft.Log{{
		Index: last + 1,
		Term:  term + 1,
		Type:  raft.LogConfiguration,
		Data:  raft.EncodeConfiguration(alone),
	}})
	if err != nil {
		return fmt.Errorf("write the log: %w", err)
	}

	return nil
}

// finishRecovery records a pending forced recovery. It must run before any other command, which
// could reuse a number or a token of the lost history.
func (n *Node) finishRecovery(l *Leadership) error {
	file := recoveryFile(n.cfg.Dir)
	data, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	var marker recoveryMarker
	if err == nil {
		err = json.Unmarshal(data, &marker)
	}
	if err == nil {
		err = n.commitRecovery(l, marker.ID)
	}
	if err == nil {
		err = os.Remove(file)
	}

	if err != nil && n.ctx.Err() == nil && !errors.Is(err, raft.ErrLeadershipLost) {
		n.life.Fail(fmt.Errorf("complete the recovery in %s: %w", file, err))
	}
	return err
}

// commitRecovery commits the fork and RecoverDesk. It is idempotent.
func (n *Node) commitRecovery(l *Leadership, id string) error {
	fork, err := Get(n.ctx, n, func(src desk.Source) desk.Command { return desk.RecordFork(src, id) })
	if err != nil {
		return err
	}
	if err := n.commitDirectly(desk.Request{Actor: n.Self(), Command: fork}, l.Now()); err != nil {
		return err
	}

	return n.commitDirectly(desk.Request{
		Actor:   n.Self(),
		Key:     desk.Key{Kind: desk.KeyAdmin, Principal: "recover", ID: id},
		Command: &desk.RecoverDesk{Keep: n.cfg.ID},
	}, l.Now())
}
