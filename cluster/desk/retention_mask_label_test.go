// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestLabelledNumberIsKept(t *testing.T) {
	const number = "6011111111111117"

	s := newStoreAtLevel(t, desk.Level)
	must(t, s.Connect("ana"))
	for name, label := range map[string]string{"card": "Library card", "paid": "Card"} {
		s.do(byAdmin, &desk.SetCustomField{Department: "reference", Field: desk.CustomField{Name: name, Label: label}})
	}

	n := s.openPatronChat(mia, miaAddress)
	s.do(ana, &desk.ClaimChat{Chat: n})
	if s.do(mia, &desk.PostChatMessage{Chat: n, Text: "My library card is " + number}).CardMasked {
		t.Error("got the library card masked, want it kept")
	}

	s.do(ana, &desk.TagChat{Chat: n, Fields: fieldValues("card", number, "paid", number)})
	assertFieldValues(t, "chat", s.chatNumber(n).Fields, "card", number, "paid", "[card number]")
}
