// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// presenceTracker tracks the patrons present on this node: those with an open stream or a recent
// request. It commits only presence changes, and receipts at most once per Limits.SeenEvery.
//
// A patron has a goroutine only while something is being committed. All of them end before run
// returns.
type presenceTracker struct {
	node   string
	store  desk.Store
	limits Limits
	log    *slog.Logger

	mu      sync.Mutex
	patrons map[uint64]*patronPresence
	ctx     context.Context // cancels commits; nil until run is called
	work    sync.WaitGroup
}

// patronPresence is the presence of one chat's patron on this node.
type patronPresence struct {
	patron   patron
	streams  int
	until    time.Time // when presence expires if no stream is open
	attached bool      // the committed state
	left     bool      // the patron has left; only a later call or a message makes them present again
	leftAt   time.Time // when they left
	ended    time.Time // don't retry AttachPatron before this time: the patron had ended the chat
	busy     bool      // a command of this patron is being committed
	timer    *time.Timer
	changed  chan struct{} // closed and replaced after each commit

	received, shown                   uint64 // highest seq reported by the page
	committedReceived, committedShown uint64 // highest seq committed
	seenAt                            time.Time
}

// leftTTL is how long the tracker remembers that a patron left. During that time it ignores
// requests that began earlier, and merely reading the chat does not count as returning. Afterwards
// it tries AttachPatron again, since the patron may have returned through another node.
const leftFor = time.Minute

// retryAfter is the pause before a failed commit is repeated.
const retryAfter = time.Second

// setLimits updates the presence timeouts.
func (t *presenceTracker) change(l Limits) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.limits.DetachAfter = l.DetachAfter
	t.limits.PollingFor = l.PollingFor
}

// run enables commits until ctx ends.
func (t *presenceTracker) run(ctx context.Context) {
	t.mu.Lock()
	t.ctx = ctx
	for _, x := range t.patrons {
		t.update(x)
	}
	t.mu.Unlock()

	<-ctx.Done()

	t.mu.Lock()
	for _, x := range t.patrons {
		x.timer.Stop()
	}

	t.patrons = make(map[uint64]*patronPresence)
	t.mu.Unlock()
	t.work.Wait()
}

// get returns the patron's entry, creating it if needed. The caller holds mu.
func (t *presenceTracker) get(p patron) *patronPresence {
	x := t.patrons[p.chat]
	if x == nil {
		x = &patronPresence{patron: p, changed: make(chan struct{})}
		x.timer = time.AfterFunc(time.Hour, func() {
			t.mu.Lock()
			defer t.mu.Unlock()
			t.update(x)
		})
		x.timer.Stop()
		t.patrons[p.chat] = x
	}

	return x
}

// touch extends the patron's presence after an authenticated, non-streaming request.
func (t *presenceTracker) touch(p patron) {
	t.mu.Lock()
	defer t.mu.Unlock()

	x := t.get(p)
	if x.left && !p.since.After(x.leftAt) {
		return
	}

	x.left = false
	if until := time.Now().Add(t.limits.PollingFor); until.After(x.until) {
		x.until = until
	}
	t.update(x)
}

// openStream records an open stream until leave is called. It returns when the patron's presence is
// committed, or after a timeout, since reading has to work without a quorum.
func (t *presenceTracker) openStream(ctx context.Context, p patron) (leave func()) {
	t.mu.Lock()
	x := t.get(p)
	x.left = x.left && !p.since.After(x.leftAt)
	x.streams++
	t.update(x)
	t.mu.Unlock()
	t.waitAttached(ctx, x)

	return sync.OnceFunc(func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		x.streams--
		if x.streams == 0 && !x.left { // after a stream the patron isn't expected to poll
			x.until = time.Now().Add(t.limits.DetachAfter)
		}
		t.update(x)
	})
}

// waitAttached waits until the patron's presence is committed, for at most CatchUpWithin.
func (t *presenceTracker) waitAttached(ctx context.Context, x *patronPresence) {
	ctx, cancel := context.WithTimeout(ctx, t.limits.CatchUpWithin)
	defer cancel()

	for {
		t.mu.Lock()
		done := x.attached || x.left || x.hasEnded(time.Now()) || t.ctx == nil || t.ctx.Err() != nil
		changed := x.changed
		t.mu.Unlock()
		if done || !lifetime.Wait(ctx, changed) {
			return
		}
	}
}

// leave marks a patron as gone and calls commitLeave. Earlier requests cannot undo this: leave
// waits for an in-flight AttachPatron, and delayed requests are recognised by their start time.
func (t *presenceTracker) leave(ctx context.Context, p patron, say func() error) error {
	x, err := t.beginLeave(ctx, p)
	if err != nil {
		return err
	}

	err = say()
	t.mu.Lock()
	defer t.mu.Unlock()

	if err == nil {
		x.attached = false // LeaveChat has detached the patron
	}

	t.endCommit(x)
	return err
}

// messageSent records a message or an "I'm here" from the patron, which cancels an earlier leave.
func (t *presenceTracker) messageSent(p patron) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if x := t.patrons[p.chat]; x != nil && (x.left || x.hasEnded(time.Now())) {
		x.left = false
		x.ended = time.Time{}
		t.update(x)
	}
}

