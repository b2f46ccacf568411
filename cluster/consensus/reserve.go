// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	reserveCheckInterval = time.Second      // how often the free space is checked
	diskFullInterval     = 30 * time.Second // between warnings and leadership transfers while the disk is full
)

// HandOverTimeout is how long proposals wait for another leader if this one's disk is full, before
// they are refused.
const HandOverTimeout = 3 * time.Second

// diskReserve tracks whether free space is below the reserve. The node then rejects proposals and
// keeps serving reads, whereas a failed log write would stop it.
type diskReserve struct {
	full    atomic.Bool
	mu      sync.Mutex // held while the free space is checked
	warned  time.Time
	offered atomic.Int64 // time of the last leadership transfer attempt, in Unix nanoseconds
}

// IsDiskFull reports whether the disk has less free space than the reserve, so that this node accepts no
// proposals.
func (n *Node) IsDiskFull() bool { return n.reserve.full.Load() }

// watchReserve checks the free space regularly.
func (n *Node) watchReserve() {
	if n.cfg.Reserve < 0 {
		return
	}
	for ok := true; ok; ok = lifetime.Every(n.ctx, reserveCheckInterval) {
		n.CheckReserve()
	}
}

// CheckReserve updates IsDiskFull. To avoid flapping, IsDiskFull is cleared only when slightly more than the
// reserve is free.
func (n *Node) CheckReserve() {
	n.reserve.mu.Lock()
	defer n.reserve.mu.Unlock()

	free, err := n.cfg.Free(n.cfg.Dir)
	if logFree, errLog := n.cfg.Free(n.wal.Dir()); errLog == nil {
		free = min(free, logFree) // the log may have a disk of its own
	}
	if err != nil {
		n.log.Warn("check free disk space", "err", err)
		return
	}

	wasFull := n.reserve.full.Load()
	switch {
	case free < n.cfg.Reserve:
		if !wasFull || time.Since(n.reserve.warned) >= diskFullInterval {
			n.reserve.warned = time.Now()
			n.log.Warn("disk nearly full: this node is rejecting writes; free up space", "dir", n.cfg.Dir, "free MB", free>>20, "reserve MB", n.cfg.Reserve>>20)
		}
		n.offerLeadership()
		n.reserve.full.Store(true)
	case wasFull && free >= n.cfg.Reserve+n.cfg.Reserve/16:
		n.reserve.full.Store(false)
		n.log.Info("disk space recovered", "free MB", free>>20)
		n.leaderChanges.Broadcast()
	}
}

// offerLeadership transfers the leadership to another node, if one accepts it.
func (n *Node) offerLeadership() {
	if n.port == nil || n.raft.State() != raft.Leader || !n.reserve.lastOffer().Before(time.Now().Add(-diskFullInterval)) {
		return
	}

	n.reserve.offered.Store(time.Now().UnixNano())
	n.life.Go(func() {
		if err := n.Resign(n.ctx); err != nil && n.ctx.Err() == nil {
			n.log.Warn("failed to transfer leadership to another node", "err", err)
		}
	})
}

func (r *diskReserve) lastOffer() time.Time { return time.Unix(0, r.offered.Load()) }

// blockedByReserve reports whether a full disk blocks the command, and whether the caller should
// retry because a leadership transfer is in progress. These commands are exempt:
//   - node status, sign-in and staff sessions, without which staff could not even read
//   - deletions, which free space
//   - ending access, which is urgent
func (n *Node) blockedByReserve(command desk.Command) (refuse, wait bool) {
	if !n.reserve.full.Load() {
		return false, false
	}

	switch c := command.(type) {
	case *desk.NodeUp, *desk.NodeDown, *desk.Expire, *desk.ConfirmTime,
		*desk.OpenWebSession, *desk.TouchWebSession, *desk.CloseWebSession,
		*desk.OpenSession, *desk.SetShow, *desk.CloseSession,
		*desk.Erase, *desk.ContinueErasure, *desk.ConfirmErasure, *desk.ForgetFiles,
		*desk.AdmitIdentity, *desk.RecordUsernameConflict, *desk.CreateOneTimeLink, *desk.RedeemOneTimeLink,
		*desk.SetSecondFactor, *desk.UseSecondFactor,
		*desk.DisableStaff, *desk.DisableIdentity, *desk.DisableIdleAccounts,
		*desk.RemoveIdentity, *desk.ResolveUsernameConflict, *desk.DisownAccountChanges, *desk.SetWebPassword,
		*desk.RevokeDevice, *desk.RevokeAPIKey, *desk.SetStaffAddress, *desk.RemoveWebhook:
		return false, false
	case *desk.SetStaff:
		if !c.New { // an edit can disable, demote or enable
			return false, false
		}
	case *desk.SetSetting:
		if c.Setting.Name == desk.CampusOnlySetting {
			return false, false
		}
	}
	return true, n.port != nil && time.Since(n.reserve.lastOffer()) < HandOverTimeout
}
