// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/raftlog"
	"refdesk/cluster/store"
	"refdesk/cluster/wire"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/test/demotest"
)

// This file inspects and prepares the data of stopped nodes, for states that a test cannot reach
// reliably by timing. It never opens a node's store, because that would change how its stop looks.

// storedState is what the data directory of a stopped node contains.
type storedState struct {
	applied   store.Applied
	level     uint64
	lastStamp domain.Time
	lastIndex uint64 // of the log; 0 if it is empty
}

// inspect reads the state of the stopped node i.
func (g *rig) inspect(t *testing.T, i int) (s storedState) {
	t.Helper()
	dir := t.TempDir()
	defer os.RemoveAll(dir)
	mustSucceed(t, copySparse(g.nodes[i].dir, dir))

	database := filepath.Join(dir, store.File)
	var err error
	s.applied, err = store.Inspect(database)
	mustSucceed(t, err)
	mustSucceed(t, store.Peek(database, func(src domain.ReadTx) error {
		s.level = domain.FeatureLevel(src)
		s.lastStamp = domain.LastStamp(src)
		return nil
	}))

	withLog(t, dir, func(log *raftlog.Log) (err error) {
		s.lastIndex, err = log.LastIndex()
		return err
	})
	return s
}

// withLog calls f with the Raft log in a data directory.
func withLog(t *testing.T, dir string, f func(*raftlog.Log) error) {
	t.Helper()
	key, err := keyring.ReadKey(filepath.Join(dir, keyring.File))
	mustSucceed(t, err)

	log, err := raftlog.Open(raftlog.Options{Dir: dir, Key: key, Log: slog.New(slog.DiscardHandler)}, func(error) {})
	mustSucceed(t, err)
	mustSucceed(t, errors.Join(f(log), log.Close(false)))
}

// hasTail reports whether a log of the stopped nodes has an entry that no database has applied.
func (g *rig) hasTail(t *testing.T) bool {
	t.Helper()
	var last, applied uint64
	for i := range g.nodes {
		s := g.inspect(t, i)
		last = max(last, s.lastIndex)
		applied = max(applied, s.applied.Index)
	}
	return last > applied
}

// appendEntries adds entries to the log of node i, as if it had been killed as the leader before it
// could replicate them.
func (d *oldDesk) appendEntries(i int, entries ...*raft.Log) {
	d.t.Helper()
	withLog(d.t, d.nodes[i].dir, func(log *raftlog.Log) error {
		var last raft.Log
		index, err := log.LastIndex()
		if err := errors.Join(err, log.GetLog(index, &last)); err != nil {
			return err
		}

		for n, e := range entries {
			e.Index = last.Index + 1 + uint64(n)
			e.Term = last.Term
		}
		return log.StoreLogs(entries)
	})
}

// appendTail is appendEntries for commands, whose timestamps are the given interval apart.
func (d *oldDesk) appendTail(i int, interval time.Duration, requests ...domain.Request) {
	d.t.Helper()
	stamp := d.inspect(d.t, i).lastStamp

	var entries []*raft.Log
	for _, r := range requests {
		data := wire.AppendEnvelope(nil, domain.Envelope{Request: r, Stamp: stamp})
		entries = append(entries, &raft.Log{Type: raft.LogCommand, Data: data})
		stamp = stamp.Add(interval)
	}
	d.appendEntries(i, entries...)
}

func (d *oldDesk) chatNumber() uint64 {
	d.t.Helper()
	number, err := strconv.ParseUint(d.patron.Chat, 10, 64)
	mustSucceed(d.t, err)
	return number
}

// messageRequest returns a command that adds a message to the patron's chat.
func (d *oldDesk) messageRequest(text string) domain.Request {
	return domain.Request{
		Actor:   patronActor(d.patron.Opening["token"]),
		Command: &domain.PostChatMessage{Chat: d.chatNumber(), ID: demotest.NewID(), Kind: domain.TextMessage, Text: text},
	}
}

// messageRequests returns n commands that add messages to the patron's chat.
func (d *oldDesk) messageRequests(n int) (requests []domain.Request) {
	for range n {
		requests = append(requests, d.messageRequest("Unacknowledged "+demotest.NewID()))
	}
	return requests
}

