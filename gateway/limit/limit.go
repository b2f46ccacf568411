// SPDX-License-Identifier: Apache-2.0

// Package limit keeps one network from taking what others need: Buckets limit how often something is done, Slots how much is
// held at the same time. Both count by a key, mostly the network that a request comes from.
package limit

import (
	"maps"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Network returns the network that limits and failures are counted by: the /24 of an IPv4 address, the /64 of an IPv6 one. What
// has no address, such as a UNIX socket, is the zero Prefix.
func Network(a netip.Addr) netip.Prefix {
	a = a.Unmap()
	bits := 64
	if a.Is4() {
		bits = 24
	}
	p, _ := a.Prefix(bits) // it fails only for more bits than the address has
	return p
}

// Buckets limits rates with one token bucket per key, such as a network or a chat. Full buckets are dropped, so that only
// recently active keys take memory. It is safe for concurrent use.
type Buckets struct {
	every time.Duration // interval at which a token returns
	burst int

	mu    sync.Mutex
	m     map[string]*rate.Limiter
	swept time.Time
}

// NewBuckets returns buckets of burst tokens each. A used token returns after the interval.
func NewBuckets(interval time.Duration, burst int) *Buckets {
	return &Buckets{every: interval, burst: burst, m: make(map[string]*rate.Limiter)}
}

// Change sets the size and speed of all buckets. Each starts full.
func (b *Buckets) Change(every time.Duration, burst int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.every != every || b.burst != burst {
		b.every, b.burst, b.m = every, burst, make(map[string]*rate.Limiter)
	}
}

// Take takes a token from the key's bucket. If none is left ok is false, and wait is the time until the next one.
func (b *Buckets) Take(key string) (ok bool, wait time.Duration) { return b.TakeShare(key, 1) }

// TakeShare is Take for a key that stands for many clients: its bucket is share times as large and as fast.
func (b *Buckets) TakeShare(key string, share int) (ok bool, wait time.Duration) {
	return b.TakeMany(key, share, 1)
}

// TakeMany is TakeShare for n tokens at once. More than the bucket ever holds are never given.
func (b *Buckets) TakeMany(key string, share, n int) (ok bool, wait time.Duration) {
	now := time.Now()
	b.mu.Lock()
	defer b.mu.Unlock()
	b.sweep(now)
	l := b.m[key]
	if l == nil {
		l = rate.NewLimiter(rate.Every(b.every)*rate.Limit(share), b.burst*share)
		b.m[key] = l
	}
	r := l.ReserveN(now, n)
	if wait = r.DelayFrom(now); wait > 0 { // rate.InfDuration for too many
		r.CancelAt(now)
		return false, wait
	}
	return true, 0
}

// GiveBack returns a token that TakeShare has given.
func (b *Buckets) GiveBack(key string, share int) { b.TakeMany(key, share, -1) }

// sweep drops full buckets, at most once in the time that an empty bucket takes to fill. The caller holds mu.
func (b *Buckets) sweep(now time.Time) {
	if now.Sub(b.swept) < b.every*time.Duration(b.burst) {
		return
	}
	b.swept = now
	maps.DeleteFunc(b.m, func(_ string, l *rate.Limiter) bool { return l.TokensAt(now) >= float64(l.Burst()) })
}

// Slots limits how much each key holds at the same time, such as a network's open sockets. It is safe for concurrent use.
type Slots struct {
	limit int
	mu    sync.Mutex
	m     map[string]int
}

// NewSlots returns slots of which each key may hold limit.
func NewSlots(limit int) *Slots { return &Slots{limit: limit, m: make(map[string]int)} }

// Change sets how many slots each key may hold. Slots that are held already stay.
func (s *Slots) Change(limit int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.limit = limit
}

// Take takes a slot, which the caller returns with release; calling that twice is harmless. If none is free ok is false.
func (s *Slots) Take(key string) (release func(), ok bool) { return s.TakeShare(key, 1) }

// TakeShare is Take for a key that stands for many clients and may hold share times as many.
func (s *Slots) TakeShare(key string, share int) (release func(), ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.m[key] >= s.limit*share {
		return nil, false
	}
	s.m[key]++
	return sync.OnceFunc(func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.m[key]--; s.m[key] == 0 {
			delete(s.m, key)
		}
	}), true
}
