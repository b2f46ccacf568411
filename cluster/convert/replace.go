// SPDX-License-Identifier: Apache-2.0

package convert

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"reflect"

	"github.com/hashicorp/raft"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/store"
)

// peerError is a failure that another node has caused. This node has not changed, and tries again.
type peerError struct{ error }

// workDir returns the directory in which the new database is prepared.
func (n *node) workDir() string { return filepath.Join(n.cfg.TempDir, "conversion") }

func (n *node) workFile() string { return filepath.Join(n.workDir(), store.File) }

func (n *node) removeWorkDir() error { return os.RemoveAll(n.workDir()) }

func (n *node) resetWorkDir() error {
	if err := errors.Join(n.removeWorkDir(), os.MkdirAll(n.workDir(), 0o700)); err != nil {
		return fmt.Errorf("create temporary directory: %w", err)
	}
	return nil
}

// replaceData carries out a fetch or convert step.
func (n *node) replaceData(ctx context.Context, v view, s step) error {
	if err := n.resetWorkDir(); err != nil {
		return err
	}

	prepare := n.prepareFetched
	if s.action == convert {
		prepare = n.prepareConverted
	}
	if err := prepare(ctx, v, s); err != nil {
		return err
	}

	if v.current[s.from].Running {
		return n.install(ctx, fetchedPrefix)
	}
	return n.install(ctx, convertedPrefix)
}

// prepareFetched downloads a converted database.
func (n *node) prepareFetched(ctx context.Context, v view, s step) error {
	got, err := n.download(ctx, s.from, 1)
	if err != nil {
		return err
	}

	// Only a node that runs Raft may have moved on since it answered.
	announced := v.current[s.from]
	expected := got.Applied == announced.Applied || announced.Running
	if !expected || !got.converted() || !v.current[v.self].coveredBy(got.Applied) {
		return peerError{fmt.Errorf("the database of %s has changed", s.from)}
	}
	return n.cfg.Node.CheckLevel(got.Level)
}

// prepareConverted copies the best database, and converts the copy.
func (n *node) prepareConverted(ctx context.Context, v view, s step) error {
	const copies = 2 // the copy, and its write-ahead log
	if s.from == v.self {
		if err := n.copyOwn(copies); err != nil {
			return err
		}
	} else if got, err := n.download(ctx, s.from, copies); err != nil {
		return err
	} else if got.converted() || got.Applied != v.current[s.from].Applied {
		return peerError{fmt.Errorf("the database of %s has changed", s.from)}
	}

	err := n.migrate(ctx, s)
	if errors.Is(err, consensus.ErrDoubtfulTail) {
		return fmt.Errorf("%w. %s", err, tailAdvice)
	}
	if err != nil {
		return fmt.Errorf("convert a copy of the database: %w. Nothing was changed", err)
	}

	// A voter that has run an old release meanwhile may have a longer log, or even lead.
	now := n.ask(ctx)
	for _, id := range v.voters {
		if !reflect.DeepEqual(now.current[id], v.current[id]) {
			return peerError{fmt.Errorf("%s has stopped or changed", id)}
		}
	}
	return nil
}

// checkSpace fails if the disk has no room for a number of copies of a database.
func (n *node) checkSpace(size, copies int64) error {
	free, err := n.cfg.Node.Free(n.cfg.Node.Dir)
	if need := size * copies; err == nil && free < need {
		return fmt.Errorf("the disk that holds %s is too full: the conversion needs %d MB of free space for a copy of the database, "+
			"and there are %d MB. Nothing was changed. Free up space, then restart", n.cfg.Node.Dir, need>>20+1, free>>20)
	}
	return err
}

// copyOwn copies this node's database to the work file.
func (n *node) copyOwn(copies int64) error {
	size, err := n.data.Store.FullSize()
	if err != nil {
		return err
	}
	if err := n.checkSpace(size, copies); err != nil {
		return err
	}

	_, err = n.data.Store.Copy(n.workFile())
	return err
}

