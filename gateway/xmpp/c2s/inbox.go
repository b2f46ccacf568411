// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"sync"
	"sync/atomic"

	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// inbound is a stanza on its way from the reader to the worker.
type inbound struct {
	el   *element.Element
	num  uint32
	size int // bytes
}

// Limits of the inbound queue. When it is full, the server stops reading from the client.
const (
	inboxStanzas = 64
	inboxBytes   = 1 << 20
)

// inbox is the queue between reader and worker. The worker takes one stanza at a time, in order.
type inbox struct {
	worker     *lifetime.Worker
	spaceFreed lifetime.Flag // set when a stanza has been processed
	dropMode   atomic.Int32
	lookahead  xmpp.Lookahead

	mu    sync.Mutex
	queue []inbound
	bytes int // waiting or being processed
}

// Values of inbox.dropMode, which selects the queued stanzas to discard. dropNumbered discards
// those counted by stream management.
const (
	dropNothing int32 = iota
	dropNumbered
	dropAll
)

func (b *inbox) drops(in inbound) bool {
	d := b.dropMode.Load()
	return d == dropAll || (d == dropNumbered && in.num != 0)
}

// open sets the function that processes the stanzas.
func (b *inbox) open(handle func(inbound)) {
	b.spaceFreed = lifetime.NewFlag()
	b.worker = lifetime.NewWorker(func() {
		for in, ok := b.take(); ok; in, ok = b.take() {
			b.lookahead.Take(in.el)
			if !b.drops(in) {
				handle(in)
			}
			b.done(in)
		}
	})
}

// put queues a stanza, waiting for room if necessary.
func (b *inbox) put(ctx context.Context, in inbound) error {
	b.lookahead.Add(in.el)
	for !b.add(in) {
		if !lifetime.Wait(ctx, b.spaceFreed) {
			b.lookahead.Take(in.el)
			return ctx.Err()
		}
	}

	b.worker.Wake()
	return nil
}

// add queues a stanza if there is room for it.
func (b *inbox) add(in inbound) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.queue) >= inboxStanzas || (b.bytes > 0 && b.bytes+in.size > inboxBytes) {
		return false
	}
	b.queue = append(b.queue, in)
	b.bytes += in.size
	return true
}

func (b *inbox) take() (in inbound, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()

	if len(b.queue) == 0 {
		b.queue = nil
		return inbound{}, false
	}

	in = b.queue[0]
	b.queue[0] = inbound{}
	b.queue = b.queue[1:]
	return in, true
}

// waitIdle waits until everything in the queue is processed, for at most drainTimeout. Nothing may be
// added meanwhile.
func (b *inbox) waitIdle(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, drainTimeout)
	defer cancel()

	for {
		b.mu.Lock()
		idle := len(b.queue) == 0 && b.bytes == 0
		b.mu.Unlock()
		if idle {
			return true
		}
		if !lifetime.Wait(ctx, b.spaceFreed) {
			return false
		}
	}
}

func (b *inbox) done(in inbound) {
	b.mu.Lock()
	b.bytes -= in.size
	b.mu.Unlock()
	b.spaceFreed.Set()
}

// close waits until everything in the queue is processed or dropped.
func (b *inbox) close() { b.worker.Close() }
