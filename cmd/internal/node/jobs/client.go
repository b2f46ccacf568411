// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/ctl"
)

// Progress is the callback through which a client receives progress updates.
type Progress func(what string, done, total int64)

// How often a client polls a running job, and how often it renews the lease on a result.
const (
	PollInterval  = 150 * time.Millisecond
	renewInterval = Lease / 6
)

// Run starts a job on the node running in dir and waits for its result.
func Run[R any](ctx context.Context, dir, cmd string, args any, report Progress) (r R, err error) {
	end, err := RunAndHold(ctx, dir, cmd, args, &r, report)
	if err == nil {
		end()
	}
	return r, err
}

// RunAndHold is like Run, for a result that refers to temporary files. The node keeps them until
// end is called.
func RunAndHold(ctx context.Context, dir, cmd string, args, result any, report Progress) (end func(), err error) {
	var s State
	if err := ctl.Call(ctx, dir, cmd, args, &s); err != nil {
		return nil, err
	}

	stop := func() {
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), 20*time.Second)
		defer cancel()
		_ = ctl.Call(last, dir, "job", Args{ID: s.ID, End: true}, nil) // on failure the lease expires
	}

	if err := await(ctx, dir, s, result, report); err != nil {
		stop()
		return nil, err
	}

	keep, done := context.WithCancel(ctx)
	var keeper sync.WaitGroup
	keeper.Go(func() {
		for lifetime.Sleep(keep, renewInterval) {
			_ = ctl.Call(keep, dir, "job", Args{ID: s.ID}, nil)
		}
	})
	return func() { done(); keeper.Wait(); stop() }, nil
}

// await polls a job until it finishes and decodes its result.
func await(ctx context.Context, dir string, s State, result any, report Progress) error {
	for !s.Over {
		if s.What != "" {
			report(s.What, int64(s.Done), int64(s.Total))
		}
		if !lifetime.Sleep(ctx, PollInterval) {
			return ctx.Err()
		}
		if err := errors.Join(ctl.Call(ctx, dir, "job", Args{ID: s.ID}, &s), ctx.Err()); err != nil {
			return err
		}
	}

	if s.Error != "" {
		return errors.New(s.Error)
	}
	if err := json.Unmarshal(s.Result, result); err != nil {
		return fmt.Errorf("decode the node's response: %w", err)
	}
	return nil
}
