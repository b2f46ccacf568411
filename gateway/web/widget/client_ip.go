// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"encoding/hex"
	"net/http"
	"sync"

	"refdesk/gateway/web"
)

// clientIP holds keyed hashes of a client's IP address and network.
type clientIP struct {
	address ipHash
	network ipHash // in bans from before feature level 5
}

// ipHash is a keyed hash of an IP address or network. It is zero for addresses that many people
// share, which cannot be banned.
type ipHash [web.MACSize]byte

// String returns the hex form stored in bans, or "" for the zero value.
func (h ipHash) String() string {
	if h == (ipHash{}) {
		return ""
	}
	return hex.EncodeToString(h[:])
}

func (s *Service) clientIPOf(r *http.Request) (ip clientIP) {
	if own, ok := s.server.OwnAddress(r); ok {
		ip.address = ipHash(s.cfg.Links.MAC("ban address", own.String()))
	}
	if net := s.server.NetworkOf(r); !net.Campus {
		ip.network = ipHash(s.cfg.Links.MAC("ban", net.Key))
	}
	return ip
}

// clientIPTable holds the clientIP of recent chats, indexed by chat number. It is one pointer-free
// array, because small long-lived objects would pin heap spans after a busy period.
type clientIPTable struct {
	mu    sync.Mutex
	slots [20_000]struct {
		chat uint64
		clientIP
	}
}

func (t *clientIPTable) add(chat uint64, from clientIP) {
	t.mu.Lock()
	defer t.mu.Unlock()
	slot := &t.slots[chat%uint64(len(t.slots))]
	slot.chat = chat
	slot.clientIP = from
}

func (t *clientIPTable) get(chat uint64) (from clientIP, ok bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	slot := t.slots[chat%uint64(len(t.slots))]
	return slot.clientIP, slot.chat == chat
}