// download copies another node's database to the work file, and returns its level and last entry.
func (n *node) download(ctx context.Context, from string, copies int64) (p Position, err error) {
	content, size, err := n.port.PullCopy(ctx, from)
	if err != nil {
		return p, peerError{err}
	}
	defer content.Close()

	if err := n.checkSpace(size, copies); err != nil {
		return p, err
	}

	f, err := os.OpenFile(n.workFile(), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err == nil {
		_, err = io.Copy(f, peerReader{content})
		err = errors.Join(err, f.Close())
	}
	if err != nil {
		return p, fmt.Errorf("fetch the database of %s: %w", from, err)
	}

	applied, err := store.Inspect(n.workFile())
	if err != nil {
		return p, fmt.Errorf("the copy from %s: %w", from, err)
	}

	p.Applied = consensus.EntryID{Term: applied.Term, Index: applied.Index}
	err = store.Peek(n.workFile(), func(src desk.ReadTx) error {
		p.Level = desk.FeatureLevel(src)
		return nil
	})
	return p, err
}

// peerReader marks the errors of a download as the other node's.
type peerReader struct{ io.Reader }

func (r peerReader) Read(b []byte) (int, error) {
	n, err := r.Reader.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		err = peerError{err}
	}
	return n, err
}

// migrate converts the work file, with the entries of this node's log that it lacks.
func (n *node) migrate(ctx context.Context, s step) (err error) {
	db, err := store.Open(n.workDir())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()

	applied := db.Applied()
	if applied.Index > n.state.Last.Index {
		return fmt.Errorf("the database of %s ends at entry %d, after the longest log", s.from, applied.Index)
	}

	tx, err := db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()

	refused, err := n.data.Replay(cancellableTx{tx, ctx}, applied.Index, s.orderly)
	if err != nil {
		return err
	}

	tx.SetApplied(s.target.Index, s.target.Term)
	tx.SetConfig(n.state.ConfigIndex, raft.EncodeConfiguration(n.state.Config))
	if err := tx.Commit(); err != nil {
		return err
	}

	n.log.Info("converted a copy of the database", "of", s.from, "level", n.state.Level, "tail", n.state.Last.Index-applied.Index)
	if len(refused) > 0 {
		n.log.Warn("refused commands at the end of the log, which were never acknowledged", "commands", refused)
	}
	return nil
}

// cancellableTx fails at its next scan after ctx has ended.
type cancellableTx struct {
	desk.Tx
	ctx context.Context
}

func (t cancellableTx) Scan(table desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	if err := t.ctx.Err(); err != nil {
		t.Fail(err)
	}
	return t.Tx.Scan(table, r)
}

// install replaces the node's database with the work file. Until the snapshot marker is written, the
// old release still starts. After that, every start completes the installation.
func (n *node) install(ctx context.Context, prefix string) error {
	if _, err := os.Stat(n.workFile() + "-wal"); !errors.Is(err, fs.ErrNotExist) { // closing ignores a failed checkpoint
		return fmt.Errorf("%s could not be written completely. Nothing was changed. Check the disk's free space, then restart", n.workFile())
	}

	at, err := store.Inspect(n.workFile())
	if err != nil {
		return err
	}
	if at.ConfigIndex == 0 {
		return errors.New("the converted database names no cluster members")
	}

	if err := errors.Join(store.SyncFile(n.workFile()), ctx.Err()); err != nil {
		return err
	}
	if err := n.removeDerived(); err != nil {
		return err
	}

	term, err := n.data.Log.Term()
	if err == nil && term < at.Term {
		err = n.data.Log.SetTerm(at.Term)
	}
	if err != nil {
		return err
	}

	if err := n.data.Snapshots.Receive(prefix, n.workFile(), at); err != nil {
		return err
	}
	if err := n.data.Snapshots.InstallPending(); err != nil {
		return err
	}

	n.log.Info("installed the converted database", "index", at.Index, "term", at.Term)
	return nil
}

// removeDerived moves the derived data to the work directory, so that none of it is half removed.
func (n *node) removeDerived() error {
	for _, name := range n.cfg.Derived {
		err := os.Rename(filepath.Join(n.cfg.Node.Dir, name), filepath.Join(n.workDir(), name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("remove derived data: %w", err)
		}
	}
	return disk.SyncDir(n.cfg.Node.Dir)
}
