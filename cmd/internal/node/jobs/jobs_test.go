// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// runJob starts a job and asks until it is over.
func runJob(t *testing.T, j *Registry, work func(ctx context.Context, report Reporter) (any, func(), error)) State {
	t.Helper()
	s, err := j.Start(work)
	for err == nil && !s.Over {
		time.Sleep(PollInterval)
		s, err = j.Poll(t.Context(), Args{ID: s.ID})
	}

	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestJobs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var j Registry
		var forgotten atomic.Int32
		forget := func() { forgotten.Add(1) }
		s := runJob(t, &j, func(_ context.Context, report Reporter) (any, func(), error) {
			report("count", 1, 2)
			time.Sleep(time.Second)
			return 7, forget, nil
		})
		if string(s.Result) != "7" || s.What != "count" || s.Done != 1 || s.Total != 2 || forgotten.Load() != 0 {
			t.Errorf("it ended as %+v, forgotten %d times", s, forgotten.Load())
		}

		time.Sleep(Lease - time.Second)
		if _, err := j.Poll(t.Context(), Args{ID: s.ID}); err != nil {
			t.Errorf("a result that is asked for in time: %v", err)
		}

		time.Sleep(Lease + time.Second)
		if _, err := j.Poll(t.Context(), Args{ID: s.ID}); err == nil || forgotten.Load() != 1 {
			t.Errorf("one that nobody asked for: %v, forgotten %d times", err, forgotten.Load())
		}
		if s := runJob(t, &j, func(context.Context, Reporter) (any, func(), error) { return nil, nil, errors.New("no luck") }); s.Error != "no luck" {
			t.Errorf("a failure: %+v", s)
		}

		ended := false
		s, err := j.Start(func(ctx context.Context, _ Reporter) (any, func(), error) {
			<-ctx.Done()
			ended = true
			return nil, nil, ctx.Err()
		})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := j.Poll(t.Context(), Args{ID: s.ID, End: true}); err != nil || !ended {
			t.Errorf("ended by its caller: %v, %v", ended, err)
		}

		ended = false
		if _, err := j.Start(func(ctx context.Context, _ Reporter) (any, func(), error) {
			<-ctx.Done()
			ended = true
			return nil, forget, nil
		}); err != nil {
			t.Fatal(err)
		}

		j.Close()
		if !ended || forgotten.Load() != 2 {
			t.Errorf("at the node's end: %v, forgotten %d times", ended, forgotten.Load())
		}
		if _, err := j.Start(nil); err == nil {
			t.Error("a job is taken after that")
		}
	})
}
