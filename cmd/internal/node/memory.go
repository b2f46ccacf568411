// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"time"

	"refdesk/cluster/lib/lifetime"
)

// idlePeriod is how long a node must apply no commands before it returns unused memory to the
// operating system. That takes a full garbage collection, which would delay messages.
const idlePeriod = 5 * time.Minute

// whenIdle calls f once each time the command count has stayed the same for idlePeriod. It returns
// when ctx is done.
func whenIdle(ctx context.Context, commands func() uint64, f func()) {
	previous := commands()
	wasIdle := false

	for lifetime.Sleep(ctx, idlePeriod) {
		current := commands()
		idle := current == previous
		if idle && !wasIdle {
			f()
		}
		previous = current
		wasIdle = idle
	}
}
