// SPDX-License-Identifier: Apache-2.0

package component

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// ejabberd rate-limits subscription stanzas. With Debian's configuration (mod_pres_counter) it
// accepts five from a component, then silently drops the rest until a minute passes without any.
const (
	subscriptionBurst        = 5
	defaultSubscriptionPause = 61 * time.Second
)

// changesSubscription reports whether a stanza changes a subscription (RFC 6121 §3).
func changesSubscription(el *element.Element) bool {
	types := []string{xmpp.Subscribe, xmpp.Subscribed, xmpp.Unsubscribe, xmpp.Unsubscribed}
	return el.Local == "presence" && slices.Contains(types, el.Attr("type"))
}

// subscriptionQueue paces subscription stanzas to stay within that limit. Replies are sent before
// requests.
type subscriptionQueue struct {
	send      func(*element.Element)
	pause     time.Duration
	unlimited atomic.Bool // the server is known to have no limit

	mu                sync.Mutex
	sent              int // since the last pause
	last              time.Time
	answers, requests []*element.Element // waiting
	next              *time.Timer        // set while stanzas are queued
}

// add queues a stanza, unless an identical one is already queued, and sends as much as the limit
// allows.
func (q *subscriptionQueue) add(el *element.Element) {
	q.mu.Lock()
	defer q.mu.Unlock()

	to := &q.answers
	if el.Attr("type") == xmpp.Subscribe {
		to = &q.requests
	}

	if !slices.ContainsFunc(*to, func(o *element.Element) bool {
		return o.Attr("type") == el.Attr("type") && o.Attr("from") == el.Attr("from") && o.Attr("to") == el.Attr("to")
	}) {
		*to = append(*to, el)
	}
	q.flush()
}

// flush sends as many stanzas as the limit allows. The caller must hold mu.
func (q *subscriptionQueue) flush() {
	now := time.Now()
	if now.Sub(q.last) >= q.pause {
		q.sent = 0
	}

	for len(q.answers)+len(q.requests) > 0 && (q.unlimited.Load() || q.sent < subscriptionBurst) {
		from := &q.answers
		if len(q.answers) == 0 {
			from = &q.requests
		}
		q.send((*from)[0])
		*from = (*from)[1:]
		q.sent++
		q.last = now
	}

	if len(q.answers)+len(q.requests) > 0 && q.next == nil {
		q.next = time.AfterFunc(q.pause-now.Sub(q.last), func() {
			q.mu.Lock()
			defer q.mu.Unlock()
			if q.next != nil {
				q.next = nil
				q.flush()
			}
		})
	}
}

// setUnlimited records whether the connected server is known to have no rate limit.
func (q *subscriptionQueue) setUnlimited(unlimited bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.unlimited.Store(unlimited)
	if unlimited {
		q.flush()
	}
}

// close discards the queued stanzas.
func (q *subscriptionQueue) close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.answers = nil
	q.requests = nil
	if q.next != nil {
		q.next.Stop()
		q.next = nil
	}
}
