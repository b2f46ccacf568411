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
	"refdesk/cluster/lifetime"
)

// How the leader manages the members.
const (
	reconcileEvery = 250 * time.Millisecond
	changeTime     = 10 * time.Second // for a change of raft's members
	nearEnough     = 1024             // how many log entries a node can be behind to get a vote
)

// reconcileMembers makes raft's members match the records: admitted nodes are added without a vote, those that have caught up and
// serve get one, and removed nodes are removed. The next leader can repeat each step. It also raises the feature level once every
// node knows a higher one.
func (m *Members) reconcileMembers(l *consensus.Leadership) {
	m.node.FinishRecovery(l)
	for ok := true; ok; ok = lifetime.Every(l.Context(), reconcileEvery) {
		nodes, gone, err := m.node.Recorded(l.Context())
		if err == nil {
			m.raiseLevel(l, nodes)
		}
		if err == nil && m.port != nil {
			err = m.changeStep(l, nodes, gone)
		}
		if err != nil && l.Context().Err() == nil {
			m.log.Warn("change the desk's nodes", "err", err)
			lifetime.Sleep(l.Context(), time.Second)
		}
	}
}

// changeStep takes the next step, if there is one.
func (m *Members) changeStep(l *consensus.Leadership, nodes, gone []*desk.Node) error {
	servers := m.node.Servers()
	for _, n := range gone {
		id := n.ID
		if _, ok := servers[id]; !ok {
			continue
		}
		if id == m.cfg.ID {
			return m.node.Resign(l.Context()) // the next leader removes this node
		}
		m.log.Info("a node is taken out", "node", id)
		return nameNode("take out", id, consensus.Await(l.Context(), m.node.Raft().RemoveServer(raft.ServerID(id), 0, changeTime)))
	}
	for _, n := range nodes {
		if m.joinLapsed(l, n) {
			m.log.Warn("a node was admitted and never served; the desk takes it out", "node", n.ID)
			_, err := m.node.Do(l.Context(), desk.Request{Actor: desk.Actor{Kind: desk.AdminKind, ID: m.cfg.ID}, Command: &desk.RemoveNode{Node: n.ID}})
			return nameNode("take out", n.ID, err)
		}
		voter, in := servers[n.ID]
		if !in && n.Key != "" {
			m.log.Info("a node comes in, without a vote yet", "node", n.ID, "address", n.Address)
			return nameNode("take in", n.ID, consensus.Await(l.Context(), m.node.Raft().AddNonvoter(raft.ServerID(n.ID), raft.ServerAddress(n.ID), 0, changeTime)))
		}
		if in && !voter && m.readyToVote(l, n) {
			m.log.Info("a node gets a vote", "node", n.ID)
			return nameNode("give a vote to", n.ID, consensus.Await(l.Context(), m.node.Raft().AddVoter(raft.ServerID(n.ID), raft.ServerAddress(n.ID), 0, changeTime)))
		}
	}
	return nil
}

func nameNode(what, id string, err error) error {
	if err != nil {
		return fmt.Errorf("%s node %s: %w", what, id, err)
	}
	return nil
}

// readyToVote reports whether a node can get a vote: it serves, was heard recently, has nearly the whole log, and has this node's
// files.
func (m *Members) readyToVote(l *consensus.Leadership, n *desk.Node) bool {
	s, silent, ok := m.heard.statusOf(n.ID, time.Now())
	if n.Down || !ok || silent > 2*pingEvery || s.applied+nearEnough < m.node.Raft().CommitIndex() {
		return false
	}
	return m.files.SharedWith(n.ID) && m.responds(l.Context(), n.ID)
}

// responseTime is how quickly a node has to answer to get a vote.
const responseTime = time.Second

// responds asks a node whether it is there right now. Its last ping may be a second old, and a second voter that has died since
// would take the majority with it.
func (m *Members) responds(ctx context.Context, id string) bool {
	ctx, cancel := context.WithTimeout(ctx, responseTime)
	defer cancel()
	_, _, err := m.port.HasBlob(ctx, id, blob.Hash{})
	return err == nil
}

// joinLapsed reports whether a node has given up joining: it was admitted, has never served, and can't be heard.
func (m *Members) joinLapsed(l *consensus.Leadership, n *desk.Node) bool {
	_, silent, ok := m.heard.statusOf(n.ID, time.Now())
	return n.Key != "" && n.Incarnation == "" && l.Now().Sub(n.Since) > m.cfg.Lapse() && (!ok || silent > silentAfter)
}

// raiseLevel raises the feature level to what every node knows.
func (m *Members) raiseLevel(l *consensus.Leadership, nodes []*desk.Node) {
	level, known := m.cfg.Level, map[string]bool{}
	for _, n := range nodes {
		level = min(level, n.Level)
		known[n.ID] = true
	}
	for id := range m.node.Servers() {
		if !known[id] {
			return // it hasn't said yet
		}
	}
	has, err := consensus.Get(l.Context(), m.node, desk.FeatureLevel)
	if err == nil && level > has {
		if _, ok := m.node.DoOwn(l.Context(), &desk.RaiseLevel{Level: level}); ok {
			m.log.Info("every node knows a higher feature level; it holds from now on", "level", level)
		}
	}
}
