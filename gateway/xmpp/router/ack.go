// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// positionEvery is the shortest time between two commits of positions. If the node dies, everything that clients have
// acknowledged since the last commit is delivered again, as delayed messages.
const positionEvery = 250 * time.Millisecond

// progress remembers the seq of the last event that each of many clients or accounts has received. If there are too many it
// forgets them all; a forgotten one counts as having received nothing.
type progress[K comparable] struct {
	most int

	mu  sync.Mutex
	seq map[K]uint64
}

func newProgress[K comparable](most int) *progress[K] {
	return &progress[K]{most: most, seq: map[K]uint64{}}
}

func (p *progress[K]) set(who K, seq uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.seq) >= p.most && p.seq[who] == 0 {
		clear(p.seq)
	}
	p.seq[who] = max(p.seq[who], seq)
}

func (p *progress[K]) get(who K) uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.seq[who]
}

// ringReceipt says that an account has received the ring of a chat.
type ringReceipt struct {
	chat    uint64
	account string
}

// commitPositions commits positions with one command. As long as a node of the desk doesn't know that command, each has its own.
func (r *Router) commitPositions(ctx context.Context, seqs map[string]uint64) {
	all := &desk.MovePositions{}
	for _, account := range slices.Sorted(maps.Keys(seqs)) {
		all.Positions = append(all.Positions, desk.MovePosition{Account: account, Seq: seqs[account]})
	}
	_, err := r.doAsNode(ctx, all)
	if errors.Is(err, &desk.Error{Code: desk.NoQuorum, Field: "version"}) {
		err = nil
		for _, p := range all.Positions {
			if _, refused := r.doAsNode(ctx, &p); desk.Undecided(refused) {
				err = refused
			}
		}
	}
	if desk.Undecided(err) && ctx.Err() == nil {
		for account, seq := range seqs {
			r.positions.add(account, seq) // a position only ever moves forward, so that a repeat does no harm
		}
	}
}

// commitRings reports to the desk which rings were received. An account's clients get a ring together, and the desk only wants
// to know whether one of them has it, so one command is enough. There is none if the desk knows already or no longer needs to
// know.
func (r *Router) commitRings(ctx context.Context, sessions map[ringReceipt]string) {
	err := r.store.View(ctx, r.node, func(rd desk.Reader) error {
		for x := range sessions {
			call, err := rd.HelpCall(x.chat)
			if err == nil && call.Open && !slices.Contains(call.Reached, desk.HelpRecipient{Staff: x.account, By: "xmpp"}) {
				continue
			}
			chat, err := rd.Chat(x.chat)
			if err != nil || chat.State != desk.Waiting || !slices.Contains(chat.Rung, x.account) || slices.Contains(chat.Heard, x.account) {
				delete(sessions, x)
			}
		}
		return nil
	})
	if err != nil {
		return
	}
	var all sync.WaitGroup
	defer all.Wait()
	for x, session := range sessions {
		all.Go(func() {
			// A receipt that can't be committed in time is of no use later: nobody repeats it.
			_, err := r.doAsNode(ctx, &desk.RingReceived{Chat: x.chat, Session: session})
			if err != nil && ctx.Err() == nil {
				r.log.Debug("a ring's receipt was not taken", "chat", x.chat, "staff", x.account, "err", err)
			}
		})
	}
}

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
