// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// positionInterval is the minimum time between commits of delivery positions. After a crash,
// anything acknowledged since the last commit is redelivered as delayed messages.
const positionInterval = 250 * time.Millisecond

// seqTracker records the highest event sequence number seen for each key. When it is full it drops
// all entries; a missing key reads as 0.
type seqTracker[K comparable] struct {
	limit int

	mu  sync.Mutex
	seq map[K]uint64
}

func newSeqTracker[K comparable](limit int) *seqTracker[K] {
	return &seqTracker[K]{limit: limit, seq: map[K]uint64{}}
}

func (t *seqTracker[K]) set(key K, seq uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.seq) >= t.limit && t.seq[key] == 0 {
		clear(t.seq)
	}
	t.seq[key] = max(t.seq[key], seq)
}

func (t *seqTracker[K]) get(key K) uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.seq[key]
}

// ringReceipt records that a chat's ring reached an account.
type ringReceipt struct {
	chat    uint64
	account string
}

// commitPositions commits the accounts' delivery positions in one command.
func (r *Router) commitPositions(ctx context.Context, seqs map[string]uint64) {
	all := &desk.AdvanceReadPositions{}
	for _, account := range slices.Sorted(maps.Keys(seqs)) {
		all.Positions = append(all.Positions, desk.AdvanceReadPosition{Account: account, Seq: seqs[account]})
	}

	_, err := r.doAsNode(ctx, all)
	if desk.IsOutcomeUnknown(err) && ctx.Err() == nil {
		for account, seq := range seqs {
			r.positions.add(account, seq) // safe to retry: positions only move forward
		}
	}
}

// flushPosition commits an account's pending delivery position without waiting for the next batch,
// because its client may be about to sign in on another node.
func (r *Router) flushPosition(account string) {
	if seq := r.positions.peek(account); seq != 0 {
		r.commitPositions(r.ctx, map[string]uint64{account: seq})
	}
}

// position returns the account's delivery position, including acknowledgements that this node has
// not committed yet.
func (m *member) position(r desk.Reader) uint64 {
	return max(r.ReadPosition(m.account), m.r.acked.get(m.account))
}

// commitRings commits ring receipts. One command per account is enough, because the desk only
// records whether any of its clients got the ring. Duplicate and obsolete receipts are skipped.
func (r *Router) commitRings(ctx context.Context, sessions map[ringReceipt]string) {
	err := r.store.View(ctx, r.node, func(rd desk.Reader) error {
		for receipt := range sessions {
			call, err := rd.HelpCall(receipt.chat)
			if err == nil && call.Open && !slices.Contains(call.Reached, desk.HelpRecipient{Staff: receipt.account, By: "xmpp"}) {
				continue
			}

			chat, err := rd.Chat(receipt.chat)
			needed := err == nil && chat.State == desk.Waiting &&
				slices.Contains(chat.Rung, receipt.account) && !slices.Contains(chat.RingAcked, receipt.account)
			if !needed {
				delete(sessions, receipt)
			}
		}
		return nil
	})
	if err != nil {
		return
	}

	var wg sync.WaitGroup
	defer wg.Wait()

	for receipt, session := range sessions {
		wg.Go(func() {
			// Don't retry: a late receipt is useless.
			_, err := r.doAsNode(ctx, &desk.RingReceived{Chat: receipt.chat, Session: session})
			if err != nil && ctx.Err() == nil {
				r.log.Debug("failed to acknowledge ring", "chat", receipt.chat, "staff", receipt.account, "err", err)
			}
		})
	}
}

// runThrottled calls work whenever flag is set, at most once per interval, until ctx ends.
func runThrottled(ctx context.Context, flag lifetime.Flag, interval time.Duration, work func(context.Context)) {
	for lifetime.Wait(ctx, flag) {
		work(ctx)
		if !lifetime.Sleep(ctx, interval) {
			return
		}
	}
}

// batch accumulates values by key until run flushes them.
type batch[K comparable, V any] struct {
	dirty lifetime.Flag
	merge func(old, new V) V

	mu      sync.Mutex
	pending map[K]V
}

func newBatch[K comparable, V any](merge func(old, new V) V) *batch[K, V] {
	return &batch[K, V]{dirty: lifetime.NewFlag(), merge: merge, pending: map[K]V{}}
}

// add merges v into the pending value for k. It does not block.
func (b *batch[K, V]) add(k K, v V) {
	b.mu.Lock()
	b.pending[k] = b.merge(b.pending[k], v)
	b.mu.Unlock()
	b.dirty.Set()
}

// peek returns the pending value for k, or the zero value.
func (b *batch[K, V]) peek(k K) V {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.pending[k]
}

// run passes the pending values to commit, at most once per interval, until ctx ends.
func (b *batch[K, V]) run(ctx context.Context, interval time.Duration, commit func(context.Context, map[K]V)) {
	runThrottled(ctx, b.dirty, interval, func(ctx context.Context) {
		b.mu.Lock()
		pending := b.pending
		b.pending = map[K]V{}
		b.mu.Unlock()
		commit(ctx, pending)
	})
}
