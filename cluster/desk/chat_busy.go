// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Staff who own or have joined an urgent chat are busy while its patron is present: no other chat
// rings for them or is offered to them.

// isBusy reports whether an urgent chat keeps the account busy. It runs for all staff on every
// ring, so it scans the urgent chats, which are few. Chats marked urgent before level 5 have no
// Involved list and make no one busy.
func isBusy(src ReadTx, account string) bool {
	urgent := scan[UrgentChat](src, Range{Index: byAccount, Prefix: string(key("").word(account))})
	return slices.ContainsFunc(urgent, func(u *UrgentChat) bool {
		chat := load[Chat](src, chatKey(u.Chat))
		if chat == nil || chat.State != Claimed {
			return false
		}
		return (chat.Owner == account || slices.Contains(chat.Joined, account)) && !hasLeft(src, chat)
	})
}

func (s *state) busy(account string) bool {
	return isBusy(s.tx, account)
}

// checkFree refuses to give a chat to a colleague who is unreachable or busy. A busy helper can
// still take over the urgent chat that they are helping in.
func (s *state) checkFree(chat *Chat, account string) error {
	switch {
	case !s.connected(account) && loadDuty(s.tx, account).standbyAt(s.tx, s.now) == Unavailable:
		return &Error{Code: Offline, Field: FieldTo, Staff: account, Chat: chat.Number}
	case s.busy(account) && (s.urgent(chat.Number) == nil || !slices.Contains(chat.Helpers(), account)):
		return &Error{Code: Busy, Field: FieldTo, Staff: account, Chat: chat.Number}
	}
	return nil
}

// Helpers returns the staff in a chat other than its owner: Joined, then Watching.
func (c *Chat) Helpers() []string { return slices.Concat(c.Joined, c.Watching) }

// involve lets the accounts read a chat for as long as it is urgent, even after they leave it.
func (s *state) involve(u *UrgentChat, accounts ...string) {
	u.Involved = withoutString(unique(slices.Concat(u.Involved, accounts)), "")
	put(s, u)
}

// freeHelpers rings waiting chats for the staff that this chat kept busy, if it is urgent.
func (s *state) freeHelpers(chat *Chat) {
	if u := s.urgent(chat.Number); u != nil {
		s.ringFreed(u)
	}
}

func (s *state) ringFreed(u *UrgentChat) {
	for _, account := range u.Involved {
		s.ringWaitingChats(account, true)
	}
}
