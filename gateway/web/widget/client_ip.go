// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"encoding/hex"
	"net/http"
	"sync"

	"refdesk/gateway/web"
)

// clientIP holds keyed hashes of a client's IP address and network.
type origin struct {
	address mark
	network mark // used by bans below feature level 5
}

// ipHash is a keyed hash of an IP address or network. It is zero for addresses that many people
// share, which cannot be banned.
type mark [web.MACSize]byte

// String returns the hex form stored in bans, or "" for the zero value.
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

// clientIPTable holds the clientIP of recent chats, indexed by chat number. It is one pointer-free
// array, because small long-lived objects would pin heap spans after a busy period.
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
	slot.chat = chat
	slot.origin = from
}

func (o *origins) get(chat uint64) (from origin, ok bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	slot := o.slots[chat%uint64(len(o.slots))]
	return slot.origin, slot.chat == chat
}
