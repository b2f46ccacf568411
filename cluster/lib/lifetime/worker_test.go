// SPDX-License-Identifier: Apache-2.0

package lifetime

import (
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

func TestWorkerRunsAfterEveryWake(t *testing.T) {
	var mu sync.Mutex
	queue := 0
	done := 0
	busy := atomic.Int32{}

	c := NewWorker(func() {
		if busy.Add(1) != 1 {
			t.Error("done twice at the same time")
		}
		mu.Lock()
		queue, done = 0, done+queue
		mu.Unlock()
		busy.Add(-1)
	})

	var all sync.WaitGroup
	for range 8 {
		all.Go(func() {
			for range 1000 {
				mu.Lock()
				queue++
				mu.Unlock()
				c.Wake()
			}
		})
	}

	all.Wait()
	c.Close()
	if done != 8000 || queue != 0 {
		t.Errorf("%d done, %d left", done, queue)
	}
}

func TestWorkerEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		runs := 0
		hold := make(chan struct{})
		c := NewWorker(func() {
			runs++
			<-hold
		})

		c.Wake()
		synctest.Wait()
		c.Wake() // asked for while it runs: once more
		c.Wake()
		closed := make(chan struct{})
		go func() {
			c.Close()
			close(closed)
		}()

		synctest.Wait()
		c.Wake() // too late
		select {
		case <-closed:
			t.Fatal("closed while it runs")
		default:
		}

		close(hold)
		<-closed
		if runs != 2 {
			t.Errorf("ran %d times", runs)
		}
		c.Close()
	})
}
