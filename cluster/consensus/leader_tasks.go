// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"maps"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Scheduling of the leader's periodic tasks.
const (
	timerBatchSize   = 64                     // timers read per query
	timerDebounce    = 200 * time.Millisecond // delay between an event and rereading the timers
	timerPanicDelay  = time.Minute            // before a timer that panicked is fired again
	entriesPerCheck  = 1000                   // log entries between two digest checks
	expireInterval   = time.Hour
	firstExpireDelay = time.Minute          // after the election
	expirePause      = 5 * time.Millisecond // between batches, to let other commands through
	calendarInterval = 24 * time.Hour
)

var timersJob = lifetime.Job{
	Name:   "timers",
	Impact: "Chats may not ring onward or time out, and shifts and snoozes may not end.",
}

var retentionJob = lifetime.Job{
	Name:   "retention",
	Impact: "Personal data is being kept beyond its retention period.",
}

var calendarsJob = lifetime.Job{
	Name:   "calendars",
	Impact: "Opening hours and shifts are not being extended. Check the department's hours and time zone.",
}

// Self returns this node as an actor.
func (n *Node) Self() desk.Actor { return desk.NodeActor(n.cfg.ID) }

// DoAsNode proposes a command as this node. It reports whether the command was accepted, and logs refusals.
func (n *Node) DoAsNode(ctx context.Context, command desk.Command) (desk.Result, bool) {
	result, err := n.Do(ctx, desk.Request{Actor: n.Self(), Command: command})
	if err != nil && ctx.Err() == nil && !HasCode(err, desk.NoQuorum) && !HasCode(err, desk.Stopping) {
		n.log.Warn("internal command rejected", "command", desk.CommandName(command), "err", err)
	}
	return result, err == nil
}

// fireTimers proposes FireTimer for each timer that is due.
func (n *Node) fireTimers(l *Leadership) {
	wake, stop := n.topics.subscribe(desk.TopicAll())
	defer stop()

	panicked := map[desk.Timer]time.Time{}
	for {
		maps.DeleteFunc(panicked, func(_ desk.Timer, at time.Time) bool { return time.Since(at) >= timerPanicDelay })
		sleep, err := n.fireDue(l, panicked)
		if l.ctx.Err() != nil {
			return
		}

		timersJob.Report(l.ctx, n.log, err)
		if err != nil {
			sleep = time.Second
		}

		select {
		case <-time.After(sleep):
		case <-wake:
			lifetime.Sleep(l.ctx, min(sleep, timerDebounce))
		case <-l.ctx.Done():
		}
	}
}

// fireDue proposes FireTimer for timers that are due. It returns how long until the next one, but
// at most a minute. It skips the timers in panicked, and adds those that panic.
func (n *Node) fireDue(l *Leadership, panicked map[desk.Timer]time.Time) (time.Duration, error) {
	sleep := time.Minute
	listDue := func(limit int) ([]desk.Timer, error) {
		timers, err := Get(l.ctx, n, func(src desk.ReadTx) []desk.Timer { return desk.NextTimer(src, limit) })
		for i, timer := range timers {
			if wait := timer.At.Sub(l.Now()); wait > 0 {
				sleep = min(wait, time.Minute)
				return timers[:i], err
			}
		}
		if len(timers) == limit {
			sleep = 0
		}
		return timers, err
	}

	err := lifetime.ProcessBatch(l.ctx, timerBatchSize, listDue, func(timer desk.Timer) error {
		if _, skip := panicked[timer]; skip {
			return lifetime.ItemError("timer", timer.Kind, &desk.Error{Code: desk.Internal})
		}

		_, err := n.Do(l.ctx, desk.Request{Actor: n.Self(), Command: &desk.FireTimer{Timer: timer}})
		if HasCode(err, desk.Internal) {
			panicked[timer] = time.Now()
		}
		return lifetime.ItemError("timer", timer.Kind, err)
	})
	return sleep, err
}

// checkDigests compares the nodes' records every entriesPerCheck log entries.
func (n *Node) checkDigests(l *Leadership) {
	wake, stop := n.topics.subscribe(desk.TopicAll())
	defer stop()

	last := n.entries.Load()
	for {
		asked := false
		select {
		case <-wake:
		case <-n.checkNow:
			asked = true
		case <-l.ctx.Done():
			return
		}

		if n.entries.Load()-last < entriesPerCheck && !asked {
			continue
		}

		last = n.entries.Load()
		check, err := Get(l.ctx, n, desk.NextDigestCheck)
		if err != nil {
			continue
		}

		if check.Mark > 0 {
			check.Digest = n.majorityDigest(l.ctx, check.Mark, check.Digest)
		}
		n.DoAsNode(l.ctx, check)
	}
}

// expire removes expired records hourly.
func (n *Node) expire(l *Leadership) {
	lifetime.Sleep(l.ctx, firstExpireDelay)
	retentionJob.Repeat(l.ctx, n.log, expireInterval, func() error { return n.expireAll(l) })
}

// expireAll proposes Expire until no expired records are left.
func (n *Node) expireAll(l *Leadership) error {
	for lifetime.Sleep(l.ctx, expirePause) {
		result, err := n.Do(l.ctx, desk.Request{Actor: n.Self(), Command: &desk.Expire{}})
		if err != nil || result.Value != desk.ResultMore {
			return err
		}
	}
	return l.ctx.Err()
}

// setCalendars updates the calendars daily.
func (n *Node) setCalendars(l *Leadership) {
	if n.cfg.Calendars == nil {
		return
	}

	calendarsJob.Repeat(l.ctx, n.log, calendarInterval, func() error {
		var failed lifetime.ItemErrors
		commands, err := n.cfg.Calendars(l.ctx, l.Now().Std())
		failed.Add(err) // commands still has the calendars of the other departments

		for _, x := range commands {
			_, err := n.Do(l.ctx, desk.Request{Actor: n.Self(), Command: x})
			failed.Add(err)
		}
		return failed.Err()
	})
}
