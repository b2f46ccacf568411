// SPDX-License-Identifier: Apache-2.0

package account

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"refdesk/cluster/lifetime"
)

// The limits of a throttle.
const (
	freeFailures   = 3                      // without any delay
	firstDelay     = 500 * time.Millisecond // doubles with each further failure
	maxWait        = 15 * time.Second       // attempts that would wait longer are refused at once
	maxInLine      = 4                      // attempts of one source that wait for each other
	failureMemory  = 30 * time.Minute       // after the last failure
	throttleMemory = 8192                   // sources
)

// throttledError refuses an attempt that would have to wait too long.
type throttledError struct{ wait time.Duration }

func (e *throttledError) Error() string {
	return fmt.Sprintf("too many attempts; the next one may come in %s", e.wait.Round(time.Second))
}

// source is what failures are counted by: an account together with the network or the known browser of an attempt.
type source struct{ account, from string }

// throttle spaces out the attempts of a source after failures. A source has one attempt at a time. Its memory is bounded.
type throttle struct {
	longest time.Duration // between two attempts

	mu       sync.Mutex
	failures *simplelru.LRU[source, *failures]
}

type failures struct {
	turn    chan struct{} // holds one element while an attempt is under way
	waiting int
	n       int
	last    time.Time
	next    time.Time // when the next attempt may begin
}

func newThrottle(longest time.Duration) *throttle {
	return &throttle{longest: longest, failures: newLRU[source, *failures](throttleMemory)}
}

// entry returns the entry of a source. The caller holds mu.
func (t *throttle) entry(s source, now time.Time) *failures {
	f, ok := t.failures.Get(s)
	if !ok {
		f = &failures{turn: make(chan struct{}, 1)}
		t.failures.Add(s, f)
	}
	if now.Sub(f.last) > failureMemory {
		f.n = 0
	}
	return f
}

// begin waits until the source may make an attempt. The caller must call end on it.
func (t *throttle) begin(ctx context.Context, s source) (*attempt, error) {
	now := time.Now()
	t.mu.Lock()
	f := t.entry(s, now)
	if wait := f.next.Sub(now); wait > maxWait || f.waiting >= maxInLine {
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
	case f.turn <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	a := &attempt{t: t, of: s, f: f}
	t.mu.Lock()
	wait := time.Until(f.next)
	t.mu.Unlock()
	if wait > maxWait { // those before it failed meanwhile
		a.end()
		return nil, &throttledError{wait}
	}
	if err := pause(ctx, wait); err != nil {
		a.end()
		return nil, err
	}
	return a, nil
}

// delayFailure counts a failure and delays its answer. It is for passwords that can't be guessed, which are checked before anything is
// counted, so that whoever has the right one never waits for others. If a source has too many delayed answers, the next one is
// refused at once.
func (t *throttle) delayFailure(ctx context.Context, s source) error {
	now := time.Now()
	t.mu.Lock()
	f := t.entry(s, now)
	wait := f.next.Sub(now)
	if wait > maxWait {
		t.mu.Unlock()
		return &throttledError{wait}
	}
	f.n, f.last = f.n+1, now
	f.next = now.Add(max(0, wait) + t.spacing(f.n))
	t.mu.Unlock()
	return pause(ctx, wait)
}

// spacing returns the delay between two attempts after n failures.
func (t *throttle) spacing(n int) time.Duration {
	if n < freeFailures {
		return 0
	}
	return min(t.longest, firstDelay<<min(n-freeFailures, 20))
}

// pause waits for d or until ctx ends.
func pause(ctx context.Context, d time.Duration) error {
	if d > 0 && !lifetime.Sleep(ctx, d) {
		return ctx.Err()
	}
	return nil
}

// attempt is a sign-in that may be tried.
type attempt struct {
	t  *throttle
	of source
	f  *failures
}

// end lets the next attempt begin. A source without failures is forgotten, so that it doesn't push out one that has some.
func (a *attempt) end() {
	a.t.mu.Lock()
	defer a.t.mu.Unlock()
	<-a.f.turn
	if kept, _ := a.t.failures.Peek(a.of); kept == a.f && a.f.n == 0 && a.f.waiting == 0 {
		a.t.failures.Remove(a.of)
	}
}

// failed counts a wrong name or password.
func (a *attempt) failed() {
	a.t.mu.Lock()
	defer a.t.mu.Unlock()
	now := time.Now()
	a.f.n++
	a.f.last, a.f.next = now, now.Add(a.t.spacing(a.f.n))
}

// succeeded forgets the source's failures.
func (a *attempt) succeeded() {
	a.t.mu.Lock()
	defer a.t.mu.Unlock()
	a.f.n, a.f.next = 0, time.Time{}
}

// newLRU returns a map of limited size that drops the least recently used entry.
func newLRU[K comparable, V any](size int) *simplelru.LRU[K, V] {
	m, err := simplelru.NewLRU[K, V](size, nil)
	if err != nil {
		panic(err) // the size isn't positive
	}
	return m
}
