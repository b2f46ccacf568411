// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// maxGapDays is the most open days without shifts that an import leaves between old and new shifts
// without asking.
const maxGapDays = 7

// Options of the doubt about shifts after the file's last date.
const (
	keepLater   = "keep"
	deleteLater = "delete"
)

// Rota returns the department's shifts after the import.
func (in Imported) Rota() []desk.Shift { return slices.Concat(in.Kept, in.Shifts) }

// Changes summarizes the file's shifts that are new, and the stored ones of which nothing stays.
func (in Imported) Changes() (added, removed []string) {
	return rota.DiffShifts(in.replaced, in.Shifts)
}

// Summary counts what changes, what stays and what is past. addedLabel is the word for the new shifts.
func (in Imported) Summary(addedLabel string) string {
	added, removed := in.Changes()
	text := fmt.Sprintf("%d %s, %d removed, %d unchanged. %s", len(added), addedLabel, len(removed), len(in.Shifts)-len(added), in.Stays)
	text = strings.TrimSpace(text)
	if in.Over > 0 {
		text += fmt.Sprintf(" Past shifts skipped: %d.", in.Over)
	}
	return text
}

// replace decides which stored shifts stay beside those of the file, and fits both into a rota.
func (imp *importer) replace(d desk.Department, staff []*desk.Staff, o ImportOptions) error {
	if len(imp.out.Shifts) == 0 {
		return nil
	}

	stored := o.Current
	o.Current = desk.ActiveShifts(stored)
	imp.askAboutEarlierShifts(o.Current)

	_, last := rota.Span(imp.out.Shifts)
	keepsLater := last != 0 && imp.askAboutLaterShifts(d, o, last) == keepLater

	// The file's past rows are skipped, so they replace nothing.
	fileBegins, _ := rota.Span(imp.out.Shifts)
	endedBefore := min(fileBegins, imp.today)

	var earlier, later, ended []desk.Shift
	shortened := 0
	for _, shift := range stored {
		before, staysBefore := partBefore(shift, imp.first)
		staysBefore = staysBefore && !imp.hasEnded(before)
		if staysBefore {
			earlier = append(earlier, before)
		}
		if staysBefore && before.Last != shift.Last {
			shortened++
		}

		staysAfter := false
		if keepsLater {
			var after desk.Shift
			if after, staysAfter = partAfter(shift, last); staysAfter {
				later = append(later, after)
			}
		}

		past, archives := partBefore(shift, endedBefore)
		archives = archives && !staysBefore && past.Last+rota.FeedDaysBefore >= imp.today
		if archives {
			past.Archived = true
			ended = append(ended, past)
		}

		archivesAll := archives && past.Last == shift.Last
		if !staysBefore && !staysAfter && !archivesAll {
			imp.out.replaced = append(imp.out.replaced, shift)
		}
	}

	imp.out.Kept = slices.Concat(earlier, later)
	imp.out.Stays = describeKept(imp.first, last, len(earlier), shortened, len(later))
	empty := emptyRota(d.ID, staff, imp.now)
	if err := imp.fit(empty); err != nil {
		return err
	}
	imp.archive(empty, ended)

	if added, _ := imp.out.Changes(); len(earlier) > 0 && len(added) > 0 {
		imp.askAboutGap(d, o.Special, earlier)
	}
	return nil
}

// spareShifts is the room that ended shifts leave in a rota, for swaps and new shifts.
const spareShifts = 50

// archive keeps as many ended shifts as r has room for beside the others, the latest first.
func (imp *importer) archive(r desk.Rota, ended []desk.Shift) {
	slices.SortStableFunc(ended, func(a, b desk.Shift) int { return cmp.Compare(a.Last, b.Last) })
	dropped := sort.Search(len(ended), func(i int) bool {
		spare := slices.Repeat(ended[len(ended)-1:], spareShifts)
		r.Shifts = slices.Concat(ended[i:], imp.out.Rota(), spare)
		return r.WithinLimits()
	})

	if dropped > 0 {
		imp.out.Warn(0, "past shifts that the rota has no room to keep: %d", dropped)
	}
	if dropped < len(ended) {
		imp.out.Kept = slices.Concat(ended[dropped:], imp.out.Kept)
		imp.out.Stays = strings.TrimSpace(fmt.Sprintf("%s Past shifts that stay: %d.", imp.out.Stays, len(ended)-dropped))
	}
}

// hasEnded reports whether a shift that has a last day is over.
func (imp *importer) hasEnded(shift desk.Shift) bool {
	runsOvernight := shift.On(shift.Last) && rota.WallTime(imp.zone, shift.Last, shift.To).After(imp.now)
	return shift.Archived || (shift.Last < imp.today && !runsOvernight)
}

