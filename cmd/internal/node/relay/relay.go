// SPDX-License-Identifier: Apache-2.0

// Package relay carries messages between nodes that bypass the Raft log: typing notifications, read
// markers and XMPP stanzas.
package relay

import (
	"encoding/binary"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/wire"
	"refdesk/gateway/web/widget"
)

// subscriberBuffer is how many notifications a subscriber may lag behind before some are dropped.
const subscriberBuffer = 8

// Hub distributes typing notifications and read markers, locally and to other nodes. Delivery is
// best effort.
type Hub struct {
	Broadcast func(wire.Hint) // sends to the other nodes; a no-op by default
	timeout   func(desk.Timeout) time.Duration

	mu          sync.Mutex
	next        int
	subscribers map[uint64]map[int]subscriber // by chat ID; 0 means all chats
	timers      map[timerKey]*time.Timer
	hidden      map[uint64]bool // chats whose patron's tab is in the background
}

// subscriber receives typing notifications. It must not block.
type subscriber func(widget.Typing)

// NewHub returns a Hub that delivers only locally until Broadcast is set.
func NewHub(timeout func(desk.Timeout) time.Duration) *Hub {
	return &Hub{
		Broadcast:   func(wire.Hint) {},
		timeout:     timeout,
		subscribers: map[uint64]map[int]subscriber{},
		timers:      map[timerKey]*time.Timer{},
		hidden:      map[uint64]bool{},
	}
}

// Publish sends a typing notification to local subscribers and to the other nodes.
func (h *Hub) Publish(t widget.Typing) {
	h.deliver(t)
	h.Broadcast(typingHint(t))
}

// notify calls the local subscribers. The caller holds mu.
func (h *Hub) notify(t widget.Typing) {
	for _, of := range []uint64{t.Chat, 0} {
		for _, notify := range h.subscribers[of] {
			notify(t)
		}
	}
}

// subscribe registers notify for one chat, or for all if chat is 0, until stop is called.
func (h *Hub) subscribe(chat uint64, notify subscriber) (stop func()) {
	h.mu.Lock()
	defer h.mu.Unlock()

	h.next++
	id := h.next
	if h.subscribers[chat] == nil {
		h.subscribers[chat] = map[int]subscriber{}
	}

	h.subscribers[chat][id] = notify
	return func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.subscribers[chat], id)
		if len(h.subscribers[chat]) == 0 {
			delete(h.subscribers, chat)
		}
	}
}

// trySend sends on a channel unless it is full.
func trySend[T any](to chan<- T, hint T) {
	select {
	case to <- hint:
	default:
	}
}

// Subscribe implements widget.Hints.
func (h *Hub) Subscribe(chat uint64) (<-chan widget.Typing, func()) {
	all := make(chan widget.Typing, subscriberBuffer)
	return all, h.subscribe(chat, func(t widget.Typing) { trySend(all, t) })
}

// PublishPatronTyping implements board.Hints.
func (h *Hub) PublishPatronTyping(chat uint64) (<-chan bool, func()) {
	on := make(chan bool, subscriberBuffer)
	return on, h.subscribe(chat, func(t widget.Typing) {
		if t.FromPatron && t.Tab == widget.TabUnchanged {
			trySend(on, t.On)
		}
	})
}

// PublishStaffTyping implements board.Hints.
func (h *Hub) PublishStaffTyping(chat uint64, on bool) { h.Publish(widget.Typing{Chat: chat, On: on}) }

// typingKind identifies typing notifications. The payload is an 8-byte chat ID and a flag byte.
const typingKind = "typing"

// Bits of the flag byte.
const (
	flagFromPatron = 1 << iota
	flagTyping

	tabShift = 2 // the next two bits hold a widget.TabState
)

func typingHint(t widget.Typing) wire.Hint {
	flags := byte(t.Tab) << tabShift
	if t.FromPatron {
		flags |= flagFromPatron
	}
	if t.On {
		flags |= flagTyping
	}
	return wire.Hint{Kind: typingKind, Data: append(binary.BigEndian.AppendUint64(nil, t.Chat), flags)}
}

// readKind identifies read markers. The payload is an 8-byte chat ID, an 8-byte sequence number and
// the account name.
const readKind = "read"

// PublishReadMarker implements board.Hints.
func (h *Hub) PublishReadMarker(account string, chat, seq uint64) {
	data := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, chat), seq)
	h.Broadcast(wire.Hint{Kind: readKind, Data: append(data, account...)})
}

// Receive handles a typing notification or read marker from another node. It ignores other kinds,
// which a newer release may send.
func (h *Hub) Receive(m wire.Hint, markRead func(account string, chat, seq uint64)) {
	switch {
	case m.Kind == readKind && len(m.Data) > 16:
		markRead(string(m.Data[16:]), binary.BigEndian.Uint64(m.Data), binary.BigEndian.Uint64(m.Data[8:]))
	case m.Kind == typingKind && len(m.Data) == 9:
		h.deliver(widget.Typing{
			Chat:       binary.BigEndian.Uint64(m.Data),
			FromPatron: m.Data[8]&flagFromPatron != 0,
			On:         m.Data[8]&flagTyping != 0,
			Tab:        widget.TabState(m.Data[8] >> tabShift & 3),
		})
	}
}
