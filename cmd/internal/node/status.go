// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/web/staff/admin"
)

// StatusResult is the result of "status".
type StatusResult struct {
	ID      string `json:"id"`
	Ready   bool   `json:"ready"`  // a leader is known and this node serves
	Leader  string `json:"leader"` // "" if none is known
	Term    uint64 `json:"term"`
	Seq     uint64 `json:"seq"`
	Epoch   uint64 `json:"epoch"`
	Level   uint64 `json:"level"`  // feature level of the desk
	Digest  string `json:"digest"` // hex
	Version string `json:"version"`
	Quorum  bool   `json:"quorum"` // a majority of the voters is up, as far as this node knows
	Summary string `json:"words"`  // the same in a sentence
	// Problems are what needs a person, each in a sentence; none where all is well.
	Problems []string `json:"problems"`
	// Waiting are the keys of this node's configuration, as it was last read, that take effect at the next start.
	Waiting []string `json:"waiting,omitempty"`
	// Backup is missing where no nightly backups are wanted.
	Backup *NightlyStatus `json:"backup,omitempty"`
	// Address is missing where the desk has no address of its own.
	Address *AddressStatus `json:"address,omitempty"`
	// Mail is missing if no outgoing mail is queued or has failed lately.
	Mail *MailQueueStatus `json:"mail,omitempty"`
	// Nodes are all nodes of the desk as this one knows them, by id.
	Nodes []NodeStatus `json:"nodes"`
	Full  bool         `json:"full,omitempty"` // the disk has less than cluster.reserve: this node takes no commands
	Error string       `json:"error,omitempty"`

	list []problem // of which Problems has the sentences
}

// NodeStatus is the status of a node as another one sees it.
type NodeStatus struct {
	ID       string `json:"id"`
	Address  string `json:"address"`
	URL      string `json:"url"`
	Voter    bool   `json:"voter"`
	Leader   bool   `json:"leader"`
	Up       bool   `json:"up"`
	Silent   int64  `json:"silent_ms"` // since when it is not; -1: it was never heard
	Lag      uint64 `json:"lag"`       // log entries behind
	Level    uint64 `json:"level"`
	DiskFree uint64 `json:"disk_free"` // bytes; 0 = unknown
}

// status returns the status of this node, and what it knows about the others. It needs no majority.
func (n *Node) status(ctx context.Context, _ struct{}) (StatusResult, error) {
	s, err := n.store.Status(ctx)
	r := StatusResult{
		ID: s.ID, Ready: s.Ready, Leader: s.Leader, Term: s.Term, Seq: s.Seq, Epoch: s.Epoch, Level: s.Level,
		Digest: hex.EncodeToString(s.Digest), Version: Version, Full: s.Full, Nodes: []NodeStatus{},
	}
	members, errMembers := n.store.Members.List(ctx)
	if err = errors.Join(err, errMembers); err != nil {
		r.Error = err.Error()
	}
	for _, m := range members {
		x := NodeStatus{
			ID: m.ID, Address: m.Address, URL: m.URL, Voter: m.Voter, Leader: m.Leads, Up: m.Up, Silent: m.Silent.Milliseconds(),
			Lag: m.Lag, Level: m.Level, DiskFree: m.DiskFree,
		}
		if m.Silent < 0 {
			x.Silent = -1
		}
		r.Nodes = append(r.Nodes, x)
	}
	if n.isBuilt() {
		r.Address = n.reach.status(n.web.Shared().Patrons)
	}
	r.Waiting, _ = n.waiting.Load().([]string)
	now := time.Now()
	r.Quorum, r.Summary = describe(s, members, now)
	if waits := n.awaitsLevel(members, desk.Level); waits != "" {
		r.Summary += " New features wait " + waits + "."
	}
	if r.Backup, err = n.nightlyStatus(ctx, members, now); err != nil {
		r.Error = err.Error()
	}
	r.list = n.problems(ctx, s, members, now)
	r.Problems = texts(r.list)
	if c, _, err := n.keyChange(ctx); err == nil && c != nil {
		r.Summary += fmt.Sprintf(" The nodes are changing to a new key of the desk, and %d of %d work with it.", len(c.Using), len(c.Nodes))
	}
	return r, nil
}

// count returns how many problems have a topic.
func (r StatusResult) count(topic admin.Topic) (n int) {
	for _, p := range r.list {
		if p.topic == topic {
			n++
		}
	}
	return n
}

// members implements admin.Cluster.
type members struct{ n *Node }

// LogHolds implements admin.Cluster.
func (m members) LogHolds(ctx context.Context, words ...string) (bool, error) {
	return m.n.store.LogHolds(ctx, words...)
}

// Nodes implements admin.Cluster.
func (m members) Nodes(ctx context.Context) (admin.ClusterStatus, error) {
	r, err := m.n.status(ctx, struct{}{})
	out := admin.ClusterStatus{Here: r.ID, Leader: r.Leader, Term: r.Term, Level: r.Level, Quorum: r.Quorum, Summary: r.Summary}
	out.Untrusted = m.n.CertificateState().Own && m.n.cfg.HTTP.TLSListen != ""
	if r.Backup != nil {
		out.Backup, out.BackedUp = r.Backup.Summary, r.Backup.Place != ""
	}
	if r.Address != nil {
		out.Address, out.Reach = r.Address.URL, r.Address.Summary
	}
	for _, p := range r.list {
		if p.text != r.Summary {
			out.Problems = append(out.Problems, admin.Problem{Topic: p.topic, Text: p.text})
		}
	}
	for _, x := range r.Nodes {
		out.Nodes = append(out.Nodes, admin.NodeRow{
			ID: x.ID, Address: x.Address, URL: x.URL, Voter: x.Voter, Leader: x.Leader, Up: x.Up,
			Silent: time.Duration(x.Silent) * time.Millisecond, Lag: x.Lag, Level: x.Level, DiskFree: x.DiskFree,
		})
	}
	return out, err
}

// WaitReady waits until the node that runs on dir is ready.
func WaitReady(ctx context.Context, dir string) error {
	for {
		var s StatusResult
		err := ctl.Call(ctx, dir, "status", nil, &s)
		if err == nil && s.Ready {
			return nil
		}
		if !lifetime.Sleep(ctx, 20*time.Millisecond) {
			return errors.Join(ctx.Err(), err)
		}
	}
}
