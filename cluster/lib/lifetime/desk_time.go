// SPDX-License-Identifier: Apache-2.0

package lifetime

import "time"

// DeskTime returns the time with which a store stamps commands, for comparison with stored times.
// For a store without a clock of its own, that is the system time.
func DeskTime(store any) time.Time {
	if clock, ok := store.(interface{ Now() time.Time }); ok {
		return clock.Now()
	}
	return time.Now()
}
