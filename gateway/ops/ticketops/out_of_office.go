// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"maps"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/wording"
)

// OutOfOfficeNotice returns a sentence saying that a new assignee is out of office or offline. It returns ""
// if they are present, are the actor, or cannot be read. Call it after assigning the tickets: if any went
// on to a deputy or became unassigned, a second sentence says so.
func (o Ops) OutOfOfficeNotice(ctx context.Context, account string, now desk.Time, tickets ...uint64) string {
	if account == "" || account == o.Actor.ID {
		return ""
	}

	notice, _ := desk.Get(ctx, o.Store, o.Actor, func(rd desk.Reader) string { // the assignment has succeeded either way
		p, err := rd.StaffMember(account)
		if err != nil {
			return ""
		}

		name := wording.OneLine(p.Name)
		if until := rd.OutOfOffice(account, now).Until; until != 0 {
			return name + " is out of office until " + until.Std().In(rota.DefaultZone(rd)).Format("Monday 2 January") + "." +
				coverNotice(rd, account, tickets)
		}
		if status, err := rd.StaffStatus(account, now); err == nil && status.Availability == desk.Unavailable {
			return name + " is offline."
		}
		return ""
	})
	return notice
}

// coverNotice says where the tickets are that could not stay with their absent owner. Each sentence has a
// leading space.
func coverNotice(rd desk.Reader, owner string, tickets []uint64) (notice string) {
	counts := map[string]int{} // by assignee
	for _, number := range tickets {
		if t, err := rd.Ticket(number); err == nil && t.KeptFor == owner && t.Assignee != owner {
			counts[t.Assignee]++
		}
	}

	for _, assignee := range slices.Backward(slices.Sorted(maps.Keys(counts))) {
		where := "unassigned"
		if assignee != "" {
			where = "with the deputy, " + wording.OneLine(rd.StaffNames()(assignee))
		}

		switch n := counts[assignee]; {
		case len(tickets) == 1:
			notice += " The ticket needs a reply, so it is now " + where + "."
		case n == 1:
			notice += " 1 ticket needs a reply, so it is now " + where + "."
		default:
			notice += " " + wording.Count(n, "ticket") + " need a reply, so they are now " + where + "."
		}
	}
	return notice
}
