// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ClosedChats lists the chats that an account owned, joined or watched and that were closed after a
// time. It considers at most the newest limit chats of each department.
func (r Reader) ClosedChats(account string, after Time, limit int) (out []*Chat) {
	for _, d := range scan[Department](r.src, Range{}) {
		found := scan[Chat](r.src, Range{Index: byEnd, Prefix: string(key("").word(d.ID)), Limit: limit, Desc: true})
		for _, chat := range found {
			if chat.EndTime() <= after {
				break
			}
			if r.readable(chat) && chat.State == Closed && slices.Contains(chat.parties(), account) {
				out = append(out, chat)
			}
		}
	}
	return out
}

// recentChatLimit is how many of a department's newest chats HasAnswered considers.
const recentChatLimit = 20

// HasAnswered reports whether a current or recent chat, other than a practice chat, has an owner.
// It requires ManageDesk.
func (r Reader) HasAnswered() bool {
	for _, d := range scanAuthorized[Department](r, ManageDesk, Range{}) {
		for _, in := range []Range{
			{Index: byState, Prefix: string(key("").word(string(Claimed)).word(d.ID)), Limit: 1},
			{Index: byEnd, Prefix: string(key("").word(d.ID)), Limit: recentChatLimit, Desc: true},
		} {
			found := scan[Chat](r.src, in)
			if slices.ContainsFunc(found, func(chat *Chat) bool { return chat.Owner != "" && !chat.Practice() }) {
				return true
			}
		}
	}
	return false
}
