// SPDX-License-Identifier: Apache-2.0

package membership

import (
	"context"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	reconcileInterval = 250 * time.Millisecond
	changeTimeout     = 10 * time.Second // for a Raft configuration change
	maxPromotionLag   = 1024             // log entries that a nonvoter may lag and still be promoted
)

var membershipJob = lifetime.Job{
	Name:   "membership",
	Impact: "Nodes cannot finish joining or leaving the cluster.",
	Grace:  time.Minute,
}

// reconcileMembers makes the Raft configuration match the records. It adds admitted nodes as
// nonvoters, promotes them once they have caught up, and drops removed nodes. Each step is
// idempotent. It also raises the feature level once every node supports a higher one.
func (m *Members) reconcileMembers(l *consensus.Leadership) {
	for ok := true; ok; ok = lifetime.Every(l.Context(), reconcileInterval) {
		nodes, removed, err := m.node.RecordedNodes(l.Context())
		if err == nil {
			m.raiseLevel(l, nodes)
		}
		if err == nil && m.port != nil {
			err = m.reconcileStep(l, nodes, removed)
		}
		membershipJob.Report(l.Context(), m.log, err)
		if err != nil {
			lifetime.Sleep(l.Context(), time.Second)
		}
	}
}

// reconcileStep makes at most one membership change.
func (m *Members) reconcileStep(l *consensus.Leadership, nodes, removed []*desk.Node) error {
	servers := m.node.Servers()
	for _, n := range removed {
		id := n.ID
		if _, ok := servers[id]; !ok {
			continue
		}
		if id == m.cfg.ID {
			return m.node.Resign(l.Context()) // the next leader removes this node
		}

		m.log.Info("removing node", "node", id)
		future := m.node.Raft().RemoveServer(raft.ServerID(id), 0, changeTimeout)
		return wrapNodeError("remove", id, consensus.Await(l.Context(), future))
	}

	for _, n := range nodes {
		if m.joinExpired(l, n) {
			m.log.Warn("removing a node that joined but never started serving", "node", n.ID)
			admin := desk.Actor{Kind: desk.AdminKind, ID: m.cfg.ID}
			_, err := m.node.Do(l.Context(), desk.Request{Actor: admin, Command: &desk.RemoveNode{Node: n.ID}})
			return wrapNodeError("remove", n.ID, err)
		}

		voter, isMember := servers[n.ID]
		if !isMember && n.Key != "" {
			m.log.Info("adding node as a non-voter", "node", n.ID, "address", n.Address)
			future := m.node.Raft().AddNonvoter(raft.ServerID(n.ID), raft.ServerAddress(n.ID), 0, changeTimeout)
			return wrapNodeError("add", n.ID, consensus.Await(l.Context(), future))
		}
		if isMember && !voter && m.readyToVote(l, n) {
			m.log.Info("promoting node to voter", "node", n.ID)
			future := m.node.Raft().AddVoter(raft.ServerID(n.ID), raft.ServerAddress(n.ID), 0, changeTimeout)
			return wrapNodeError("promote", n.ID, consensus.Await(l.Context(), future))
		}
	}

	return nil
}

func wrapNodeError(what, id string, err error) error {
	if err != nil {
		return fmt.Errorf("%s node %s: %w", what, id, err)
	}
	return nil
}

// readyToVote reports whether a nonvoter can be promoted: it is up and reachable, has nearly the
// whole log, and has this node's files.
func (m *Members) readyToVote(l *consensus.Leadership, n *desk.Node) bool {
	s, silent, ok := m.tracker.statusOf(n.ID, time.Now())
	if n.Down || !ok || silent > 2*pingInterval || s.applied+maxPromotionLag < m.node.Raft().CommitIndex() {
		return false
	}
	return m.files.IsReplicatedTo(n.ID) && m.responds(l.Context(), n.ID)
}

// probeTimeout bounds a liveness probe.
const probeTimeout = time.Second

// responds probes a node. Its last ping may be a second old, and promoting a dead node to second
// voter would lose the quorum.
func (m *Members) responds(ctx context.Context, id string) bool {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	_, _, err := m.port.HasBlob(ctx, id, blob.Hash{})
	return err == nil
}

// joinExpired reports whether an admitted node failed to come up in time and is unreachable.
func (m *Members) joinExpired(l *consensus.Leadership, n *desk.Node) bool {
	_, silent, ok := m.tracker.statusOf(n.ID, time.Now())
	neverUp := n.Key != "" && n.Incarnation == ""
	unreachable := !ok || silent > silenceTimeout
	return neverUp && l.Now().Sub(n.Since) > m.cfg.Lapse() && unreachable
}

// raiseLevel raises the feature level to the highest that all nodes support.
func (m *Members) raiseLevel(l *consensus.Leadership, nodes []*desk.Node) {
	level := m.cfg.Level
	known := map[string]bool{}
	for _, n := range nodes {
		level = min(level, n.Level)
		known[n.ID] = true
	}

	for id := range m.node.Servers() {
		if !known[id] {
			return // it has not reported its level yet
		}
	}

	current, err := consensus.Get(l.Context(), m.node, desk.FeatureLevel)
	if err == nil && level > current {
		if _, ok := m.node.DoAsNode(l.Context(), &desk.RaiseLevel{Level: level}); ok {
			m.log.Info("raising the feature level, which all nodes now support", "level", level)
		}
	}
}
