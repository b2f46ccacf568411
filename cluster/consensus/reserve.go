// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

const (
	reserveEvery = time.Second      // how often the free space is checked
	reserveAgain = 30 * time.Second // how often a full node warns and, if it leads, tries to hand over
)

// HandOverTime is how long proposals wait for another leader if this one's disk is full, before they are refused.
const HandOverTime = 3 * time.Second

// diskReserve tracks whether this node's disk has less free space than the reserve. The node then accepts no proposals: if the log
// couldn't be written, the node would stop, so it is better to refuse while reading still works.
type diskReserve struct {
	full    atomic.Bool
	mu      sync.Mutex // held while the free space is checked
	warned  time.Time
	offered atomic.Int64 // when the leadership was last offered to others, in Unix nanoseconds
}

// Full reports whether the disk has less free space than the reserve, so that this node accepts no proposals.
func (n *Node) Full() bool { return n.reserve.full.Load() }

// watchReserve checks the free space regularly.
func (n *Node) watchReserve() {
	if n.cfg.Reserve < 0 {
		return
	}
	for ok := true; ok; ok = lifetime.Every(n.ctx, reserveEvery) {
		n.CheckReserve()
	}
}

// CheckReserve updates Full. A full node accepts proposals again only when a little more than the reserve is free, so that it
// doesn't change with every write.
func (n *Node) CheckReserve() {
	n.reserve.mu.Lock()
	defer n.reserve.mu.Unlock()
	free, err := n.cfg.Free(n.cfg.Dir)
	if log, errLog := n.cfg.Free(n.wal.Dir()); errLog == nil {
		free = min(free, log) // the log may have a disk of its own
	}
	if err != nil {
		n.log.Warn("look at the disk", "err", err)
		return
	}
	was := n.reserve.full.Load()
	switch {
	case free < n.cfg.Reserve:
		if !was || time.Since(n.reserve.warned) >= reserveAgain {
			n.reserve.warned = time.Now()
			n.log.Warn("the disk is nearly full: this node takes nothing in; make room", "dir", n.cfg.Dir, "free MB", free>>20, "reserve MB", n.cfg.Reserve>>20)
		}
		n.offerLeadership()
		n.reserve.full.Store(true)
	case was && free >= n.cfg.Reserve+n.cfg.Reserve/16:
		n.reserve.full.Store(false)
		n.log.Info("the disk has room again", "free MB", free>>20)
		n.leaderChanges.Tell()
	}
}

// offerLeadership transfers the leadership to another node, if one accepts it.
func (n *Node) offerLeadership() {
	if n.port == nil || n.raft.State() != raft.Leader || !n.reserve.lastOffer().Before(time.Now().Add(-reserveAgain)) {
		return
	}
	n.reserve.offered.Store(time.Now().UnixNano())
	n.life.Go(func() {
		if err := n.Resign(n.ctx); err != nil && n.ctx.Err() == nil {
			n.log.Warn("no other node takes the leadership", "err", err)
		}
	})
}

func (r *diskReserve) lastOffer() time.Time { return time.Unix(0, r.offered.Load()) }

// blockedByReserve returns whether a command is refused because the leader's disk is full, and whether it has to wait because another node
// is about to lead. Commands about nodes and the sign-ins of staff are always accepted: otherwise no front end starts, and people
// couldn't even read. So are commands that remove things, because they make room, and shutting somebody out, which can't wait.
func (n *Node) blockedByReserve(command desk.Command) (refuse, wait bool) {
	if !n.reserve.full.Load() {
		return false, false
	}
	switch command.(type) {
	case *desk.NodeUp, *desk.NodeDown, *desk.Expire,
		*desk.OpenWebSession, *desk.TouchWebSession, *desk.CloseWebSession, *desk.OpenSession, *desk.SetShow, *desk.CloseSession,
		*desk.Erase, *desk.ContinueErasure, *desk.ConfirmErasure, *desk.ForgetFiles, *desk.DisableStaff:
		return false, false
	}
	return true, n.port != nil && time.Since(n.reserve.lastOffer()) < HandOverTime
}
