// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestWhenIdleCallsOncePerIdleSpell(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		counts := []uint64{0, 4, 9, 9, 9, 9, 10, 10, 10} // at the end of each period
		start := time.Now()
		period := func() int { return int(time.Since(start) / idlePeriod) }
		ctx, cancel := context.WithTimeout(t.Context(), time.Duration(len(counts))*idlePeriod-time.Second)
		defer cancel()

		var got []int
		whenIdle(ctx, func() uint64 { return counts[period()] }, func() { got = append(got, period()) })

		if want := []int{3, 7}; !slices.Equal(got, want) {
			t.Errorf("got calls after periods %v, want %v", got, want)
		}
	})
}
