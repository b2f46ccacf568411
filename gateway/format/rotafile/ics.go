// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// property is one content line of a calendar (RFC 5545 §3.1), unfolded.
type property struct {
	line   int
	name   string // upper case
	params map[string]string
	value  string
}

// event holds the VEVENT properties that a rota uses.
type event struct {
	line       int
	uid        string
	summary    string
	location   string
	categories []string
	// Attendees' email addresses.
	attending    []string
	notAttending []string // declined or tentative

	start          localTime
	end            localTime
	length         time.Duration // DURATION
	rule           string
	except         []localTime
	recurrenceID   localTime // RECURRENCE-ID: the occurrence that this event overrides
	thisAndFuture  bool      // RANGE=THISANDFUTURE
	series         *event    // the series that a THISANDFUTURE event overrides
	supersededFrom desk.Day  // first day covered by a THISANDFUTURE override, or 0
	cancelled      bool
	leave          bool  // marked as out of office
	hasBusyStatus  bool  // it says whether it is leave
	err            error // first error in its properties
}

// importCalendar imports a VCALENDAR. Overrides are processed after their series, regardless of
// their order in the file.
func (imp *importer) importCalendar(text string) error {
	imp.defined = definedZones(text)
	if match := wrTimezone().FindStringSubmatch(text); match != nil {
		imp.defaultTZID = match[1]
	}

	var events, overrides []*event
	var current *event
	depth := 0 // nesting of components such as VALARM within the event
	for p := range properties(text) {
		kind := strings.ToUpper(strings.TrimSpace(p.value))
		switch {
		case p.name == "METHOD" && kind == "CANCEL":
			return errors.New("this file is a cancellation; export the whole calendar instead")
		case p.name == "BEGIN" && current != nil:
			depth++
		case p.name == "END" && current != nil && depth > 0:
			depth--
		case p.name == "BEGIN" && kind == "VEVENT":
			current = &event{line: p.line}
		case p.name == "END" && kind == "VEVENT" && current != nil:
			if current.recurrenceID == (localTime{}) {
				events = append(events, current)
			} else {
				overrides = append(overrides, current)
			}

			if len(events)+len(overrides) > maxEntries {
				return fmt.Errorf("the file has more than %d events; export fewer weeks", maxEntries)
			}
			current = nil
		case current != nil && depth == 0:
			current.err = cmp.Or(current.err, current.setProperty(imp, p))
		}
	}

	if current != nil {
		imp.out.Skip(current.line, "the event has no end")
	}

	for _, e := range slices.Concat(events, overrides) {
		e.rule = localizeWeekdays(e.rule, e.start)
	}

	for _, e := range linkOverrides(events, overrides) {
		if len(imp.out.Shifts) > maxExpandedShifts {
			break // Import reports the excess
		}
		if err := imp.importEvent(e); err != nil {
			imp.out.Skip(e.line, "%s", err)
		}
	}

	return nil
}

// linkOverrides applies events with a RECURRENCE-ID to their series, by excluding one day or ending
// the series early. It returns events followed by overrides.
func linkOverrides(events, overrides []*event) []*event {
	series := map[string]*event{}
	for _, e := range slices.Backward(events) {
		series[e.uid] = e
	}

	slices.SortStableFunc(overrides, func(a, b *event) int { return cmp.Compare(a.recurrenceID.day, b.recurrenceID.day) })
	for _, e := range overrides {
		s := series[e.uid]
		if s == nil {
			continue
		}

		if strings.TrimSpace(e.summary) == "" && e.uid != "" && !s.cancelled {
			e.inherit(s)
		}
		if !e.thisAndFuture {
			s.except = append(s.except, localTime{day: e.recurrenceID.day})
			continue
		}

		s.supersededFrom = e.recurrenceID.day
		e.series = cmp.Or(s.series, s)
		series[e.uid] = e
	}

	return append(events, overrides...)
}

// inherit gives an override the title of its series, and those other details that it lacks.
func (e *event) inherit(series *event) {
	e.summary = series.summary
	e.location = cmp.Or(e.location, series.location)
	if len(e.attending)+len(e.notAttending) == 0 {
		e.attending = series.attending
		e.notAttending = series.notAttending
	}
	if len(e.categories) == 0 {
		e.categories = series.categories
	}
	if !e.hasBusyStatus {
		e.leave = series.leave
	}
}

