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
	"refdesk/cluster/lib/lifetime"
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
	patron     patron
	streams    int
	until      time.Time // when presence expires if no stream is open
	attached   bool      // the committed state
	left       bool      // the patron has left; only a later call or a message makes them present again
	leftAt     time.Time // when they left
	endedUntil time.Time // don't retry AttachPatron before this time: the patron had ended the chat
	busy       bool      // a command of this patron is being committed
	timer      *time.Timer
	changed    chan struct{} // closed and replaced after each commit

	received, shown                   uint64 // highest seq reported by the page
	committedReceived, committedShown uint64 // highest seq committed
	seenAt                            time.Time
}

// leftTTL is how long the tracker remembers that a patron left. During that time it ignores
// requests that began earlier, and merely reading the chat does not count as returning. Afterwards
// it tries AttachPatron again, since the patron may have returned through another node.
const leftTTL = time.Minute

// retryAfter is the pause before a failed commit is repeated.
const retryAfter = time.Second

// setLimits updates the presence timeouts.
func (t *presenceTracker) setLimits(l Limits) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.limits.DetachAfter = l.DetachAfter
	t.limits.PollingFor = l.PollingFor
}

// run enables commits until ctx ends.
func (t *presenceTracker) run(ctx context.Context) {
	t.mu.Lock()
	t.ctx = ctx
	for _, entry := range t.patrons {
		t.update(entry)
	}
	t.mu.Unlock()

	<-ctx.Done()

	t.mu.Lock()
	for _, entry := range t.patrons {
		entry.timer.Stop()
	}

	t.patrons = make(map[uint64]*patronPresence)
	t.mu.Unlock()
	t.work.Wait()
}

// get returns the patron's entry, creating it if needed. The caller holds mu.
func (t *presenceTracker) get(p patron) *patronPresence {
	entry := t.patrons[p.chat]
	if entry == nil {
		entry = &patronPresence{patron: p, changed: make(chan struct{})}
		entry.timer = time.AfterFunc(time.Hour, func() {
			t.mu.Lock()
			defer t.mu.Unlock()
			t.update(entry)
		})
		entry.timer.Stop()
		t.patrons[p.chat] = entry
	}

	return entry
}

// touch extends the patron's presence after an authenticated, non-streaming request.
func (t *presenceTracker) touch(p patron) {
	t.mu.Lock()
	defer t.mu.Unlock()

	entry := t.get(p)
	if entry.left && !p.requestStart.After(entry.leftAt) {
		return
	}

	entry.left = false
	if until := time.Now().Add(t.limits.PollingFor); until.After(entry.until) {
		entry.until = until
	}
	t.update(entry)
}

// openStream records an open stream until leave is called. It returns when the patron's presence is
// committed, or after a timeout, since reading has to work without a quorum.
func (t *presenceTracker) openStream(ctx context.Context, p patron) (leave func()) {
	t.mu.Lock()
	entry := t.get(p)
	entry.left = entry.left && !p.requestStart.After(entry.leftAt)
	entry.streams++
	t.update(entry)
	t.mu.Unlock()
	t.waitAttached(ctx, entry)

	return sync.OnceFunc(func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		entry.streams--
		if entry.streams == 0 && !entry.left { // after a stream the patron isn't expected to poll
			entry.until = time.Now().Add(t.limits.DetachAfter)
		}
		t.update(entry)
	})
}

// waitAttached waits until the patron's presence is committed, for at most CatchUpTimeout.
func (t *presenceTracker) waitAttached(ctx context.Context, entry *patronPresence) {
	ctx, cancel := context.WithTimeout(ctx, t.limits.CatchUpTimeout)
	defer cancel()

	for {
		t.mu.Lock()
		done := entry.attached || entry.left || entry.hasEnded(time.Now()) || t.ctx == nil || t.ctx.Err() != nil
		changed := entry.changed
		t.mu.Unlock()
		if done || !lifetime.Wait(ctx, changed) {
			return
		}
	}
}

// leave marks a patron as gone and calls commitLeave. Earlier requests cannot undo this: leave
// waits for an in-flight AttachPatron, and delayed requests are recognised by their start time.
func (t *presenceTracker) leave(ctx context.Context, p patron, commitLeave func() error) error {
	entry, err := t.beginLeave(ctx, p)
	if err != nil {
		return err
	}

	err = commitLeave()
	t.mu.Lock()
	defer t.mu.Unlock()

	if err == nil {
		entry.attached = false // LeaveChat has detached the patron
	}

	t.endCommit(entry)
	return err
}

// messageSent records a message or an "I'm here" from the patron, which cancels an earlier leave.
func (t *presenceTracker) messageSent(p patron) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if entry := t.patrons[p.chat]; entry != nil && (entry.left || entry.hasEnded(time.Now())) {
		entry.left = false
		entry.endedUntil = time.Time{}
		t.update(entry)
	}
}

// hasEnded reports whether a command was recently rejected because the patron had ended the chat.
func (entry *patronPresence) hasEnded(now time.Time) bool { return now.Before(entry.endedUntil) }

