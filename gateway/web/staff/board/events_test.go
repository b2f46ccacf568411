// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package board

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestPollsAreAligned(t *testing.T) {
	for others, every := range map[int]time.Duration{0: 2 * time.Second, 499: 2 * time.Second, 500: 4 * time.Second, 2000: 10 * time.Second} {
		for _, late := range []time.Duration{0, time.Millisecond, every / 2, every - time.Millisecond} {
			synctest.Test(t, func(t *testing.T) {
				midnight := time.Now()
				<-time.After(late)
				if got := (<-nextPoll(others)).Sub(midnight); got != every {
					t.Errorf("with %d chats, a board that asks %s after midnight looks %s after it, want %s", others, late, got, every)
				}
			})
		}
	}
}
