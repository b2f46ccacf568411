// SPDX-License-Identifier: Apache-2.0

package notice

import (
	"math"

	"refdesk/cluster/desk"
)

// MaxCounted is the unread count at which counting stops.
const MaxCounted = 100

// ReadUpTo returns the seq up to which a room, or a colleague's messages, have been read. Without read
// markers the Team chat page could not clear a count, so everything counts as read.
func (in *Inbox) ReadUpTo(scope desk.ReadScope) uint64 {
	switch {
	case !in.stored:
		return math.MaxUint64
	case scope.Room != "":
		return max(in.since, in.marker(scope))
	}
	return in.readUpTo(scope)
}

// UnreadInRoom counts the unread messages from colleagues in a room, up to MaxCounted.
func (in *Inbox) UnreadInRoom(department string) (n int) {
	read := in.ReadUpTo(desk.ReadScope{Room: department})
	before := uint64(math.MaxUint64)

	for limit := 1; ; limit = MaxCounted { // most rooms have nothing new
		page, _ := in.r.RoomMessages(department, before, limit)
		for _, m := range page {
			if m.Seq <= read || n == MaxCounted {
				return n
			}
			if m.From != in.me && m.Body != "" {
				n++
			}
			before = m.Seq
		}

		if len(page) < limit {
			return n
		}
	}
}

// UnreadByColleague counts the unread direct messages by sender.
func (in *Inbox) UnreadByColleague() map[string]int {
	counts := map[string]int{}
	read := in.ReadUpTo(desk.ReadScope{})
	for m := range in.r.Messages("", math.MaxUint64) {
		if m.Seq <= read {
			break
		}
		if in.isIncoming(m) && in.Unread(eventOf(m)) {
			counts[m.From]++
		}
	}
	return counts
}

// UnreadInTeamChat counts the unread direct and room messages, up to MaxCounted.
func (in *Inbox) UnreadInTeamChat() (n int) {
	for _, count := range in.UnreadByColleague() {
		n += count
	}
	for _, room := range in.r.Rooms() {
		if n < MaxCounted {
			n += in.UnreadInRoom(room.ID)
		}
	}
	return min(n, MaxCounted)
}
