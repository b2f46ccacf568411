// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"errors"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/peer"
	"refdesk/cluster/wire"
)

// DoTimeout is how long Do keeps trying if its context has no deadline.
const DoTimeout = 10 * time.Second

// Bounds of Do's exponential backoff. A leader change cuts the delay short.
const (
	minRetryDelay = 5 * time.Millisecond
	maxRetryDelay = 100 * time.Millisecond
)

// Do proposes a command and returns once it is committed and applied on the leader.
//
// A command that certainly did not reach the log is retried on the current leader until ctx is
// done. One whose outcome is unknown is retried only if it has an idempotency key. Do returns
// NoQuorum if the deadline passes or an unkeyed command's outcome is unknown, and NotFound (Field
// "file") if the command references a file that no node has.
func (n *Node) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	if r.Command == nil || len(desk.EncodeCommand(nil, r.Command)) > desk.MaxLargeCommand {
		return desk.Result{}, &desk.Error{Code: desk.Invalid, Field: desk.FieldCommand}
	}

	if files := desk.CommandFiles(r.Command); len(files) > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, DoTimeout)
		defer cancel()
		if err := n.host.Secure(ctx, files); err != nil {
			return desk.Result{}, err
		}
	}

	ctx, cancel := lifetime.DefaultTimeout(ctx, DoTimeout)
	defer cancel()

	for pause := minRetryDelay; ; pause = min(2*pause, maxRetryDelay) {
		changed := n.leaderChanges.Next()
		res, outcome := n.attempt(ctx, r)
		switch {
		case outcome == wire.Done && res.refusal != nil:
			return res.reply, res.refusal
		case outcome == wire.Done:
			return res.reply, nil
		case outcome == wire.Unreadable:
			return desk.Result{}, olderNodes() // the leader runs an older release
		case outcome == wire.Unknown && r.Key == (desk.IdempotencyKey{}) && ctx.Err() == nil && n.ctx.Err() == nil:
			return desk.Result{}, NoQuorum()
		}

		if err := n.awaitRetry(ctx, changed, pause); err != nil {
			return desk.Result{}, err
		}
	}
}

// attempt proposes the command if this node is the leader, and otherwise forwards it to the
// leader's ProposeForwarded.
func (n *Node) attempt(ctx context.Context, r desk.Request) (result, wire.Outcome) {
	if ctx.Err() != nil || n.ctx.Err() != nil {
		return result{}, wire.NotInLog
	}

	desk.DropLaterFields(r.Command, n.level.Load())
	if l := n.leadership.Load(); l != nil {
		return n.propose(ctx, l, r)
	}

	leader, leaderCtx := n.Leader()
	if leader == "" || leader == n.cfg.ID || n.port == nil {
		return result{}, wire.NotInLog
	}

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(leaderCtx, cancel)() // stop waiting if the leader changes

	reply, err := n.port.Forward(ctx, leader, r)
	switch {
	case err == nil:
		return result{reply: reply.Reply, refusal: reply.Refusal}, reply.Outcome
	case errors.Is(err, peer.ErrUnsent):
		return result{}, wire.NotInLog
	}
	return result{}, wire.Unknown
}

// ProposeForwarded proposes a command received from a follower. It reports NotInLog unless this node is
// the leader.
func (n *Node) ProposeForwarded(ctx context.Context, _ string, r wire.Request) wire.Reply {
	l := n.leadership.Load()
	if l == nil {
		return wire.Reply{Outcome: wire.NotInLog}
	}
	res, outcome := n.propose(ctx, l, r.Request)
	return wire.Reply{Outcome: outcome, Reply: res.reply, Refusal: res.refusal}
}

// awaitRetry waits for a leader change, for at most pause. It fails if ctx is done or the node is
// stopping.
func (n *Node) awaitRetry(ctx context.Context, changed <-chan struct{}, pause time.Duration) error {
	select {
	case <-changed:
	case <-time.After(pause):
	case <-ctx.Done():
	case <-n.ctx.Done():
	}

	if n.ctx.Err() != nil || n.life.HasFailed() {
		return Stopping()
	}
	return ContextError(ctx)
}
