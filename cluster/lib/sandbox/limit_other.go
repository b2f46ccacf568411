// SPDX-License-Identifier: Apache-2.0

//go:build !linux

package sandbox

import (
	"math"
	"time"
)

// limit does nothing. Outside Linux, only the parent's timeout applies.
func limit(uint64, time.Duration) error { return nil }

func available() uint64 { return math.MaxUint64 }
