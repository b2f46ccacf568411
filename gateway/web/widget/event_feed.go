// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"errors"
	"iter"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// eventPage is an ordered batch of a chat's events. Even an empty page has a valid cursor.
type eventPage struct {
	desk.Cursor                         // position after this page
	Events      iter.Seq2[Event, error] // read from the store as they are consumed
	Reset       bool                    // the client must discard its state; the whole chat follows
	Head        uint64                  // this node has applied at least this seq
}

// behind reports whether the node may have more events already.
func (p eventPage) behind() bool { return p.Seq < p.Head }

// feed yields the events after a cursor that the patron may see, first the existing ones and then
// new ones, each once and in order, until ctx ends. If the cursor is of another epoch or older than
// the events that are kept, the whole chat follows with Reset. Polls, streams and sockets all read
// this feed.
func (s *Service) feed(ctx context.Context, p patron, after desk.Cursor) iter.Seq2[eventPage, error] {
	return func(yield func(eventPage, error) bool) {
		head, reset, err := s.catchUp(ctx, p, after)
		if err != nil {
			yield(eventPage{}, err)
			return
		}
		if reset {
			after = desk.Cursor{Epoch: head.Epoch}
		}

		s.feedFrom(ctx, p, after, head.Seq, reset)(yield)
	}
}

// feedFrom is feed for a cursor that this node has reached. The node has applied at least head.
func (s *Service) feedFrom(
	ctx context.Context, p patron, after desk.Cursor, head uint64, reset bool,
) iter.Seq2[eventPage, error] {
	return func(yield func(eventPage, error) bool) {
		for {
			err := s.follow(ctx, p, after, head, reset, yield)
			switch {
			case err == nil:
				return
			case errors.Is(err, errIncomplete):
				pg, err := s.replay(ctx, p, reset)
				if !yield(pg, err) || err != nil {
					return
				}
				after = pg.Cursor
				reset = false
			case errors.Is(err, &desk.Error{Code: desk.TooOld}) && !reset:
				after = desk.Cursor{}
				reset = true
			default:
				yield(eventPage{}, err)
				return
			}
		}
	}
}

var errIncomplete = errors.New("widget: the log no longer holds the chat's beginning")

// catchUp returns this node's cursor. If the reader's cursor is ahead of it, it waits for a moment
// until the node has caught up.
func (s *Service) catchUp(ctx context.Context, p patron, after desk.Cursor) (head desk.Cursor, reset bool, err error) {
	head, err = desk.Get(ctx, s.store, p.actor(), desk.Reader.Cursor)
	reset = after.Epoch != 0 && after.Epoch != head.Epoch
	if err != nil || reset || after.Seq <= head.Seq {
		return head, reset, err
	}
	if err := s.waitApplied(ctx, after.Seq); err != nil {
		return head, false, web.Unavailable(time.Second, "This node has not caught up yet; try again, or another node.")
	}

	head, err = desk.Get(ctx, s.store, p.actor(), desk.Reader.Cursor)
	return head, false, err
}

// follow yields the events of the chat as pages. It returns nil when the reader stops, and
// errIncomplete, before any page, if the whole chat is wanted but its first events are no longer
// kept.
func (s *Service) follow(
	ctx context.Context, p patron, after desk.Cursor, head uint64, reset bool, yield func(eventPage, error) bool,
) error {
	first := true
	for b, err := range s.store.Subscribe(ctx, p.actor(), desk.TopicChat(p.chat), after) {
		if err != nil {
			return err
		}
		if first && after.Seq == 0 && (len(b.Events) == 0 || b.Events[0].Kind != desk.ChatOpened) {
			return errIncomplete
		}

		pg := eventPage{Cursor: b.Cursor, Events: s.translateAll(ctx, p, b.Events), Reset: reset, Head: head}
		if !yield(pg, nil) {
			return nil
		}

		first = false
		reset = false
	}

	return nil
}

// translateAll yields the events that the patron may see.
func (s *Service) translateAll(ctx context.Context, p patron, events []desk.Event) iter.Seq2[Event, error] {
	return readBatches(ctx, s.store, p, uint64(len(events)), func(rd desk.Reader, from, to uint64) ([]Event, error) {
		var batch []Event
		for _, e := range events[from:to] {
			translated, err := s.translate(rd, e)
			if err != nil {
				return nil, err
			}
			if translated.Kind != "" {
				batch = append(batch, translated)
			}
		}

		return batch, nil
	})
}
