// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/ctl"
)

// ClockStatus is the result of "clock" and "clock confirm".
type ClockStatus struct {
	System      time.Time `json:"system"` // median of the nodes' system clocks
	Desk        time.Time `json:"desk"`
	PausedUntil time.Time `json:"paused_until,omitzero"` // zero unless deletion is paused
}

// Ahead reports whether desk time is too far ahead of the system clock.
func (r ClockStatus) Ahead() bool { return r.Desk.Sub(r.System) > consensus.MaxSkew }

func (s *Server) clockStatus(ctx context.Context) (ClockStatus, error) {
	system, _ := s.Store.Consensus.SystemTime()
	r := ClockStatus{System: system.Std(), Desk: s.Store.Now().UTC()}

	status, err := consensus.Get(ctx, s.Store.Consensus, desk.ReadTimeStatus)
	if err == nil && status.Paused(desk.TimeOf(r.Desk)) {
		r.PausedUntil = status.PausedUntil.Std()
	}
	return r, err
}

// confirmClock records that the system clock is right, and waits until the desk follows it.
func (s *Server) confirmClock(ctx context.Context) (ClockStatus, error) {
	system, agreed := s.Store.Consensus.SystemTime()
	if !agreed {
		return ClockStatus{}, &ctl.Error{
			Code: "conflict",
			Text: "no majority of the nodes agrees on the time; start all nodes and correct their clocks first",
		}
	}
	if _, err := s.manager().Do(ctx, &desk.ConfirmTime{Time: system}); err != nil {
		return ClockStatus{}, err
	}

	for {
		r, err := s.clockStatus(ctx)
		if err != nil || (!r.Ahead() && r.PausedUntil.IsZero()) {
			return r, err
		}
		if !lifetime.Sleep(ctx, 100*time.Millisecond) {
			return r, &ctl.Error{Code: "timeout", Text: "the clock is confirmed, but the desk doesn't follow it yet; check refdesk status"}
		}
	}
}
