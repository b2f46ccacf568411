// SPDX-License-Identifier: Apache-2.0

package sandbox

import (
	"fmt"
	"math"
	"os"
	"strings"
	"syscall"
	"time"
)

// limit sets rlimits on memory and CPU time, forbids opening and writing files, and makes this
// process the OOM killer's first choice.
func limit(memory uint64, cpuTime time.Duration) error {
	_ = os.WriteFile("/proc/self/oom_score_adj", []byte("1000"), 0)
	for resource, limit := range map[int]uint64{
		syscall.RLIMIT_DATA:   memory,
		syscall.RLIMIT_CPU:    uint64(cpuTime.Seconds()),
		syscall.RLIMIT_NOFILE: 0,
		syscall.RLIMIT_FSIZE:  0,
		syscall.RLIMIT_CORE:   0,
	} {
		if err := syscall.Setrlimit(resource, &syscall.Rlimit{Cur: limit, Max: limit}); err != nil {
			return err
		}
	}

	return nil
}

// available returns three quarters of MemAvailable, in bytes.
func available() uint64 {
	text, _ := os.ReadFile("/proc/meminfo")
	var kilobytes uint64
	_, line, _ := strings.Cut(string(text), "MemAvailable:")
	if _, err := fmt.Sscan(line, &kilobytes); err != nil {
		return math.MaxUint64
	}
	return kilobytes << 10 / 4 * 3
}
