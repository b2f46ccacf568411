// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"testing"
	"time"
)

func TestSpecialDaysAroundMarch(t *testing.T) {
	for _, tc := range []struct {
		line, date string
		want       bool
	}{
		{"17 Mar closed", "2027-03-17", true},
		{"Wed 17 Mar 2027 closed", "2027-03-17", true},
		{"mar 2027-04-06 closed", "2027-04-06", true},
		{"mar 6 Apr closed", "2027-04-06", true},
		{"29 Feb closed", "2028-02-29", true},
		{"29 Feb closed", "2027-03-01", false},
	} {
		days, err := ParseSpecialHours(tc.line)
		if err != nil {
			t.Fatalf("ParseSpecialHours(%q) failed: %v", tc.line, err)
		}

		date, _ := time.Parse(time.DateOnly, tc.date)
		if got := days[0].On(date); got != tc.want {
			t.Errorf("%q on %s: got %t, want %t", tc.line, tc.date, got, tc.want)
		}
	}
}
