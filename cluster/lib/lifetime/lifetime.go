// SPDX-License-Identifier: Apache-2.0

// Package lifetime manages a node's goroutines as a group that stops on the first fatal error. It
// also provides context-aware waiting and signalling, and tracks the health of background jobs.
package lifetime

import (
	"context"
	"log/slog"
	"sync"
	"time"
)

// Lifetime holds a node's context, goroutines and first fatal error. Its owner must call Stop and
// then Wait.
type Lifetime struct {
	log    *slog.Logger
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup

	failed   chan struct{} // closed at the first fatal error
	failOnce sync.Once
	err      error
}

// New starts a lifetime.
func New(log *slog.Logger) *Lifetime {
	l := &Lifetime{log: log, failed: make(chan struct{})}
	l.ctx, l.cancel = context.WithCancel(WithJobs(context.Background(), &Jobs{}))
	return l
}

// Context returns a context that ends when the node stops.
func (l *Lifetime) Context() context.Context { return l.ctx }

// IsStopping reports whether the node is stopping.
func (l *Lifetime) IsStopping() bool { return l.ctx.Err() != nil }

// Go runs f in a goroutine of the group. After Stop, it may be called only from within the group.
func (l *Lifetime) Go(f func()) { l.wg.Go(f) }

// Stop cancels the context.
func (l *Lifetime) Stop() { l.cancel() }

// Wait returns when all goroutines have ended.
func (l *Lifetime) Wait() { l.wg.Wait() }

// Fail stops the node because of a fatal error, for example because its log or database can't be
// trusted any more. Only the first error counts.
func (l *Lifetime) Fail(err error) {
	l.end(err, func() { l.log.Error("the node is stopping", "err", err) })
}

// End is like Fail for an intentional stop, which is not logged as an error.
func (l *Lifetime) End(err error) {
	l.end(err, func() { l.log.Info("the node is stopping", "why", err) })
}

func (l *Lifetime) end(err error, logReason func()) {
	l.failOnce.Do(func() {
		logReason()
		l.err = err
		close(l.failed)
	})
}

// Failed returns a channel that is closed after Fail or End.
func (l *Lifetime) Failed() <-chan struct{} { return l.failed }

// HasFailed reports whether Fail or End was called.
func (l *Lifetime) HasFailed() bool { return IsClosed(l.failed) }

// Err returns the error of Fail or End. It may be called once Failed is closed.
func (l *Lifetime) Err() error { return l.err }

// Sleep waits for a time, and returns false if ctx ends earlier.
func Sleep(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	return Wait(ctx, timer.C)
}

// Tick returns a channel that fires once, at the next wall-clock multiple of d. Periodic tasks use
// it to share wake-ups, which cost an idle process more than most of the tasks do.
func Tick(d time.Duration) <-chan time.Time {
	now := time.Now()
	return time.After(now.Truncate(d).Add(d).Sub(now))
}

// Every sleeps until the next multiple of d (see Tick). It returns false if ctx ends first.
func Every(ctx context.Context, d time.Duration) bool { return Wait(ctx, Tick(d)) }

// Wait receives from a channel, such as a Flag or a ticker's, and returns false if ctx ends earlier.
func Wait[T any](ctx context.Context, ch <-chan T) bool {
	select {
	case <-ch:
		return true
	case <-ctx.Done():
		return false
	}
}

// IsClosed reports whether a channel on which nothing is ever sent has been closed.
func IsClosed(ch <-chan struct{}) bool {
	select {
	case <-ch:
		return true
	default:
		return false
	}
}

// DefaultTimeout applies a timeout to ctx unless it already has a deadline.
func DefaultTimeout(ctx context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	if _, ok := ctx.Deadline(); ok {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, d)
}

// Flag is a coalescing wake-up signal for one goroutine. Receiving from it clears it.
type Flag chan struct{}

// NewFlag returns a flag that isn't set.
func NewFlag() Flag { return make(Flag, 1) }

// Set sets the flag. It never blocks.
func (f Flag) Set() {
	select {
	case f <- struct{}{}:
	default:
	}
}

// Changes broadcasts change notifications to any number of waiters.
type Changes struct {
	mu sync.Mutex
	ch chan struct{}
}

// NewChanges returns an initialized Changes.
func NewChanges() *Changes { return &Changes{ch: make(chan struct{})} }

// Next returns a channel that is closed at the next change.
func (c *Changes) Next() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.ch
}

// Broadcast wakes all current waiters.
func (c *Changes) Broadcast() {
	c.mu.Lock()
	defer c.mu.Unlock()
	close(c.ch)
	c.ch = make(chan struct{})
}
