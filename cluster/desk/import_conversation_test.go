// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestOldImportedChatKeepsWaitAndOptions(t *testing.T) {
	s := newFieldStore(t)
	s.do(byAdmin, &desk.SetImport{ID: "1", Kind: desk.ImportedChats, File: desktest.FileHash("chats")})
	s.do(byAdmin, &desk.BeginImport{ID: "1"})
	s.do(node, &desk.ReserveImport{ID: "1", Count: 1})

	opened := s.Now().Add(-200 * 24 * time.Hour)
	s.do(node, &desk.ImportConversation{
		Import:   "1",
		Last:     true,
		Messages: []desk.ImportedMessage{{At: opened, From: desk.FromPatron, Text: "Hello?"}},
		Conversation: desk.Conversation{
			Department: "north",
			Opened:     opened,
			Ended:      opened.Add(time.Minute),
			Fields:     fieldValues("year", "First", "course", "Law"),
		},
	})

	chat := s.chatNow(1)
	assertFieldValues(t, "chat", chat.Fields, "year", "First")
	if got := chat.MissedAt.Sub(chat.Since); got != time.Minute || !chat.Masked {
		t.Errorf("got a wait of %v, masked %t, want 1m0s, true", got, chat.Masked)
	}
}
