// SPDX-License-Identifier: Apache-2.0

package notice

import (
	"math"
	"slices"

	"refdesk/cluster/desk"
)

// MaxCounted is the unread count at which counting stops.
const MaxCounted = 100

// ReadUpTo returns the seq up to which a room, or a colleague's messages, have been read.
func (in *Inbox) ReadUpTo(scope desk.ReadScope) uint64 {
	if scope.Room != "" {
		return max(in.since, in.marker(scope))
	}
	return in.readUpTo(scope)
}

// UnreadInRoom counts the unread messages from colleagues in a room, up to MaxCounted.
func (in *Inbox) UnreadInRoom(department string) int {
	read := in.ReadUpTo(desk.ReadScope{Room: department})
	var unread []storedMessage
	for m := range RoomMessages(in.r, department, math.MaxUint64) {
		if m.Seq <= read || len(unread) == MaxCounted {
			break
		}
		if m.From != in.me && m.Body != "" {
			unread = append(unread, storedInRoom(m))
		}
	}
	if len(unread) == MaxCounted {
		return MaxCounted
	}

	edits := findEdits(unread)
	return len(slices.DeleteFunc(unread, func(m storedMessage) bool { return edits[m.seq].Hidden() }))
}

// UnreadByColleague counts the unread direct messages by sender.
func (in *Inbox) UnreadByColleague() map[string]int {
	counts := map[string]int{}
	read := in.ReadUpTo(desk.ReadScope{})
	edits := DirectEdits(in.r, "", read)
	for m := range in.r.DirectMessages("", math.MaxUint64) {
		if m.Seq <= read {
			break
		}
		if in.isIncoming(m) && !edits[m.Seq].Hidden() && in.Unread(eventOf(m)) {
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
