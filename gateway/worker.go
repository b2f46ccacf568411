// SPDX-License-Identifier: Apache-2.0

package gateway

import (
	"runtime"
	"sync"
)

// Worker runs a function whenever there is work for it, such as queued data to write. Its goroutine exists only while there is
// something to do: most connections idle most of the time, and a waiting goroutine takes more memory than all the rest of a
// connection.
//
// Its methods may be called from anywhere except its own function.
type Worker struct {
	work func()

	mu      sync.Mutex
	pending bool // work is to run, once more if it is running
	running bool // the goroutine exists
	closed  bool // Wake does nothing
	runs    sync.WaitGroup
}

// NewWorker returns a worker that runs work, never twice at the same time.
func NewWorker(work func()) *Worker { return &Worker{work: work} }

// Wake runs the function; if it is running, it runs once more afterwards. Wake doesn't block.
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

// growStack gives a new goroutine the 16 KB that reading the desk takes. Left to Go, its stack would double several times deep in a
// call, where copying it costs a twentieth of a message's processor time.
//
//go:noinline
func growStack() { runtime.KeepAlive(new([10 << 10]byte)) }

func (w *Worker) run() {
	growStack()
	for w.next() {
		w.work()
	}
}

// next reports whether there is something to do. If not, the goroutine ends.
func (w *Worker) next() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.running, w.pending = w.pending, false
	return w.running
}

// Close waits for the work that earlier calls of Wake asked for. Later calls of Wake do nothing.
func (w *Worker) Close() {
	w.mu.Lock()
	w.closed = true
	w.mu.Unlock()
	w.runs.Wait()
}
