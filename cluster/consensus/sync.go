// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"sync"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/wire"
)

const (
	syncRequestHint = "sync?" // carries a request ID
	syncReplyHint   = "sync!" // carries the leader's applied index and the request ID

	syncTimeout  = 2 * time.Second
	syncInterval = 250 * time.Millisecond // between repeats of a request, which may be lost
)

// Sync implements desk.Store. It writes nothing to the log.
func (n *Node) Sync(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, syncTimeout)
	defer cancel()

	index, ok := n.leaderIndex(ctx)
	for ok && n.store.Applied().Index < index {
		ok = lifetime.Sleep(ctx, minRetryDelay)
	}

	if !ok {
		return NoQuorum()
	}
	return nil
}

// leaderIndex asks the leader for its applied index. It returns false if ctx ends first.
func (n *Node) leaderIndex(ctx context.Context) (uint64, bool) {
	id := rand.Text()
	reply := make(chan uint64, 1)
	n.syncs.waiting.Store(id, reply)
	defer n.syncs.waiting.Delete(id)

	for !n.IsLeader() {
		_ = n.Hint(wire.Hint{Kind: syncRequestHint, Data: []byte(id)}) // fails only if it is malformed
		select {
		case index := <-reply:
			return index, true
		case <-ctx.Done():
			return 0, false
		case <-time.After(syncInterval):
		}
	}
	return n.store.Applied().Index, true
}

func (n *Node) answerSync(id []byte) {
	if n.IsLeader() {
		index := binary.BigEndian.AppendUint64(nil, n.store.Applied().Index)
		_ = n.Hint(wire.Hint{Kind: syncReplyHint, Data: append(index, id...)}) // the follower repeats its request
	}
}

// syncRequests holds the calls of Sync that wait for the leader.
type syncRequests struct {
	waiting sync.Map // chan uint64 by request ID
}

func (s *syncRequests) receive(data []byte) {
	if len(data) < 8 {
		return
	}

	waiting, _ := s.waiting.LoadAndDelete(string(data[8:]))
	if reply, ok := waiting.(chan uint64); ok {
		reply <- binary.BigEndian.Uint64(data)
	}
}
