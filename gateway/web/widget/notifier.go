// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
)

// notifier subscribes once per node to events and typing notifications, and wakes the WebSockets of
// the affected chats. An idle socket therefore needs only its reader goroutine. The notifier does
// not forward events; a woken socket reads them from the store.
type notifier struct {
	banned chan uint64 // chats whose patrons staff have banned

	mu     sync.Mutex
	cursor desk.Cursor
	conns  map[uint64][]*chatConn // by chat
}

// advanceInterval is how often the cursors of idle sockets are advanced, to keep them within the
// retained event log.
const advanceInterval = time.Hour

// add registers a socket until stop is called.
func (n *notifier) add(conn *chatConn) (stop func()) {
	n.mu.Lock()
	defer n.mu.Unlock()

	chat := conn.patron.chat
	n.conns[chat] = append(n.conns[chat], conn)
	return func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.conns[chat] = slices.DeleteFunc(n.conns[chat], func(o *chatConn) bool { return o == conn })
		if len(n.conns[chat]) == 0 {
			n.conns = deleteAndShrink(n.conns, chat)
		}
	}
}

// deleteAndShrink deletes a chat from a map. Go never shrinks a map, so one that has become empty is replaced.
func deleteAndShrink[V any](chats map[uint64]V, chat uint64) map[uint64]V {
	delete(chats, chat)
	if len(chats) == 0 {
		return map[uint64]V{}
	}
	return chats
}

// wakeAll wakes every socket, since events may have been missed.
func (n *notifier) wakeAll(at desk.Cursor, _ bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.cursor = at
	for _, conns := range n.conns {
		for _, conn := range conns {
			conn.notify(at)
		}
	}
}

// wakeAffected wakes the sockets of the chats that have events for patrons in a batch.
func (n *notifier) wakeAffected(batch desk.Batch) {
	n.mu.Lock()
	defer n.mu.Unlock()

	before := n.cursor
	n.cursor = batch.Cursor
	for i := range batch.Events {
		if e := &batch.Events[i]; e.Audience.Patron {
			for _, conn := range n.conns[e.Chat] {
				conn.advance(before) // skip other chats' events
				conn.notify(batch.Cursor)
			}
			if e.Kind == desk.ChatClosed && e.Value == string(desk.EndedBanned) {
				select {
				case n.banned <- e.Chat:
				default: // queue full; the ban token still applies
				}
			}
		}
	}
}

// forwardHints forwards staff typing notifications and periodically advances idle cursors.
func (n *notifier) forwardHints(ctx context.Context, from Hints) {
	hints, stop := from.Subscribe(0)
	defer stop()

	ticker := time.NewTicker(advanceInterval)
	defer ticker.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			n.advanceIdle()
		case t := <-hints:
			if !t.FromPatron {
				n.typing(t)
			}
		}
	}
}

func (n *notifier) typing(t Typing) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, conn := range n.conns[t.Chat] {
		conn.setTyping(t.On)
	}
}

func (n *notifier) advanceIdle() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, conns := range n.conns {
		for _, conn := range conns {
			conn.advance(n.cursor)
		}
	}
}
