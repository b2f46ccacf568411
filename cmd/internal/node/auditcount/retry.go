// SPDX-License-Identifier: Apache-2.0

package auditcount

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// entry is a read or an export that is not in the audit log yet.
type entry struct {
	actor  desk.Actor
	access desk.RecordAccess
}

// retryQueue holds up to queueSize entries in memory.
type retryQueue struct {
	mu      sync.Mutex
	entries []entry
	dropped int // entries that did not fit since the last flush
}

// Retry queues an audit entry that could not be committed, for example for lack of a quorum. It
// never blocks. The entry gets the time at which it is finally committed.
func (c *Counter) Retry(actor desk.Actor, access desk.RecordAccess) {
	q := &c.retries
	q.mu.Lock()
	defer q.mu.Unlock()

	actor.Session = "" // it may have ended by then
	e := entry{actor, access}
	switch {
	case access.What == desk.AuditRead && slices.Contains(q.entries, e):
	case len(q.entries) >= queueSize:
		q.dropped++
	default:
		q.entries = append(q.entries, e)
	}
}

// flushRetries commits the queued entries. It keeps those that may succeed later.
func (c *Counter) flushRetries(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, flushTimeout)
	defer cancel()

	q := &c.retries
	q.mu.Lock()
	entries := q.entries
	dropped := q.dropped
	q.entries = nil
	q.dropped = 0
	q.mu.Unlock()

	var failed lifetime.ItemErrors
	if dropped > 0 {
		failed.Add(lifetime.Permanent(fmt.Errorf("the retry queue was full; entries lost: %d", dropped)))
	}

	for _, e := range entries {
		_, err := c.store.Do(ctx, desk.Request{Actor: e.actor, Command: &e.access})
		if desk.IsOutcomeUnknown(err) || errors.Is(err, &desk.Error{Code: desk.Busy}) {
			c.Retry(e.actor, e.access)
		}
		failed.Add(lifetime.ItemError("entry for", e.actor.ID, err))
	}
	return failed.Err()
}
