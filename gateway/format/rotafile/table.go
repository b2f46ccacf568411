// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// canonicalColumns lists refdesk's own headings for a shift table. The first four are required.
// "days" holds weekdays (mon-fri) or a date, "first" and "last" hold one date each, and "except" a
// list of dates.
const canonicalColumns = "who, days, from, to, place, first, last, except"

// Headings returns the recognised column headings for each field, including those of LibStaffer,
// Deputy, When2Work, Teams Shifts and calendar exports, and translations.
func Headings() sheet.Headings {
	return sheet.Headings{
		"who": "who employee employeename staff staffname staffmember person name fullname member " +
			"teammember librarian assignedto mitarbeiter mitarbeiterin mitglied wer quien " +
			"empleado empleada personal miembro qui employe membre agent agentname nom | subject title " +
			"summary betreff objet asunto",
		"substitute": "substitute sub coveredby replacement replacedby takenby swappedwith vertretung " +
			"vertretendurch remplacant remplacepar sustituto suplente",
		"given name":  "firstname vorname prenom nombre",
		"family name": "lastname surname nachname apellido apellidos nomdefamille",
		"email": "email emailaddress workemail mail emailadresse geschaftlicheemail correo " +
			"correoelectronico courriel emailprofessionnel",
		"date": "date startdate shiftdate shiftstartdate datum startdatum beginntam fecha " +
			"fechadeinicio fechadecomienzo datededebut",
		"days": "days day weekday weekdays dayofweek tag tage wochentag wochentage dia dias jour jours",
		"from": "from start starts starttime begin begins shiftstart shiftstarttime von beginn anfang " +
			"startzeit beginntum desde inicio comienzo horadeinicio debut heurededebut timein " +
			"timefrom fromtime",
		"to": "to end endtime ends until shiftend shiftendtime finish finishtime bis ende endzeit " +
			"endetum hasta fin finalizacion horadefin horadefinalizacion heuredefin timeout " +
			"timeto totime",
		"times":    "time times zeit uhrzeit horaire horaires horario | hours shift",
		"end date": "enddate shiftenddate enddatum endetam datedefin fechadefin fechadefinalizacion",
		"all day":  "alldayevent allday ganztagigesereignis ganztagig journeeentiere todoeldia",
		"place":    "place where location ort standort lugar ubicacion lieu emplacement position area",
		"status": "status shiftstatus type shifttype category categories customlabel art typ kategorie " +
			"kategorien statut categorie estado tipo categorias",
		"show as": "showtimeas showas zeitspannezeigenals afficherladisponibilite disponibilite mostrarlahoracomo",
		"absent": "cancelled canceled deleted absent absence leave onleave leavetype timeoff " +
			"timeoffreason timeofftype abgesagt abwesenheit annule cancelado",
		"notes":  "note notes comment comments description bemerkung notizen remarque commentaire notas",
		"hours":  "paidhours",
		"first":  "first firstday validfrom",
		"last":   "last lastday validuntil",
		"except": "except exceptions notondays",

		sheet.DayHeading:    "",
		sheet.TimeHeading:   "",
		sheet.PersonHeading: "",
	}
}

