// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"iter"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// batchSize is the maximum number of events in a batch.
const batchSize = 256

// cursorRefreshInterval is how often an idle subscriber's cursor is advanced to keep it from
// expiring.
const cursorRefreshInterval = time.Hour

// View calls f with a consistent snapshot of the local records. f must not call View.
func (n *Node) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	return n.Read(ctx, func(src desk.ReadTx) error { return desk.View(src, actor, f) })
}

// Read calls f with the store's records. If the store is closed, the error is Stopping.
func (n *Node) Read(ctx context.Context, f func(desk.ReadTx) error) error {
	if n.ctx.Err() != nil {
		return Stopping()
	}
	return n.store.View(ctx, f)
}

// Get runs get in a read transaction and returns its result.
func Get[T any](ctx context.Context, n *Node, get func(desk.ReadTx) T) (found T, err error) {
	err = n.Read(ctx, func(src desk.ReadTx) error {
		found = get(src)
		return nil
	})
	return found, err
}

// Subscribe yields a topic's events after the cursor as this node applies them. The first batch is
// yielded immediately, even if it is empty. The sequence ends with ctx's error, TooOld or Stopping.
func (n *Node) Subscribe(ctx context.Context, actor desk.Actor, topic desk.Topic, after desk.Cursor) iter.Seq2[desk.Batch, error] {
	return func(yield func(desk.Batch, error) bool) {
		var wake lifetime.Flag // subscribed lazily, since many callers only read the backlog
		var tick *time.Ticker
		for first := true; ; first = false {
			b, full, err := n.batch(ctx, actor, topic, after)
			if err != nil {
				yield(desk.Batch{}, err)
				return
			}

			after = b.Cursor
			if (first || len(b.Events) > 0) && !yield(b, nil) {
				return
			}
			if full {
				continue
			}

			if wake == nil {
				var stop func()
				wake, stop = n.topics.subscribe(topic)
				defer stop()
				tick = time.NewTicker(cursorRefreshInterval)
				defer tick.Stop()
				continue // there may have been events before the subscription
			}

			select {
			case <-wake:
			case <-tick.C:
			case <-ctx.Done():
				yield(desk.Batch{}, ctx.Err())
				return
			case <-n.ctx.Done():
				yield(desk.Batch{}, Stopping())
				return
			}
		}
	}
}

// batch reads the next events. If full is true, there may be more.
func (n *Node) batch(ctx context.Context, actor desk.Actor, topic desk.Topic, after desk.Cursor) (b desk.Batch, full bool, err error) {
	if b, full, ok := n.recent.after(topic, after, batchSize); ok && n.ctx.Err() == nil {
		if actor.Kind == desk.NodeKind && topic.Kind == desk.AllTopic {
			return b, full, nil
		}
		err = n.Read(ctx, func(src desk.ReadTx) (err error) {
			b.Events, err = desk.PermittedEvents(src, actor, topic, b.Events)
			return err
		})
		return b, full, err
	}

	err = n.Read(ctx, func(src desk.ReadTx) (err error) {
		b, err = desk.EventsAfter(src, actor, topic, after, batchSize)
		if err != nil {
			return err
		}
		full = b.Cursor.Seq < desk.CurrentCursor(src).Seq
		return nil
	})

	return b, full, err
}

// WaitApplied returns when this node has applied the event with the given seq, or ctx has ended.
func (n *Node) WaitApplied(ctx context.Context, seq uint64) error {
	if n.seq.Load() >= seq {
		return nil
	}

	wake, stop := n.topics.subscribe(desk.TopicAll())
	defer stop()

	for {
		at, err := Get(ctx, n, desk.CurrentCursor)
		if err != nil || at.Seq >= seq {
			return err
		}

		select {
		case <-wake:
		case <-ctx.Done():
			return ctx.Err()
		case <-n.ctx.Done():
			return Stopping()
		}
	}
}
