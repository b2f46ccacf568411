// SPDX-License-Identifier: Apache-2.0

package lifetime

import (
	"sync"
)

// Worker runs a function on demand, for example to flush a write queue. Its goroutine exists only
// while there is work, because most connections are idle and a parked goroutine would use more
// memory than the rest of the connection.
//
// Its methods are safe for concurrent use, but must not be called from the work function.
type Worker struct {
	work func()

	mu      sync.Mutex
	pending bool // another run has been requested
	running bool // the goroutine exists
	closed  bool // Wake does nothing
	runs    sync.WaitGroup
}

// NewWorker returns a Worker for work. Calls to work never overlap.
func NewWorker(work func()) *Worker { return &Worker{work: work} }

// Wake schedules a run without blocking. If a run is in progress, one more follows it.
func (w *Worker) Wake() {
	w.mu.Lock()
	defer w.mu.Unlock()

	if w.closed {
		return
	}

	w.pending = true
	if !w.running {
		w.running = true
		w.runs.Go(w.run)
	}
}

func (w *Worker) run() {
	growStack(0)
	for w.takePending() {
		w.work()
	}
}

// growStack enlarges a new goroutine's stack to the 16 KiB that reading from the store needs. That is
// cheap while the stack is empty. Otherwise the runtime copies it several times during every run.
//
//go:noinline
func growStack(i int) byte {
	var frame [8 << 10]byte
	return frame[i] // the variable index keeps the compiler from removing the array
}

// takePending consumes the pending request. If it returns false, the goroutine must exit.
func (w *Worker) takePending() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.running = w.pending
	w.pending = false
	return w.running
}

// Close waits for scheduled runs to finish. After Close, Wake does nothing.
func (w *Worker) Close() {
	w.mu.Lock()
	w.closed = true
	w.mu.Unlock()
	w.runs.Wait()
}
