// SPDX-License-Identifier: Apache-2.0

package membership

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/wire"
)

// pingInterval is how often a node sends its status and its time to the others.
const pingInterval = 500 * time.Millisecond

// pingKind is the hint kind of a ping.
const pingKind = "ping"

// ping sends this node's status to the others.
func (m *Members) ping() {
	for ok := true; ok; ok = lifetime.Every(m.ctx, pingInterval) {
		ping := wire.Hint{Kind: pingKind, Data: m.ownStatus().append(nil)}
		if err := errors.Join(m.port.Hint(ping), m.announceRelease()); err != nil {
			m.log.Warn("notify peers", "err", err)
		}
		m.tracker.tick(time.Now())
		m.trackProgress(time.Now())
	}
}

// HandleHint handles a hint from another node, which shows that the node is alive. It reports
// whether the hint was meant for this package.
func (m *Members) HandleHint(from string, h wire.Hint) bool {
	m.tracker.markSeen(from, time.Now())
	if h.Kind == releaseKind {
		m.tracker.setRelease(from, h.Data)
		return true
	}
	if h.Kind != pingKind {
		return false
	}
	if s, ok := parseStatus(h.Data); ok {
		m.tracker.setStatus(from, s, time.UnixMilli(s.clock).Sub(m.cfg.Now()))
	}
	return true
}

// nodeStatus is the state of a node as sent in its pings.
type nodeStatus struct {
	clock         int64 // in Unix milliseconds
	applied, last uint64
	free          uint64 // bytes on the disk
	problem       string // see Config.Problem
}

// maxProblem limits the problem text in a ping, in bytes.
const maxProblem = 1000

func (m *Members) ownStatus() nodeStatus {
	return nodeStatus{
		clock:   m.cfg.Now().UnixMilli(),
		applied: m.node.Raft().AppliedIndex(),
		last:    m.node.Raft().LastIndex(),
		free:    freeBytes(m.cfg.Dir),
		problem: m.cfg.Problem(),
	}
}

func (s nodeStatus) append(b []byte) []byte {
	for _, v := range []uint64{uint64(s.clock), s.applied, s.last, s.free} {
		b = binary.BigEndian.AppendUint64(b, v)
	}

	if len(s.problem) > maxProblem {
		const suffix = "… (run refdesk status on that node for the rest)"
		s.problem = desk.CutBytes(s.problem, maxProblem-len(suffix)) + suffix
	}
	return append(b, s.problem...)
}

// parseStatus parses a ping.
func parseStatus(b []byte) (nodeStatus, bool) {
	if len(b) < 32 {
		return nodeStatus{}, false
	}

	n := func(i int) uint64 { return binary.BigEndian.Uint64(b[8*i:]) }
	return nodeStatus{
		clock:   int64(n(0)),
		applied: n(1),
		last:    n(2),
		free:    n(3),
		problem: strings.ToValidUTF8(string(b[32:]), ""),
	}, true
}

// peerTracker records the liveness, clock offset and status of the other nodes.
type peerTracker struct {
	mu           sync.Mutex
	lastSeen     map[string]time.Time
	ahead        map[string]time.Duration // peer's wall clock minus ours
	status       map[string]nodeStatus
	releases     map[string]release
	runningSince time.Time // when this process started or last resumed from a stall
	lastTick     time.Time
}

func newPeerTracker() *peerTracker {
	now := time.Now()
	return &peerTracker{
		lastSeen:     map[string]time.Time{},
		ahead:        map[string]time.Duration{},
		status:       map[string]nodeStatus{},
		releases:     map[string]release{},
		runningSince: now,
		lastTick:     now,
	}
}

// tick records that this process is running. After a stall, silence is counted afresh, since no
// pings could be received.
func (t *peerTracker) tick(now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if now.Sub(t.lastTick) > 2*pingInterval {
		t.runningSince = now
	}
	t.lastTick = now
}

func (t *peerTracker) markSeen(from string, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lastSeen[from] = now
}

func (t *peerTracker) setStatus(from string, s nodeStatus, ahead time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.ahead[from] = ahead
	t.status[from] = s
}

// statusOf returns a node's last status, the time since it was last seen, and whether it ever was.
func (t *peerTracker) statusOf(node string, now time.Time) (nodeStatus, time.Duration, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	last, ok := t.lastSeen[node]
	return t.status[node], now.Sub(last), ok
}

