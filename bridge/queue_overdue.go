// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/lifetime"
)

var overdueJob = lifetime.Job{
	Name:   "overdue reminders",
	Impact: "Staff are not being reminded of overdue tickets and unanswered forwards.",
}

const (
	overdueInterval  = time.Minute
	overdueBatchSize = 200 // per pass, so that a backlog does not hold up outgoing email
)

// silentTeamDays is the number of working days after which staff are reminded of an unanswered forward.
const silentTeamDays = 3

// overdueReport is a command that reminds staff of a ticket.
type overdueReport struct {
	ticket  uint64
	command desk.Command
}

// reportOverdue reports the unassigned tickets that have passed their response target, and the forwards
// that have gone unanswered for silentTeamDays.
func (s *sender) reportOverdue(ctx context.Context) {
	now := s.b.cfg.Now()
	if now.Sub(s.overdueChecked).Abs() < overdueInterval {
		return
	}
	s.overdueChecked = now

	var failed lifetime.ItemErrors
	var reports []overdueReport
	failed.Add(s.b.view(ctx, func(r desk.Reader) error {
		for _, d := range r.DepartmentNames() {
			found, err := overdueTickets(r, d.ID, now)
			failed.Add(lifetime.ItemError("department", d.ID, err))
			reports = append(reports, found...)
		}

		found, err := silentTeams(r, now)
		reports = append(reports, found...)
		return err
	}))

	for _, x := range reports[:min(len(reports), overdueBatchSize)] {
		if _, err := s.b.propose(ctx, x.command); err != nil {
			failed.Add(lifetime.ItemError("ticket", x.ticket, err))
			break
		}
	}
	overdueJob.Report(ctx, s.b.cfg.Log, failed.Err())
}

// overdueTickets returns the reports that are due for a queue.
func overdueTickets(r desk.Reader, queue string, now time.Time) (reports []overdueReport, err error) {
	late, err := waitedTooLong(r, r.WatchedTickets(queue), now, (*desk.Ticket).Since, rota.ResponseTarget)
	for _, t := range late {
		reports = append(reports, overdueReport{t.Number, &desk.ReportOverdue{Ticket: t.Number, Department: queue, Since: t.Since()}})
	}
	return reports, err
}

// silentTeams returns the reports that are due for unanswered forwards.
func silentTeams(r desk.Reader, now time.Time) (reports []overdueReport, err error) {
	limit := func(d desk.Department) time.Duration { return silentTeamDays * rota.MeanOpenTimePerDay(d) }
	late, err := waitedTooLong(r, r.WatchedForwards(), now, (*desk.Ticket).AwaitedSince, limit)
	for _, t := range late {
		reports = append(reports, overdueReport{t.Number, &desk.ReportSilentTeam{Forward: t.Number, Since: t.AwaitedSince()}})
	}
	return reports, err
}

// waitedTooLong returns the tickets whose wait has reached limit, counting opening hours. A ticket from a
// partner library keeps the hours and limit of its own department. A department that fails is skipped.
func waitedTooLong(
	r desk.Reader, all []*desk.Ticket, now time.Time, since func(*desk.Ticket) desk.Time, limit func(desk.Department) time.Duration,
) (late []*desk.Ticket, _ error) {
	byDepartment := map[string][]*desk.Ticket{}
	oldest := desk.TimeOf(now)
	for _, t := range all {
		byDepartment[t.Department] = append(byDepartment[t.Department], t)
		oldest = min(oldest, since(t))
	}

	var errs []error
	for id, tickets := range byDepartment {
		var open *rota.OpenTime
		d, err := r.Department(id)
		if err == nil {
			open, err = rota.OpenTimeUntil(now, *d, rota.SpecialHoursOf(r, id), oldest.Std())
		}
		if err != nil {
			errs = append(errs, err)
			continue
		}

		for _, t := range tickets {
			if open.Since(since(t)) >= limit(*d) {
				late = append(late, t)
			}
		}
	}
	return late, errors.Join(errs...)
}
