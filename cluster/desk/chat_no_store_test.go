// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func (s *testStore) openNoStoreChat() (patron desk.Actor, chat uint64) {
	s.t.Helper()
	patron = desk.PatronActor("private")
	open := &desk.OpenChat{
		ID: "1", Department: "reference", Question: "Books on insolvency?", Email: miaAddress, Node: "n0", NoStore: true,
	}
	return patron, s.do(patron, open).Chat
}

func TestGoodbyeInNoStoreChatCreatesNoTicket(t *testing.T) {
	s := newShift(t)
	patron, chat := s.openNoStoreChat()
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.postChatMessage(ana, chat, "Second floor.")
	s.do(patron, &desk.LeaveChat{Chat: chat})
	s.postChatMessage(ana, chat, "Goodbye!")
	s.closeChat(ana, chat)

	s.advance(31 * time.Minute)
	s.assertWordsStored(false, "insolvency", "Goodbye", miaAddress)
}

func TestUndeliveredAnswerInNoStoreChatStaysListed(t *testing.T) {
	s := newShift(t)
	patron, chat := s.openNoStoreChat()
	s.do(ana, &desk.ClaimChat{Chat: chat})
	s.do(patron, &desk.LeaveChat{Chat: chat})
	s.postChatMessage(ana, chat, "Second floor.")
	s.closeChat(ana, chat)

	s.advance(time.Hour)
	s.expectMissed(chat)

	s.do(ana, &desk.OpenTicket{Chat: chat})
	s.advance(time.Hour)
	s.expectMissed()
	s.assertWordsStored(true, "Second floor.") // in the ticket's email
}

func TestMissedNoStoreChatIsDeletedDespiteRetention(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Connect("ana"))
	patron, chat := s.openNoStoreChat()
	s.do(patron, &desk.LeaveChat{Chat: chat})
	s.expireAfterDays(91)
	s.assertWordsStored(false, "insolvency")

	s.do(ana, &desk.DismissChat{Chat: chat, Why: "asked about debts"})
	s.expireAfterDays(0)
	s.expireAfterDays(1)
	s.assertWordsStored(false, "insolvency", "debts")
}
