// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"cmp"
	"context"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

const (
	erasePause  = 5 * time.Millisecond // between two parts of an erasure, so that chats can go on meanwhile
	forgetAgain = time.Second          // before another attempt to clear the disk
)

// continueErasures completes unfinished erasures part by part, including those that another leader started.
func (c *Cluster) continueErasures(l *consensus.Leadership) {
	for {
		under, err := consensus.Get(l.Context(), c.Consensus, desk.Erasing)
		if err != nil && l.Context().Err() == nil {
			c.log.Warn("look for erasures", "err", err)
		}
		for under && lifetime.Sleep(l.Context(), erasePause) {
			reply, ok := c.Consensus.DoOwn(l.Context(), &desk.ContinueErasure{})
			if under = !ok || reply.Value == "more"; !ok {
				lifetime.Sleep(l.Context(), forgetAgain)
			}
		}
		if !lifetime.Wait(l.Context(), c.erasing) {
			return
		}
	}
}

// forget removes from this node's disk what is no longer in the records, and confirms this if the desk expects it. It waits for
// copies that are being carried away, unless more is erased in the meantime: then both are confirmed together.
func (c *Cluster) forget(ctx context.Context, more lifetime.Flag) error {
	owed, err := c.owed(ctx)
	if err != nil {
		return err
	}
	if err := c.cfg.Forget(ctx); err != nil {
		return err
	}
	if err := c.Consensus.Purge(ctx); err != nil || owed == 0 {
		return err
	}
	if err := c.Files.WaitRemoved(ctx); err != nil {
		return err
	}
	if carried, err := waitCarried(ctx, c.cfg.Dir, more); !carried {
		return err
	}
	_, err = c.Do(ctx, desk.Request{Actor: c.Consensus.Self(), Command: &desk.ConfirmErasure{Node: c.cfg.ID, Erasure: owed}})
	return err
}

// owed returns the newest erasure that this node hasn't confirmed.
func (c *Cluster) owed(ctx context.Context) (uint64, error) {
	return consensus.Get(ctx, c.Consensus, func(src desk.Source) uint64 { return desk.PendingErasure(src, c.cfg.ID) })
}

// finishErasures clears the disk of what was erased while this node was away. The node doesn't serve until that is done. It returns
// false if the node is stopping.
func (c *Cluster) finishErasures() bool {
	for !c.life.Over() && !c.life.HasFailed() {
		owed, err := c.owed(c.life.Context())
		if err == nil && owed == 0 {
			return true
		}
		if err == nil {
			c.log.Info("something was erased while this node was away; it is taken off the disk before this node serves anybody", "erasure", owed)
			err = c.forget(c.life.Context(), nil)
		}
		if err != nil && !c.life.Over() {
			c.log.Warn("what was erased may still stand on this node's disk; this node serves nobody until another try succeeds", "err", err)
			lifetime.Sleep(c.life.Context(), forgetAgain)
		}
	}
	return false
}

// How soon a node purges its log after an erasure, and how much time is between two purges: a purge removes the log, so nodes that
// lag behind need a copy of everything.
const (
	purgeAfter = 2 * time.Second
	purgeEvery = 20 * time.Second
	// leftOverAfter is the same for data that has expired and for refused commands.
	leftOverAfter = time.Hour
)

// purgeLeftOver removes from the log what the records don't contain, because it has expired or was refused. It does so at most once
// a day, because each purge may cost another node a copy of everything.
func (c *Cluster) purgeLeftOver() {
	ctx := c.life.Context()
	after := cmp.Or(c.cfg.forgetAfter, leftOverAfter)
	for lifetime.Wait(ctx, c.leftOver) && lifetime.Sleep(ctx, after) {
		c.erased.Set()
		if !lifetime.Sleep(ctx, 24*after) {
			return
		}
	}
}

// purgeErased purges the log whenever something was erased, and retries until that succeeds. finishErasures takes care of what was
// erased while this node was away.
func (c *Cluster) purgeErased() {
	ctx := c.life.Context()
	if !c.cfg.Learning && !lifetime.Wait(ctx, c.Ready()) {
		return
	}
	for lifetime.Wait(ctx, c.erased) && lifetime.Sleep(ctx, cmp.Or(c.cfg.forgetAfter, purgeAfter)) {
		if err := c.forget(ctx, c.erased); err != nil && !c.life.Over() {
			c.log.Warn("what was erased may still stand on this node's disk; it is tried again", "err", err)
			c.erased.Set()
		}
		if !lifetime.Sleep(ctx, cmp.Or(c.cfg.forgetAfter, purgeEvery)) {
			return
		}
	}
}
