// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// Limits for imported files.
const (
	MaxFile           = 512 << 10           // bytes
	maxEntries        = 5000                // events or rows
	maxExpandedShifts = 20 * desk.MaxShifts // stop early: a few recurring events can yield many shifts
)

// Imported is the result of Import.
type Imported struct {
	sheet.Report // warnings are sorted by line
	Shifts       []desk.Shift
	Over         int // number of past shifts that were skipped

	Kept     []desk.Shift // what stays of ImportOptions.Current
	Stays    string       // describes Kept in sentences, or is ""
	replaced []desk.Shift // the current shifts of which nothing stays
}

// ImportOptions holds the user's choices and the department's schedule for Import.
type ImportOptions struct {
	Order     rota.DateOrder
	Overrides sheet.Overrides
	Review    bool                // the user sees the mapping before importing
	Current   []desk.Shift        // the stored rota, which the file replaces from its first date on
	Special   []rota.SpecialHours // the department's holidays
}

// Import parses an iCalendar file (RFC 5545) or a table (see canonicalColumns) into a department's
// shifts. staff lists all accounts, and o.Overrides changes a table's column mapping. Invalid entries
// are skipped and reported with their line numbers.
//
// Import fails if the file is too large or in neither format. If o.Order is unknown and the day/month
// order cannot be inferred, the error is a *rota.AmbiguousDates.
func Import(data []byte, d desk.Department, staff []*desk.Staff, now time.Time, o ImportOptions) (Imported, error) {
	if len(data) > MaxFile {
		return Imported{}, fmt.Errorf("the file is larger than %d KiB; export fewer weeks", MaxFile>>10)
	}

	zone, err := rota.LoadZone(d)
	if err != nil {
		return Imported{}, err
	}

	imp := &importer{
		order:      o.Order,
		givenOrder: o.Order,
		first:      math.MaxUint32,
		given:      o.Overrides,
		review:     o.Review,
		zone:       zone,
		now:        now,
		today:      desk.DayOf(now.In(zone)),
		staff:      newStaffMatcher(d, staff),
		zones:      map[string]zoneInfo{},
		warned:     map[string]bool{},
		added:      map[string]bool{},
	}
	imp.values = sheet.NewMapper(&imp.out.Report, o.Overrides, o.Review)
	imp.people = imp.staff.personTarget(staff)

	if text, decoding, ok := calendarText(data, o.Overrides); ok {
		decoding.Describe(&imp.out.Report)
		err = imp.importCalendar(text)
	} else {
		err = imp.importTable(data)
	}

	if err == nil {
		err = imp.replace(d, staff, o)
	}

	slices.SortStableFunc(imp.out.Remarks, func(a, b sheet.Warning) int { return a.Line - b.Line })
	return imp.out, err
}

// calendarText decodes data and reports whether it is an iCalendar file.
func calendarText(data []byte, overrides sheet.Overrides) (text string, decoding sheet.Decoding, ok bool) {
	text, decoding, _ = sheet.Decode(data, overrides.Encoding()) // importTable reports the error, unless it is a workbook
	text = strings.TrimSpace(text)
	_, ok = cutPrefixFold(text, "BEGIN:VCALENDAR")
	return text, decoding, ok
}

// importer holds the state of one Import call.
type importer struct {
	order        rota.DateOrder // for dates in a table
	givenOrder   rota.DateOrder // as the user chose it
	given        sheet.Overrides
	review       bool
	zone         *time.Location
	now          time.Time
	today        desk.Day
	first        desk.Day // the first date of the file's shifts, even past ones; 0 if one has none
	staff        *staffMatcher
	zones        map[string]zoneInfo       // cache, by TZID
	defined      map[string]*time.Location // VTIMEZONE definitions, by TZID
	defaultTZID  string                    // X-WR-TIMEZONE, if any
	uses24Hour   bool                      // a time in the table is on the 24-hour clock
	grid         string                    // see sheet.Table.GridKind
	timesInCells bool                      // a grid's cells hold times instead of names
	datedRows    bool                      // the table has a date column
	warned       map[string]bool
	added        map[string]bool // the table's shifts so far
	refusal      error           // the first row that stops the whole import
	values       *sheet.Mapper
	people       sheet.Target
	out          Imported
}

// warnOnce reports a warning, if any, for the first entry that causes it.
func (imp *importer) warnOnce(line int, warning string) {
	if warning != "" && !imp.warned[warning] {
		imp.warned[warning] = true
		imp.out.Warn(line, "%s", warning)
	}
}

// isOver reports whether a shift's last day has passed.
func (imp *importer) isOver(shift desk.Shift) bool { return shift.Last != 0 && shift.Last < imp.today }

// add appends a copy of each shift for each account, skipping shifts that have ended.
func (imp *importer) add(line int, accounts []string, place string, shifts []desk.Shift) {
	for _, shift := range shifts {
		imp.first = min(imp.first, shift.First)
		shift.Location = truncate(place)
		shift.Except = slices.DeleteFunc(slices.Clone(shift.Except), func(d desk.Day) bool { return d < imp.today })
		slices.Sort(shift.Except)
		shift.Except = slices.Compact(shift.Except)

		switch {
		case imp.isOver(shift):
			imp.out.Over++
			continue
		case len(shift.Except) > desk.MaxShiftExceptions:
			imp.out.Skip(line, "it has more than %d exceptions", desk.MaxShiftExceptions)
			continue
		case len(shift.Except) == 0:
			shift.Except = nil
		}

		for _, account := range accounts {
			shift.Staff = account
			imp.out.Shifts = append(imp.out.Shifts, shift)
		}
	}
}
