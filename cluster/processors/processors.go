// SPDX-License-Identifier: Apache-2.0

// Package processors sets GOMAXPROCS, the number of goroutines that run at once, to suit what the process is doing:
//
//   - One while the desk is calm. With more, Go keeps waking threads that find nothing to do. This saves a seventh of the processor time that a
//     desk of three nodes takes while 2,000 patrons chat, and messages are as quick.
//   - Go's default while it is busy, and during short work, such as a change of the search index.
//   - At least four during long work, such as a backup or an erasure. Go lets a goroutine run for 10 ms before another gets its turn, and a
//     message passes through several. If long work keeps both processors of a small machine busy, the message waits 10 ms each time.
//     With more threads than processors the system decides, and it prefers those that have slept. This halves the longest wait.
//
// If the environment sets GOMAXPROCS, nothing is changed.
package processors

import (
	"context"
	"os"
	"runtime"
	"sync"
	"syscall"
	"time"

	"refdesk/cluster/lifetime"
)

// duringWork is the least GOMAXPROCS during long work.
const duringWork = 4

// A busy desk counts as calm when it uses less than calmUse of one processor, and a calm one as busy from busyUse on. Above that, a single
// goroutine at a time would make messages wait, and let garbage pile up.
const (
	calmUse = 0.25
	busyUse = 0.4
)

// measureEvery is how often the use is measured, and so how soon a desk that becomes busy gets all processors.
const measureEvery = 250 * time.Millisecond

var (
	mu    sync.Mutex
	works int  // the number of long tasks that are running
	short int  // and of short ones
	calm  bool // the latest finding of Adapt
	set   int  // the latest value of GOMAXPROCS; 0 = Go's default
)

// Work is a task that takes long only at times, such as catching up. LongWork is for work that always does. The zero value is idle.
type Work struct{ underWay bool }

// Set reports whether the work is under way. Every Set(true) needs a Set(false) in the end.
func (w *Work) Set(underWay bool) {
	mu.Lock()
	defer mu.Unlock()
	if underWay == w.underWay {
		return
	}
	if w.underWay = underWay; underWay {
		works++
	} else {
		works--
	}
	adjust()
}

// LongWork marks the beginning of long work, and returns a function that marks its end.
func LongWork() (end func()) {
	var w Work
	w.Set(true)
	return func() { w.Set(false) }
}

// ShortWork is LongWork for what takes milliseconds and comes often. Messages would wait for it on a calm desk, but a busy one is left as it is.
func ShortWork() (end func()) {
	add := func(n int) {
		mu.Lock()
		defer mu.Unlock()
		short += n
		adjust()
	}
	add(1)
	return func() { add(-1) }
}

// Adapt measures how busy the process is, and adjusts GOMAXPROCS, until ctx ends.
func Adapt(ctx context.Context) error {
	defer setCalm(false)
	began, used := time.Now(), processorTime()
	for isCalm := false; lifetime.Every(ctx, measureEvery); {
		now, total := time.Now(), processorTime()
		isCalm = staysCalm(isCalm, float64(total-used)/float64(now.Sub(began)))
		setCalm(isCalm)
		began, used = now, total
	}
	return nil
}

// staysCalm reports whether a desk that uses this share of one processor is calm, given whether it was before.
func staysCalm(before bool, use float64) bool {
	if before {
		return use < busyUse
	}
	return use < calmUse
}

func setCalm(isCalm bool) {
	mu.Lock()
	defer mu.Unlock()
	calm = isCalm
	adjust()
}

// adjust changes GOMAXPROCS only when needed, because that stops all goroutines for a moment.
func adjust() {
	want := 0
	switch {
	case os.Getenv("GOMAXPROCS") != "":
		return
	case works > 0:
		want = duringWork
	case calm && short == 0:
		want = 1
	}
	if want == set {
		return
	}
	set = want
	if want != 1 {
		runtime.SetDefaultGOMAXPROCS()
	}
	if want == 1 || want > runtime.GOMAXPROCS(0) {
		runtime.GOMAXPROCS(want)
	}
}

// processorTime returns the processor time that the process has used so far.
func processorTime() time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		return 0 // it only fails for bad arguments
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