// setProperty applies one content line to e.
func (e *event) setProperty(imp *importer, p property) (err error) {
	switch p.name {
	case "UID":
		e.uid = p.value
	case "SUMMARY":
		e.summary = unescapeText(p.value)
	case "LOCATION":
		e.location = unescapeText(p.value)
	case "CATEGORIES":
		e.categories = append(e.categories, unescapeText(p.value))
	case "ATTENDEE":
		kind := strings.ToUpper(p.params["CUTYPE"])
		answer := strings.ToUpper(p.params["PARTSTAT"])
		role := strings.ToUpper(p.params["ROLE"])
		address, ok := cutPrefixFold(p.value, "mailto:")
		switch {
		case !ok || kind == "ROOM" || kind == "RESOURCE":
		case role == "NON-PARTICIPANT", role == "OPT-PARTICIPANT" && answer != "ACCEPTED" && answer != "DECLINED":
		case answer == "DECLINED", answer == "TENTATIVE", answer == "DELEGATED":
			e.notAttending = append(e.notAttending, address)
		default:
			e.attending = append(e.attending, address)
		}
	case "STATUS":
		status := strings.ToUpper(strings.TrimSpace(p.value))
		e.cancelled = status == "CANCELLED" || status == "CANCELED"
		if status == "TENTATIVE" {
			return errors.New("it is tentative")
		}
	case "X-MICROSOFT-CDO-BUSYSTATUS", "X-MICROSOFT-CDO-INTENDEDSTATUS":
		e.hasBusyStatus = true
		e.leave = e.leave || strings.EqualFold(strings.TrimSpace(p.value), "OOF")
	case "DTSTART":
		e.start, err = imp.parseTime(p, p.value)
	case "DTEND":
		e.end, err = imp.parseTime(p, p.value)
	case "DURATION":
		e.length, err = parseDuration(p.value)
	case "RRULE":
		if e.rule != "" {
			return errors.New("it has two recurrence rules")
		}
		e.rule = p.value
	case "RECURRENCE-ID":
		e.thisAndFuture = strings.EqualFold(p.params["RANGE"], "THISANDFUTURE")
		e.recurrenceID, err = imp.parseTime(p, p.value)
	case "RDATE", "EXRULE":
		return fmt.Errorf("it repeats by %s, which is not supported", p.name)
	case "EXDATE":
		for one := range strings.SplitSeq(p.value, ",") {
			x, err := imp.parseTime(p, one)
			if err != nil {
				return err
			}
			e.except = append(e.except, x)
			if len(e.except) > maxEntries {
				return errors.New("it has too many exceptions")
			}
		}
	}
	return err
}

// importEvent converts an event to shifts and adds them to the result.
func (imp *importer) importEvent(e *event) error {
	switch {
	case e.cancelled:
		return nil
	case e.err != nil:
		return e.err
	case e.start == (localTime{}):
		return errors.New("the event has no start time")
	case e.leave:
		return fmt.Errorf("«%s» is leave, not a shift", truncate(e.summary))
	}

	imp.values.StartRow(e.line, e.summary)
	if err := imp.mapCategories(e); err != nil {
		return err
	}

	shift, err := imp.firstShift(e)
	if err != nil {
		return err
	}

	shifts, err := imp.eventShifts(e, shift)
	if err != nil {
		return err
	}

	accounts, err := imp.eventStaff(e)
	if len(accounts) > 0 && err != nil {
		imp.out.Warn(e.line, "%s", err)
	} else if err != nil {
		return err
	}

	imp.add(e.line, accounts, e.location, shifts)
	return nil
}

// eventShifts applies an event's recurrence rule and exceptions to its first shift.
func (imp *importer) eventShifts(e *event, shift desk.Shift) ([]desk.Shift, error) {
	rule := e.rule
	last := desk.Day(0)
	if e.series != nil && rule == "" {
		var err error
		rule, last, err = imp.inheritedRule(e)
		if err != nil {
			return nil, err
		}
	}

	shifts := []desk.Shift{shift}
	if rule != "" {
		if shift.First != shift.Last {
			return nil, errors.New("it repeats and lasts longer than a day")
		}
		if e.start.dayOffset != 0 && isMonthly(rule) {
			return nil, fmt.Errorf(
				"it repeats monthly in a time zone where the date differs from the department's (%s)", imp.zone)
		}

		var err error
		shifts, err = imp.applyRule(e.line, shift, rule)
		if err != nil {
			return nil, err
		}
		if e.start.zone != nil && !imp.endBeforeDrift(e.start.zone, shifts) {
			return nil, fmt.Errorf("it repeats in the time zone %s, whose daylight saving dates differ from the department's (%s)",
				e.start.zone, imp.zone)
		}
	}

	if e.supersededFrom != 0 && (last == 0 || e.supersededFrom <= last) {
		last = e.supersededFrom - 1
	}

	for i := range shifts {
		if last != 0 && (shifts[i].Last == 0 || shifts[i].Last > last) {
			shifts[i].Last = last
		}
		if shifts[i].First == shifts[i].Last {
			continue
		}

		for _, x := range e.except {
			shifts[i].Except = append(shifts[i].Except, x.day)
		}
	}

	return slices.DeleteFunc(shifts, func(shift desk.Shift) bool {
		onFirstDay := func(x localTime) bool { return x.day == shift.First }
		excluded := shift.Last == shift.First && slices.ContainsFunc(e.except, onFirstDay)
		return shift.Last != 0 && (shift.Last < shift.First || excluded)
	}), nil
}