// hasEnded reports whether a command was recently rejected because the patron had ended the chat.
func (x *patronPresence) hasEnded(now time.Time) bool { return now.Before(x.ended) }

// beginLeave marks the patron as gone, waits for a commit in progress and blocks further ones until
// endCommit is called.
func (t *presenceTracker) beginLeave(ctx context.Context, p patron) (*patronPresence, error) {
	ctx, cancel := context.WithTimeout(ctx, t.limits.CommitWithin)
	defer cancel()

	t.mu.Lock()
	defer t.mu.Unlock()

	x := t.get(p)
	x.left = true
	x.leftAt = time.Now()
	x.until = time.Time{}

	for x.busy {
		changed := x.changed
		t.mu.Unlock()
		lifetime.Wait(ctx, changed)
		t.mu.Lock()
		if ctx.Err() != nil {
			return nil, &desk.Error{Code: desk.NoQuorum}
		}
	}

	x.busy = true
	return x, nil
}

// endCommit ends a commit and starts the next one if there is any. The caller holds mu.
func (t *presenceTracker) endCommit(x *patronPresence) {
	x.busy = false
	close(x.changed)
	x.changed = make(chan struct{})
	t.update(x)
}

// seen records a delivery receipt up to seq, or a read receipt if shown is true.
func (t *presenceTracker) seen(p patron, seq uint64, shown bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	x := t.get(p)
	x.received = max(x.received, seq)
	if shown {
		x.shown = max(x.shown, seq)
	}
	t.update(x)
}

// attached returns the chats whose patrons are present.
func (t *presenceTracker) attached() []uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()

	var out []uint64
	for n, x := range t.patrons {
		if x.attached {
			out = append(out, n)
		}
	}

	slices.Sort(out)
	return out
}

// update starts the commit that an entry needs, sets its timer, or removes it. The caller holds mu.
func (t *presenceTracker) update(x *patronPresence) {
	if t.ctx == nil || t.ctx.Err() != nil || x.busy {
		return
	}

	c, wait := t.pending(x, time.Now())
	if c != nil {
		x.busy = true
		t.work.Go(func() { t.commit(x, c) })
		return
	}

	x.timer.Stop()
	if wait == 0 && x.left {
		wait = time.Until(x.leftAt.Add(leftFor))
	}

	if wait > 0 {
		x.timer.Reset(wait)
	} else if x.streams == 0 && !x.attached && t.patrons[x.patron.chat] == x {
		t.patrons = without(t.patrons, x.patron.chat)
	}
}

// nextCommand returns the next command to commit for entry. If there is none, wait is the time
// until the next check, or 0 if none is needed. The caller holds mu.
func (t *presenceTracker) pending(x *patronPresence, now time.Time) (c desk.Command, wait time.Duration) {
	want := !x.left && (x.streams > 0 || now.Before(x.until))
	switch {
	case !want || x.attached:
	case x.hasEnded(now):
		wait = x.ended.Sub(now)
	default:
		return &desk.AttachPatron{Chat: x.patron.chat, Node: t.node}, 0
	}

	if x.received > x.committedReceived || x.shown > x.committedShown {
		due := x.seenAt.Add(t.limits.SeenEvery)
		if !now.Before(due) || !want {
			if x.shown > x.committedShown {
				return &desk.MarkSeen{Chat: x.patron.chat, Seq: x.shown, Shown: true}, 0
			}
			return &desk.MarkSeen{Chat: x.patron.chat, Seq: x.received}, 0
		}

		if left := due.Sub(now); wait == 0 || left < wait {
			wait = left
		}
	}

	if !want && x.attached {
		return &desk.DetachPatron{Chat: x.patron.chat, Node: t.node}, 0
	}

	if want && x.streams == 0 {
		if left := x.until.Sub(now); wait == 0 || left < wait {
			wait = left
		}
	}
	return nil, wait
}

// commit executes a command for a patron, then starts the next one if there is any.
func (t *presenceTracker) commit(x *patronPresence, c desk.Command) {
	_, err := t.store.Do(t.ctx, desk.Request{Actor: x.patron.actor(), Command: c})
	undecided := desk.Undecided(err)
	if undecided {
		lifetime.Sleep(t.ctx, retryAfter)
	} else if err != nil {
		t.log.Debug("patron presence refused", "chat", x.patron.chat, "command", desk.CommandName(c), "err", err)
	}

	t.mu.Lock()
	defer t.mu.Unlock()

	switch {
	case errors.Is(err, &desk.Error{Code: desk.Over, Field: "left"}):
		x.ended = time.Now().Add(leftFor)
	case !undecided:
		x.committed(c)
	}
	t.endCommit(x)
}

// committed records the result of a command. A command that was refused counts as done, since
// repeating it would not help.
func (x *patronPresence) committed(c desk.Command) {
	switch c := c.(type) {
	case *desk.AttachPatron:
		x.attached = true
	case *desk.DetachPatron:
		x.attached = false
	case *desk.MarkSeen:
		x.committedReceived = max(x.committedReceived, c.Seq)
		if c.Shown {
			x.committedShown = max(x.committedShown, c.Seq)
		}
		x.seenAt = time.Now()
	}
}
