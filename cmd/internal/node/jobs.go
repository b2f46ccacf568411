// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/ctl"
)

// lease is the time after which a job that nobody asks about is ended.
const lease = time.Minute

// jobs runs work that takes longer than an answer of the admin socket may: the caller gets an id, and asks for the progress.
type jobs struct {
	mu     sync.Mutex
	all    map[string]*job
	closed bool
	wg     sync.WaitGroup
}

type job struct {
	cancel context.CancelFunc
	expiry *time.Timer
	over   chan struct{}

	mu      sync.Mutex
	state   JobState
	release func() // gives back what the result stands for
}

// JobArgs ask for the state of a job; End ends it.
type JobArgs struct {
	ID  string
	End bool
}

// JobState is the progress of a job.
type JobState struct {
	ID          string
	What        string `json:",omitempty"` // what it is doing
	Done, Total int    `json:",omitempty"`
	Over        bool
	Error       string          `json:",omitempty"`
	Result      json.RawMessage `json:",omitempty"`
}

// progress reports what a job is doing.
type progress func(what string, done, total int)

// start starts a job. Release, which the work may return, is called when nobody asks for the job any more.
func (j *jobs) start(work func(ctx context.Context, report progress) (result any, release func(), err error)) (JobState, error) {
	ctx, cancel := context.WithCancel(context.Background())
	x := &job{cancel: cancel, over: make(chan struct{}), state: JobState{ID: rand.Text()}}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.closed {
		cancel()
		return JobState{}, &ctl.Error{Code: "stopping", Text: "the node is stopping"}
	}
	if j.all == nil {
		j.all = map[string]*job{}
	}
	j.all[x.state.ID] = x
	x.expiry = time.AfterFunc(lease, func() { j.end(x.state.ID) })
	j.wg.Go(func() {
		result, release, err := work(ctx, x.report)
		x.finish(result, release, err)
		close(x.over)
	})
	return JobState{ID: x.state.ID}, nil
}

func (x *job) report(what string, done, total int) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.state.What, x.state.Done, x.state.Total = what, done, total
}

func (x *job) finish(result any, release func(), err error) {
	data, bad := json.Marshal(result)
	x.mu.Lock()
	defer x.mu.Unlock()
	x.state.Over, x.release = true, release
	switch {
	case err != nil:
		x.state.Error = sentence(err).Error()
	case bad != nil:
		x.state.Error = "the answer can't be written as JSON"
	default:
		x.state.Result = data
	}
}

// get returns the state of a job.
func (j *jobs) get(_ context.Context, a JobArgs) (JobState, error) {
	if a.End {
		j.end(a.ID)
		return JobState{ID: a.ID, Over: true}, nil
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	x := j.all[a.ID]
	if x == nil {
		return JobState{}, &ctl.Error{Code: "not-found", Text: "the node knows nothing of that work any more: it was started again, or nobody asked for a minute"}
	}
	x.expiry.Reset(lease)
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.state, nil
}

// end stops a job, forgets it, and releases what it has made.
func (j *jobs) end(id string) {
	j.mu.Lock()
	x := j.all[id]
	delete(j.all, id)
	j.mu.Unlock()
	if x == nil {
		return
	}
	x.expiry.Stop()
	x.cancel()
	<-x.over
	if x.release != nil {
		x.release()
	}
}

// close stops all jobs and waits for them.
func (j *jobs) close() {
	j.mu.Lock()
	j.closed = true
	ids := slices.Collect(maps.Keys(j.all))
	j.mu.Unlock()
	for _, id := range ids {
		j.end(id)
	}
	j.wg.Wait()
}

// Progress reports the progress of a task.
type Progress func(what string, done, total int64)

// How often the state of a job is requested: while it runs, and while its result is in use.
const (
	pollEvery  = 150 * time.Millisecond
	renewEvery = lease / 6
)

// RunJob starts a job on the node that runs on dir, and returns its result.
func RunJob[R any](ctx context.Context, dir, cmd string, args any, report Progress) (r R, err error) {
	end, err := holdJob(ctx, dir, cmd, args, &r, report)
	if err == nil {
		end()
	}
	return r, err
}

// holdJob does the same for a result that stands for files. The node keeps these until end is called.
func holdJob(ctx context.Context, dir, cmd string, args, result any, report Progress) (end func(), err error) {
	var s JobState
	if err := ctl.Call(ctx, dir, cmd, args, &s); err != nil {
		return nil, err
	}
	stop := func() {
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), 20*time.Second)
		defer cancel()
		_ = ctl.Call(last, dir, "job", JobArgs{ID: s.ID, End: true}, nil) // the node ends it by itself after a minute
	}
	if err := awaitJob(ctx, dir, s, result, report); err != nil {
		stop()
		return nil, err
	}
	keep, done := context.WithCancel(ctx)
	var keeper sync.WaitGroup
	keeper.Go(func() {
		for lifetime.Sleep(keep, renewEvery) {
			_ = ctl.Call(keep, dir, "job", JobArgs{ID: s.ID}, nil)
		}
	})
	return func() { done(); keeper.Wait(); stop() }, nil
}

// awaitJob follows a job until it is over, and decodes its result.
func awaitJob(ctx context.Context, dir string, s JobState, result any, report Progress) error {
	for !s.Over {
		if s.What != "" {
			report(s.What, int64(s.Done), int64(s.Total))
		}
		if !lifetime.Sleep(ctx, pollEvery) {
			return ctx.Err()
		}
		if err := errors.Join(ctl.Call(ctx, dir, "job", JobArgs{ID: s.ID}, &s), ctx.Err()); err != nil {
			return err
		}
	}
	if s.Error != "" {
		return errors.New(s.Error)
	}
	if err := json.Unmarshal(s.Result, result); err != nil {
		return fmt.Errorf("the node's answer: %w", err)
	}
	return nil
}
