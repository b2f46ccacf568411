// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

const (
	// maxQuietJump is the longest forward jump of desk time that does not pause deletion. It lets a
	// desk be switched off over a long weekend.
	maxQuietJump = 5 * 24 * time.Hour
	// deletionPause is how long deletion waits after a longer jump, unless an admin confirms the time.
	deletionPause = 7 * 24 * time.Hour
	// confirmationTolerance is how far a rewind may be from the time that an admin confirmed.
	confirmationTolerance = 5 * time.Minute
	maxRecordedJumps      = 32
)

// TimeStatus records the jumps of desk time, the clock that stamps commands. Downtime is a jump
// too, because a desk cannot distinguish it from a wrong system clock.
type TimeStatus struct {
	Skipped     []Interval // the latest forward jumps, oldest first; no command has a stamp inside them
	PausedBy    Interval   // the jump that paused deletion
	PausedUntil Time       // 0 = deletion is not paused
	Confirmed   Time       // the system time that an admin last confirmed; 0 after the next jump
}

func (t *TimeStatus) table() Table { return "time-status" }
func (t *TimeStatus) key() key     { return "desk" }

// ReadTimeStatus returns the desk's TimeStatus.
func ReadTimeStatus(src ReadTx) *TimeStatus { return loadOr(src, &TimeStatus{}) }

// Paused reports whether automatic deletion is paused at now.
func (t *TimeStatus) Paused(now Time) bool { return now < t.PausedUntil }

// AllowsRewind reports whether desk time may be set back to target: either that undoes a forward
// jump, or an admin has confirmed it. In any other case, the system clock may be the wrong one.
func (t *TimeStatus) AllowsRewind(target Time) bool {
	confirmed := t.Confirmed != 0 && target.Sub(t.Confirmed).Abs() <= confirmationTolerance
	return confirmed || t.jumpOver(target) >= 0
}

// jumpOver returns the index of the jump that skipped at, or -1.
func (t *TimeStatus) jumpOver(at Time) int {
	return slices.IndexFunc(t.Skipped, func(i Interval) bool { return i.Contains(at) })
}

// JumpTime moves desk time from From to the command's own stamp. A long forward jump pauses
// deletion. A rewind also moves the stored times that would otherwise lie in the future.
type JumpTime struct{ From Time }

func (x *JumpTime) apply(s *state) (Result, error) {
	status := ReadTimeStatus(s.tx)
	from := max(x.From, s.meta.Last)
	switch {
	case s.now >= from:
		status.recordJump(Interval{From: from, To: s.now})
	case status.AllowsRewind(s.now):
		s.rewind(status, from)
	default:
		return Result{}, refuseField(Conflict, "time")
	}

	status.Confirmed = 0
	put(s, status)
	return Result{}, nil
}

func (t *TimeStatus) recordJump(jump Interval) {
	t.Skipped = append(t.Skipped, jump)
	t.Skipped = t.Skipped[max(0, len(t.Skipped)-maxRecordedJumps):]

	if jump.To.Sub(jump.From) > maxQuietJump {
		t.PausedBy = jump
		t.PausedUntil = jump.To.Add(deletionPause)
	}
}

// ConfirmTime is an admin's statement that the system clock, which shows Time, is right. It resumes
// deletion or, if desk time is ahead, allows the leader to set it back.
type ConfirmTime struct{ Time Time }

func (x *ConfirmTime) apply(s *state) (Result, error) {
	status := ReadTimeStatus(s.tx)
	status.Confirmed = x.Time
	if s.now.Sub(x.Time) <= confirmationTolerance {
		status.PausedUntil = 0
	}

	put(s, status)
	s.auditChange("clock confirmed")
	return Result{}, nil
}

// runUnlessPaused runs the current command, but skips those that remove data or access by age while
// deletion is paused.
func (s *state) runUnlessPaused() (Result, error) {
	switch s.env.Command.(type) {
	case *Expire, *DisableIdleAccounts:
		if ReadTimeStatus(s.tx).Paused(s.now) {
			return Result{}, s.authorize(NodeOperations, AccessObject{})
		}
	}
	return s.run()
}
