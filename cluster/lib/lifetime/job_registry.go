// SPDX-License-Identifier: Apache-2.0

package lifetime

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
)

// jobLogInterval is the minimum time between log lines for the same error of a job.
const jobLogInterval = time.Minute

// Jobs holds the latest outcomes of a node's background jobs. The zero value is ready to use, and
// safe for concurrent use.
type Jobs struct {
	mu      sync.Mutex
	records map[string]*jobRecord
}

// JobStatus is the state of one job on this node.
type JobStatus struct {
	Job
	LastSuccess time.Time // zero if no run has succeeded
	Err         error     // the outcome of the last run
	Since       time.Time // when the current series of failures began
	Failing     bool      // the failures need an admin's attention
}

type jobRecord struct {
	JobStatus
	ended    <-chan struct{} // closed when the job no longer runs on this node
	failures int             // consecutive failed runs, other than NoQuorum
	logged   time.Time
}

type jobsKey struct{}

// WithJobs returns a context in which Job.Report records to jobs.
func WithJobs(ctx context.Context, jobs *Jobs) context.Context {
	return context.WithValue(ctx, jobsKey{}, jobs)
}

// JobsOf returns the registry of ctx, or nil. The context of a Lifetime always has one.
func JobsOf(ctx context.Context) *Jobs {
	jobs, _ := ctx.Value(jobsKey{}).(*Jobs)
	return jobs
}

// record stores the outcome of a run, and reports whether it should be logged.
func (js *Jobs) record(job Job, ended <-chan struct{}, err error, now time.Time) (shouldLog bool) {
	js.mu.Lock()
	defer js.mu.Unlock()

	if js.records == nil {
		js.records = map[string]*jobRecord{}
	}
	r := js.records[job.Name]
	if r == nil || IsClosed(r.ended) {
		r = &jobRecord{JobStatus: JobStatus{Job: job}, ended: ended}
		js.records[job.Name] = r
	}

	if err == nil {
		failureLogged := !r.logged.IsZero()
		r.clearFailures()
		r.logged = time.Time{}
		r.LastSuccess = now
		return failureLogged
	}

	repeated := r.Err != nil && r.Err.Error() == err.Error()
	if r.Err == nil {
		r.Since = now
	}
	r.Err = err

	// Every election causes NoQuorum errors, so only their duration counts.
	if !errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
		r.failures++
	} else if !r.failing(now) {
		return false
	}

	if repeated && now.Sub(r.logged) < jobLogInterval {
		return false
	}
	r.logged = now
	return true
}

func (r *jobRecord) clearFailures() {
	r.Err = nil
	r.Since = time.Time{}
	r.failures = 0
}

func (r *jobRecord) failing(now time.Time) bool {
	if r.Err == nil {
		return false
	}

	tooOften := r.Grace == 0 && r.failures >= maxJobFailures
	tooLong := now.Sub(r.Since) >= cmp.Or(r.Grace, defaultJobGrace)
	return IsPermanent(r.Err) || tooOften || tooLong
}

// QuorumLost clears the failures that only a missing quorum has caused. Call it regularly during
// an outage, so that the outage is reported once instead of once per job.
func (js *Jobs) QuorumLost() {
	js.mu.Lock()
	defer js.mu.Unlock()

	for _, r := range js.records {
		if r.failures == 0 {
			r.clearFailures()
		}
	}
}

// Status returns the jobs that run on this node and have reported at least once, ordered by name.
func (js *Jobs) Status(now time.Time) []JobStatus {
	js.mu.Lock()
	defer js.mu.Unlock()

	var out []JobStatus
	for _, r := range js.records {
		if !IsClosed(r.ended) {
			status := r.JobStatus
			status.Failing = r.failing(now)
			out = append(out, status)
		}
	}

	slices.SortFunc(out, func(a, b JobStatus) int { return cmp.Compare(a.Name, b.Name) })
	return out
}