// importTable imports a table with one shift per row, or a grid.
func (imp *importer) importTable(data []byte) error {
	t, err := sheet.Read(bytes.NewReader(data), sheet.TableKind{
		Bytes:     MaxFile,
		Large:     "export fewer weeks",
		Overrides: imp.given,
		Names:     Headings(),

		Prefixes:   strings.Fields("scheduled shift event employee staff"),
		Unprefixed: []string{"who"},

		Sheets: "Put all shifts on one sheet: in a grid, the weeks side by side under their dates. " +
			"Sheets with dates can also be imported one by one, the earliest first",
		FillMerged: true,
		NamesStaff: imp.staff.isNamedBy,
		HasColumns: imp.hasColumns,
	})
	if err != nil {
		return err
	}

	detectDate(t)
	if err := imp.unpivot(t); err != nil {
		imp.out.Report = t.Report()
		return err
	}
	detectEmail(t)

	// Any other column may mark an absence, such as a pay code. In a grid, mapped or not, it is more
	// likely to be another day.
	isList := imp.grid == "" && missingField(t, t.Has("from")) == ""
	t.Detect(func(_, cell string) string {
		if _, isFlag := sheet.Bool(cell); isList && !isFlag && (checkLabel(cell) != nil || isWhereabouts(cell)) {
			return "notes"
		}
		return ""
	})

	imp.datedRows = t.Has("date")
	imp.out.Report = t.Report()
	if err := t.PrepareGrid(&imp.out.Report, GridDays(t, true)); err != nil {
		return err
	}

	t.WarnOfDiscarded(&imp.out.Report, "status", "show as", "absent", "notes")
	if err := t.CheckDateColumns("date", "end date", "days", "from", "to", "times", "first", "last"); err != nil {
		return err
	}

	var rows []sheet.Row
	var dates rota.DateSamples
	for row := range t.Rows() {
		if len(rows) == maxEntries {
			return fmt.Errorf("the file has more than %d rows, or cells of a grid", maxEntries)
		}
		rows = append(rows, row)

		s := imp.readSchedule(row)
		for _, date := range []string{s.days, s.endDate, s.first, s.last} {
			dates.Add(row.Line, date)
		}
		if imp.grid == sheet.DayHeading {
			dates.Add(row.Line, row.Cell("days"))
		}
		imp.uses24Hour = imp.uses24Hour || rota.ParseClockTime(s.from).Is24Hour() || rota.ParseClockTime(s.to).Is24Hour()
	}

	if field := missingField(t, len(dates) > 0); field != "" {
		if imp.grid == "" && imp.looksLikeGrid(imp.out.Unread) {
			return fmt.Errorf("the file looks like a grid; map each column of shifts to %q, %q or %q, whichever its heading is",
				sheet.DayHeading, sheet.TimeHeading, sheet.PersonHeading)
		}
		if imp.grid == sheet.DayHeading && !t.Has("from") {
			return errors.New("the grid needs a column that names each row's person or hours; map that column too")
		}

		imp.out.MissingField = field
		return fmt.Errorf("the column «%s» is missing; the columns are: %s", field, canonicalColumns)
	}

	if imp.order == rota.UnknownOrder {
		imp.order, err = dates.Order()
		if ambiguous, ok := errors.AsType[*rota.AmbiguousDates](err); ok && isUSFormat(t, rows) {
			imp.order = rota.MonthFirst
			imp.out.WarnAbout(sheet.AssumedDateOrder, "", ambiguous.Line,
				"%s was read as %s, as in US exports; if the day comes first, set the date order",
				ambiguous.Text, rota.FormatLongDate(ambiguous.Month))
		} else if err != nil {
			return err
		}
	}

	imp.importRows(t, rows)
	return imp.refusal
}

// importRows imports a table's rows, and warns where the shifts differ from what its author sees.
func (imp *importer) importRows(t *sheet.Table, rows []sheet.Row) {
	var imported []sheet.RowPosition
	var lines []int
	for _, row := range rows {
		before := len(imp.out.Shifts)
		if !row.Whole {
			imp.out.Skip(row.Line, "the row has quotation marks that don't match")
		} else if err := imp.importRow(row); err != nil {
			imp.out.Skip(row.Line, "%s", row.Locate(err))
		}
		if len(imp.out.Shifts) > before {
			imported = append(imported, row.Position)
			lines = append(lines, row.Line)
		}
	}

	t.AskAboutHidden(&imp.out.Report, imported)
	imp.checkWeekly(t, lines)
}

// hasColumns reports whether a table has the columns that a rota needs. A weekly grid qualifies even if
// its columns are not mapped yet, so that the user is shown those columns to map.
func (imp *importer) hasColumns(t *sheet.Table) bool {
	if t.Has(sheet.DayHeading, sheet.TimeHeading, sheet.PersonHeading) || imp.looksLikeGrid(t.FilledUnread()) {
		return true
	}

	detectDate(t)
	detectEmail(t)
	return missingField(t, startsHaveDates(t)) == ""
}

func detectDate(t *sheet.Table) {
	if !t.Has("days") && !startsHaveDates(t) {
		t.DetectByContent("date", rota.IsDate)
	}
}

func detectEmail(t *sheet.Table) {
	if !t.Has("who", "given name") {
		t.DetectByContent("email", func(cell string) bool { return strings.Contains(cell, "@") })
	}
}

// missingField returns the first required field that has no column, or "". hasDates means that the
// dates are part of the times.
func missingField(t *sheet.Table, hasDates bool) string {
	for _, either := range [][]string{{"who", "given name", "email"}, {"days", "date"}, {"from", "times"}, {"to", "times"}} {
		if !t.Has(either...) && (either[0] != "days" || !hasDates) {
			return either[0]
		}
	}
	return ""
}

func startsHaveDates(t *sheet.Table) bool {
	for row := range t.Peek() {
		if date, clock := sheet.SplitTimestamp(row, "from"); date != "" && clock != "" {
			return true
		}
	}
	return false
}