// silence returns how long a node has been silent while this process could have heard it.
func (t *peerTracker) silence(node string, now time.Time) time.Duration {
	t.mu.Lock()
	defer t.mu.Unlock()
	since := t.runningSince
	if last := t.lastSeen[node]; last.After(since) {
		since = last
	}
	return now.Sub(since)
}

// clockOffset returns how far the median of the nodes' wall clocks is ahead of ours, and how many
// clocks agree with the median.
func (t *peerTracker) clockOffset() (median time.Duration, agreeing int) {
	t.mu.Lock()
	defer t.mu.Unlock()

	all := []time.Duration{0}
	for node, d := range t.ahead {
		if time.Since(t.lastSeen[node]) < 10*pingInterval {
			all = append(all, d)
		}
	}

	slices.Sort(all)
	median = all[(len(all)-1)/2]
	for _, d := range all {
		if (d - median).Abs() <= consensus.MaxSkew {
			agreeing++
		}
	}
	return median, agreeing
}

// watchNodes proposes NodeDown for nodes that have been silent too long.
func (m *Members) watchNodes(l *consensus.Leadership) {
	if m.port == nil {
		return
	}

	wasDown := map[string]bool{}
	for lifetime.Every(l.Context(), pingInterval/2) {
		var nodes []*desk.Node
		var timeout time.Duration
		err := m.node.View(l.Context(), m.node.Self(), func(r desk.Reader) error {
			timeout = r.Timeout(desk.TimeoutNodeDown)
			nodes = r.Nodes()
			return nil
		})
		if err != nil {
			continue
		}

		for _, n := range nodes {
			if wasDown[n.ID] && !n.Down && n.ID != m.cfg.ID && m.tracker.silence(n.ID, time.Now()) < timeout {
				m.log.Info("peer is responding again", "node", n.ID)
			}
			wasDown[n.ID] = n.Down

			if n.ID == m.cfg.ID || n.Down || m.tracker.silence(n.ID, time.Now()) < timeout {
				continue
			}
			m.log.Warn("peer is not responding", "node", n.ID, "for", timeout.String())
			wasDown[n.ID] = true
			m.node.DoAsNode(l.Context(), &desk.NodeDown{Node: n.ID, Incarnation: n.Incarnation})
		}
	}
}

// announceUp proposes NodeUp at the start, and whenever the desk has declared this node down.
func (m *Members) announceUp() {
	incarnation := ""
	for {
		if incarnation == "" || m.declaredDown(incarnation) {
			incarnation = rand.Text()
			if !m.proposeUp(incarnation) {
				return
			}
		}

		if !lifetime.IsClosed(m.up) {
			if !m.cfg.BeforeReady() {
				return
			}
			close(m.up)
		}

		if !lifetime.Wait(m.ctx, m.down) {
			return
		}
	}
}

// proposeUp proposes NodeUp until it is accepted or panics, and waits until it is applied here. It
// returns false if the node is stopping.
func (m *Members) proposeUp(incarnation string) bool {
	for m.ctx.Err() == nil && !m.life.HasFailed() {
		sessions, chats := m.cfg.Live()
		ctx, cancel := context.WithTimeout(m.ctx, consensus.DoTimeout)
		result, err := m.node.Do(ctx, desk.Request{Actor: m.node.Self(), Command: &desk.NodeUp{
			Node: m.cfg.ID, Incarnation: incarnation, Sessions: sessions, Chats: chats,
			Address: m.cfg.Address, URL: m.cfg.URL, Level: m.cfg.Level,
		}})
		switch {
		case err == nil:
			err = m.node.WaitApplied(ctx, result.Seq)
		case consensus.HasCode(err, desk.Internal): // stale sessions are better than a node that never serves
			err = m.node.Sync(ctx)
		case !desk.IsOutcomeUnknown(err):
			m.log.Warn("internal command rejected", "command", "NodeUp", "err", err)
		}

		cancel()
		if err == nil {
			return true
		}
		if !lifetime.Sleep(m.ctx, retryPause) {
			break
		}
	}
	return false
}

// declaredDown reports whether the desk has declared this process down.
func (m *Members) declaredDown(incarnation string) bool {
	nodes, err := desk.Get(m.ctx, m.node, m.node.Self(), desk.Reader.Nodes)
	return err == nil && slices.ContainsFunc(nodes, func(n *desk.Node) bool {
		return n.ID == m.cfg.ID && (n.Down || n.Incarnation != incarnation)
	})
}
