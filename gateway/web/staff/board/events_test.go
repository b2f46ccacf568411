// SPDX-License-Identifier: Apache-2.0

package board

import (
	"testing"
	"time"
)

func TestBoardsLookAtTheSameMoment(t *testing.T) {
	noon := time.Date(2026, time.March, 2, 12, 0, 0, 0, time.UTC)
	for others, every := range map[int]time.Duration{0: 2 * time.Second, 499: 2 * time.Second, 500: 4 * time.Second, 2000: 10 * time.Second} {
		for _, late := range []time.Duration{0, time.Millisecond, every / 2, every - time.Millisecond} {
			if got := late + nextLook(noon.Add(late), others); got != every {
				t.Errorf("with %d chats, a board that asks %s after noon looks %s after it, want %s", others, late, got, every)
			}
		}
	}
}
