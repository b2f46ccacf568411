// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"context"
	"slices"
	"sync"
	"time"

	"refdesk/gateway/format/xmpp/element"
)

// Lookahead tracks a client's queued stanzas, so that a handler can see what follows the current
// one. The zero value is ready to use.
type Lookahead struct {
	mu      sync.Mutex
	queue   []*element.Element
	arrived chan struct{} // closed when a stanza arrives; nil if there is no waiter
}

// Add records a queued stanza.
func (l *Lookahead) Add(el *element.Element) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.queue = append(l.queue, el)
	if l.arrived != nil {
		close(l.arrived)
		l.arrived = nil
	}
}

// Take removes a stanza that is about to be handled or dropped.
func (l *Lookahead) Take(el *element.Element) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if i := slices.Index(l.queue, el); i >= 0 {
		l.queue = slices.Delete(l.queue, i, i+1)
	}
}

// HasQueued reports whether a matching stanza is queued, waiting for one until timer fires or ctx
// ends.
func (l *Lookahead) HasQueued(ctx context.Context, timer <-chan time.Time, match func(*element.Element) bool) bool {
	for {
		found, arrived := l.find(match)
		if found {
			return true
		}

		select {
		case <-arrived:
		case <-timer:
			found, _ = l.find(match)
			return found
		case <-ctx.Done():
			return false
		}
	}
}

func (l *Lookahead) find(match func(*element.Element) bool) (found bool, arrived <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.arrived == nil {
		l.arrived = make(chan struct{})
	}
	return slices.ContainsFunc(l.queue, match), l.arrived
}
