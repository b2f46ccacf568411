// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func TestQuickselectMatchesSorting(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		samples := rapid.SliceOf(rapid.Make[time.Duration]()).Draw(t, "samples")
		for k, want := range slices.Sorted(slices.Values(samples)) {
			if got := quickselect(samples, k); got != want {
				t.Fatalf("index %d: got %d, want %d", k, got, want)
			}
		}
	})
}