// hasMessage reports whether the patron's chat on node i contains a message.
func (d *oldDesk) hasMessage(i int, text string) bool {
	d.t.Helper()
	events, err := d.patron.History(d.t.Context(), d.nodes[i].url)
	mustSucceed(d.t, err)
	return slices.ContainsFunc(events, func(e demotest.Event) bool { return e.Text == text })
}

func patronActor(token string) domain.Actor {
	raw, _ := base64.RawURLEncoding.DecodeString(token) // the tests make only valid tokens
	hash := sha256.Sum256(raw)
	return domain.PatronActor(hex.EncodeToString(hash[:]))
}

func adminRequest(c domain.Command) domain.Request {
	return domain.Request{Actor: domain.Actor{Kind: domain.AdminKind, ID: "root"}, Command: c}
}

// refusedRequest returns a command that every release refuses.
func refusedRequest() domain.Request {
	return adminRequest(&domain.DeleteSavedReply{Name: "missing"})
}

// ticketRequest returns a command that takes a ticket number.
func ticketRequest() domain.Request {
	return domain.Request{
		Actor:   patronActor(demotest.Token()),
		Command: &domain.OpenTicket{Department: "reference", Email: "ada@patron.test", Text: "Have you any maps?"},
	}
}

// markRebooted makes it look as if the machine of the killed node i has rebooted since.
func (d *oldDesk) markRebooted(i int) {
	d.t.Helper()
	beforeBoot := time.Unix(1, 0)
	mustSucceed(d.t, os.Chtimes(filepath.Join(d.nodes[i].dir, "lock"), beforeBoot, beforeBoot))
}

// cutPower simulates a power cut on all nodes directly after some messages were acknowledged. Their
// logs have those messages, and their databases do not.
func (d *oldDesk) cutPower() {
	d.t.Helper()
	d.stopEach(d.shutDown)
	var earlier [][]byte
	for _, p := range d.nodes {
		database, err := os.ReadFile(filepath.Join(p.dir, store.File))
		mustSucceed(d.t, err)
		earlier = append(earlier, database)
	}

	d.serveWith(d.release, d.all()...)
	d.post()
	d.killAll()

	for i, p := range d.nodes {
		database := filepath.Join(p.dir, store.File)
		mustSucceed(d.t, errors.Join(os.Remove(database+"-wal"), os.Remove(database+"-shm"), os.WriteFile(database, earlier[i], 0o600)))
		d.markRebooted(i)
	}
}

// emptyLog does what a purge does to the stopped node i: it replaces the applied entries with a
// snapshot marker. It reports whether that has left the log empty.
func (d *oldDesk) emptyLog(i int) bool {
	d.t.Helper()
	s := d.inspect(d.t, i)
	if s.lastIndex != s.applied.Index {
		return false
	}

	marker, err := json.Marshal(map[string]any{
		"Version":     1,
		"ID":          "purged",
		"Index":       s.applied.Index,
		"Term":        s.applied.Term,
		"Applied":     s.applied.Index,
		"Config":      raft.DecodeConfiguration(s.applied.Config),
		"ConfigIndex": s.applied.ConfigIndex,
	})
	mustSucceed(d.t, err)
	mustSucceed(d.t, os.WriteFile(filepath.Join(d.nodes[i].dir, "snapshot", "marker.json"), marker, 0o600))
	withLog(d.t, d.nodes[i].dir, func(log *raftlog.Log) error { return log.Drop(s.lastIndex) })
	return true
}

// save copies the directories of the stopped nodes. The returned function kills the nodes, puts
// their directories back, and forgets the messages acknowledged since.
func (d *oldDesk) save() (reset func()) {
	d.t.Helper()
	saved := d.t.TempDir()
	acked := slices.Clone(d.patron.Acked)
	for _, p := range d.nodes {
		mustSucceed(d.t, copySparse(filepath.Dir(p.file), filepath.Join(saved, p.id)))
	}

	return func() {
		d.t.Helper()
		d.patron.Acked = slices.Clone(acked)
		for i, p := range d.nodes {
			d.kill(i)
			mustSucceed(d.t, copySparse(filepath.Join(saved, p.id), filepath.Dir(p.file)))
		}
	}
}

// copySparse replaces the directory to with a copy of from. Log segments are mostly zeros.
func copySparse(from, to string) error {
	return errors.Join(os.RemoveAll(to), sh("cp", "-a", "--sparse=always", from, to))
}
