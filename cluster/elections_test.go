// SPDX-License-Identifier: Apache-2.0

package cluster

import "testing"

// Every node learns that leaders are deposed although they are alive, and the desk carries on.
func TestFalseAlarmsLengthenTheTimeouts(t *testing.T) {
	t.Parallel()
	d := startDesk(t, 3, nil)
	d.waitUntil("all nodes wait longer", func() bool {
		for _, id := range d.ids {
			if d.status(id).TimeoutFactor == 1 {
				// Behind the node's back, so that it takes itself for deposed. If that fails, it is
				// tried again.
				_ = d.nodes[d.leader()].Consensus.Raft().LeadershipTransfer().Error()
				return false
			}
		}
		return true
	})

	d.do(d.leader(), setting("after", "x"))
	d.waitConverged()
}
