// SPDX-License-Identifier: Apache-2.0

package push

import (
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// ackTimeout is how long a connected device has to acknowledge an event before it is notified
// anyway. A phone that falls asleep often leaves its connection open.
const ackTimeout = 5 * time.Second

// staysUnacknowledged waits for ackTimeout, and reports whether the account still lacks the event.
func staysUnacknowledged(ctx context.Context, store desk.Store, node desk.Actor, account string, e desk.Event) bool {
	if !lifetime.Sleep(ctx, ackTimeout) {
		return false
	}
	lacks, err := desk.Get(ctx, store, node, func(r desk.Reader) bool { return r.Unacknowledged(account, e) })
	return err == nil && lacks
}

// pushDirect sends m to the browsers of the staff whom e addresses.
func (s *Sender) pushDirect(ctx context.Context, e desk.Event, m message) {
	s.push(ctx, e, func(r desk.Reader, _ uint64, _ desk.Time) []*desk.WebPushSubscription {
		asleep, awake := r.WebPushSubscriptionsFor(e)
		s.pushIfUnacknowledged(ctx, e, awake, m)
		return asleep
	}, m)
}

// pushIfUnacknowledged asynchronously sends m to the browsers whose users do not acknowledge e.
func (s *Sender) pushIfUnacknowledged(ctx context.Context, e desk.Event, browsers []*desk.WebPushSubscription, m message) {
	for _, b := range browsers {
		s.wg.Go(func() {
			if staysUnacknowledged(ctx, s.store, s.node, b.Account, e) {
				s.push(ctx, e, func(desk.Reader, uint64, desk.Time) []*desk.WebPushSubscription {
					return []*desk.WebPushSubscription{b}
				}, m)
			}
		})
	}
}
