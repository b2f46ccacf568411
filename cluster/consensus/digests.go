// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/wire"
)

// Hint kinds for comparing digests.
const (
	digestRequestHint = "digest?"
	digestReportHint  = "digest"
)

// Timing of CompareDigests.
const (
	compareTimeout     = 10 * time.Second
	digestPollInterval = 200 * time.Millisecond
)

// Timing of majorityDigest.
const (
	majorityTimeout      = 5 * time.Second
	majorityPollInterval = 20 * time.Millisecond
)

// NodeDigest is the digest of one node's records. Only digests of the same log entry can be compared.
type NodeDigest struct {
	ID      string
	Applied uint64 // the node's applied index when it responded
	Check   uint64 // number of the digest check
	Digest  []byte // of its records at that check; empty if the node didn't answer
}

const digestReportSize = 8 + 8 + 32

// reportDigest handles a digest request by broadcasting this node's digest at the last check. Only
// the leader proposes checks, because a node whose digest differs from the check's stops.
func (n *Node) reportDigest(wanted []byte) {
	d, err := n.ownDigest(n.ctx)
	if err != nil || len(wanted) != 8 {
		return
	}

	n.requestCheck(d.Check, binary.BigEndian.Uint64(wanted))
	data := binary.BigEndian.AppendUint64(nil, d.Applied)
	data = append(binary.BigEndian.AppendUint64(data, d.Check), d.Digest...)
	if err := n.Hint(wire.Hint{Kind: digestReportHint, Data: data}); err != nil {
		n.log.Debug("broadcast digest", "err", err)
	}
}

// ownDigest returns this node's digest at the last check.
func (n *Node) ownDigest(ctx context.Context) (NodeDigest, error) {
	d := NodeDigest{ID: n.cfg.ID, Applied: n.store.Applied().Index}
	err := n.Read(ctx, func(src desk.ReadTx) error {
		d.Check, d.Digest = desk.LastDigestCheck(src)
		return nil
	})
	return d, err
}

// digestReports collects the nodes' answers.
type digestReports struct {
	last sync.Map // each node's last NodeDigest, even outside a comparison

	mu     sync.Mutex
	byNode map[string][]NodeDigest // by node; nil = no comparison in progress
}

// receive records another node's answer.
func (r *digestReports) receive(from string, data []byte) {
	if len(data) != digestReportSize {
		return
	}
	r.add(NodeDigest{
		ID:      from,
		Applied: binary.BigEndian.Uint64(data),
		Check:   binary.BigEndian.Uint64(data[8:]),
		Digest:  slices.Clone(data[16:]),
	})
}

func (r *digestReports) add(x NodeDigest) {
	r.last.Store(x.ID, x)

	r.mu.Lock()
	defer r.mu.Unlock()
	if r.byNode == nil || len(r.byNode[x.ID]) > 1000 {
		return
	}
	if !slices.ContainsFunc(r.byNode[x.ID], func(y NodeDigest) bool { return y.Check == x.Check }) {
		r.byNode[x.ID] = append(r.byNode[x.ID], x)
	}
}

// newestComplete returns the digests of the newest check that all nodes have reported.
func (r *digestReports) newestComplete(nodes []string) []NodeDigest {
	r.mu.Lock()
	defer r.mu.Unlock()

	for _, x := range slices.Backward(r.byNode[nodes[0]]) {
		all := []NodeDigest{}
		for _, id := range nodes {
			if i := slices.IndexFunc(r.byNode[id], func(y NodeDigest) bool { return y.Check == x.Check }); i >= 0 {
				all = append(all, r.byNode[id][i])
			}
		}

		if len(all) == len(nodes) {
			return all
		}
	}

	return nil
}

func (r *digestReports) begin() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.byNode != nil {
		return errors.New("another digest comparison is in progress; try again")
	}
	r.byNode = map[string][]NodeDigest{}
	return nil
}

func (r *digestReports) end() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.byNode = nil
}