// beginLeave marks the patron as gone, waits for a commit in progress and blocks further ones until
// endCommit is called.
func (t *presenceTracker) beginLeave(ctx context.Context, p patron) (*patronPresence, error) {
	ctx, cancel := context.WithTimeout(ctx, t.limits.CommitTimeout)
	defer cancel()

	t.mu.Lock()
	defer t.mu.Unlock()

	entry := t.get(p)
	entry.left = true
	entry.leftAt = time.Now()
	entry.until = time.Time{}

	for entry.busy {
		changed := entry.changed
		t.mu.Unlock()
		lifetime.Wait(ctx, changed)
		t.mu.Lock()
		if ctx.Err() != nil {
			return nil, &desk.Error{Code: desk.NoQuorum}
		}
	}

	entry.busy = true
	return entry, nil
}

// endCommit ends a commit and starts the next one if there is any. The caller holds mu.
func (t *presenceTracker) endCommit(entry *patronPresence) {
	entry.busy = false
	close(entry.changed)
	entry.changed = make(chan struct{})
	t.update(entry)
}

// seen records a delivery receipt up to seq, or a read receipt if shown is true.
func (t *presenceTracker) seen(p patron, seq uint64, shown bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	entry := t.get(p)
	entry.received = max(entry.received, seq)
	if shown {
		entry.shown = max(entry.shown, seq)
	}
	t.update(entry)
}

// attached returns the chats whose patrons are present.
func (t *presenceTracker) attached() []uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()

	var out []uint64
	for n, entry := range t.patrons {
		if entry.attached {
			out = append(out, n)
		}
	}

	slices.Sort(out)
	return out
}

// update starts the commit that an entry needs, sets its timer, or removes it. The caller holds mu.
func (t *presenceTracker) update(entry *patronPresence) {
	if t.ctx == nil || t.ctx.Err() != nil || entry.busy {
		return
	}

	c, wait := t.nextCommand(entry, time.Now())
	if c != nil {
		entry.busy = true
		t.work.Go(func() { t.commit(entry, c) })
		return
	}

	entry.timer.Stop()
	if wait == 0 && entry.left {
		wait = time.Until(entry.leftAt.Add(leftTTL))
	}

	if wait > 0 {
		entry.timer.Reset(wait)
	} else if entry.streams == 0 && !entry.attached && t.patrons[entry.patron.chat] == entry {
		t.patrons = deleteAndShrink(t.patrons, entry.patron.chat)
	}
}

// nextCommand returns the next command to commit for entry. If there is none, wait is the time
// until the next check, or 0 if none is needed. The caller holds mu.
func (t *presenceTracker) nextCommand(entry *patronPresence, now time.Time) (c desk.Command, wait time.Duration) {
	want := !entry.left && (entry.streams > 0 || now.Before(entry.until))
	switch {
	case !want || entry.attached:
	case entry.hasEnded(now):
		wait = entry.endedUntil.Sub(now)
	default:
		return &desk.AttachPatron{Chat: entry.patron.chat, Node: t.node}, 0
	}

	if entry.received > entry.committedReceived || entry.shown > entry.committedShown {
		due := entry.seenAt.Add(t.limits.SeenEvery)
		if !now.Before(due) || !want {
			if entry.shown > entry.committedShown {
				return &desk.MarkSeen{Chat: entry.patron.chat, Seq: entry.shown, Shown: true}, 0
			}
			return &desk.MarkSeen{Chat: entry.patron.chat, Seq: entry.received}, 0
		}

		if left := due.Sub(now); wait == 0 || left < wait {
			wait = left
		}
	}

	if !want && entry.attached {
		return &desk.DetachPatron{Chat: entry.patron.chat, Node: t.node}, 0
	}

	if want && entry.streams == 0 {
		if left := entry.until.Sub(now); wait == 0 || left < wait {
			wait = left
		}
	}
	return nil, wait
}

// commit executes a command for a patron, then starts the next one if there is any.
func (t *presenceTracker) commit(entry *patronPresence, c desk.Command) {
	_, err := t.store.Do(t.ctx, desk.Request{Actor: entry.patron.actor(), Command: c})
	undecided := desk.IsOutcomeUnknown(err)
	if undecided {
		lifetime.Sleep(t.ctx, retryAfter)
	} else if err != nil {
		t.log.Debug("patron presence refused", "chat", entry.patron.chat, "command", desk.CommandName(c), "err", err)
	}

	t.mu.Lock()
	defer t.mu.Unlock()

	switch {
	case errors.Is(err, &desk.Error{Code: desk.Ended, Field: desk.FieldLeft}):
		entry.endedUntil = time.Now().Add(leftTTL)
	case !undecided:
		entry.committed(c)
	}
	t.endCommit(entry)
}

// committed records the result of a command. A command that was refused counts as done, since
// repeating it would not help.
func (entry *patronPresence) committed(c desk.Command) {
	switch c := c.(type) {
	case *desk.AttachPatron:
		entry.attached = true
	case *desk.DetachPatron:
		entry.attached = false
	case *desk.MarkSeen:
		entry.committedReceived = max(entry.committedReceived, c.Seq)
		if c.Shown {
			entry.committedShown = max(entry.committedShown, c.Seq)
		}
		entry.seenAt = time.Now()
	}
}
