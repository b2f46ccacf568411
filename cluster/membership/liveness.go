// SPDX-License-Identifier: Apache-2.0

package membership

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"slices"
	"strings"
	"sync"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/wire"
)

// pingEvery is how often a node sends its status and its time to the others.
const pingEvery = 500 * time.Millisecond

// pingKind marks the hints that the nodes themselves exchange.
const pingKind = "ping"

// ping sends this node's status to the others.
func (m *Members) ping() {
	for ok := true; ok; ok = lifetime.Every(m.ctx, pingEvery) {
		if err := m.port.Hint(wire.Hint{Kind: pingKind, Data: m.ownStatus().append(nil)}); err != nil {
			m.log.Warn("tell the other nodes", "err", err)
		}
		m.heard.tick(time.Now())
	}
}

// HandleHint handles a hint from another node, which shows that the node is alive. It reports whether the hint was a ping.
func (m *Members) HandleHint(from string, h wire.Hint) bool {
	m.heard.note(from, time.Now())
	if h.Kind != pingKind {
		return false
	}
	if s, ok := parseStatus(h.Data); ok {
		m.heard.setStatus(from, s, time.UnixMilli(s.clock).Sub(m.cfg.Now()))
	}
	return true
}

// nodeStatus is the state of a node as sent in its pings.
type nodeStatus struct {
	clock         int64 // in Unix milliseconds
	applied, last uint64
	free          uint64 // bytes on the disk
	trouble       string // what needs somebody's attention
}

// maxProblem is how much of a nodeStatus.trouble is sent, in bytes.
const maxProblem = 1000

func (m *Members) ownStatus() nodeStatus {
	return nodeStatus{
		clock: m.cfg.Now().UnixMilli(), applied: m.node.Raft().AppliedIndex(), last: m.node.Raft().LastIndex(), free: freeBytes(m.cfg.Dir),
		trouble: m.cfg.Problem(),
	}
}

func (s nodeStatus) append(b []byte) []byte {
	for _, v := range []uint64{uint64(s.clock), s.applied, s.last, s.free} {
		b = binary.BigEndian.AppendUint64(b, v)
	}
	return append(b, s.trouble[:min(len(s.trouble), maxProblem)]...)
}

// parseStatus parses a ping. Pings of earlier programs end before the trouble.
func parseStatus(b []byte) (nodeStatus, bool) {
	if len(b) < 32 {
		return nodeStatus{}, false
	}
	n := func(i int) uint64 { return binary.BigEndian.Uint64(b[8*i:]) }
	return nodeStatus{clock: int64(n(0)), applied: n(1), last: n(2), free: n(3), trouble: strings.ToValidUTF8(string(b[32:]), "")}, true
}

// heardNodes is what this node knows about the others from their pings.
type heardNodes struct {
	mu     sync.Mutex
	last   map[string]time.Time
	ahead  map[string]time.Duration // how far it is ahead of our wall clock
	status map[string]nodeStatus
	awake  time.Time // when this process last started to run without a gap
	ticked time.Time
}

func newHeardNodes() *heardNodes {
	now := time.Now()
	return &heardNodes{last: map[string]time.Time{}, ahead: map[string]time.Duration{}, status: map[string]nodeStatus{}, awake: now, ticked: now}
}

// tick records that this process is running. After a gap, in which it couldn't hear anybody, the silence of all others counts from
// now.
func (h *heardNodes) tick(now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if now.Sub(h.ticked) > 2*pingEvery {
		h.awake = now
	}
	h.ticked = now
}

func (h *heardNodes) note(from string, now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.last[from] = now
}

func (h *heardNodes) setStatus(from string, s nodeStatus, ahead time.Duration) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.ahead[from], h.status[from] = ahead, s
}

// statusOf returns the status that a node sent last, and how long ago it was heard; false if it never was.
func (h *heardNodes) statusOf(node string, now time.Time) (nodeStatus, time.Duration, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	last, ok := h.last[node]
	return h.status[node], now.Sub(last), ok
}

// silence returns how long a node has been silent while this process could have heard it.
func (h *heardNodes) silence(node string, now time.Time) time.Duration {
	h.mu.Lock()
	defer h.mu.Unlock()
	since := h.awake
	if last := h.last[node]; last.After(since) {
		since = last
	}
	return now.Sub(since)
}

// clockOffset returns how far the median of the nodes' wall clocks is ahead of ours.
func (h *heardNodes) clockOffset() time.Duration {
	h.mu.Lock()
	defer h.mu.Unlock()
	all := []time.Duration{0}
	for node, d := range h.ahead {
		if time.Since(h.last[node]) < 10*pingEvery {
			all = append(all, d)
		}
	}
	slices.Sort(all)
	return all[(len(all)-1)/2]
}

// watchNodes proposes NodeDown for nodes that have been silent too long.
func (m *Members) watchNodes(l *consensus.Leadership) {
	if m.port == nil {
		return
	}
	for lifetime.Every(l.Context(), pingEvery/2) {
		var nodes []*desk.Node
		var most time.Duration
		err := m.node.View(l.Context(), m.node.Self(), func(r desk.Reader) error {
			most = r.Clock(desk.ClockNodeDown)
			nodes = r.Nodes()
			return nil
		})
		if err != nil {
			continue
		}
		for _, n := range nodes {
			if n.ID == m.cfg.ID || n.Down || m.heard.silence(n.ID, time.Now()) < most {
				continue
			}
			m.log.Warn("a node is silent", "node", n.ID, "for", most.String())
			m.node.DoOwn(l.Context(), &desk.NodeDown{Node: n.ID, Incarnation: n.Incarnation})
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
		if !lifetime.Closed(m.up) {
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

// proposeUp proposes NodeUp until it is accepted, and waits until it is applied here. It returns false if the node is stopping.
func (m *Members) proposeUp(incarnation string) bool {
	for m.ctx.Err() == nil && !m.life.HasFailed() {
		sessions, chats := m.cfg.Live()
		ctx, cancel := context.WithTimeout(m.ctx, consensus.DoTimeout)
		reply, ok := m.node.DoOwn(ctx, &desk.NodeUp{
			Node: m.cfg.ID, Incarnation: incarnation, Sessions: sessions, Chats: chats,
			Address: m.cfg.Address, URL: m.cfg.URL, Level: m.cfg.Level,
		})
		if ok {
			ok = m.node.WaitApplied(ctx, reply.Seq) == nil
		}
		cancel()
		if ok {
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
