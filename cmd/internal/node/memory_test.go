// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"io"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/lifetime"
	"refdesk/cluster/testenv"
)

// TestReturnsMemory has a crowd come and go: what it needed was in use at the last collection, and nothing calls for another one.
func TestReturnsMemory(t *testing.T) {
	held := func() uint64 {
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return m.HeapSys - m.HeapReleased
	}
	crowd := make([][]byte, 64)
	for i := range crowd {
		crowd[i] = make([]byte, 4*worthBytes/len(crowd))
		crowd[i][0] = 1
	}
	runtime.GC()
	runtime.KeepAlive(crowd)
	busy := held()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Patience)
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	running.Go(func() { _ = returnMemory(ctx, func() uint64 { return 0 }, working, func() error { return nil }) })
	for held() > busy-2*worthBytes {
		if !lifetime.Sleep(ctx, 10*time.Millisecond) { // between two looks; ctx limits the wait
			t.Fatalf("of %d bytes %d are still there", busy, held())
		}
	}
}

// notWorking is for tests with a clock of their own, whose whole minute can pass while some goroutine waits for a processor.
func notWorking() bool { return false }

func TestNoMemoryIsReturnedWhileCommandsCome(t *testing.T) {
	runtime.KeepAlive(make([]byte, 2*worthBytes))
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		const shift = time.Minute
		commands := func() uint64 { return uint64(min(time.Since(began), shift)) }
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		err := returnMemory(ctx, commands, notWorking, func() error { return io.EOF })
		if err != io.EOF || time.Since(began) <= shift {
			t.Errorf("it ended after %s with %v", time.Since(began), err)
		}
	})
}

func TestWorkWithoutAllocatingIsNoCalm(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // as on a desk that gets little of the machine
	var done atomic.Bool
	var hashing sync.WaitGroup
	hashing.Go(func() {
		for rounds := 0; !done.Load(); rounds++ {
		}
	})
	if !working() {
		t.Error("the desk counts as calm")
	}
	done.Store(true)
	hashing.Wait()
}

func TestWhatTrailsTheWorkIsReturnedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		garbage := func(size uint64) { runtime.KeepAlive(make([]byte, size)) }
		runtime.GC()
		_, live := heap()
		garbage(max(worthBytes, live))
		releases, trailed := 0, false
		commands := func() uint64 {
			if _, live := heap(); releases == 1 && !trailed {
				garbage(max(2*calmBytes, live/2))
				trailed = true
			}
			return 0
		}
		_ = returnMemory(ctx, commands, notWorking, func() error { releases++; return nil })
		if releases != 2 {
			t.Errorf("memory was returned %d times", releases)
		}
	})
}
