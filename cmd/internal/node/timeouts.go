// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"slices"
	"time"

	"refdesk/cluster/desk"
)

// refreshTimeouts caches the desk-wide timeouts that are needed too often to be read from the store.
func (n *Node) refreshTimeouts(ctx context.Context) {
	// On an error the previous values remain; the store reports its own failures.
	_ = n.store.View(ctx, n.store.Actor(), func(r desk.Reader) error {
		for _, c := range []desk.Timeout{desk.TimeoutTyping, desk.TimeoutTabHidden, desk.TimeoutStreamResume} {
			n.timeouts.Store(c, r.Timeout(c))
		}
		return nil
	})
}

// timeout returns a cached timeout or, before the first refresh, this node's configured value.
func (n *Node) timeout(c desk.Timeout) time.Duration {
	cached, _ := n.timeouts.Load(c)
	if d, ok := cached.(time.Duration); ok {
		return d
	}

	all := desk.Timeouts()
	i := slices.IndexFunc(all, func(info desk.TimeoutInfo) bool { return info.Timeout == c })
	return n.cfg.Clocks[all[i].Name].Duration
}
