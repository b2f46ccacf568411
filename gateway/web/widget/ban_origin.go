// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"encoding/hex"
	"net/http"
	"sync"

	"refdesk/gateway/web"
)

// origin holds the marks of where a request comes from.
type origin struct {
	address mark
	network mark // for the bans of a desk below level 5
}

// mark is a keyed hash of an address or a network; zero where many people share that.
type mark [web.MACSize]byte

// String returns the mark as bans have it; "" for none.
func (m mark) String() string {
	if m == (mark{}) {
		return ""
	}
	return hex.EncodeToString(m[:])
}

func (s *Service) originOf(r *http.Request) (o origin) {
	if own, ok := s.server.OwnAddress(r); ok {
		o.address = mark(s.cfg.Links.MAC("ban address", own.String()))
	}
	if net := s.server.NetworkOf(r); !net.Campus {
		o.network = mark(s.cfg.Links.MAC("ban", net.Key))
	}
	return o
}

// origins remembers the origins of the newest chats, by their numbers. It is one block without pointers: small objects that outlive a busy
// hour would each keep a span of the heap from going back to the system.
type origins struct {
	mu    sync.Mutex
	slots [20_000]struct {
		chat uint64
		origin
	}
}

func (o *origins) add(chat uint64, from origin) {
	o.mu.Lock()
	defer o.mu.Unlock()
	slot := &o.slots[chat%uint64(len(o.slots))]
	slot.chat, slot.origin = chat, from
}

func (o *origins) get(chat uint64) (from origin, ok bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	slot := o.slots[chat%uint64(len(o.slots))]
	return slot.origin, slot.chat == chat
}
