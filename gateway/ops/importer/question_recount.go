// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// A tally's questions have no identity of their own. For a day that already has a tally, other counts may
// be a newer copy of that sheet, or another desk's sheet.

// countedDay compares a day of the file with the questions that earlier imports have on it.
type countedDay struct {
	fresh     int                      // the file's questions that match none
	unmatched []*desk.RecordedQuestion // the tallied questions that the file lacks
	overlaps  bool                     // some are in the file
	hasList   bool                     // it has questions from a list of transactions

	latest string // ID of the latest import that has some of the file's questions
}

// differs reports whether the file has other counts for the day. It doesn't if it repeats an earlier
// file, even if later imports have added to that.
func (d *countedDay) differs() bool {
	if d.fresh > 0 {
		return d.overlaps || len(d.unmatched) > 0
	}
	return slices.ContainsFunc(d.unmatched, func(q *desk.RecordedQuestion) bool { return q.Import == d.latest })
}

func (f *questionFile) dayOf(at desk.Time) string { return at.Std().In(f.zone).Format(time.DateOnly) }

// isTally tells a tally from a list of transactions that has a column of counts. Such a list has exact
// times, or both times and IDs.
func (f *questionFile) isTally() bool {
	isTransaction := func(q fileQuestion) bool {
		return f.hasTimeOfDay(q.At) && (q.sourceID != "" || q.At.Std().Unix()%(15*60) != 0)
	}
	return f.counted && (f.grid != "" || !slices.ContainsFunc(f.questions, isTransaction))
}

// mayBeTallied reports whether a stored question may be from a tally. Only a grid's questions record that.
func (f *questionFile) mayBeTallied(q *desk.RecordedQuestion, gridHashes []uint32) bool {
	sameHeading := func(a, b uint32) bool { return a>>16 == b>>16 }
	fromGrid := slices.ContainsFunc(q.Cells, func(cell uint32) bool { return slices.Contains(gridHashes, cell>>16) })
	return fromGrid || !f.hasTimeOfDay(q.At) || slices.EqualFunc(q.Cells, f.questions[0].Cells, sameHeading)
}

// compareDays returns the file's days, by date.
func (f *questionFile) compareDays(r desk.Reader, fresh []desk.RecordedQuestion, matched map[string]bool) map[string]*countedDay {
	const margin = 25 * time.Hour // the longest day

	days := map[string]*countedDay{}
	for _, q := range f.questions {
		days[f.dayOf(q.At)] = &countedDay{}
	}
	for _, q := range fresh {
		days[f.dayOf(q.At)].fresh++
	}

	var gridHashes []uint32
	for kind := range gridFields {
		gridHashes = append(gridHashes, shortHash(kind))
	}

	from := max(0, f.questions[0].At.Add(-margin))
	to := f.questions[len(f.questions)-1].At.Add(margin)
	for old := range r.RecordedQuestions(f.department.ID, from, to) {
		switch day := days[f.dayOf(old.At)]; {
		case day == nil, old.Import == "":
		case matched[old.ID]:
			day.overlaps = true
			day.latest = max(day.latest, old.Import)
		case f.mayBeTallied(old, gridHashes):
			day.unmatched = append(day.unmatched, old)
		default:
			day.hasList = true
		}
	}
	return days
}

// askAboutCountedDays adds a doubt if a tally has other counts for days that already have one. fresh and
// matched are from newQuestions. It returns the questions to import.
func (f *questionFile) askAboutCountedDays(
	r desk.Reader, overrides sheet.Overrides, fresh []desk.RecordedQuestion, matched map[string]bool,
) []desk.RecordedQuestion {
	if !f.isTally() {
		return fresh
	}

	days := f.compareDays(r, fresh, matched)
	var differing, listed []string
	var unmatched []*desk.RecordedQuestion
	overlaps := false
	for _, date := range slices.Sorted(maps.Keys(days)) {
		day := days[date]
		if day.differs() {
			differing = append(differing, date)
			unmatched = append(unmatched, day.unmatched...)
			overlaps = overlaps || day.overlaps
		} else if day.hasList && day.fresh > 0 {
			listed = append(listed, date)
		}
	}

	if len(listed) > 0 {
		f.Warn(0, "some of these days, such as %s, already have imported questions; "+
			"if they are the same questions, undo one of the imports, or they count twice", listed[0])
	}
	if len(differing) == 0 {
		return fresh
	}

	increases := withoutEdited(fresh, unmatched)
	doubt := countedDaysDoubt(differing, overlaps, overlaps || len(increases) < len(fresh))
	if f.Ask(overrides, doubt) == answerNewer {
		return increases
	}
	return fresh
}

// answerNewer is the option that treats a tally as a newer copy of one that was imported.
const answerNewer = "newer"

// countedDaysDoubt returns the doubt about the given dates. Questions that are identical to stored ones
// (overlaps) can't be added as further ones, and a file that resembles nothing can't be a newer copy.
func countedDaysDoubt(dates []string, overlaps, resembles bool) sheet.OpenQuestion {
	which := dates[0] + " already has a tally"
	if len(dates) > 1 {
		which = fmt.Sprintf("%d days, from %s to %s, already have a tally", len(dates), dates[0], dates[len(dates)-1])
	}

	d := sheet.OpenQuestion{ID: "counted-days", Cause: which + " with other counts"}
	if resembles {
		d.Options = append(d.Options, sheet.Option{ID: answerNewer, Label: "It is a newer copy: add the increases, and lower no count"})
	}
	if overlaps {
		d.Cause += " (if this is another desk's sheet, undo the imports of these days, then import both sheets as one file)"
	} else {
		d.Options = append(d.Options, sheet.Option{ID: "add", Label: "These are other questions: add them all"})
	}
	return d
}

// withoutEdited returns fresh without one question for each stored one that differs only in unmapped
// cells, such as notes.
func withoutEdited(fresh []desk.RecordedQuestion, stored []*desk.RecordedQuestion) []desk.RecordedQuestion {
	key := func(q *desk.RecordedQuestion) string { return fmt.Sprintln(int64(q.At), mappedValues(q)) }

	left := map[string]int{}
	for _, q := range stored {
		left[key(q)]++
	}

	return slices.DeleteFunc(slices.Clone(fresh), func(q desk.RecordedQuestion) bool {
		left[key(&q)]--
		return left[key(&q)] >= 0
	})
}