// isUSFormat recognises Google Calendar's CSV format and When2Work's US export. Outlook uses
// similar headings, but adds seconds and follows the computer's regional settings.
func isUSFormat(t *sheet.Table, rows []sheet.Row) bool {
	return t.HasHeading("alldayevent", "paidhours") && !t.Has("show as") && slices.ContainsFunc(rows, func(row sheet.Row) bool {
		from := row.Cell("from")
		return rota.ParseClockTime(from).HasMeridiem && strings.Count(from, ":") < 2
	})
}

// schedule holds the unparsed days and hours of a row.
type schedule struct {
	days        string // a date, or weekdays
	endDate     string
	from, to    string
	first, last string
}

func (imp *importer) readSchedule(row sheet.Row) schedule {
	startDate, from := imp.readTime(row, "from")
	endDate, to := imp.readTime(row, "to")
	switch {
	case imp.timesInCells, imp.grid == "" && from+to == "":
		from, to = splitTimeRange(row.Cell("times"))
	case imp.grid == sheet.TimeHeading, from+to == "":
		from, to = splitTimeLabel(row.Cell("times"))
	}

	return schedule{
		days:    cmp.Or(row.Cell("date"), startDate, row.Cell("days")), // a weekday next to a date is redundant
		endDate: cmp.Or(row.Cell("end date"), endDate),
		from:    rota.NormalizeClockTime(from),
		to:      rota.NormalizeClockTime(to),
		first:   row.Cell("first"),
		last:    row.Cell("last"),
	}
}

// readTime is like SplitTimestamp, but also accepts a bare hour, and converts a timestamp with a UTC
// offset to the department's time zone.
func (imp *importer) readTime(row sheet.Row, field string) (date, clock string) {
	date, clock = sheet.SplitTimestamp(row, field)
	if clock == "" {
		return "", row.Cell(field)
	}

	if at, err := rota.ParseTimestamp(date+" "+clock, imp.order, imp.zone); err == nil && strings.ContainsAny(clock, "zt+-") {
		at = at.In(imp.zone)
		return at.Format(time.DateOnly), at.Format("3:04pm")
	}
	return date, clock
}

func (imp *importer) importRow(row sheet.Row) error {
	name := rowName(row)
	s := imp.readSchedule(row)
	if name+s.days+s.from+s.to == "" {
		return nil
	}

	imp.values.StartRow(row.Line, name+", "+s.days)
	found, warning, err := imp.mapStaff(imp.rowEntry(row, name))
	if err := cmp.Or(imp.mapKinds(row, name), err); err != nil {
		return err
	}

	substitute := row.Cell("substitute")
	if sheet.IsSet(substitute) && sheet.Key(substitute) != "none" {
		// The column may also name a standby, so neither person is certain.
		return fmt.Errorf("it is unclear whether %s or the substitute «%s» is on duty; name only one, or ignore the column",
			truncate(name), truncate(substitute))
	}

	accounts, err := imp.staff.memberAccounts(found)
	if err != nil {
		return err
	}
	shift, err := imp.parseSchedule(row, s)
	if err != nil {
		return err
	}

	// A merged cell may cover several rows with the same hours.
	key := fmt.Sprintln(accounts, row.Cell("place"), shift)
	if row.IsCopy() && imp.added[key] {
		return nil
	}
	imp.added[key] = true

	imp.warnOnce(row.Line, warning)
	imp.add(row.Line, accounts, row.Cell("place"), []desk.Shift{shift})
	return nil
}

// rowName joins a row's name columns. Next to a first name, "Name" may hold only the last name.
func rowName(row sheet.Row) string {
	who := row.Cell("who")
	given := row.Cell("given name")
	family := row.Cell("family name")
	if who != "" && strings.Contains(who, given) && strings.Contains(who, family) {
		return who
	}
	if given != "" && family != "" && who != "" {
		return given + " " + family + ": " + who
	}
	return textutil.Clean(given + " " + who + " " + family)
}

func (imp *importer) rowEntry(row sheet.Row, name string) entry {
	e := entry{title: name, place: row.Cell("place"), address: row.Cell("email")}
	for _, field := range []string{"who", "given name", "email"} {
		for heading := range row.Texts(field) {
			e.heading = cmp.Or(e.heading, heading)
		}
	}

	if member := imp.staff.matchEmail(e.address); member != nil {
		e.byAddress = []*desk.Staff{member}
	}
	return e
}

var labelStart = lazyregexp.New(`^(?:(?:on|is|(?:called|phoned) in|annual|parental|study|(?:un)?paid|medical|day|time|shift) )*`)

