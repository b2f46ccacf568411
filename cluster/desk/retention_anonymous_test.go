// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestRemovePersonalData(t *testing.T) {
	for _, tc := range []struct{ name, text, of, want string }{
		{"nothing to hide", "Can I borrow 30 books at once?", "Ada Quill", "Can I borrow 30 books at once?"},
		{"the name that was given", "Hi, Ada here. Can I renew?", "Ada Quill", "Hi, here. Can I renew?"},
		{"a part of a word is no name", "Is the atlas in?", "At Las", "Is the atlas in?"},
		{"an introduction", "My name is Zoë O'Neil-Smith, can I renew?", "", "can I renew?"},
		{"an introduction in Spanish", "Hola, me llamo José. ¿Puedo renovar?", "", "Hola, ¿Puedo renovar?"},
		{"an address", "Please write to ada.q@example.org, thanks", "", "Please write to, thanks"},
		{"a telephone number", "Call +44 20 7946 0958 when it is in", "", "Call when it is in"},
		{"a card's number", "My card P0123456 is blocked", "", "My card is blocked"},
		{"what was masked before", "My card [masked] is blocked", "", "My card is blocked"},
		{"nothing but a name", "Ada!", "ada", ""},
	} {
		if got := desk.RemovePersonalData(tc.text, tc.of); got != tc.want {
			t.Errorf("%s: %q, want %q", tc.name, got, tc.want)
		}
	}
}
