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

// cpuTimes returns the CPU time of each process. It avoids /proc/PID/stat, which rounds to 10 ms.
func cpuTimes(pids []int) []time.Duration {
	out := make([]time.Duration, len(pids))
	for i, pid := range pids {
		var used unix.Timespec
		_ = unix.ClockGettime(int32(^pid<<3|2), &used) // see clock_getcpuclockid(3); 0 after exit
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

// memoryOf sums a field of /proc/PID/status, in KiB.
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

// startAsService starts cmd with the 1 ms timer slack of refdesk.service. A process inherits the
// slack from the thread that starts it.
func startAsService(cmd *exec.Cmd) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(time.Millisecond), 0, 0, 0); err != nil {
		return fmt.Errorf("set the slack of timers: %w", err)
	}
	return errors.Join(cmd.Start(), unix.Prctl(unix.PR_SET_TIMERSLACK, 0, 0, 0, 0)) // 0 restores the default
}