// endBeforeDrift reports whether all shifts end before the offset between zone and the department's
// zone changes.
func (imp *importer) endBeforeDrift(zone *time.Location, shifts []desk.Shift) bool {
	for i := range shifts {
		first := shifts[i].First
		last := shifts[i].Last
		if last == 0 || last > first+horizonDays {
			return false
		}
		if !constantOffset(zone, imp.zone, rota.WallTime(imp.zone, first, shifts[i].From), rota.WallTime(imp.zone, last, shifts[i].From)) {
			return false
		}
	}
	return true
}

// inheritedRule returns the RRULE that a THISANDFUTURE override takes from its series, and the
// series' last day, or 0 if it has no end.
func (imp *importer) inheritedRule(e *event) (rule string, last desk.Day, err error) {
	shift, err := imp.firstShift(e.series)
	if err != nil || e.series.rule == "" {
		return "", 0, err
	}

	all, err := imp.applyRule(e.line, shift, e.series.rule)
	if err != nil {
		return "", 0, err
	}

	for i := range all {
		last = max(last, all[i].Last)
	}

	var parts []string
	for part := range strings.SplitSeq(strings.ToUpper(e.series.rule), ";") {
		name, value, _ := strings.Cut(part, "=")
		moved := e.start.day.Weekday() != e.recurrenceID.day.Weekday()
		switch {
		case name == "COUNT" || name == "UNTIL":
		case name == "BYDAY" && moved && strings.Contains(value, ","):
			return "", 0, errors.New("it reschedules part of a series")
		case name == "BYDAY" && moved: // without BYDAY, the override repeats on its new weekday
		default:
			parts = append(parts, part)
		}
	}

	return strings.Join(parts, ";"), last, nil
}

// firstShift returns the shift for an event's first occurrence. An all-day event of several days
// becomes a daily shift.
func (imp *importer) firstShift(e *event) (desk.Shift, error) {
	shift := desk.Shift{Every: 1, First: e.start.day, Last: e.start.day, From: e.start.minute}
	minutes := int64(e.length / time.Minute)
	switch {
	case e.end != (localTime{}):
		minutes = (int64(e.end.day)-int64(e.start.day))*1440 + int64(e.end.minute) - int64(e.start.minute)
	case e.length == 0 && e.start.dateOnly:
		minutes = 1440
	}

	switch {
	case minutes <= 0:
		return shift, errors.New("it doesn't end after it begins")
	case minutes > 1440 && e.start.dateOnly && minutes%1440 == 0 && minutes < 1440*maxEntries:
		shift.Last += desk.Day(minutes/1440 - 1)
		minutes = 1440
	case minutes > 1440:
		return shift, errors.New("it lasts longer than a day")
	}

	shift.To = shift.From + uint16(minutes)
	return shift, nil
}

// eventStaff returns the accounts that work an event, matched by attendee address or else by the
// names in its summary.
func (imp *importer) eventStaff(e *event) ([]string, error) {
	var found []*desk.Staff
	for _, mail := range e.attending {
		if s := imp.staff.matchEmail(mail); s != nil {
			found = append(found, s)
		}
	}

	found, warning, err := imp.mapStaff(entry{heading: "Title", title: e.summary, place: e.location, byAddress: found})
	if err != nil {
		return nil, err
	}

	for _, mail := range e.notAttending {
		s := imp.staff.matchEmail(mail)
		found = slices.DeleteFunc(found, func(x *desk.Staff) bool { return x == s })
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("«%s» was declined or is tentative", truncate(e.summary))
	}

	imp.warnOnce(e.line, warning)
	return imp.staff.memberAccounts(found)
}

// cutPrefixFold is a case-insensitive strings.CutPrefix.
func cutPrefixFold(s, prefix string) (string, bool) {
	if len(s) < len(prefix) || !strings.EqualFold(s[:len(prefix)], prefix) {
		return s, false
	}
	return s[len(prefix):], true
}

// unescapeText unescapes a TEXT value (RFC 5545 §3.3.11), turning newlines into spaces.
func unescapeText(s string) string {
	return strings.NewReplacer(`\\`, `\`, `\n`, " ", `\N`, " ", `\,`, ",", `\;`, ";").Replace(s)
}
