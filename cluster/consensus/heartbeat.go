// SPDX-License-Identifier: Apache-2.0

package consensus

import "github.com/hashicorp/raft"

// SetHeartbeatHandler ignores Raft's fast path for heartbeats. That handler changes the term and
// the state concurrently with the main loop, so a deposed leader can write entries under its
// successor's term (hashicorp/raft#695).
func (t *transport) SetHeartbeatHandler(func(raft.RPC)) {}

// handleHeartbeats installs a fast path that changes no state. If this node already follows in the
// heartbeat's term, it answers at once, so that a slow disk here does not cost the leader its lease.
// The main loop gets a copy, which resets its election timer, and answers all other heartbeats.
func (t *transport) handleHeartbeats(follows func(term uint64) bool) {
	t.NetworkTransport.SetHeartbeatHandler(func(rpc raft.RPC) {
		request, ok := rpc.Command.(*raft.AppendEntriesRequest)
		if !ok || !follows(request.Term) {
			t.deliver(rpc)
			return
		}

		select {
		case t.contact <- raft.RPC{Command: request, RespChan: make(chan raft.RPCResponse, 1)}:
		default: // one is already waiting
		}

		header := raft.RPCHeader{ProtocolVersion: request.ProtocolVersion}
		rpc.Respond(&raft.AppendEntriesResponse{RPCHeader: header, Term: request.Term, Success: true}, nil)
	})
}

// Consumer implements raft.Transport.
func (t *transport) Consumer() <-chan raft.RPC { return t.incoming }

// forwardRPCs passes requests and answered heartbeats to the main loop until the transport closes.
func (t *transport) forwardRPCs() {
	for {
		select {
		case rpc := <-t.NetworkTransport.Consumer():
			if request, ok := rpc.Command.(*raft.AppendEntriesRequest); ok && request.PrevLogEntry > 0 {
				limitCommitIndex(request)
				t.log.waivePreviousEntry(request)
			}
			t.deliver(rpc)
		case rpc := <-t.contact:
			t.deliver(rpc)
		case <-t.ctx.Done():
			return
		}
	}
}

func (t *transport) deliver(rpc raft.RPC) {
	select {
	case t.incoming <- rpc:
	case <-t.ctx.Done():
	}
}
