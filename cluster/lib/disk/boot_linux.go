// SPDX-License-Identifier: Apache-2.0

package disk

import (
	"time"

	"golang.org/x/sys/unix"
)

// SinceBoot reports whether t lies between the machine's boot and now. The page cache then still has
// whatever was written after t.
func SinceBoot(t time.Time) bool {
	var uptime unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_BOOTTIME, &uptime); err != nil {
		return false
	}

	age := time.Since(t)
	return age >= 0 && age < time.Duration(uptime.Nano())
}
