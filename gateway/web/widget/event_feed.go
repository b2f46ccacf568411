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

// eventPage is a batch of a chat's events in order. The first page of a feed may be empty; it has the cursor.
type eventPage struct {
	desk.Cursor // the reader's, after this page
	Events      []Event
	Reset       bool   // the reader has to discard what it had: the whole chat follows
	Head        uint64 // this node has applied at least this seq
}

// behind reports whether the node may have more events already.
func (p eventPage) behind() bool { return p.Seq < p.Head }

// feed yields the events after a cursor that the patron may see, first the existing ones and then new ones, each once and in
// order, until ctx ends. If the cursor is of another epoch or older than the events that are kept, the whole chat follows with
// Reset. Polls, streams and sockets all read this feed.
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
func (s *Service) feedFrom(ctx context.Context, p patron, after desk.Cursor, head uint64, reset bool) iter.Seq2[eventPage, error] {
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
				after, reset = pg.Cursor, false
			case errors.Is(err, &desk.Error{Code: desk.TooOld}) && !reset:
				after, reset = desk.Cursor{}, true
			default:
				yield(eventPage{}, err)
				return
			}
		}
	}
}

var errIncomplete = errors.New("widget: the log no longer holds the chat's beginning")

// catchUp returns this node's cursor. If the reader's cursor is ahead of it, it waits for a moment until the node has caught
// up.
func (s *Service) catchUp(ctx context.Context, p patron, after desk.Cursor) (head desk.Cursor, reset bool, err error) {
	head, err = desk.Get(ctx, s.store, p.actor(), desk.Reader.Cursor)
	reset = after.Epoch != 0 && after.Epoch != head.Epoch
	if err != nil || reset || after.Seq <= head.Seq {
		return head, reset, err
	}
	if err := s.waitFor(ctx, after.Seq); err != nil {
		return head, false, web.Unavailable(time.Second, "This node has not got that far yet; try again, or another node.")
	}
	head, err = desk.Get(ctx, s.store, p.actor(), desk.Reader.Cursor)
	return head, false, err
}

// follow yields the events of the chat as pages. It returns nil when the reader stops, and errIncomplete, before any
// page, if the whole chat is wanted but its first events are no longer kept.
func (s *Service) follow(
	ctx context.Context, p patron, after desk.Cursor, head uint64, reset bool, yield func(eventPage, error) bool,
) error {
	first := true
	for b, err := range s.store.Follow(ctx, p.actor(), desk.TopicChat(p.chat), after) {
		if err != nil {
			return err
		}
		if first && after.Seq == 0 && (len(b.Events) == 0 || b.Events[0].Kind != desk.ChatOpened) {
			return errIncomplete
		}
		pg := eventPage{Cursor: b.Cursor, Reset: reset, Head: head}
		if len(b.Events) > 0 {
			if pg.Events, err = s.translateAll(ctx, p, b.Events); err != nil {
				return err
			}
		}
		if (first || len(pg.Events) > 0) && !yield(pg, nil) {
			return nil
		}
		first, reset = false, false
	}
	return nil
}

// translateAll translates events, all from the same state of the desk.
func (s *Service) translateAll(ctx context.Context, p patron, events []desk.Event) ([]Event, error) {
	out := make([]Event, 0, len(events))
	err := s.store.View(ctx, p.actor(), func(rd desk.Reader) error {
		for _, e := range events {
			t, err := s.translate(rd, e)
			if err != nil {
				return err
			}
			if t.Kind != "" {
				out = append(out, t)
			}
		}
		return nil
	})
	return out, err
}

// replay makes a page of the whole chat from its records.
func (s *Service) replay(ctx context.Context, p patron, reset bool) (eventPage, error) {
	ticket, err := s.ticketOf(ctx, p.chat)
	if err != nil {
		return eventPage{}, err
	}
	return desk.Read(ctx, s.store, p.actor(), func(rd desk.Reader) (eventPage, error) {
		events, err := s.eventsFromRecords(rd, p.chat, ticket)
		return eventPage{Cursor: rd.Cursor(), Events: events, Reset: reset}, err
	})
}
