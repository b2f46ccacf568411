// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/store"
)

const (
	panicLogInterval  = time.Hour      // between log lines with the same stack
	panicStatusTTL    = 24 * time.Hour // how long the status shows a panic
	panicCheckTimeout = time.Minute    // after that, the regular digest checks have to suffice
)

var applyJob = lifetime.Job{
	Name: "apply",
	Impact: "That command was refused and changed nothing. This is a bug in refdesk: please report it, with the stack " +
		"from this node's log. The problem is listed until a day has passed without a panic, or the node restarts.",
}

// panicTracker handles the panics from which desk.Apply has recovered on this node.
type panicTracker struct {
	ctx       context.Context
	log       *slog.Logger
	logged    map[string]time.Time // by stack; used only by the state machine
	lastCheck atomic.Uint64        // the last digest check before the latest panic
	occurred  lifetime.Flag
}

func newPanicTracker(ctx context.Context, log *slog.Logger) *panicTracker {
	return &panicTracker{ctx: ctx, log: log, logged: map[string]time.Time{}, occurred: lifetime.NewFlag()}
}

// reportingTx is the state machine's transaction.
type reportingTx struct {
	*store.Tx
	panics *panicTracker
}

var _ desk.PanicReporter = (*reportingTx)(nil)

// ReportPanic logs a panic, shows it in the status and wakes watchPanics.
func (tx *reportingTx) ReportPanic(summary, stack string) {
	p := tx.panics
	if time.Since(p.logged[stack]) >= panicLogInterval {
		p.logged[stack] = time.Now()
		p.log.Error("command refused after a panic", "err", summary, "stack", stack)
	}
	applyJob.Report(p.ctx, nil, lifetime.Permanent(errors.New(summary)))

	check, _ := desk.LastDigestCheck(tx)
	p.lastCheck.Store(check)
	p.occurred.Set()
}

// watchPanics has the digests compared after each panic, because the other nodes may have applied
// the command. It also clears the status.
func (n *Node) watchPanics() {
	var expired <-chan time.Time
	for {
		select {
		case <-n.panics.occurred:
			expired = time.After(panicStatusTTL)
			// The first check records the digests, and the second compares them.
			n.awaitCheck(n.ctx, n.panics.lastCheck.Load()+2, panicCheckTimeout)
		case <-expired:
			applyJob.Report(n.ctx, nil, nil)
		case <-n.ctx.Done():
			return
		}
	}
}
