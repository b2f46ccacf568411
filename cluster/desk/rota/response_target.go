// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"cmp"
	"sort"
	"time"

	"refdesk/cluster/desk"
)

// ResponseTarget returns the opening time within which a department aims to reply.
func ResponseTarget(d desk.Department) time.Duration {
	return cmp.Or(time.Duration(d.ResponseTargetHours)*time.Hour, MeanOpenTimePerDay(d))
}

// dueHorizon limits how far ahead ReplyDue looks.
const dueHorizon = 120 * 24 * time.Hour

// ReplyDue returns when a wait that began at start reaches the department's response target, to the
// minute and in the department's time zone. It returns the zero time if that is over 120 days away.
func ReplyDue(d desk.Department, special []SpecialHours, start desk.Time) (time.Time, error) {
	zone, err := LoadZone(d)
	if err != nil {
		return time.Time{}, err
	}

	open, err := OpenTimeUntil(start.Add(dueHorizon).Std(), d, special, start.Std())
	if err != nil {
		return time.Time{}, err
	}

	// The reply is due when only this much opening time is left before the horizon.
	left := open.Since(start) - ResponseTarget(d)
	if left < 0 {
		return time.Time{}, nil
	}

	after := func(minutes int) desk.Time { return start.Add(time.Duration(minutes) * time.Minute) }
	minutes := sort.Search(int(dueHorizon/time.Minute), func(n int) bool { return open.Since(after(n)) <= left })
	return after(minutes).Std().In(zone), nil
}
