// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"fmt"
	"strings"
	"testing"
)

func TestMapperLimits(t *testing.T) {
	target := Target{Options: []Option{{ID: "no"}, {ID: "yes"}}}
	long := strings.Repeat("é", maxValueText)
	var report Report
	m := NewMapper(&report, Overrides{ValueKey("A", long+"200"): "yes"}, true)

	for i := range 201 {
		v := m.Map(target, "A", fmt.Sprint(long, i), func() Guess { return LikelyGuess("yes") })
		if (v.Choice == "yes") != (i == 200) {
			t.Errorf("value %d: got %q, want yes only for the chosen one", i, v.Choice)
		}
	}
	if got, want := report.Values[0].Unlisted, 200-maxColumnValues; got != want {
		t.Errorf("got %d unlisted rows, want %d", got, want)
	}
}
