// SPDX-License-Identifier: Apache-2.0

package minilm

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/lib/lifetime"
)

const encodeTime = 20 * time.Millisecond

type fakeEncoder struct{}

func (fakeEncoder) Close() {}

func (fakeEncoder) Encode(ctx context.Context, _ string) ([]float32, error) {
	lifetime.Sleep(ctx, encodeTime)
	return []float32{1}, ctx.Err()
}

func TestQueryGivesUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := NewWorker(fakeEncoder{})
		var answered atomic.Int64
		var wg sync.WaitGroup
		for range 50 {
			wg.Go(func() { answered.Add(int64(len(w.Query([]string{"a"})))) })
		}
		wg.Wait()
		if got := answered.Load(); got != maxQueries {
			t.Errorf("answered %d simultaneous queries, want %d", got, maxQueries)
		}

		start := time.Now()
		if got := w.Query(make([]string, 100)); got != nil || time.Since(start) != queryTimeout {
			t.Errorf("slow query: got %d vectors after %v, want none after %v", len(got), time.Since(start), queryTimeout)
		}

		w.Close()
		if w.Query([]string{"a"}) != nil || w.Background(t.Context(), []string{"a"}) != nil {
			t.Error("got vectors after Close, want none")
		}
	})
}

func TestQueriesUseHalfOfTheTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := NewWorker(fakeEncoder{})
		var busy time.Duration
		for start := time.Now(); time.Since(start) < time.Minute; time.Sleep(time.Millisecond) {
			if w.Query([]string{"a"}) != nil {
				busy += encodeTime
			}
		}
		if (busy - time.Minute/2).Abs() > maxDebt {
			t.Errorf("busy for %v of a minute, want about half", busy)
		}
	})
}

func TestBackgroundWorkLeavesRoomForQueries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := NewWorker(fakeEncoder{})
		done := make(chan int)
		go func() { done <- len(w.Background(t.Context(), make([]string, 500))) }()

		for i := range 100 {
			time.Sleep(5 * encodeTime)
			if w.Query([]string{"a"}) == nil {
				t.Errorf("query %d got no vector", i)
			}
		}
		if got := <-done; got != 500 {
			t.Errorf("got %d background vectors, want 500", got)
		}
	})
}
