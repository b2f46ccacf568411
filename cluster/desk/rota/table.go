// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
)

// canonicalColumns lists refdesk's own headings for a shift table. The first four are required.
// "days" holds weekdays (mon-fri) or a date, "first" and "last" hold one date each, and "except" a
// list of dates.
const canonicalColumns = "who, days, from, to, place, first, last, except"

// Names returns the recognised column headings for each field, including those of LibStaffer,
// Deputy, When2Work and calendar exports, and translations.
func Names() sheet.Names {
	return sheet.Names{
		"who":         "who employee employeename staff staffname staffmember person name teammember assignedto subject mitarbeiter mitarbeiterin wer quien empleado empleada personal qui employe",
		"given name":  "firstname vorname prenom nombre",
		"family name": "lastname surname nachname apellido apellidos",
		"email":       "email emailaddress mail correo courriel",
		"date":        "date startdate shiftdate datum fecha",
		"days":        "days day weekday weekdays tag tage wochentag wochentage dia dias jour jours",
		"from":        "from start starttime begin begins shiftstart von beginn desde inicio debut",
		"to":          "to end endtime ends until shiftend finish bis ende hasta fin",
		"end date":    "enddate",
		"all day":     "alldayevent allday",
		"place":       "place where location ort standort lugar lieu position area",
		"hours":       "paidhours",
		"first":       "first firstday validfrom",
		"last":        "last lastday validuntil",
		"except":      "except exceptions notondays",
	}
}

// importTable imports a table with one shift per row.
func (imp *importer) importTable(data []byte) error {
	t, err := sheet.Read(bytes.NewReader(data), sheet.Kind{
		Bytes: MaxFile,
		Large: "export fewer weeks",
		Given: imp.given,
		Names: Names(),
	})
	if err != nil {
		return err
	}

	imp.out.Report = t.Report()
	for _, either := range [][]string{{"who", "given name", "email"}, {"days", "date"}, {"from"}, {"to"}} {
		if !t.Has(either...) {
			return fmt.Errorf("the headings have to name the columns; «%s» is missing of: %s", either[0], canonicalColumns)
		}
	}

	var rows []sheet.Row
	var dates []string
	for row, ok := t.Next(); ok; row, ok = t.Next() {
		if len(rows) == maxEntries {
			return fmt.Errorf("the file has more than %d rows", maxEntries)
		}
		rows = append(rows, row)
		if d := dayCell(row); strings.ContainsAny(d, "0123456789") {
			dates = append(dates, d)
		}
		dates = append(dates, row.Cell("first"), row.Cell("last"))
	}

	if imp.order == Unsure {
		order, err := OrderOf(dates)
		if err != nil && t.Has("all day", "hours") { // calendar and When2Work exports use US dates
			order = MonthFirst
			err = nil
		}
		if err != nil {
			return err
		}

		imp.order = order
	}

	for _, row := range rows {
		if !row.Whole {
			imp.out.Skip(row.Line, "the row has quotation marks that don't match")
		} else if err := imp.importRow(row); err != nil {
			imp.out.Skip(row.Line, "%s", err)
		}
	}
	return nil
}

// dayCell returns a row's date or, if it has none, its weekdays. A weekday next to a date is
// redundant.
func dayCell(row sheet.Row) string { return cmp.Or(row.Cell("date"), row.Cell("days")) }

func (imp *importer) importRow(row sheet.Row) error {
	name := cmp.Or(row.Cell("who"), strings.TrimSpace(row.Cell("given name")+" "+row.Cell("family name")))
	days := dayCell(row)
	from := row.Cell("from")
	to := row.Cell("to")
	if name+days+from+to == "" {
		return nil
	}
	if strings.EqualFold(row.Cell("all day"), "true") {
		return errors.New("it lasts all day")
	}

	var found []*desk.Staff
	var err error
	if s := imp.staff.matchEmail(row.Cell("email")); s != nil {
		found = []*desk.Staff{s}
	} else if found, err = imp.staff.matchNames(name); err != nil {
		return err
	}

	accounts, err := imp.staff.memberAccounts(found)
	if err != nil {
		return err
	}

	dates := []string{days, row.Cell("first"), row.Cell("last"), row.Cell("except")}
	for i, d := range dates {
		dates[i], err = imp.toISODates(d)
		if err != nil {
			return err
		}
	}

	shift, err := ParseShift(dates[0], from, to, dates[1], dates[2], dates[3])
	if err == nil {
		imp.add(row.Line, accounts, row.Cell("place"), []desk.Shift{shift})
	}
	return err
}

// toISODates rewrites the dates in a cell as a comma-separated list in ISO 8601 format, using the
// file's date order. Weekdays are returned unchanged.
func (imp *importer) toISODates(cell string) (string, error) {
	if !strings.ContainsAny(cell, "0123456789") {
		return cell, nil
	}
	if d, err := parseDateInOrder(cell, imp.order); err == nil {
		return isoDate(d), nil
	}

	var out []string
	for one := range strings.FieldsFuncSeq(cell, func(r rune) bool { return r == ' ' || r == ',' || r == ';' }) {
		d, err := parseDateInOrder(one, imp.order)
		if err != nil {
			return "", err
		}
		out = append(out, isoDate(d))
	}

	return strings.Join(out, ","), nil
}

// ParseShift parses a shift from user input. days is a set of weekdays (mon-fri) or a single date,
// and from and to are times. The dates first and last and the date list except are optional.
func ParseShift(days, from, to, first, last, except string) (shift desk.Shift, err error) {
	shift.Every = 1
	shift.From, shift.To, err = ParseTimes(from, to)
	if err != nil {
		return shift, err
	}

	if strings.ContainsAny(days, "0123456789") {
		shift.First, err = ParseDate(days)
		shift.Last = shift.First
		if first+last+except != "" && err == nil {
			err = errors.New("a shift on one date has no first and last day and no exceptions")
		}
		return shift, err
	}

	shift.Days, err = ParseWeekdays(days)
	if err != nil {
		return shift, err
	}
	if first != "" {
		shift.First, err = ParseDate(first)
	}
	if last != "" && err == nil {
		shift.Last, err = ParseDate(last)
	}

	if err != nil {
		return shift, err
	}
	if shift.Last != 0 && shift.Last < shift.First {
		return shift, errors.New("it ends before it begins")
	}

	for word := range strings.FieldsFuncSeq(except, func(r rune) bool { return r == ' ' || r == ',' || r == ';' }) {
		day, err := ParseDate(word)
		if err != nil {
			return shift, err
		}
		shift.Except = append(shift.Except, day)
	}
	return shift, nil
}
