// SPDX-License-Identifier: Apache-2.0

package form

import (
	"math"
	"strconv"
)

// FormatNonZero formats n, or returns "" for 0, which forms use to mean the default.
func FormatNonZero(n uint64) string {
	if n == 0 {
		return ""
	}
	return strconv.FormatUint(n, 10)
}

// ParseNumberField is the inverse of FormatNonZero. Invalid input yields an out-of-range value, so
// that the operation rejects it with its own message.
func ParseNumberField(typed string) uint64 {
	if n, ok := Number(typed, math.MaxInt32); ok {
		return n
	}
	return math.MaxInt32
}

// BoolToInt returns 1 for true and 0 for false.
func BoolToInt(b bool) int {
	if b {
		return 1
	}
	return 0
}
