// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

// processors returns the processor time that each process has used so far. /proc/PID/stat would round it to 10 ms, which is a third of what
// an idle node takes while it is watched.
func processors(pids []int) []time.Duration {
	out := make([]time.Duration, len(pids))
	for i, pid := range pids {
		var used unix.Timespec
		_ = unix.ClockGettime(int32(^pid<<3|2), &used) // the clock that clock_getcpuclockid(3) names; a process that has ended counts nothing
		out[i] = time.Duration(used.Nano())
	}
	return out
}

func sum[T time.Duration | float64](list []T) (all T) {
	for _, x := range list {
		all += x
	}
	return all
}

// resident returns the memory of all processes together, in KiB.
func resident(pids []int) int { return memoryOf(pids, "VmRSS:") }

// memoryOf returns one kind of it, as proc_pid_status(5) names them.
func memoryOf(pids []int, kind string) (all int) {
	for _, pid := range pids {
		data, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		_, rest, _ := bytes.Cut(data, []byte(kind))
		if f := bytes.Fields(rest); len(f) > 0 {
			kib, _ := strconv.Atoi(string(f[0]))
			all += kib
		}
	}
	return all
}

// startAsService starts a refdesk whose threads may wake a millisecond late, as refdesk.service does (TimerSlackNSec). A process inherits that
// from the thread that starts it.
func startAsService(cmd *exec.Cmd) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(time.Millisecond), 0, 0, 0); err != nil {
		return fmt.Errorf("set the slack of timers: %w", err)
	}
	return errors.Join(cmd.Start(), unix.Prctl(unix.PR_SET_TIMERSLACK, 0, 0, 0, 0)) // 0 is the thread's own
}
