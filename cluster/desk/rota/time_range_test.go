// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"errors"
	"strings"
	"testing"
)

func TestNightHoursAreRefused(t *testing.T) {
	for refused, ranges := range map[bool]string{
		true: "9:30-5:00 1:00-4:00 9-5 12:00-4:00 9am-5 1pm-5 09:00-5:00 6:00-9:00 10-9 1:30-17:00 9.30-5.00",
		false: "18:00-2:00 9:00-01:00 01:00-05:00 0:00-2:00 22:00-6:00 13:00-5:00 6pm-2 9:00-0:00 9-12 8:00-9:00 6:00-22:00 " +
			"1-4am 1-5pm 9:30-5am 6:30-11pm 5-midnight",
	} {
		for text := range strings.FieldsSeq(ranges) {
			from, to, _ := strings.Cut(text, "-")
			_, shiftErr := ParseShiftTimes(from, to)
			_, _, hoursErr := ParseHours("mon " + text)
			for _, err := range []error{shiftErr, hoursErr} {
				if IsNightHours(err) != refused || (err != nil) != refused {
					t.Errorf("%s: got %v, want refused = %t", text, err, refused)
				}
			}
		}
	}
}

func TestAdviceOnNightHoursIsAccepted(t *testing.T) {
	for start := uint16(0); start < 1440; start += 30 {
		for end := uint16(0); end <= 1440; end += 30 {
			literal, err := ParseOpeningTimes(FormatTimeOfDay(start), FormatTimeOfDay(end))
			night, ok := errors.AsType[*NightHoursError](err)
			if !ok {
				continue
			}

			for advice, wantLiteral := range map[string]bool{night.Daytime: false, night.Night: true} {
				for text := range strings.SplitSeq(advice, " or ") {
					from, to, _ := strings.Cut(text, "-")
					got, err := ParseShiftTimes(from, to)
					if err != nil || (got == literal) != wantLiteral {
						t.Errorf("%v: %s gives %+v, %v", night, text, got, err)
					}
				}
			}
		}
	}
}
