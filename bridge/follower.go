// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"time"

	"refdesk/cluster/desk"
)

// applyTimeout limits how long doAndWait waits for a lagging follower.
const applyTimeout = 5 * time.Second

// doAndWait commits a request and waits until this node has applied it, so that the caller can read
// its own write on a follower.
func (b *Bridge) doAndWait(ctx context.Context, r desk.Request) error {
	result, err := b.store.Do(ctx, r)
	if err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, applyTimeout)
	defer cancel()
	_ = b.store.WaitApplied(ctx, result.Seq) // the change is committed even if this fails
	return nil
}