// partBefore returns what is left of a shift before a day.
func partBefore(shift desk.Shift, day desk.Day) (part desk.Shift, ok bool) {
	if shift.First >= day {
		return part, false
	}

	part = shift
	if shift.Last == 0 || shift.Last >= day {
		part.Last = day - 1
		part.Except = exceptionsWithin(part)
	}

	isEmpty := part.First == part.Last && !part.On(part.First)
	return part, !isEmpty
}

// partAfter returns what is left of a shift after a day. A series restarts on one of its own dates, which
// preserves its rhythm.
func partAfter(shift desk.Shift, day desk.Day) (part desk.Shift, ok bool) {
	if shift.First > day {
		return shift, true
	}

	part = shift
	for part.First = day + 1; shift.Last == 0 || part.First <= shift.Last; part.First++ {
		if shift.On(part.First) {
			part.Except = exceptionsWithin(part)
			return part, true
		}
	}
	return part, false
}

func exceptionsWithin(shift desk.Shift) (days []desk.Day) {
	for _, day := range shift.Except {
		if day >= shift.First && (shift.Last == 0 || day <= shift.Last) {
			days = append(days, day)
		}
	}
	return days
}

// askAboutLaterShifts asks whether to keep the rota after the file's last date, if it has single shifts
// there, or series that begin there. It returns keepLater or deleteLater.
func (imp *importer) askAboutLaterShifts(d desk.Department, o ImportOptions, last desk.Day) string {
	folded := wasFolded(o.Current)
	var singles, all []desk.Shift
	for _, shift := range o.Current {
		part, ok := partAfter(shift, last)
		if !ok {
			continue
		}

		all = append(all, part)
		isSingle := shift.First == shift.Last && shift.First != 0
		if isSingle || shift.First > last || (folded && looksFolded(shift)) {
			singles = append(singles, part)
		}
	}
	if len(singles) == 0 {
		return deleteLater
	}

	cause := fmt.Sprintf("the file ends on %s, and the rota has other shifts after that, %s",
		rota.FormatLongDate(last), formatDates(rota.Span(singles)))
	if resumes, _ := rota.Span(all); isLongGap(d, o.Special, last+1, resumes-1) {
		cause += "; if they are kept, chats do not ring " + formatDates(last+1, resumes-1)
	}

	return imp.out.Ask(imp.given, sheet.OpenQuestion{ID: "later-shifts", Cause: cause, Options: []sheet.Option{
		{ID: keepLater, Label: "Keep the later shifts"},
		{ID: deleteLater, Label: "Delete the later shifts"},
	}})
}

// askAboutGap asks before it leaves many open days between the earlier shifts and those of the file.
func (imp *importer) askAboutGap(d desk.Department, special []rota.SpecialHours, earlier []desk.Shift) {
	_, end := rota.Span(earlier)
	if !isLongGap(d, special, end+1, imp.first-1) {
		return
	}

	imp.out.Ask(imp.given, sheet.OpenQuestion{
		ID: "gap",
		Cause: fmt.Sprintf("more than %d open days lie between the old shifts and the new, so chats would not ring %s",
			maxGapDays, formatDates(end+1, imp.first-1)),
		Options: []sheet.Option{{ID: "accept", Label: "Leave those days without shifts"}},
	})
}

// isLongGap reports whether more than maxGapDays days from first to last inclusive are open.
func isLongGap(d desk.Department, special []rota.SpecialHours, first, last desk.Day) bool {
	open := 0
	for day := first; day <= last && open <= maxGapDays; day++ {
		if !rota.ClosedOn(d, special, day) {
			open++
		}
	}
	return open > maxGapDays
}

func formatDates(first, last desk.Day) string {
	if first == last {
		return "on " + rota.FormatLongDate(first)
	}
	return "from " + rota.FormatLongDate(first) + " to " + rota.FormatLongDate(last)
}

// describeKept counts the shifts that stay before and after the file's dates.
func describeKept(first, last desk.Day, earlier, shortened, later int) string {
	var sentences []string
	if earlier > 0 {
		sentences = append(sentences, fmt.Sprintf("Shifts that stay before %s: %d.", rota.FormatLongDate(first), earlier))
	}
	if shortened > 0 {
		sentences = append(sentences, fmt.Sprintf("Series that now end on %s: %d.", rota.FormatLongDate(first-1), shortened))
	}
	if later > 0 {
		sentences = append(sentences, fmt.Sprintf("Shifts that stay after %s: %d.", rota.FormatLongDate(last), later))
	}
	return strings.Join(sentences, " ")
}
