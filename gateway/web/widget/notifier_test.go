// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"iter"
	"strconv"
	"testing"

	"refdesk/cluster/desk"
)

// smallBatches is a desk that gives few events at a time, and the next ones only to those who ask anew.
type smallBatches struct{ desk.Store }

func (s smallBatches) Subscribe(ctx context.Context, who desk.Actor, topic desk.Topic, after desk.Cursor) iter.Seq2[desk.Batch, error] {
	return func(yield func(desk.Batch, error) bool) {
		for b, err := range s.Store.Subscribe(ctx, who, topic, after) {
			for topic.Kind == desk.ChatTopic && len(b.Events) > 3 {
				part := b.Events[:3]
				if !yield(desk.Batch{Events: part, Cursor: desk.Cursor{Epoch: b.Cursor.Epoch, Seq: part[2].Seq}}, nil) {
					return
				}
				b.Events = b.Events[3:]
			}
			if !yield(b, err) {
				return
			}
		}
	}
}

// A socket delivers the backlog and then live events, once and in order, even after its idle cursor
// advances.
func TestSocketDeliversEachEventOnce(t *testing.T) {
	h := newTestDesk(t, options{store: func(s desk.Store) desk.Store { return smallBatches{s} }})
	chat, token, _ := h.open("0")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})

	say := func(from, to int) {
		for i := from; i < to; i++ {
			h.as("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: strconv.Itoa(i)})
		}
	}

	say(1, 20)
	w := h.dial(0, chat, token, desk.Cursor{})
	say(20, 40)
	next := 0

	hear := func(until int) {
		for next < until {
			f, ok := w.next()
			if !ok {
				t.Fatalf("the socket ended before message %d", next)
			}
			if f.Event == nil || f.Event.Kind != kindMessage {
				continue
			}
			if *f.Event.Text != strconv.Itoa(next) {
				t.Fatalf("got message %s, want %d", *f.Event.Text, next)
			}

			next++
		}
	}

	hear(40)
	h.services[0].notifier.advanceIdle()
	say(40, 60)
	hear(60)
}
