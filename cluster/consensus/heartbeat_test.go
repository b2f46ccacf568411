// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"io"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// listen returns a transport on a free loopback port.
func listen(t *testing.T) *raft.NetworkTransport {
	t.Helper()
	x, err := raft.NewTCPTransport("127.0.0.1:0", nil, 1, time.Minute, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	return x
}

func TestOnlyMainLoopHandlesNewTerm(t *testing.T) {
	leader := listen(t)
	defer leader.Close()
	follower := newTransport(nil, nil, listen(t))
	defer follower.Close()

	follower.handleHeartbeats(func(term uint64) bool { return term == 1 })
	follower.SetHeartbeatHandler(func(raft.RPC) { t.Error("Raft's fast path was used") })
	send := func(term uint64) (resp raft.AppendEntriesResponse) {
		heartbeat := &raft.AppendEntriesRequest{RPCHeader: raft.RPCHeader{Addr: []byte("leader")}, Term: term}
		if err := leader.AppendEntries("follower", follower.LocalAddr(), heartbeat, &resp); err != nil {
			t.Error(err)
		}
		return resp
	}

	if resp := send(1); !resp.Success {
		t.Errorf("with a busy main loop, the response is %+v, want success", resp)
	}
	copied := <-follower.Consumer()
	copied.Respond(&raft.AppendEntriesResponse{}, nil)

	go func() {
		rpc := <-follower.Consumer()
		rpc.Respond(&raft.AppendEntriesResponse{Term: 3}, nil)
	}()
	if resp := send(2); resp.Success || resp.Term != 3 {
		t.Errorf("in another term, the response is %+v, want the main loop's", resp)
	}
}
