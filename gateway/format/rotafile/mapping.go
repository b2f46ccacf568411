// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// Options for titles and shift kinds. Those for titles have a space, unlike usernames.
const (
	noShift = "no shift"
	isShift = "shift"
	asNamed = "as named"
)

var shiftKinds = sheet.Target{
	Name:    "Shift kind",
	Options: []sheet.Option{{ID: noShift, Label: "No shift"}, {ID: isShift, Label: "Shift"}},
}

// personTarget offers the department's members for a name or an event title.
func (m *staffMatcher) personTarget(staff []*desk.Staff) sheet.Target {
	options := []sheet.Option{shiftKinds.Options[0], {ID: asNamed, Label: "Those named"}}
	for _, s := range staff {
		if m.byMail[s.Account] == s && m.isMember(s) {
			options = append(options, sheet.PersonOption(s))
		}
	}
	return sheet.Target{Name: "Person", Options: options}
}

// entry is what a row or an event says about who works it.
type entry struct {
	heading, title, place string
	address               string        // a row's email address
	byAddress             []*desk.Staff // matched by address, or attendees
}

// mapStaff returns who works an entry.
func (imp *importer) mapStaff(e entry) (staff []*desk.Staff, warning string, err error) {
	staff, warning, err = imp.staff.assign(e.title, e.place, e.byAddress)
	if e.address != "" && len(e.byAddress) == 0 && !sheet.IsFullName(e.title) {
		err = fmt.Errorf("«%s» does not match a staff member", truncate(e.address))
	}

	// Events with one title but different attendees share a choice, so it cannot depend on them.
	text := strings.TrimSpace(e.title + " " + e.address)
	if e.address == "" && len(e.byAddress) > 0 {
		text += " (with attendees)"
	}

	v := imp.values.Map(imp.people, e.heading, text, func() sheet.Guess { return imp.guessStaff(e, err) })
	switch {
	case !imp.review && !imp.values.HasMappedValue(e.heading, text):
		return staff, warning, err
	case v.Chosen && v.Choice == noShift:
		return nil, "", fmt.Errorf("«%s» is mapped to no shift", truncate(text))
	case v.Choice == noShift:
		return nil, "", cmp.Or(err, fmt.Errorf("«%s» is not mapped to a shift", truncate(text)))
	case !v.Chosen:
		return staff, warning, err
	case v.Choice != asNamed:
		return []*desk.Staff{imp.staff.byMail[v.Choice]}, "", nil
	case err == nil:
		return staff, "", nil
	}

	staff = slices.Clone(e.byAddress)
	for _, name := range imp.staff.parseTitle(e.title, e.place).names {
		if s, err := imp.staff.choose(name); err == nil && !slices.Contains(staff, s) {
			staff = append(staff, s)
		}
	}
	if len(staff) == 0 {
		return nil, "", err
	}
	return staff, "", nil
}

// guessStaff is sure of a shift only if the title is understood. err is the result of assign.
func (imp *importer) guessStaff(e entry, err error) sheet.Guess {
	switch {
	case err != nil && checkLabel(e.title) != nil:
		return sheet.SureGuess(noShift)
	case err != nil:
		return sheet.Guess{}
	}

	t, _ := imp.staff.parseTitle(e.title, e.place).substitute()
	identified := e.address != "" && len(e.byAddress) > 0        // however the name is spelled
	labelled := len(t.names) > 0 && !hasUnknownWords(t.gaps[1:]) // "Rare books: Ana"

	switch {
	case !hasUnknownWords(t.gaps):
		return sheet.SureGuess(asNamed)
	case isWhereabouts(e.title), endsWithWhereabouts(e.title):
		return sheet.AssumedGuess(asNamed)
	case identified:
		return sheet.SureGuess(asNamed)
	case labelled, namesDuty(e.title):
		return sheet.LikelyGuess(asNamed)
	}
	return sheet.AssumedGuess(asNamed)
}

func hasUnknownWords(gaps []string) bool { return strings.Trim(strings.Join(gaps, ""), "| ") != "" }

func namesDuty(text string) bool {
	return dutyNouns().MatchString(strings.Join(sheet.Words(text), " "))
}

// isWhereabouts reports whether a label says where a person is, without naming a duty.
func isWhereabouts(text string) bool {
	words := sheet.Words(text)
	return len(words) > 1 && words[0] == "at" && !namesDuty(text)
}

func endsWithWhereabouts(text string) bool {
	words := sheet.Words(text)
	i := slices.Index(words, "at")
	return i > 0 && i < len(words)-1 && !namesDuty(text)
}

// mapKinds returns an error unless every column that can mark an absence is mapped to a shift.
func (imp *importer) mapKinds(row sheet.Row, name string) (err error) {
	const outOfOffice = "4" // in Outlook's "Show time as"

	if allDay, _ := sheet.Bool(row.Cell("all day")); allDay {
		err = errors.New("it lasts all day")
	}

	for _, field := range []string{"absent", "status", "show as", "times", "who", "place", "notes"} {
		for heading, cell := range row.Cells(field) {
			away := field == "show as" && cell == outOfOffice
			absent := away || checkLabel(cell) != nil || (field == "absent" && sheet.IsSet(cell))
			incidental := field == "times" || field == "who" || field == "place"
			if (incidental && !absent) || (field == "who" && strings.Contains(name, cell)) {
				continue
			}

			v := imp.values.Map(shiftKinds, heading, cell, func() sheet.Guess { return imp.guessKind(field, heading, cell, absent) })
			switch {
			case err != nil:
			case v.Choice == isShift && absent && !v.Chosen:
				imp.out.Warn(row.Line, "the note «%s» may cancel this shift; if so, map it to no shift", truncate(cell))
			case v.Choice == isShift && v.NeedsChoice():
				imp.warnOnce(row.Line, assumedShift(heading, cell))
			case v.Choice == isShift:
			case !v.Mapped():
				err = fmt.Errorf("«%s» in the column «%s» is not mapped to a shift", truncate(cell), truncate(heading))
			case away:
				err = fmt.Errorf("«%s» is leave, not a shift", truncate(name))
			default:
				err = fmt.Errorf("%s is not on duty («%s» is «%s»)", truncate(name), truncate(heading), truncate(cell))
			}
		}
	}
	return err
}

func (imp *importer) guessKind(field, heading, cell string, absent bool) sheet.Guess {
	switch {
	case absent && field == "notes" && !isLabel(cell):
		return sheet.AssumedGuess(isShift)
	case absent:
		return sheet.SureGuess(noShift)
	case field == "absent", field == "show as", !hasUnknownWords(imp.staff.parseTitle(cell, "").gaps):
		return sheet.SureGuess(isShift)
	case isWhereabouts(cell), field == "status" && !namesDuty(cell):
		return sheet.AssumedGuess(isShift)
	}
	return sheet.LikelyGuess(isShift)
}

func assumedShift(heading, value string) string {
	return fmt.Sprintf("«%s» under «%s» counts as a shift; if it is an absence, map it to no shift", truncate(value), truncate(heading))
}

// mapCategories is mapKinds for an event.
func (imp *importer) mapCategories(e *event) (err error) {
	const heading = "Categories"

	for _, text := range e.categories {
		absence := checkLabel(text)
		v := imp.values.Map(shiftKinds, heading, text, func() sheet.Guess { return imp.guessKind("", heading, text, absence != nil) })
		if v.Choice == noShift {
			err = cmp.Or(absence, fmt.Errorf("the category «%s» is not mapped to a shift", truncate(text)))
		} else if v.NeedsChoice() {
			imp.warnOnce(e.line, assumedShift(heading, text))
		}
	}
	return err
}
