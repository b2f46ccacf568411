// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"sync"

	"golang.org/x/time/rate"
)

// limiter rate-limits inbound stanzas and bytes. It slows down reading instead of rejecting, so a
// fast client gets TCP backpressure.
type limiter struct {
	stanzas, bytes *rate.Limiter
}

// Inbound rate limit in bytes per second, and its burst size.
const (
	byteRate  = 128 << 10
	byteBurst = 1 << 20 // raised to the stanza size limit if that is larger
)

func newLimiter(cfg *Config) limiter {
	return limiter{
		stanzas: rate.NewLimiter(cfg.StanzaRate, cfg.StanzaBurst),
		bytes:   rate.NewLimiter(byteRate, max(byteBurst, cfg.After.Bytes)),
	}
}

// wait waits until a stanza of n bytes may be read.
func (l limiter) wait(ctx context.Context, n int) error {
	if err := l.stanzas.Wait(ctx); err != nil {
		return err
	}
	return l.bytes.WaitN(ctx, min(n, l.bytes.Burst()))
}

// accountLimiters holds one reference-counted limiter per connected account.
type accountLimiters struct {
	mu       sync.Mutex
	limiters map[string]*accountLimiter
}

type accountLimiter struct {
	limiter
	sessions int
}

func (a *accountLimiters) acquire(account string, cfg *Config) limiter {
	a.mu.Lock()
	defer a.mu.Unlock()

	l := a.limiters[account]
	if l == nil {
		l = &accountLimiter{limiter: newLimiter(cfg)}
		a.limiters[account] = l
	}

	l.sessions++
	return l.limiter
}

func (a *accountLimiters) release(account string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	l := a.limiters[account]
	l.sessions--
	if l.sessions == 0 {
		delete(a.limiters, account)
	}
}
