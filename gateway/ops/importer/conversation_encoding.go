// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/conversationfile"
)

// findMisreadRows returns the lines of the rows that were imported in a wrong encoding, and then erased.
// It looks only at the start times for which unmatched is positive.
func findMisreadRows(r desk.Reader, readings []conversationfile.Interpretation, unmatched map[desk.Time]int) (lines []int) {
	for _, reading := range readings {
		for n := range reading.Len() {
			starts := slices.DeleteFunc(reading.StartTimes(n), func(s conversationfile.StartTime) bool { return unmatched[s.At] <= 0 })
			if len(starts) > 0 && wasMisread(r, reading, n, starts) {
				lines = append(lines, reading.RowLines(n)...)
			}
		}
	}
	return lines
}

func wasMisread(r desk.Reader, reading conversationfile.Interpretation, n int, starts []conversationfile.StartTime) bool {
	for garbled := range reading.WrongDecodings(n) {
		for _, start := range starts {
			if _, number := matchErasedContent(r, garbled, 0, start.At); number != 0 {
				return true
			}
		}
	}
	return false
}
