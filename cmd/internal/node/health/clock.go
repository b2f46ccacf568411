// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/message"
	"refdesk/gateway/wording"
)

// deskTimeProblems reports desk time that is ahead of the system clocks, and paused deletion.
func (m *Monitor) deskTimeProblems(ctx context.Context) (out []problem) {
	now := desk.TimeOf(m.Store.Now())
	system, agreed := m.Store.Consensus.SystemTime()
	if ahead := now.Sub(system); agreed && ahead > consensus.MaxSkew {
		out = append(out, problem{
			title: "The desk's time is ahead of the system clock",
			text: fmt.Sprintf("The desk's time is %s ahead of the system clock, which shows %s. If the system clock is wrong, "+
				"correct it and enable NTP. If it is right, set the desk's time back: refdesk clock confirm.",
				wording.Duration(ahead.Round(time.Minute)), message.Time(system.Std())),
		})
	}

	status, err := consensus.Get(ctx, m.Store.Consensus, desk.ReadTimeStatus)
	if err == nil && status.Paused(now) { // mailProblems reports an unreadable store
		out = append(out, problem{
			title: "Deletion of expired data is paused",
			text: fmt.Sprintf("Deletion of expired data is paused until %s, because the clock jumped from %s to %s. "+
				"If the system clock is wrong, correct it before then. If the desk was only switched off, "+
				"wait or resume now: refdesk clock confirm.",
				message.Time(status.PausedUntil.Std()), message.Time(status.PausedBy.From.Std()), message.Time(status.PausedBy.To.Std())),
		})
	}
	return out
}

// systemClockProblems reports a system clock that differs from those of the other nodes.
func (m *Monitor) systemClockProblems() []problem {
	offset := m.Store.Members.ClockOffset()
	if offset.Abs() <= consensus.MaxSkew {
		return nil
	}

	direction := "ahead of"
	if offset > 0 {
		direction = "behind"
	}
	return []problem{{
		local: true,
		title: "The clock of " + m.Store.NodeID + " differs from the other nodes'",
		text: fmt.Sprintf("The clock of %s is %s %s the other nodes'. Enable NTP on every node.",
			m.Store.NodeID, wording.Duration(offset.Abs().Round(time.Minute)), direction),
	}}
}
