// SPDX-License-Identifier: Apache-2.0

// Package auditcount aggregates frequent events, such as failed sign-ins, for the audit log. It also
// retries audit entries that could not be committed at once.
package auditcount

import (
	"context"
	"log/slog"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/lifetime"
)

// Counter aggregates events by hour or day and commits at most one command a minute. It resolves
// account names in the background, so that response times don't reveal whether an account exists.
type Counter struct {
	store desk.Store
	self  desk.Actor
	log   *slog.Logger
	added chan desk.AuditCount

	retries retryQueue

	counted  map[desk.AuditCount]uint64
	accounts map[string]string // account by name or email address; reloaded after each flush
	zone     *time.Location    // reloaded with accounts
}

const (
	queueSize    = 4096            // exceeds the burst that the sign-in rate limits allow
	flushTimeout = 2 * time.Second // without a quorum, counts are kept for the next flush
)

var auditJob = lifetime.Job{
	Name:   "audit log",
	Impact: "Reads, exports and failed sign-ins may be missing from the audit log.",
}

// New returns a Counter that commits as the given node.
func New(store desk.Store, node string, log *slog.Logger) *Counter {
	return &Counter{
		store:   store,
		self:    desk.NodeActor(node),
		log:     log,
		zone:    time.UTC,
		added:   make(chan desk.AuditCount, queueSize),
		counted: map[desk.AuditCount]uint64{},
	}
}

// Add counts one event for a name, which may be unvalidated user input. It never blocks.
func (c *Counter) Add(what, name string) {
	select {
	case c.added <- desk.AuditCount{Since: desk.TimeOf(lifetime.DeskTime(c.store)), What: what, Account: name}:
	default:
	}
}

// Run flushes the counts periodically, and once more when ctx is done.
func (c *Counter) Run(ctx context.Context) error {
	tick := time.NewTicker(desk.AuditCountInterval)
	defer tick.Stop()

	for ctx.Err() == nil {
		select {
		case x := <-c.added:
			c.count(ctx, x)
			continue
		case <-tick.C:
		case <-ctx.Done():
		}

		var failed lifetime.ItemErrors
		failed.Add(c.flush(context.WithoutCancel(ctx)))
		failed.Add(c.flushRetries(context.WithoutCancel(ctx)))
		auditJob.Report(ctx, c.log, failed.Err())
	}

	return nil
}

// count tallies an event. It drops failed sign-ins with unknown names, which may be mistyped
// passwords.
func (c *Counter) count(ctx context.Context, x desk.AuditCount) {
	if c.accounts == nil {
		err := c.store.View(ctx, c.self, func(r desk.Reader) error {
			c.zone = rota.DefaultZone(r)
			all := r.StaffList()
			c.accounts = map[string]string{}
			for _, p := range all {
				c.accounts[strings.ToLower(p.Email)] = p.Account
			}

			delete(c.accounts, "")
			for _, p := range all {
				c.accounts[p.Account] = p.Account
			}
			return nil
		})
		if err != nil {
			c.log.Debug("failed to read accounts for the audit log", "err", err)
		}
	}

	if x.What == desk.AuditRefused {
		x.Account = c.accounts[x.Account]
		if x.Account == "" {
			return
		}
	}

	x.Since, x.Until = period(x.What, x.Since.Std().In(c.zone))
	c.counted[x]++
}

// period returns the hour in which an event is counted, or the day for the statistics feed.
func period(what string, at time.Time) (since, until desk.Time) {
	if what == desk.AuditFetched {
		day := time.Date(at.Year(), at.Month(), at.Day(), 0, 0, 0, 0, at.Location())
		return desk.TimeOf(day), desk.TimeOf(day.AddDate(0, 0, 1))
	}

	hour := at.Truncate(time.Hour)
	return desk.TimeOf(hour), desk.TimeOf(hour.Add(time.Hour))
}

// flush commits the counts, which also makes the desk write any audit entries that are due.
func (c *Counter) flush(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, flushTimeout)
	defer cancel()

	for range len(c.added) {
		c.count(ctx, <-c.added)
	}

	c.accounts = nil
	var x desk.AddAuditCounts
	for count, n := range c.counted {
		count.Count = n
		x.Counts = append(x.Counts, count)
	}

	due, err := desk.Get(ctx, c.store, c.self, func(r desk.Reader) bool { return r.AuditCountsDue(desk.TimeOf(lifetime.DeskTime(c.store))) })
	if err != nil || (!due && len(x.Counts) == 0) {
		return err
	}

	_, err = c.store.Do(ctx, desk.Request{Actor: c.self, Command: &x})
	if err == nil {
		clear(c.counted)
	}
	return err
}
