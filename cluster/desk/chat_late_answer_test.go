// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestLateAnswerNeedsLevel17(t *testing.T) {
	for level, want := range map[uint64]desk.ChatState{16: desk.Missed, 17: desk.Closed} {
		s := newStoreAtLevel(t, level)
		must(t, s.Connect("ana"))
		n := s.openPatronChat(mia, miaAddress)
		s.do(ana, &desk.ClaimChat{Chat: n})
		s.do(ana, &desk.PostChatMessage{Chat: n, Text: "Hello"})
		s.do(mia, &desk.LeaveChat{Chat: n})
		s.advance(time.Second)
		s.do(ana, &desk.OpenTicket{Chat: n, Answer: "Online."})
		s.advance(2 * day)

		if got := s.chatNumber(n).List(); got != want {
			t.Errorf("level %d: got list %s, want %s", level, got, want)
		}
	}
}
