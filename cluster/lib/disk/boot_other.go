// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package disk

import "time"

// SinceBoot reports false, because the time of the boot is known only on Linux.
func SinceBoot(time.Time) bool { return false }
