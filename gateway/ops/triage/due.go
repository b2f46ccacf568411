// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// ReplyDue returns when a ticket reaches its response target, to the minute. It returns 0 if the
// ticket is not waiting for staff, or rota.ReplyDue finds no time.
func ReplyDue(r desk.Reader, t *desk.Ticket) (desk.Time, error) {
	if t.List() != desk.TicketNew && t.List() != desk.TicketOpen {
		return 0, nil
	}

	d, err := r.Department(t.Department)
	if err != nil {
		return 0, desk.IgnoreHidden(err)
	}

	due, err := rota.ReplyDue(*d, rota.SpecialHoursOf(r, d.ID), t.Since())
	if err != nil || due.IsZero() {
		return 0, err
	}
	return desk.TimeOf(due), nil
}
