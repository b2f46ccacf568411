// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"log/slog"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

type resolvedFuture struct{ err error }

func (f resolvedFuture) Error() error { return f.err }

func TestEntryBlockedByLeadershipTransfer(t *testing.T) {
	for refusals, wantFailure := range map[int]bool{2: false, 1000: true} {
		synctest.Test(t, func(t *testing.T) {
			life := lifetime.New(slog.New(slog.DiscardHandler))
			defer life.Stop()
			n := &Node{life: life, ctx: life.Context()}

			p := newProposal(desk.Request{})
			attempts := 0
			submit := func() raft.Future {
				attempts++
				if attempts <= refusals {
					return resolvedFuture{raft.ErrLeadershipTransferInProgress}
				}
				close(p.applied)
				return resolvedFuture{}
			}

			_, err := n.awaitEntry(p, submit, func() bool { return true })
			if (err != nil) != wantFailure || life.HasFailed() != wantFailure {
				t.Errorf("%d refusals: got %v, node stopped %t; want stopped %t", refusals, err, life.HasFailed(), wantFailure)
			}
		})
	}
}
