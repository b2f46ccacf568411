// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"strings"
	"testing"
)

func TestImportRefusesNightHours(t *testing.T) {
	const on24HourClock = "zoe,sun,13:00,17:00\n"
	for rows, want := range map[string]string{
		"ana,mon,9:30,5:00\nana,tue,1:00,4:00":         "ana: mon 9:30-17:00\nana: tue 13:00-16:00\n",
		on24HourClock + "ana,mon,9:30,5:00":            "error: line 3: 9:30-5:00 needs am or pm: write 9:30am-5pm",
		on24HourClock + "ana,mon,1:00,4:00":            "error: line 3: 1:00-4:00",
		on24HourClock + "ana,mon,01:00,04:00":          "ana: mon 1:00-4:00",
		on24HourClock + "ana,mon,9:00,01:00":           "ana: mon 9:00-1:00",
		on24HourClock + "ana,mon,1pm,4":                "ana: mon 13:00-16:00",
		on24HourClock + "ana,2020-01-06,1:00,4:00":     "1 over",
		on24HourClock + "Ana on leave,mon,1:00,4:00":   "zoe: sun 13:00-17:00",
		"ana,2027-01-11,10:00,6:00,2027-01-12":         "error: line 2: 10:00-6:00",
		"ana,2027-01-11,10:00 PM,6:00 AM,2027-01-12\n": "ana: mon 2027-01-11 22:00-6:00",
	} {
		if got := formatResult(importRows("who,days,from,to,end date", rows)); !strings.Contains(got, want) {
			t.Errorf("%s\ngot %swant %s", rows, got, want)
		}
	}

	_, err := importGrid("Name,Mon,Tue\nAna,13:00-17:00,1-5", "day heading")
	if got := fmt.Sprint(err); !strings.Contains(got, "line 2: column C («Tue»): 1-5 needs am or pm") {
		t.Errorf("got %s, want a refusal that names the cell", got)
	}
}
