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
	"syscall"
	"time"
)

// processors returns the processor time that each process has used so far, in user and system mode (proc_pid_stat(5)).
func processors(pids []int) []time.Duration {
	out := make([]time.Duration, len(pids))
	for i, pid := range pids {
		stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid)) // one that has ended counts nothing
		out[i] = processorTime(stat)
	}
	return out
}

// tick is the time unit of /proc/PID/stat on Linux, whatever the kernel's own.
const tick = 10 * time.Millisecond

func processorTime(stat []byte) time.Duration {
	fields := bytes.Fields(stat[bytes.LastIndexByte(stat, ')')+1:]) // the name may hold anything
	if len(fields) < 13 {
		return 0
	}
	user, _ := strconv.Atoi(string(fields[11]))
	system, _ := strconv.Atoi(string(fields[12]))
	return time.Duration(user+system) * tick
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
	set := func(slack time.Duration) error {
		if _, _, errno := syscall.Syscall(syscall.SYS_PRCTL, syscall.PR_SET_TIMERSLACK, uintptr(slack), 0); errno != 0 {
			return fmt.Errorf("set the slack of timers: %w", errno)
		}
		return nil
	}
	if err := set(time.Millisecond); err != nil {
		return err
	}
	return errors.Join(cmd.Start(), set(0)) // 0 is the thread's own
}
