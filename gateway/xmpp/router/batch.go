// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"sync"
	"time"

	"refdesk/cluster/lifetime"
)

// whenSet calls work each time a flag is set, until ctx ends, with at least the interval in between.
func whenSet(ctx context.Context, flag lifetime.Flag, interval time.Duration, work func(context.Context)) {
	for lifetime.Wait(ctx, flag) {
		work(ctx)
		if !lifetime.Sleep(ctx, interval) {
			return
		}
	}
}

// batch collects values by key until its loop takes them all.
type batch[K comparable, V any] struct {
	dirty lifetime.Flag
	merge func(old, new V) V

	mu      sync.Mutex
	pending map[K]V
}

func newBatch[K comparable, V any](merge func(old, new V) V) *batch[K, V] {
	return &batch[K, V]{dirty: lifetime.NewFlag(), merge: merge, pending: map[K]V{}}
}

// add does not block.
func (b *batch[K, V]) add(k K, v V) {
	b.mu.Lock()
	b.pending[k] = b.merge(b.pending[k], v)
	b.mu.Unlock()
	b.dirty.Set()
}

// run passes the collected values to commit until ctx ends, with at least the interval in between.
func (b *batch[K, V]) run(ctx context.Context, interval time.Duration, commit func(context.Context, map[K]V)) {
	whenSet(ctx, b.dirty, interval, func(ctx context.Context) {
		b.mu.Lock()
		pending := b.pending
		b.pending = map[K]V{}
		b.mu.Unlock()
		commit(ctx, pending)
	})
}
