// SPDX-License-Identifier: Apache-2.0

// Package limit keeps one client from exhausting shared resources. Buckets limits rates and Slots
// limits concurrency. Both count per key, usually the client's network.
package limit

import (
	"maps"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Network returns the prefix by which limits and failures are counted: the /24 of an IPv4 address
// or the /64 of an IPv6 address. The zero Addr, as for a UNIX socket, yields the zero Prefix.
func Network(a netip.Addr) netip.Prefix {
	a = a.Unmap()
	bits := 64
	if a.Is4() {
		bits = 24
	}
	p, _ := a.Prefix(bits) // can't fail: bits is within the address length
	return p
}

// Buckets limits rates with one token bucket per key, such as a network or a chat. Full buckets are
// dropped, so that only recently active keys take memory. It is safe for concurrent use.
type Buckets struct {
	interval time.Duration // time to refill one token
	burst    int

	mu        sync.Mutex
	limiters  map[string]*rate.Limiter
	lastSweep time.Time
}

// NewBuckets returns buckets that hold burst tokens and refill one token per interval.
func NewBuckets(interval time.Duration, burst int) *Buckets {
	return &Buckets{interval: interval, burst: burst, limiters: make(map[string]*rate.Limiter)}
}

// SetRate sets the refill interval and capacity. If either differs, all buckets are reset to full.
func (b *Buckets) SetRate(interval time.Duration, burst int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.interval != interval || b.burst != burst {
		b.interval = interval
		b.burst = burst
		b.limiters = make(map[string]*rate.Limiter)
	}
}

// Take takes a token from the key's bucket. If none is left ok is false, and wait is the time until
// the next one.
func (b *Buckets) Take(key string) (ok bool, wait time.Duration) { return b.TakeShare(key, 1) }

// TakeShare is like Take for a key shared by many clients. Its bucket's capacity and refill rate
// are multiplied by share.
func (b *Buckets) TakeShare(key string, share int) (ok bool, wait time.Duration) {
	return b.TakeMany(key, share, 1)
}

// TakeMany is like TakeShare, but takes n tokens. It always fails if n exceeds the capacity.
func (b *Buckets) TakeMany(key string, share, n int) (ok bool, wait time.Duration) {
	now := time.Now()
	b.mu.Lock()
	defer b.mu.Unlock()

	b.sweep(now)
	l := b.limiters[key]
	if l == nil {
		l = rate.NewLimiter(rate.Every(b.interval)*rate.Limit(share), b.burst*share)
		b.limiters[key] = l
	}

	r := l.ReserveN(now, n)
	wait = r.DelayFrom(now)
	if wait > 0 { // rate.InfDuration if n exceeds the capacity
		r.CancelAt(now)
		return false, wait
	}
	return true, 0
}

// Refund refunds a token taken with TakeShare.
func (b *Buckets) Refund(key string, share int) { b.TakeMany(key, share, -1) }

// sweep drops full buckets, at most once in the time that an empty bucket takes to fill. The caller
// holds mu.
func (b *Buckets) sweep(now time.Time) {
	if now.Sub(b.lastSweep) < b.interval*time.Duration(b.burst) {
		return
	}
	b.lastSweep = now
	maps.DeleteFunc(b.limiters, func(_ string, l *rate.Limiter) bool { return l.TokensAt(now) >= float64(l.Burst()) })
}

// Slots limits concurrent use per key, such as a network's open sockets. It is safe for concurrent
// use.
type Slots struct {
	limit int
	mu    sync.Mutex
	held  map[string]int
}

// NewSlots returns Slots that allow up to limit slots per key.
func NewSlots(limit int) *Slots { return &Slots{limit: limit, held: make(map[string]int)} }

// SetLimit sets the limit per key. Slots that are already held are not revoked.
func (s *Slots) SetLimit(limit int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.limit = limit
}

// Take acquires a slot, or returns ok == false if the key is at its limit. The caller must call
// release, which is idempotent.
func (s *Slots) Take(key string) (release func(), ok bool) { return s.TakeShare(key, 1) }

// TakeShare is like Take for a key shared by many clients. Its limit is multiplied by share.
func (s *Slots) TakeShare(key string, share int) (release func(), ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.held[key] >= s.limit*share {
		return nil, false
	}

	s.held[key]++
	return sync.OnceFunc(func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.held[key]--
		if s.held[key] == 0 {
			delete(s.held, key)
		}
	}), true
}
