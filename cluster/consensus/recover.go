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
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
)

// recoveryMarker is the content of recover.json, which exists from a forced recovery until
// finishRecovery has committed it.
type recoveryMarker struct {
	ID string `json:"ID"` // idempotency key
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

	s, err := OpenStopped(raftlog.Options{Dir: dir, Key: key, Older: older, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()

	if s.Snapshots.Pending() {
		return r, errors.New("this node was receiving a snapshot when it stopped; start it once, stop it, then try again")
	}

	state, err := s.State()
	others := state.Servers()
	_, found := others[id]
	delete(others, id)
	r = Recovery{ID: id, Lost: slices.Sorted(maps.Keys(others)), Last: state.Last.Index, Applied: state.Applied.Index}

	if err == nil {
		err = checkRecoverable(s)
	}
	if errors.Is(err, ErrDoubtfulTail) {
		return r, fmt.Errorf("%w. Nothing was changed. Recover and start %s with the old release or %s, then upgrade again", err, id, FloorRelease)
	}
	if err != nil {
		return r, fmt.Errorf("%s can't be recovered, because it would not start: %w. Nothing was changed. "+
			"Keep every node's data, and recover another node or restore a backup", id, err)
	}

	switch {
	case !found:
		return r, fmt.Errorf("the desk in %s has the nodes %v, but not %q; set cluster.id to this node's original ID", dir, r.Lost, id)
	case len(r.Lost) == 0:
		return r, fmt.Errorf("%s is already the only node; start it", id)
	}

	if err := checkDatabase(s.Store); err != nil {
		r.Damage = fmt.Sprintf("%s is damaged: %v", filepath.Join(dir, store.File), err)
	}

	switch {
	case force:
		return r, recoverLog(dir, id, s.Log, r.Last)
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

	return s.View(context.Background(), func(src desk.ReadTx) error {
		report, err := desk.Verify(src)
		if err == nil && len(report.Problems) > 0 {
			return errors.New(report.Problems[0])
		}
		return err
	})
}

// checkRecoverable applies the rest of the log in a transaction that it rolls back. A recovered node
// commits all of those entries, including the digest check that stopped it if it has diverged. Data
// below desk.Floor is converted in the same way as at the next start.
func checkRecoverable(s *StoppedNode) error {
	tx, err := s.Store.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()

	_, err = s.Replay(tx, s.Store.Applied().Index, false) // a lost leader may have acknowledged all of it
	return err
}

// recoverLog appends an entry that makes this node the only member. Raft uses the newest such
// entry, committed or not, so the node elects itself and commits everything it has.
func recoverLog(dir, id string, w *raftlog.Log, last uint64) error {
	term, err := w.Term()
	if err != nil {
		return fmt.Errorf("read the term: %w", err)
	}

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
	fork, err := Get(n.ctx, n, func(src desk.ReadTx) desk.Command { return desk.RecordFork(src, id) })
	if err != nil {
		return err
	}
	if err := n.commitDirectly(desk.Request{Actor: n.Self(), Command: fork}, l.Now()); err != nil {
		return err
	}

	return n.commitDirectly(desk.Request{
		Actor:   n.Self(),
		Key:     desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "recover", ID: id},
		Command: &desk.RecoverDesk{Keep: n.cfg.ID},
	}, l.Now())
}
