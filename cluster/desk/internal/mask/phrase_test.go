// SPDX-License-Identifier: Apache-2.0

package mask_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk/internal/mask"
)

func TestPhrase(t *testing.T) {
	for _, c := range []struct{ phrase, text, all, whole string }{ // # is a placeholder
		{"Ed", "ED returned Ed's book", "# return# #'s book", "# returned #'s book"},
		{"ed", "[redacted] [erased] [masked]", "", ""},
		{"card", "[card number] card", "[card number] #", "[card number] #"},
		{"] x", "[redacted] x", "", ""},
		{"blue  heron", "a Blue\nheron b", "a #\n# b", "a #\n# b"},
		{"blue heron", "> > blue \r\n> > heron", "> > # \r\n> > #", "> > # \r\n> > #"},
		{"blue heron", "blue\u00a0 he\u00adron, **blue** heron", "#, **#", "#, **#"},
		{"blue heron", "blueheron, blue > heron", "", ""},
		{"ab-12", "ab-\n12", "#\n#", "#\n#"},
		{"swordfish", "sword\nfish, sword fish", "#\n#, sword fish", "#\n#, sword fish"},
		{"4711", "room 47\n11 chairs", "", ""},
		{"王小明", "我是王小\n明的同学", "我是#\n#的同学", "我是#\n#的同学"},
		{"Café-9", "Café-9 Cafe\u0301-9 Cafe-9", "# # Cafe-9", "# # Cafe-9"},
		{"4821", "4821.5 0,4821 555-4821 4821/2 1:4821", "#.5 0,# 555-# #/2 1:#", ""},
		{"4821", "4821. 5, PIN:4821, 4821-ish 4821.", "#. 5, PIN:#, #-ish #.", "#. 5, PIN:#, #-ish #."},
		{"4821.", "4821.5 4821.", "#5 #", "4821.5 #"},
		{"4821.5", "4821.5 4821.5.1", "# #.1", "# 4821.5.1"},
		{"a**b", "a**b", "#", "#"},
		{"swordfish", "It is sword…", "It is #", "It is #"},
		{"blue heron", "> It is blue …\nThanks", "> It is # …\nThanks", "> It is # …\nThanks"},
	} {
		for wholeWords, want := range map[bool]string{false: c.all, true: c.whole} {
			if want = strings.ReplaceAll(want, "#", mask.Redacted); want == "" {
				want = c.text
			}

			p := mask.Phrase{Text: c.phrase, WholeWords: wholeWords, Shortened: true}
			if got := mask.RedactMatches(c.text, p.Find(c.text)); got != want {
				t.Errorf("%+v in %q = %q, want %q", p, c.text, got, want)
			}
		}
	}
}

func FuzzPhrase(f *testing.F) {
	f.Add("blue heron", "> blue\n> heron [redacted]")
	f.Add("e", "[redacted] here…")
	f.Fuzz(func(t *testing.T, phrase, text string) {
		if strings.Contains(phrase, "\x00") {
			t.Skip("the phrase contains a NUL byte")
		}

		p := mask.Phrase{Text: phrase}
		got := mask.RedactMatches(text, p.Find(text))
		if strings.Count(got, "\n") != strings.Count(text, "\n") {
			t.Errorf("got %q, want as many lines as in %q", got, text)
		}
		if strings.Count(got, mask.Redacted) < strings.Count(text, mask.Redacted) {
			t.Errorf("got %q, want the placeholders of %q intact", got, text)
		}
	})
}
