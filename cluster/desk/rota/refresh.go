// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"context"
	"time"

	"refdesk/cluster/desk"
)

// Refresh recomputes and stores a department's calendar from its opening hours and rota. It first
// waits until event sequence number after is applied; pass 0 not to wait. self must be a node or
// admin actor. If the rota changes concurrently, Refresh retries, so that no stale calendar
// remains.
func Refresh(
	ctx context.Context, store desk.Store, self desk.Actor, department string, after uint64, now time.Time,
) error {
	for {
		if err := store.WaitApplied(ctx, after); err != nil {
			return err
		}

		d, special, r, err := loadSchedule(ctx, store, self, department)
		if err != nil {
			return err
		}

		calendar, err := Expand(*d, special, r.Shifts, now)
		if err != nil {
			return err
		}

		result, err := store.Do(ctx, desk.Request{Actor: self, Command: &desk.SetCalendar{Calendar: calendar}})
		if err != nil {
			return err
		}
		if err := store.WaitApplied(ctx, result.Seq); err != nil {
			return err
		}
		if _, _, newer, err := loadSchedule(ctx, store, self, department); err != nil || newer.Version == r.Version {
			return err
		}
	}
}

func loadSchedule(
	ctx context.Context, store desk.Store, self desk.Actor, department string,
) (d *desk.Department, special []SpecialHours, r *desk.Rota, err error) {
	err = store.View(ctx, self, func(rd desk.Reader) error {
		d, err = rd.Department(department)
		if err != nil {
			return err
		}
		special = SpecialHoursOf(rd, department)
		r, err = rd.Rota(department)
		return err
	})
	return d, special, r, err
}
