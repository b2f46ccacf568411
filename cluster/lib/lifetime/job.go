// SPDX-License-Identifier: Apache-2.0

package lifetime

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"refdesk/cluster/desk"
)

// When a job counts as failing, and how soon Repeat retries it.
const (
	maxJobFailures  = 3
	defaultJobGrace = 5 * time.Minute
	jobRetryDelay   = 20 * time.Second
)

// Job describes recurring background work. The outcome of every run goes through Report, which is
// how a job that keeps failing reaches the node's status, alerts and metrics.
type Job struct {
	// Name identifies the job in the status, the log and the metrics.
	Name string
	// Impact tells an admin, in full sentences, what a failure means and what to do about it.
	Impact string
	// Grace is how long the job may fail, however often it runs. Set it if bursts of errors are
	// normal. If it is zero, the limit is three runs in a row or five minutes.
	Grace time.Duration
}

// Report records the outcome of one run in the registry of ctx (see WithJobs), and logs a failure or
// a recovery unless log is nil. err must not contain patron data, since it is sent to the alert
// targets.
//
// ctx must last for as long as the job runs on this node. The record is dropped when it ends, so
// that a former leader does not keep reporting the leader's jobs.
func (j Job) Report(ctx context.Context, log *slog.Logger, err error) {
	if ctx.Err() != nil || errors.Is(err, &desk.Error{Code: desk.Stopping}) {
		return
	}

	shouldLog := err != nil
	if jobs := JobsOf(ctx); jobs != nil {
		shouldLog = jobs.record(j, ctx.Done(), err, time.Now())
	}

	switch {
	case !shouldLog || log == nil:
	case err == nil:
		log.InfoContext(ctx, "background job recovered", "job", j.Name)
	default:
		log.WarnContext(ctx, "background job failed", "job", j.Name, "err", err)
	}
}

// Repeat calls run at once and then at the given interval until ctx ends, and reports each outcome.
// A failed run is retried within 20 seconds.
func (j Job) Repeat(ctx context.Context, log *slog.Logger, interval time.Duration, run func() error) {
	for ctx.Err() == nil {
		err := run()
		j.Report(ctx, log, err)

		wait := interval
		if err != nil {
			wait = min(interval, jobRetryDelay)
		}
		Sleep(ctx, wait)
	}
}

// Permanent marks an error that retrying will not fix, so that the job counts as failing at once.
// It returns nil if err is nil.
func Permanent(err error) error {
	if err == nil {
		return nil
	}
	return permanentError{err}
}

// IsPermanent reports whether err wraps an error from Permanent.
func IsPermanent(err error) bool {
	_, ok := errors.AsType[permanentError](err)
	return ok
}

type permanentError struct{ error }

func (e permanentError) Unwrap() error { return e.error }
