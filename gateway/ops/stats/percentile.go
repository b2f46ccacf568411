// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"math/rand/v2"
	"time"
)

// percentile returns the nearest-rank percentile of samples, which it reorders.
func percentile(samples []time.Duration, p int) Value {
	if len(samples) == 0 {
		return Value{}
	}
	return duration(quickselect(samples, (len(samples)*p+99)/100-1))
}

// quickselect returns the sample that would have index k after sorting, in expected linear time.
func quickselect(samples []time.Duration, k int) time.Duration {
	for {
		pivot := samples[rand.IntN(len(samples))]
		less := partitionBelow(samples, pivot)
		if k < less {
			samples = samples[:less]
			continue
		}

		atMost := less + partitionBelow(samples[less:], pivot+1)
		if k < atMost || atMost == less { // the latter if pivot+1 overflowed
			return pivot
		}
		samples = samples[atMost:]
		k -= atMost
	}
}

// partitionBelow moves the samples below limit to the front, and returns their number. It always
// swaps, so that the loop has no unpredictable branch.
func partitionBelow(samples []time.Duration, limit time.Duration) (n int) {
	for i, sample := range samples {
		samples[i] = samples[n]
		samples[n] = sample

		below := 0
		if sample < limit {
			below = 1
		}
		n += below
	}
	return n
}
