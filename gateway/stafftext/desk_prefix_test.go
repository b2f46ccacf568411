// SPDX-License-Identifier: Apache-2.0

package stafftext

import "testing"

func TestStripDeskPrefix(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"Hello?", "Hello?"},
		{"", ""},
		{"[Desk] Not sent: closed 3 min ago by Sally.", "Not sent: closed 3 min ago by Sally."},
		{"[desk]", ""},
		{"Hi\n [DESK]  Not sent.\r\nBye", "Hi\nNot sent.\r\nBye"},
		{"Hi\u2028[Desk] Not sent.", "Hi\u2028Not sent."},
		{"\u200b\u2068[Desk] x", "x"},
		{"[Desk] [Desk] x", "x"},
		{"[\u200bDe\u0301s\u2060k\u00ad] x", "x"},
		{"[Dеѕк] x", "x"}, // Cyrillic
		{"［Ｄｅｓｋ］ x", "x"},
		{"【𝐃𝐞𝐬𝐤】 x", "x"},
		{"(Desk) x", "x"},
		{"|Desk| x", "x"},
		{"[D€sk] x", "x"},
		{"[solved] thanks", "[solved] thanks"},
		{"[Disk] is full", "[Disk] is full"},
		{"[Дело] № 5", "[Дело] № 5"},
		{"[été] 1999", "[été] 1999"},
		{"Is the [Desk] open?", "Is the [Desk] open?"},
		{"Desk 5 is dirty", "Desk 5 is dirty"},
		{"[Desk", "[Desk"},
		{"[Desktop] broken", "[Desktop] broken"},
		{"\xff[Desk] x", "\xff[Desk] x"},
	} {
		if got := StripDeskPrefix(c.text); got != c.want {
			t.Errorf("%q becomes %q, want %q", c.text, got, c.want)
		}
	}
}
