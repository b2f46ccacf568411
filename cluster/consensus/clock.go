// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"context"
	"encoding/binary"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/wire"
)

// MaxSkew is the largest difference between two clocks that needs no attention. A larger correction
// of desk time is recorded in the log.
const MaxSkew = time.Minute

const (
	clockInterval = time.Second      // between comparisons of desk time and system time
	clockNoise    = time.Second      // smaller differences are ignored
	steadyChecks  = 3                // comparisons that must agree before desk time is corrected
	maxSlew       = 10 * time.Minute // the largest lead that desk time loses by running slower
	slewDivisor   = 4                // while it does, it runs a quarter slower

	clockHint = "clock" // carries the leader's desk time
)

// clock is desk time: a base plus the monotonic time since the base was set.
type clock struct {
	mu     sync.Mutex
	base   desk.Time // 0 = not set
	since  time.Time
	excess time.Duration // how much it has yet to lose, as of since
}

// now returns the time, or 0 if the clock is not set.
func (c *clock) now() desk.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.at(time.Now())
}

func (c *clock) at(t time.Time) desk.Time {
	if c.base == 0 {
		return 0
	}
	elapsed := t.Sub(c.since)
	return c.base.Add(elapsed - min(c.excess, elapsed/slewDivisor))
}

func (c *clock) set(to desk.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.base = to
	c.since = time.Now()
	c.excess = 0
}

// adjust corrects the clock without running backwards: it gains time at once, and loses it slowly.
func (c *clock) adjust(by time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	c.base = c.at(now).Add(max(by, 0))
	c.since = now
	c.excess = max(-by, 0)
}

// Now returns desk time, which is what stored times must be compared with. A follower estimates it
// from the leader's broadcasts, and uses its system clock until it has received one.
func (n *Node) Now() time.Time {
	system := n.cfg.Now()
	now := n.leaderClock.now()
	if l := n.leadership.Load(); l != nil {
		now = l.Now()
	}

	skew := now.Sub(desk.TimeOf(system))
	if now == 0 || skew.Abs() <= clockNoise {
		return system
	}
	return system.Add(skew).Round(0)
}

func (n *Node) receiveClock(from string, data []byte) {
	if leader, _ := n.Leader(); from == leader && len(data) >= 8 {
		n.leaderClock.set(desk.Time(binary.BigEndian.Uint64(data)))
	}
}

// SystemTime returns the median of the nodes' system clocks, and whether a majority agrees with it.
func (n *Node) SystemTime() (now desk.Time, agreed bool) {
	agreed = n.cfg.ClocksAgree == nil || n.cfg.ClocksAgree()
	return desk.TimeOf(n.cfg.Now()).Add(n.host.ClockOffset()), agreed
}

// startClock sets a new leader's clock. last is the stamp of the last command.
func (n *Node) startClock(l *Leadership, last desk.Time) error {
	now, _ := n.SystemTime()
	if last == 0 {
		last = now
	}

	l.clock.set(last)
	if now < last && !n.IsSingleNode() {
		return nil // keepTime first waits for the other nodes' clocks
	}
	_, err := n.correctClock(l, now.Sub(last))
	if HasCode(err, desk.Internal) {
		return nil // a wrong clock is better than no leader, and keepTime tries again
	}
	return err
}

// correctClock moves desk time towards system time, which is ahead by skew, as far as that is safe.
// It reports whether desk time jumped.
func (n *Node) correctClock(l *Leadership, skew time.Duration) (jumped bool, err error) {
	status, err := Get(n.ctx, n, desk.ReadTimeStatus)
	if err != nil {
		return false, err
	}

	recordable := n.level.Load() >= desk.Floor // a new desk must begin with RaiseLevel
	allowed := skew > 0 || status.AllowsRewind(l.Now().Add(skew))
	if skew.Abs() > MaxSkew && recordable && allowed {
		return true, n.jumpClock(l, skew)
	}

	if skew >= -maxSlew {
		l.clock.adjust(skew)
	}
	return skew > MaxSkew, nil
}

// jumpClock commits a JumpTime and then sets the clock. No command is stamped in between.
func (n *Node) jumpClock(l *Leadership, by time.Duration) error {
	n.stamping.Lock()
	defer n.stamping.Unlock()

	from := l.Now()
	request := desk.Request{Actor: n.Self(), Command: &desk.JumpTime{From: from}}
	if err := n.commitDirectly(request, from.Add(by)); err != nil {
		return err
	}

	l.clock.set(l.Now().Add(by))
	n.log.Info("set desk time to the system clock", "by", by.Round(time.Second).String())
	return nil
}

// keepTime keeps desk time in step with the system clocks, and runs the tasks that depend on it.
// They sleep on the monotonic clock, so it restarts them whenever their schedule becomes invalid.
func (n *Node) keepTime(l *Leadership) {
	for l.ctx.Err() == nil {
		ctx, cancel := context.WithCancel(l.ctx)
		period := &Leadership{term: l.term, ctx: ctx, clock: l.clock}
		var tasks sync.WaitGroup
		for _, task := range []func(*Leadership){n.fireTimers, n.expire, n.setCalendars} {
			tasks.Go(func() { task(period) })
		}

		n.followSystemTime(l)
		cancel()
		tasks.Wait()
	}
}

// followSystemTime corrects and broadcasts desk time until it jumps, deletion resumes or the
// leadership ends.
func (n *Node) followSystemTime(l *Leadership) {
	var filter skewFilter
	paused := n.deletionPaused(l)
	for ok := true; ok; ok = lifetime.Every(l.ctx, clockInterval) {
		n.leaderClock.set(l.Now())
		_ = n.Hint(wire.Hint{Kind: clockHint, Data: binary.BigEndian.AppendUint64(nil, uint64(l.Now()))})
		if paused && !n.deletionPaused(l) {
			return
		}

		now, agreed := n.SystemTime()
		skew := now.Sub(l.Now())
		if !filter.steady(skew) || !agreed || skew.Abs() <= clockNoise {
			continue
		}

		jumped, err := n.correctClock(l, skew)
		if err != nil {
			n.log.Debug("correct desk time", "err", err) // the status reports a skew that lasts
		} else if jumped {
			return
		}
	}
}

func (n *Node) deletionPaused(l *Leadership) bool {
	status, err := Get(l.ctx, n, desk.ReadTimeStatus)
	return err == nil && status.Paused(l.Now())
}

// skewFilter rejects outliers, such as the clocks in pings that were delayed.
type skewFilter struct {
	last  time.Duration
	count int
}

// steady adds a measurement and reports whether the latest steadyChecks of them agree.
func (f *skewFilter) steady(skew time.Duration) bool {
	if (skew - f.last).Abs() > clockNoise {
		f.count = 0
	}
	f.last = skew
	f.count++
	return f.count >= steadyChecks
}
