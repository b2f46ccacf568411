// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

var composeJob = lifetime.Job{
	Name:   "mail composition",
	Impact: "Replies on these tickets are not being sent. They are retried until the cause is fixed.",
}

var staffNoticeJob = lifetime.Job{
	Name:   "ticket notifications",
	Impact: "Staff are not being emailed about these tickets.",
}

var changeNoticeJob = lifetime.Job{
	Name:   "account notifications",
	Impact: "Staff are not being emailed about changes to their accounts.",
}

var alertTargetsJob = lifetime.Job{
	Name:   "alert targets",
	Impact: "The other nodes may not send alerts to this node's alarm.targets.",
	Grace:  5 * time.Minute,
}

// composeBatch runs one pass of a job that handles each item of a queue.
func composeBatch[T any](ctx context.Context, b *Bridge, job lifetime.Job, queue func(desk.Reader, int) []T, compose func(T) error) {
	list := func(limit int) ([]T, error) {
		return desk.Get(ctx, b.store, b.node(), func(r desk.Reader) []T { return queue(r, limit) })
	}
	job.Report(ctx, b.cfg.Log, lifetime.ProcessBatch(ctx, composeBatchSize, list, compose))
}