// isLabel reports whether a note begins by stating an absence, unlike "covers Bea's leave".
func isLabel(note string) bool {
	first, _, _ := strings.Cut(labelStart().ReplaceAllString(textutil.Fold(note), ""), " ")
	return checkLabel(first) != nil && !textutil.HasDigit(note)
}

func (imp *importer) parseSchedule(row sheet.Row, s schedule) (shift desk.Shift, err error) {
	if imp.grid == sheet.DayHeading && (imp.datedRows || textutil.HasDigit(s.days)) {
		var warning string
		s.days, warning, err = GridDate(row.Cell("days"), row.Cell("date"), imp.order)
		if err != nil {
			return shift, err
		}
		imp.warnOnce(0, warning)
		s.endDate = ""
	}

	start, startErr := rota.ParseDateInOrder(s.days, imp.order)
	end, endErr := rota.ParseDateInOrder(s.endDate, imp.order)
	dated := startErr == nil && endErr == nil
	if dated && end > start+1 {
		if row.Cell("days") == "" {
			return shift, errors.New("it lasts longer than a day")
		}
		s.first = s.days
		s.last = s.endDate
		s.days = row.Cell("days")
	}

	literal, nightErr := rota.ParseShiftTimes(s.from, s.to)
	warning := ""
	if overnight := dated && end == start+1; !overnight {
		s.from, s.to, warning = resolveMeridiem(s.from, s.to, imp.uses24Hour)
	}

	dates := []string{s.days, s.first, s.last, row.Cell("except")}
	for i, d := range dates {
		dates[i], err = imp.toISODates(d)
		if err != nil {
			return shift, err
		}
	}

	shift, err = ParseShift(dates[0], s.from, s.to, dates[1], dates[2], dates[3])
	atNight := rota.IsNightHours(nightErr) && shift.From == literal.From && shift.To == literal.To
	if err == nil && atNight && !imp.isOver(shift) {
		imp.refusal = cmp.Or(imp.refusal, fmt.Errorf("line %d: %w", row.Line, row.Locate(nightErr)))
	}

	if err == nil && imp.grid != "" {
		imp.warnOnce(row.Line, warning)
	} else if err == nil && warning != "" {
		imp.out.Warn(row.Line, "%s", warning)
	}
	return shift, err
}

// toISODates rewrites the dates in a cell as a comma-separated list in ISO 8601 format, using the
// file's date order. Weekdays are returned unchanged.
func (imp *importer) toISODates(cell string) (string, error) {
	if !strings.ContainsAny(cell, "0123456789") {
		return cell, nil
	}
	if d, err := rota.ParseDateInOrder(cell, imp.order); err == nil {
		return rota.FormatISODate(d), nil
	}
	if err := checkYear(cell); err != nil {
		return "", err
	}

	var out []string
	for one := range strings.FieldsFuncSeq(cell, func(r rune) bool { return r == ' ' || r == ',' || r == ';' }) {
		d, err := rota.ParseDateInOrder(one, imp.order)
		if err != nil {
			return "", cmp.Or(checkYear(one), err)
		}
		out = append(out, rota.FormatISODate(d))
	}

	return strings.Join(out, ","), nil
}

// ParseShift parses a shift from user input. days is a set of weekdays (mon-fri) or a single date,
// and from and to are times. The dates first and last and the date list except are optional.
// The caller must check the times for night hours; see ParseShiftTimes.
func ParseShift(days, from, to, first, last, except string) (shift desk.Shift, err error) {
	shift.Every = 1
	shift.From, shift.To, err = rota.ParseTimes(from, to)
	if err != nil {
		return shift, err
	}

	if strings.ContainsAny(days, "0123456789") {
		shift.First, err = rota.ParseDate(days)
		shift.Last = shift.First
		if first+last+except != "" && err == nil {
			err = errors.New("a one-off shift can't have a first day, a last day or exceptions")
		}
		return shift, err
	}

	shift.Days, err = rota.ParseWeekdays(days)
	if err != nil {
		return shift, err
	}
	if first != "" {
		shift.First, err = rota.ParseDate(first)
	}
	if last != "" && err == nil {
		shift.Last, err = rota.ParseDate(last)
	}

	if err != nil {
		return shift, err
	}
	if shift.Last != 0 && shift.Last < shift.First {
		return shift, errors.New("it ends before it begins")
	}

	for word := range strings.FieldsFuncSeq(except, func(r rune) bool { return r == ' ' || r == ',' || r == ';' }) {
		day, err := rota.ParseDate(word)
		if err != nil {
			return shift, err
		}
		shift.Except = append(shift.Except, day)
	}
	return shift, nil
}
