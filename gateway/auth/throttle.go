// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"context"
	"fmt"
	"sync"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/lru"
)

// The limits of a throttle.
const (
	freeFailures      = 3                      // without any delay
	firstDelay        = 500 * time.Millisecond // doubles with each further failure
	maxWait           = 15 * time.Second       // attempts that would wait longer are refused at once
	maxQueuedAttempts = 4                      // queued attempts per source
	failureTTL        = 30 * time.Minute       // after the last failure
	maxSources        = 8192
)

// throttledError rejects an attempt that would have to wait too long.
type throttledError struct{ wait time.Duration }

func (e *throttledError) Error() string {
	return fmt.Sprintf("too many attempts; try again in %s", e.wait.Round(time.Second))
}

// source is the key for counting failures: an account plus a network or a known browser.
type source struct{ account, from string }

// throttle applies exponential backoff to each source and serialises its attempts. Its memory is
// bounded.
type throttle struct {
	maxDelay time.Duration // between two attempts

	mu       sync.Mutex
	failures lru.Cache[source, *failures]
}

type failures struct {
	sem     chan struct{} // held during an attempt
	waiting int
	n       int
	last    time.Time
	next    time.Time // when the next attempt may begin
}

func newThrottle(maxDelay time.Duration) *throttle {
	return &throttle{maxDelay: maxDelay, failures: lru.New[source, *failures](maxSources)}
}

// entry returns the entry of a source. The caller holds mu.
func (t *throttle) entry(s source, now time.Time) *failures {
	f, ok := t.failures.Get(s)
	if !ok {
		f = &failures{sem: make(chan struct{}, 1)}
		t.failures.Add(s, f)
	}
	if now.Sub(f.last) > failureTTL {
		f.n = 0
	}

	return f
}

// begin waits until the source may make an attempt. The caller must call end on the result.
func (t *throttle) begin(ctx context.Context, s source) (*attempt, error) {
	now := time.Now()
	t.mu.Lock()
	f := t.entry(s, now)
	if wait := f.next.Sub(now); wait > maxWait || f.waiting >= maxQueuedAttempts {
		t.mu.Unlock()
		return nil, &throttledError{max(wait, time.Second)}
	}

	f.waiting++
	t.mu.Unlock()
	defer func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		f.waiting--
	}()

	select {
	case f.sem <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	a := &attempt{t: t, source: s, f: f}
	t.mu.Lock()
	wait := time.Until(f.next)
	t.mu.Unlock()
	if wait > maxWait { // earlier attempts failed while this one was queued
		a.end()
		return nil, &throttledError{wait}
	}
	if err := pause(ctx, wait); err != nil {
		a.end()
		return nil, err
	}

	return a, nil
}

// delayFailure counts a failure and delays its response. It suits unguessable secrets, which are
// verified before throttling so that a correct one never waits. It fails immediately if the delay
// would exceed maxWait.
func (t *throttle) delayFailure(ctx context.Context, s source) error {
	now := time.Now()
	t.mu.Lock()
	f := t.entry(s, now)
	wait := f.next.Sub(now)
	if wait > maxWait {
		t.mu.Unlock()
		return &throttledError{wait}
	}

	f.n++
	f.last = now
	f.next = now.Add(max(0, wait) + t.backoff(f.n))
	t.mu.Unlock()
	return pause(ctx, wait)
}

// backoff returns the delay between two attempts after n failures.
func (t *throttle) backoff(n int) time.Duration {
	if n < freeFailures {
		return 0
	}
	return min(t.maxDelay, firstDelay<<min(n-freeFailures, 20))
}

// pause waits for d or until ctx ends.
func pause(ctx context.Context, d time.Duration) error {
	if d > 0 && !lifetime.Sleep(ctx, d) {
		return ctx.Err()
	}
	return nil
}

// attempt is a sign-in that the throttle has admitted.
type attempt struct {
	t      *throttle
	source source
	f      *failures
}

// end admits the next attempt. A source without failures is removed, so that it cannot evict one
// that has some.
func (a *attempt) end() {
	a.t.mu.Lock()
	defer a.t.mu.Unlock()
	<-a.f.sem
	if current, _ := a.t.failures.Peek(a.source); current == a.f && a.f.n == 0 && a.f.waiting == 0 {
		a.t.failures.Remove(a.source)
	}
}

// failed counts a wrong name or password.
func (a *attempt) failed() {
	a.t.mu.Lock()
	defer a.t.mu.Unlock()

	now := time.Now()
	a.f.n++
	a.f.last = now
	a.f.next = now.Add(a.t.backoff(a.f.n))
}

// succeeded resets the source's failures.
func (a *attempt) succeeded() {
	a.t.mu.Lock()
	defer a.t.mu.Unlock()
	a.f.n = 0
	a.f.next = time.Time{}
}
