// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

func TestCallsIn(t *testing.T) {
	const trace = `strace: Process 5 attached with 9 threads
[pid  6] fdatasync(9</tmp/n0/data/log/0001.wal>) = 0
[pid  7] fdatasync(9</tmp/n0/data/log/0001.wal> <unfinished ...>
[pid  8] fsync(12</tmp/n0/data/search/v1-0/2026/root.bolt>) = 0
[pid  7] <... fdatasync resumed>)        = 0
`
	if log, other := callsIn(trace); log != 2 || other != 1 {
		t.Errorf("%d calls of the log and %d others, want 2 and 1", log, other)
	}
}

// A process's clock agrees with what the process is told about itself, and one that doesn't exist
// has used nothing.
func TestProcessorTime(t *testing.T) {
	own := func() time.Duration {
		var used unix.Timespec
		if err := unix.ClockGettime(unix.CLOCK_PROCESS_CPUTIME_ID, &used); err != nil {
			t.Fatal(err)
		}
		return time.Duration(used.Nano())
	}

	const noProcess = 1<<22 + 1 // beyond the highest pid
	before := own()
	got := cpuTimes([]int{os.Getpid(), noProcess})
	after := own()
	if got[0] < before || got[0] > after || got[1] != 0 {
		t.Errorf("%v, want between %s and %s, and 0", got, before, after)
	}
}

func TestCentile(t *testing.T) {
	var d []time.Duration
	for i := range 100 {
		d = append(d, time.Duration(i))
	}

	for p, want := range map[int]time.Duration{50: 50, 95: 95, 99: 99, 100: 99} {
		if got := percentile(d, p); got != want {
			t.Errorf("percentile %d is %d, want %d", p, got, want)
		}
	}

	if percentile(nil, 50) != 0 {
		t.Error("got a nonzero percentile of no samples, want 0")
	}
}

func TestNumbers(t *testing.T) {
	var got []int
	numbers([]byte("a ~ b"+textOf(7)+"<x>~~ "+textOf(12)+" ~3"), func(n int) { got = append(got, n) })
	if len(got) != 2 || got[0] != 7 || got[1] != 12 {
		t.Errorf("found %v, want 7 and 12", got)
	}
	if n := numberOf([]byte(`{"type":"ack","id":"` + messageID(34) + `","seq":9}`)); n != 34 {
		t.Errorf("an ack of %d, want 34", n)
	}
}
