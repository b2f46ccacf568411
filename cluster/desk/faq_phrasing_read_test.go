// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestPhrasingIsStartOfMessage(t *testing.T) {
	const question = "Statista will not let me in. How can I fix it?"
	assert := func(message, want string) {
		t.Helper()
		if got := phrasingFrom(message, []string{"", "Ada Quill"}); got != want {
			t.Errorf("%q: got %q, want %q", message, got, want)
		}
	}

	for _, signature := range []string{
		"",
		" Thanks!",
		" Thanks in advance, Maria de la Cruz, PhD student",
		"\n\nMany thanks and kind regards,\n\nDr Bo Lind\nSchool of Law\nNeed me? Book a slot",
		"\r\n-- \r\nthe law school",
		"\nAda Quill\nSchool of Law",
		"\nMit freundlichen Grüßen\nBo Lind",
		"\nSent from my phone",
	} {
		assert(question+signature, question)
	}

	for _, message := range []string{
		"Good morning to you. Thanks! My card is blocked",
		"I study nursing. Best database for drug trials",
		"That worked well. Thanks. Lockers?",
	} {
		assert(message, message)
	}

	assert(strings.Repeat("shelves ", 40), strings.TrimSpace(strings.Repeat("shelves ", 25)))
	assert(strings.Repeat("书", 300), strings.Repeat("书", 200))
}

func FuzzPhrasing(f *testing.F) {
	f.Add("Where are the maps?\nThanks,\nAda\n-- \n")
	f.Fuzz(func(t *testing.T, message string) {
		if got := phrasingFrom(message, []string{"Ada"}); utf8.RuneCountInString(got) > maxPhrasingRunes {
			t.Errorf("got %q, want at most %d characters", got, maxPhrasingRunes)
		}
	})
}
