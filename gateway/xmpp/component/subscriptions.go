// SPDX-License-Identifier: Apache-2.0

package component

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// ejabberd drops presence that changes subscriptions if there is much of it. With Debian's configuration (mod_pres_counter), it takes five
// such stanzas from a component, and further ones only after a minute without any. It says nothing about those that it drops.
const (
	countedAtOnce = 5
	countedPause  = 61 * time.Second
)

// changesSubscription reports whether a stanza changes a subscription (RFC 6121 §3).
func changesSubscription(el *element.Element) bool {
	return el.Local == "presence" && slices.Contains([]string{xmpp.Subscribe, xmpp.Subscribed, xmpp.Unsubscribe, xmpp.Unsubscribed}, el.Attr("type"))
}

// subscriptions sends presence that changes subscriptions, no more than any server takes. Answers go before requests.
type subscriptions struct {
	send      func(*element.Element)
	pause     time.Duration
	unlimited atomic.Bool // the server is known not to count

	mu                sync.Mutex
	sent              int // since the last pause
	last              time.Time
	answers, requests []*element.Element // waiting
	next              *time.Timer        // runs while something waits
}

// add sends a stanza as soon as the server takes it. A request that waits already isn't added again.
func (q *subscriptions) add(el *element.Element) {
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

// flush sends what may be sent now. The caller holds mu.
func (q *subscriptions) flush() {
	now := time.Now()
	if now.Sub(q.last) >= q.pause {
		q.sent = 0
	}
	for len(q.answers)+len(q.requests) > 0 && (q.unlimited.Load() || q.sent < countedAtOnce) {
		from := &q.answers
		if len(q.answers) == 0 {
			from = &q.requests
		}
		q.send((*from)[0])
		*from = (*from)[1:]
		q.sent, q.last = q.sent+1, now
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

// connected begins a connection to a server. unlimited means that it is known not to count.
func (q *subscriptions) connected(unlimited bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.unlimited.Store(unlimited); unlimited {
		q.flush()
	}
}

// close drops what waits.
func (q *subscriptions) close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.answers, q.requests = nil, nil
	if q.next != nil {
		q.next.Stop()
		q.next = nil
	}
}
