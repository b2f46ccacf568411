// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// purgeTime is the time limit of a purge whose context has no deadline.
const purgeTime = 30 * time.Second

// Purge makes everything unreadable on this node that was erased so far: it truncates the database's write-ahead log, removes all
// entries from the raft log, and destroys the keys of what was in it. It needs a majority, for one entry.
func (n *Node) Purge(ctx context.Context) error {
	ctx, cancel := lifetime.DefaultTimeout(ctx, purgeTime)
	defer cancel()
	n.purging.Lock()
	defer n.purging.Unlock()
	// A single entry that stays in the log would keep the old key, and with it all that the key opens.
	until := max(n.wal.NewKey(), n.raft.LastIndex())
	if _, err := n.Do(ctx, desk.Request{Actor: n.Self(), Command: &desk.Expire{}}); err != nil { // there has to be something new for a snapshot
		return fmt.Errorf("purge the log: %w", err)
	}
	trailing := n.raft.ReloadableConfig().TrailingLogs
	if err := n.reload(func(c *raft.ReloadableConfig) { c.TrailingLogs = 0 }); err != nil {
		return fmt.Errorf("purge the log: %w", err)
	}
	defer func() {
		if err := n.reload(func(c *raft.ReloadableConfig) { c.TrailingLogs = trailing }); err != nil {
			n.log.Error("the log is kept too short", "err", err)
		}
	}()
	for {
		err := Await(ctx, n.raft.Snapshot())
		if err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
			n.log.Debug("a snapshot for a purge", "err", err)
		}
		if first, errFirst := n.wal.FirstIndex(); errFirst == nil && (first == 0 || first > until) {
			break
		}
		if !lifetime.Sleep(ctx, 50*time.Millisecond) {
			return fmt.Errorf("purge the log: %w", errors.Join(ctx.Err(), err))
		}
	}
	return n.store.TruncateLog(ctx)
}
