// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestLabelledNumberIsKeptFromLevel17(t *testing.T) {
	const number = "6011111111111117"

	for level, want := range map[uint64]string{16: "[card number]", 17: number} {
		s := newStoreAtLevel(t, level)
		must(t, s.Connect("ana"))
		for name, label := range map[string]string{"card": "Library card", "paid": "Card"} {
			s.do(byAdmin, &desk.SetCustomField{Department: "reference", Field: desk.CustomField{Name: name, Label: label}})
		}

		n := s.openPatronChat(mia, miaAddress)
		s.do(ana, &desk.ClaimChat{Chat: n})
		if got := s.do(mia, &desk.PostChatMessage{Chat: n, Text: "My library card is " + number}).CardMasked; got != (want != number) {
			t.Errorf("level %d: got CardMasked = %t, want %t", level, got, !got)
		}

		s.do(ana, &desk.TagChat{Chat: n, Fields: fieldValues("card", number, "paid", number)})
		assertFieldValues(t, "chat", s.chatNumber(n).Fields, "card", want, "paid", "[card number]")
	}
}
