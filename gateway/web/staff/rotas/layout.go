// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
)

// minBlockMinutes is the least height of a shift in the calendar, as in rota.css.
const minBlockMinutes = 30

// blockKind is the type of a calendar block, and its CSS class.
type blockKind string

const (
	shiftBlock    blockKind = "staffed"
	gapBlock      blockKind = "gap"
	closedBlock   blockKind = "closed"
	allStaffBlock blockKind = "all-staff"
)

// calendarBlock is a box in one day's column.
type calendarBlock struct {
	Kind     blockKind
	From, To uint16          // minutes after that day's midnight
	Lane     int             // 1 or 2 if it shares the column, otherwise 0
	Shifts   []calendarShift // several if more than two overlap
	Link     string          // opens its panel; "" if it has none
}

// Hours formats the block's time range.
func (b calendarBlock) Hours() string { return form.FormatTimeRange(b.From, b.To) }

// ShortHours is like Hours, but fits half a column.
func (b calendarBlock) ShortHours() string { return shortenHours(b.Hours()) }

// ShortHours formats the shift's time range for a list of names.
func (s calendarShift) ShortHours() string { return shortenHours(s.Hours) }

func shortenHours(hours string) string { return strings.ReplaceAll(hours, ":00", "") }

// Mine reports whether the block has one of the user's shifts.
func (b calendarBlock) Mine() bool {
	return slices.ContainsFunc(b.Shifts, func(s calendarShift) bool { return s.Mine })
}

// drawnUntil returns the minute at which the block ends on screen.
func (b calendarBlock) drawnUntil() uint16 { return max(b.To, b.From+minBlockMinutes) }

func sortBlocks(blocks []calendarBlock) {
	slices.SortStableFunc(blocks, func(a, b calendarBlock) int { return cmp.Compare(a.From, b.From) })
}

// arrangeShifts lays out one day's shifts so that none hides another, or a gap. It sets the gaps' lanes.
func arrangeShifts(blocks, gaps []calendarBlock) (out []calendarBlock) {
	sortBlocks(blocks)
	for len(blocks) > 0 {
		n := 1
		for end := blocks[0].drawnUntil(); n < len(blocks) && blocks[n].From < end; n++ {
			end = max(end, blocks[n].drawnUntil())
		}

		if merged := mergeBlocks(blocks[:n]); moveGapsAside(gaps, merged) {
			merged.Lane = 1
			out = append(out, merged)
		} else {
			out = append(out, assignLanes(blocks[:n])...)
		}
		blocks = blocks[n:]
	}
	return out
}

// moveGapsAside puts the gaps that overlap a block in the second lane, and reports whether there are any.
// Such a block has the shift of someone who is out of office.
func moveGapsAside(gaps []calendarBlock, b calendarBlock) (moved bool) {
	for i, gap := range gaps {
		if gap.From < b.To && b.From < gap.To {
			gaps[i].Lane = 2
			moved = true
		}
	}
	return moved
}

// assignLanes puts a run of overlapping shifts side by side, or into one block if two lanes are too
// few.
func assignLanes(run []calendarBlock) []calendarBlock {
	if len(run) == 1 {
		return run
	}

	var ends [2]uint16
	for i, b := range run {
		lane := slices.IndexFunc(ends[:], func(end uint16) bool { return end <= b.From })
		if lane < 0 {
			return []calendarBlock{mergeBlocks(run)}
		}
		run[i].Lane = lane + 1
		ends[lane] = b.drawnUntil()
	}
	return run
}

func mergeBlocks(run []calendarBlock) calendarBlock {
	merged := calendarBlock{Kind: shiftBlock, From: run[0].From}
	for _, b := range run {
		merged.To = max(merged.To, b.To)
		merged.Shifts = append(merged.Shifts, b.Shifts...)
	}
	return merged
}

// closedBlocks returns the times between from and to that are outside the sorted opening hours.
func closedBlocks(open []rota.Hours, from, to uint16) (out []calendarBlock) {
	for _, h := range slices.Concat(open, []rota.Hours{{From: to, To: to}}) {
		if from < h.From {
			out = append(out, calendarBlock{Kind: closedBlock, From: from, To: h.From})
		}
		from = h.To
	}
	return out
}
