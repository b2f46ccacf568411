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

	mu    sync.Mutex
	at    desk.Cursor
	conns map[uint64][]*chatConn // by chat
}

// advanceInterval is how often the cursors of idle sockets are advanced, to keep them within the
// retained event log.
const advanceEvery = time.Hour

// add registers a socket until stop is called.
func (n *notifier) add(l *chatConn) (stop func()) {
	n.mu.Lock()
	defer n.mu.Unlock()

	chat := l.patron.chat
	n.conns[chat] = append(n.conns[chat], l)
	return func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.conns[chat] = slices.DeleteFunc(n.conns[chat], func(o *chatConn) bool { return o == l })
		if len(n.conns[chat]) == 0 {
			n.conns = without(n.conns, chat)
		}
	}
}

// without deletes a chat from a map. Go never shrinks a map, so one that has become empty is replaced.
func without[V any](chats map[uint64]V, chat uint64) map[uint64]V {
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
	n.at = at
	for _, of := range n.conns {
		for _, l := range of {
			l.notify(at)
		}
	}
}

// wakeConcerned wakes the sockets of the chats that have events for patrons in a batch.
func (n *notifier) wakeConcerned(batch desk.Batch) {
	n.mu.Lock()
	defer n.mu.Unlock()

	before := n.at
	n.at = batch.Cursor
	for i := range batch.Events {
		if e := &batch.Events[i]; e.Audience.Patron {
			for _, l := range n.conns[e.Chat] {
				l.advance(before) // skip other chats' events
				l.notify(batch.Cursor)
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

	rest := time.NewTicker(advanceEvery)
	defer rest.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case <-rest.C:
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
	for _, l := range n.conns[t.Chat] {
		l.setTyping(t.On)
	}
}

func (n *notifier) advanceIdle() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, of := range n.conns {
		for _, l := range of {
			l.advance(n.at)
		}
	}
}
