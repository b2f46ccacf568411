// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/lib/lifetime"
)

func TestRetentionFailureIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := slog.New(slog.DiscardHandler)
		life := lifetime.New(log)
		defer life.Stop()

		// Raft is not running, so every proposal times out.
		n := &Node{log: log, life: life, ctx: life.Context(), leaderChanges: lifetime.NewChanges()}
		life.Go(func() { n.expire(&Leadership{ctx: n.ctx}) })

		time.Sleep(10 * time.Minute)
		got := lifetime.JobsOf(n.ctx).Status(time.Now())
		if len(got) != 1 || got[0].Name != "retention" || !got[0].Failing {
			t.Errorf("got %+v, want a failing retention job", got)
		}
	})
}
