// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"io"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func TestTransportClosesAfterItsHeartbeats(t *testing.T) {
	listen := func() *raft.NetworkTransport {
		x, err := raft.NewTCPTransport("127.0.0.1:0", nil, 1, time.Minute, io.Discard)
		if err != nil {
			t.Fatal(err)
		}
		return x
	}

	leader := listen()
	follower := &transport{NetworkTransport: listen()}
	defer leader.Close()

	begun := make(chan struct{})
	var handled atomic.Bool
	follower.SetHeartbeatHandler(func(raft.RPC) {
		close(begun)
		for !follower.IsShutdown() { // it writes a new term to a slow disk
			runtime.Gosched()
		}
		for range 1000 {
			runtime.Gosched()
		}
		handled.Store(true)
	})

	var sending sync.WaitGroup
	defer sending.Wait()

	sending.Go(func() {
		heartbeat := &raft.AppendEntriesRequest{RPCHeader: raft.RPCHeader{Addr: []byte("leader")}, Term: 1}
		_ = leader.AppendEntries("follower", follower.LocalAddr(), heartbeat, &raft.AppendEntriesResponse{}) // it is never answered
	})

	<-begun
	if err := follower.Close(); err != nil || !handled.Load() {
		t.Errorf("closed with %v, the heartbeat was handled: %v", err, handled.Load())
	}
}