// CompareDigests returns the digest of every node's records at the same log entry. Nodes that don't
// answer have no digest.
func (n *Node) CompareDigests(ctx context.Context) ([]NodeDigest, error) {
	if err := n.digests.begin(); err != nil {
		return nil, err
	}
	defer n.digests.end()

	ctx, cancel := context.WithTimeout(ctx, compareTimeout)
	defer cancel()

	first, err := n.ownDigest(ctx)
	if err != nil {
		return nil, err
	}

	check := first.Check + 1
	nodes := append([]string{n.cfg.ID}, slices.DeleteFunc(n.nodes(), func(id string) bool { return id == n.cfg.ID })...)
	tick := time.NewTicker(digestPollInterval)
	defer tick.Stop()

	for {
		if own, err := n.ownDigest(ctx); err == nil {
			n.requestCheck(own.Check, check)
			if own.Check >= check {
				n.digests.add(own)
			}
		}

		if all := n.digests.newestComplete(nodes); all != nil {
			return all, nil
		}
		if err := n.Hint(wire.Hint{Kind: digestRequestHint, Data: binary.BigEndian.AppendUint64(nil, check)}); err != nil {
			return nil, err
		}
		if !lifetime.Wait(ctx, tick.C) {
			return n.digests.latest(nodes), nil
		}
	}
}

// CatchUp waits until this node has applied everything that any node has acknowledged so far.
// Without a majority it returns early: nothing can be acknowledged then.
func (n *Node) CatchUp(ctx context.Context) {
	if first, err := n.ownDigest(ctx); err == nil {
		// The next check may have been proposed before this call, so wait for the one after it.
		n.awaitCheck(ctx, first.Check+2, 2*time.Second)
	}
}

// awaitCheck asks the leader for digest checks until this node has applied the one numbered want.
func (n *Node) awaitCheck(ctx context.Context, want uint64, timeout time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	for {
		d, err := n.ownDigest(ctx)
		if err != nil || d.Check >= want {
			return
		}
		n.requestCheck(d.Check, want)
		err = n.Hint(wire.Hint{Kind: digestRequestHint, Data: binary.BigEndian.AppendUint64(nil, want)})
		if err != nil || !lifetime.Sleep(ctx, maxRetryDelay) {
			return
		}
	}
}

// majorityDigest returns the digest that a majority of the voters recorded at the last check, so that
// a diverged leader stops itself instead of its followers. Without a majority it returns own.
func (n *Node) majorityDigest(ctx context.Context, check uint64, own []byte) []byte {
	ctx, cancel := context.WithTimeout(ctx, majorityTimeout)
	defer cancel()

	n.digests.last.Store(n.cfg.ID, NodeDigest{Check: check, Digest: own})
	for {
		if digest := n.digests.majority(n.Voters(), check); digest != nil {
			return digest
		}

		err := n.Hint(wire.Hint{Kind: digestRequestHint, Data: binary.BigEndian.AppendUint64(nil, check)})
		if err != nil || !lifetime.Sleep(ctx, majorityPollInterval) {
			return own
		}
	}
}

// majority returns the digest that more than half of the voters have reported for a check, or nil.
func (r *digestReports) majority(voters []string, check uint64) []byte {
	votes := map[string]int{}
	for _, id := range voters {
		value, _ := r.last.Load(id)
		report, ok := value.(NodeDigest)
		if !ok || report.Check != check {
			continue
		}

		votes[string(report.Digest)]++
		if votes[string(report.Digest)] > len(voters)/2 {
			return report.Digest
		}
	}
	return nil
}

// latest returns each node's last report, or an empty one if it has not responded.
func (r *digestReports) latest(nodes []string) []NodeDigest {
	r.mu.Lock()
	defer r.mu.Unlock()

	var out []NodeDigest
	for _, id := range nodes {
		w := NodeDigest{ID: id}
		if reports := r.byNode[id]; len(reports) > 0 {
			w = reports[len(reports)-1]
		}
		out = append(out, w)
	}

	return out
}

// nodes returns the ids of all nodes.
func (n *Node) nodes() []string {
	var out []string
	for _, s := range n.raft.GetConfiguration().Configuration().Servers {
		out = append(out, string(s.ID))
	}
	return out
}

// requestCheck triggers a digest check if this node leads and there have been fewer checks than wanted.
func (n *Node) requestCheck(has, wanted uint64) {
	if has < wanted && n.leadership.Load() != nil {
		n.checkNow.Set()
	}
}

// DivergedNodes returns the nodes whose records differ from the first one's. It ignores nodes that
// didn't answer.
func DivergedNodes(all []NodeDigest) (out []string) {
	for _, w := range all {
		if len(w.Digest) > 0 && w.Check == all[0].Check && !bytes.Equal(w.Digest, all[0].Digest) {
			out = append(out, w.ID)
		}
	}
	return out
}
