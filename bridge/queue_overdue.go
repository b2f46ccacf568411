// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/lifetime"
)

var overdueJob = lifetime.Job{
	Name:   "overdue reminders",
	Impact: "Staff are not being emailed about overdue tickets.",
}

const (
	overdueInterval  = time.Minute
	overdueBatchSize = 200 // per pass, so that a backlog does not hold up outgoing email
)

// reportOverdue reports the unassigned tickets that have passed their response target.
func (s *sender) reportOverdue(ctx context.Context) {
	now := s.b.cfg.Now()
	if now.Sub(s.overdueChecked).Abs() < overdueInterval {
		return
	}
	s.overdueChecked = now

	var failed lifetime.ItemErrors
	var reports []*desk.ReportOverdue
	failed.Add(s.b.view(ctx, func(r desk.Reader) error {
		for _, d := range r.DepartmentNames() {
			found, err := overdueTickets(r, d.ID, now)
			failed.Add(lifetime.ItemError("department", d.ID, err))
			reports = append(reports, found...)
		}
		return nil
	}))

	for _, x := range reports[:min(len(reports), overdueBatchSize)] {
		if _, err := s.b.propose(ctx, x); err != nil {
			failed.Add(lifetime.ItemError("ticket", x.Ticket, err))
			break
		}
	}
	overdueJob.Report(ctx, s.b.cfg.Log, failed.Err())
}

// overdueTickets returns the reports that are due for a queue. A ticket from a partner library keeps
// the response target of its own department.
func overdueTickets(r desk.Reader, queue string, now time.Time) (reports []*desk.ReportOverdue, err error) {
	byDepartment := map[string][]*desk.Ticket{}
	oldest := desk.TimeOf(now)
	for _, t := range r.WatchedTickets(queue) {
		byDepartment[t.Department] = append(byDepartment[t.Department], t)
		oldest = min(oldest, t.Since())
	}

	for id, tickets := range byDepartment {
		d, err := r.Department(id)
		if err != nil {
			return reports, err
		}
		open, err := rota.OpenTimeUntil(now, *d, rota.SpecialHoursOf(r, id), oldest.Std())
		if err != nil {
			return reports, err
		}

		for _, t := range tickets {
			if open.Since(t.Since()) >= rota.ResponseTarget(*d) {
				reports = append(reports, &desk.ReportOverdue{Ticket: t.Number, Department: queue, Since: t.Since()})
			}
		}
	}
	return reports, nil
}
