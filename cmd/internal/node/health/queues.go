// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// queueProblems reports departments whose questions no one answers.
func (m *Monitor) queueProblems(ctx context.Context) (out []problem) {
	queues, err := desk.Get(ctx, m.Store, m.Store.Actor(), desk.Reader.UnstaffedQueues)
	if err != nil {
		return nil // mailProblems reports an unreadable store
	}

	for _, x := range queues {
		out = append(out, problem{title: "No one answers tickets in " + x.Name, text: wording.UnstaffedQueue(x)})
	}
	return out
}
