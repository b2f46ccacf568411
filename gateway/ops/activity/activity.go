// SPDX-License-Identifier: Apache-2.0

// Package activity tells the desk that a staff member is present when they only read. Commands that
// change something show that by themselves.
package activity

import (
	"context"
	"time"

	"refdesk/cluster/desk"
)

// timeout keeps reading responsive while the cluster has no quorum.
const timeout = time.Second

// Record reports a deliberate action, if unclaimed chats count against the actor. It ignores failures,
// because the next action reports again.
func Record(ctx context.Context, store desk.Store, actor desk.Actor) {
	if awaited, _ := desk.Get(ctx, store, actor, desk.Reader.AwaitsActivity); !awaited {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	if result, err := store.Do(ctx, desk.Request{Actor: actor, Command: &desk.RecordActivity{}}); err == nil {
		_ = store.WaitApplied(ctx, result.Seq)
	}
}
