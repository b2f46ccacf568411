// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"fmt"
	"testing"
	"testing/quick"

	"github.com/google/go-cmp/cmp"
)

func TestShelfMarks(t *testing.T) {
	for text, want := range map[string][]string{
		"where is 641.5 QUI?":               {"641.5 QUI"},
		"641.5":                             {"641.5"},
		"It says 004.678/BAR on the spine.": {"004.678/BAR"},
		"I can't find PN1995.9.W6":          {"PN1995.9.W6"},
		"pr6045 .o72 t6":                    {"pr6045 .o72 t6"},
		"TX 714 .B47, which floor?":         {"TX 714 .B47"},
		"":                                  nil,
		"version 3.141 of R":                nil,
		"it costs £120.50":                  nil,
		"call 01632.960.123":                nil,
		"the server 192.168.0.1":            nil,
		"I came on the 12.10. and left.":    nil,
		"room 305. Is it open?":             nil,
		"see mp3.example":                   nil,
	} {
		var got []string
		for _, m := range ShelfMarks(text) {
			got = append(got, text[m[0]:m[1]])
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%q (-want +got):\n%s", text, diff)
		}
	}
}

// Any number by Dewey is found in the middle of a sentence, and what is found always lies in the text.
func TestEveryDeweyNumberIsAShelfMark(t *testing.T) {
	find := func(class uint16, part uint8, before, after string) bool {
		mark := fmt.Sprintf("%03d.%d", class%1000, part)
		for _, m := range ShelfMarks(before + mark + after) {
			if m[0] < 0 || m[1] > len(before)+len(mark)+len(after) || m[0] >= m[1] {
				return false
			}
		}
		found := ShelfMarks("the book " + mark + ", please")
		return len(found) == 1 && found[0] == [2]int{9, 9 + len(mark)}
	}
	if err := quick.Check(find, nil); err != nil {
		t.Error(err)
	}
}
