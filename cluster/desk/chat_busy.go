// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Whoever writes in an urgent chat is busy for as long as its patron is there: no chat rings for them, and none is offered to them.

// busyStaff returns the accounts that are busy.
func busyStaff(src Source) (busy []string, err error) {
	urgent, err := scan[UrgentChat](src, Range{})
	if len(urgent) == 0 || err != nil {
		return nil, err
	}
	if level, err := FeatureLevel(src); level < level5 || err != nil {
		return nil, err
	}
	for _, u := range urgent {
		chat, err := load[Chat](src, chatKey(u.Chat))
		if err != nil {
			return nil, err
		}
		if chat == nil || chat.State != Claimed {
			continue
		}
		left, err := hasLeft(src, chat)
		if err != nil {
			return nil, err
		}
		if !left {
			busy = append(append(busy, chat.Owner), chat.Joined...)
		}
	}
	return busy, nil
}

func (s *state) busy(account string) bool {
	busy, err := busyStaff(s.tx)
	return !s.fail(err) && slices.Contains(busy, account)
}

// involve lets somebody read an urgent chat for as long as it is urgent, whatever becomes of their part in it.
func (s *state) involve(u *UrgentChat, accounts ...string) {
	u.Involved = withoutString(unique(slices.Concat(u.Involved, accounts)), "")
	put(s, u)
}

// freeHelpers rings the waiting chats for those whom an urgent chat may have kept busy until now.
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
