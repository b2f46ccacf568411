// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// purgeTimeout is the time limit of a purge whose context has no deadline.
const purgeTimeout = 30 * time.Second

// Purge makes erased data unrecoverable on this node. It wipes the database's unused space,
// truncates the Raft log, destroys the keys of its entries and truncates SQLite's WAL. It commits one
// entry, so it needs a quorum.
func (n *Node) Purge(ctx context.Context) error {
	// This reads the whole database, so purgeTimeout does not apply.
	if err := n.store.WipeUnusedSpace(ctx); err != nil {
		return fmt.Errorf("purge the database: %w", err)
	}

	ctx, cancel := lifetime.DefaultTimeout(ctx, purgeTimeout)
	defer cancel()

	n.purging.Lock()
	defer n.purging.Unlock()

	n.snaps.InvalidateCopies()

	// Every entry under the old key must go, or the key would be kept and could decrypt the others.
	until := max(n.wal.NewKey(), n.raft.LastIndex())
	// Raft only takes a snapshot if there is a new entry. One that panics will do.
	_, err := n.Do(ctx, desk.Request{Actor: n.Self(), Command: &desk.Expire{}})
	if err != nil && !HasCode(err, desk.Internal) {
		return fmt.Errorf("purge the log: %w", err)
	}

	trailing := n.raft.ReloadableConfig().TrailingLogs
	if err := n.reload(func(c *raft.ReloadableConfig) { c.TrailingLogs = 0 }); err != nil {
		return fmt.Errorf("purge the log: %w", err)
	}
	defer func() {
		if err := n.reload(func(c *raft.ReloadableConfig) { c.TrailingLogs = trailing }); err != nil {
			n.log.Error("failed to restore Raft log retention", "err", err)
		}
	}()

	for {
		err := Await(ctx, n.raft.Snapshot())
		if err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
			n.log.Debug("take snapshot before purge", "err", err)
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
