// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	erasePause        = 5 * time.Millisecond // between batches, to let other commands through
	erasureRetryDelay = time.Second
)

// continueErasures drives unfinished erasures batch by batch, including those started under another
// leader.
func (c *Cluster) continueErasures(l *consensus.Leadership) {
	ctx := l.Context()
	for ctx.Err() == nil {
		more, err := c.eraseBatch(ctx)
		erasureJob.Report(ctx, c.log, err)

		switch {
		case err != nil:
			lifetime.Sleep(ctx, erasureRetryDelay)
		case more:
			lifetime.Sleep(ctx, erasePause)
		default:
			lifetime.Wait(ctx, c.erasing)
		}
	}
}

// eraseBatch continues an unfinished erasure, if there is one, and reports whether work remains.
func (c *Cluster) eraseBatch(ctx context.Context) (more bool, err error) {
	inProgress, err := consensus.Get(ctx, c.Consensus, desk.IsErasing)
	if err != nil || !inProgress {
		return false, err
	}

	result, err := c.Do(ctx, desk.Request{Actor: c.Consensus.Self(), Command: &desk.ContinueErasure{}})
	return result.Value == desk.ResultMore, err
}

// purgeAndConfirm removes erased data from this node's disk and confirms the pending erasure, if
// any. It waits for running backups and exports. If interrupt signals another erasure meanwhile, it
// returns, and the next call confirms both.
func (c *Cluster) purgeAndConfirm(ctx context.Context, interrupt lifetime.Flag) error {
	pending, err := c.pendingErasure(ctx)
	if err != nil {
		return err
	}
	if err := c.purge(ctx); err != nil || pending == 0 {
		return err
	}

	if err := c.Files.WaitRemoved(ctx); err != nil {
		return err
	}
	if gone, err := waitTempFilesGone(ctx, c.cfg.Dir, interrupt); !gone {
		return err
	}

	_, err = c.Do(ctx, desk.Request{Actor: c.Consensus.Self(), Command: &desk.ConfirmErasure{Node: c.cfg.ID, Erasure: pending}})
	return err
}

// pendingErasure returns the newest erasure that this node hasn't confirmed.
func (c *Cluster) pendingErasure(ctx context.Context) (uint64, error) {
	return consensus.Get(ctx, c.Consensus, func(src desk.ReadTx) uint64 { return desk.PendingErasure(src, c.cfg.ID) })
}

// finishErasures purges data that was erased while this node was down. It must finish before the
// node serves clients, and returns false if the node is stopping.
func (c *Cluster) finishErasures() bool {
	for !c.life.IsStopping() && !c.life.HasFailed() {
		pending, err := c.pendingErasure(c.life.Context())
		if err == nil && pending == 0 {
			purgeJob.Report(c.life.Context(), c.log, nil)
			return true
		}
		if err == nil {
			c.log.Info("data was erased while this node was down; purging it from disk before serving", "erasure", pending)
			err = c.purgeAndConfirm(c.life.Context(), nil)
		}
		if err != nil && !c.life.IsStopping() {
			purgeJob.Report(c.life.Context(), c.log, fmt.Errorf("not serving until a retry succeeds: %w", err))
			lifetime.Sleep(c.life.Context(), erasureRetryDelay)
		}
	}
	return false
}

// Purges are delayed and rate-limited, because each one truncates the whole log and forces lagging
// nodes to install a snapshot.
const (
	purgeDelay       = 2 * time.Second
	minPurgeInterval = 20 * time.Second
	// staleLogDelay replaces purgeDelay for expired data and rejected commands.
	staleLogDelay = time.Hour
)

// purgeStaleLog schedules a purge when the log holds expired data or rejected commands. It does so
// at most once a day, because a purge can force a snapshot transfer.
func (c *Cluster) purgeStaleLog() {
	ctx := c.life.Context()
	after := cmp.Or(c.cfg.purgeDelay, staleLogDelay)
	for lifetime.Wait(ctx, c.staleLog) && lifetime.Sleep(ctx, after) {
		c.erased.Set()
		if !lifetime.Sleep(ctx, 24*after) {
			return
		}
	}
}

// purgeErased purges the log after each redaction or erasure, retrying on failure. Erasures from
// before startup are handled by finishErasures.
func (c *Cluster) purgeErased() {
	ctx := c.life.Context()
	if !c.cfg.Learning && !lifetime.Wait(ctx, c.Ready()) {
		return
	}
	if c.missedPurge(ctx) {
		c.erased.Set()
	}

	for lifetime.Wait(ctx, c.erased) && lifetime.Sleep(ctx, cmp.Or(c.cfg.purgeDelay, purgeDelay)) {
		err := c.purgeAndConfirm(ctx, c.erased)
		purgeJob.Report(ctx, c.log, err)
		if err != nil {
			c.erased.Set()
		}
		if !lifetime.Sleep(ctx, cmp.Or(c.cfg.purgeDelay, minPurgeInterval)) {
			return
		}
	}
}
