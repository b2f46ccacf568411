// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"errors"
	"time"

	"refdesk/cluster/desk"
)

// errFound ends a scan at its first question.
var errFound = errors.New("found a question")

// FirstQuestionDateIn returns the date of the library's first question if that is in p, but after its first
// day. Otherwise it returns the zero time.
func FirstQuestionDateIn(rd desk.Reader, p Period, zone *time.Location) (time.Time, error) {
	f := desk.StatsFilter{To: startOfDay(p.First.Add(day), zone), Zone: zone}
	err := rd.EachQuestionStats(f, func(desk.QuestionStats) error { return errFound })
	if errors.Is(err, errFound) {
		return time.Time{}, nil
	}

	// Questions come by kind, not by time, so each window is read whole. Doubling the windows keeps both
	// their number and the last one's size small.
	end := startOfDay(p.Last.Add(day), zone)
	var first desk.Time
	for window := day; err == nil && first == 0 && f.To < end; window *= 2 {
		f.From = f.To
		f.To = min(f.From.Add(window), end)
		err = rd.EachQuestionStats(f, func(q desk.QuestionStats) error {
			if first == 0 || q.At < first {
				first = q.At
			}
			return nil
		})
	}

	if err != nil || first == 0 {
		return time.Time{}, err
	}
	return Date(first.Std().In(zone)), nil
}
