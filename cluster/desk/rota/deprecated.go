// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"time"

	"refdesk/cluster/desk"
)

// Look is the former name of Preview.
//
// Deprecated: Use Preview.
func Look(rd desk.Reader, d desk.Department, shifts []desk.Shift, now time.Time) (Outlook, error) {
	return Preview(rd, d, shifts, now)
}

// Free is the former name of AllOnDuty.
//
// Deprecated: Use AllOnDuty.
func Free(d desk.Department, calendar *desk.Calendar, day desk.Day) bool {
	return AllOnDuty(d, calendar, day)
}

// Turns is the former name of UpcomingShifts.
//
// Deprecated: Use UpcomingShifts.
func Turns(
	d *desk.Department, calendar *desk.Calendar, all *desk.Rota, account string, others bool, now desk.Time,
) []desk.DatedShift {
	return UpcomingShifts(d, calendar, all, account, others, now)
}

// TurnKey is the former name of ShiftKey.
//
// Deprecated: Use ShiftKey.
func TurnKey(t desk.DatedShift) string {
	return ShiftKey(t)
}

// SayTurn is the former name of FormatShift.
//
// Deprecated: Use FormatShift.
func SayTurn(d *desk.Department, t desk.DatedShift) string {
	return FormatShift(d, t)
}
