// SPDX-License-Identifier: Apache-2.0

package lifetime

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// Whenever a loop begins, and however long its rounds take, it wakes at whole multiples of its period.
func TestEveryAlignsToClock(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const ms = time.Millisecond
		midnight := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour+ms)
		defer cancel()

		var woke []time.Duration
		for _, work := range []time.Duration{70 * ms, 0, 249 * ms, 600 * ms} {
			Sleep(ctx, work)
			if Every(ctx, 250*ms) {
				woke = append(woke, time.Since(midnight))
			}
		}

		if want := []time.Duration{250 * ms, 500 * ms, 750 * ms, 1500 * ms}; !slices.Equal(woke, want) {
			t.Errorf("woke at %v, want %v", woke, want)
		}
		if Every(ctx, 2*time.Hour) {
			t.Error("Every outlasts its context")
		}
	})
}
