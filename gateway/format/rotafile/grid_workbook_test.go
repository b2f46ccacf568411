// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// gridWorkbook makes a sheet of each table, and merges ranges such as "B2:B3" in the first. It stores a
// cell such as "2027-01-11@d-mmm" as a date with that format.
func gridWorkbook(t rapid.TB, merges string, tables ...string) string {
	t.Helper()
	check := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}

	book := excelize.NewFile()
	defer book.Close()

	for n, table := range tables {
		name := fmt.Sprint("Sheet", n+1)
		_, err := book.NewSheet(name)
		check(err)

		for row, line := range strings.Split(table, "\n") {
			for column, text := range strings.Split(line, ",") {
				cell := fmt.Sprintf("%c%d", 'A'+column, row+1)
				date, format, isDate := strings.Cut(text, "@")
				if !isDate {
					check(book.SetCellStr(name, cell, text))
					continue
				}

				day, err := time.Parse(time.DateOnly, date)
				check(err)
				style, err := book.NewStyle(&excelize.Style{CustomNumFmt: &format})
				check(err)
				check(book.SetCellValue(name, cell, day))
				check(book.SetCellStyle(name, cell, cell, style))
			}
		}
	}

	for cells := range strings.FieldsSeq(merges) {
		from, to, _ := strings.Cut(cells, ":")
		check(book.MergeCell("Sheet1", from, to))
	}

	file, err := book.WriteToBuffer()
	check(err)
	return file.String()
}

// importMapped imports a file with the mapping and the staff that these tests share.
func importMapped(file string) (Imported, error) {
	overrides := sheet.Overrides{"columna": "times", "910": sheet.TimeHeading, "1011": sheet.TimeHeading}
	for heading := range strings.FieldsSeq("mon tue wed 11jan 12jan 13jan 20270111 20270112") {
		overrides[heading] = sheet.DayHeading
	}

	staff := sampleStaff()
	for _, name := range []string{"Suma Rao", "Kit Sum", "Day Jones", "Jan Berg"} {
		account := sheet.Words(name)[0]
		staff = append(staff, &desk.Staff{Account: account, Name: name, Role: desk.RoleOperator, Departments: []string{"reference"}})
	}
	return Import([]byte(file), reference("UTC"), staff, thursday, ImportOptions{Overrides: overrides})
}

// assertShifts compares an import's shifts with a list, in any order.
func assertShifts(t rapid.TB, got Imported, list string) {
	t.Helper()
	sorted := func(in Imported) []string {
		return slices.Sorted(strings.Lines(formatResult(Imported{Shifts: in.Shifts}, nil)))
	}

	rows := strings.Fields(list)
	want, _ := importMapped("who,days,from,to\n" + strings.Join(rows, "\n"))
	if len(got.Shifts) != len(rows) || !slices.Equal(sorted(got), sorted(want)) {
		t.Errorf("got %swant %s", formatResult(got, nil), list)
	}
}

const mergedXML = `<Workbook xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet ss:Name="A">
<Row><Cell><Data>Time</Data></Cell><Cell><Data>Mon</Data></Cell></Row>
<Row><Cell><Data>9-10</Data></Cell><Cell ss:MergeDown="2"><Data>Ana</Data></Cell></Row>
<Row ss:Index="4"><Cell><Data>10-11</Data></Cell></Row><Row><Cell><Data>11-12</Data></Cell></Row>
</Worksheet><Worksheet ss:Name="B"><Row><Cell><Data>Zoë</Data></Cell></Row></Worksheet></Workbook>`

func TestGridWorkbooks(t *testing.T) {
	book := func(merges string, tables ...string) string { return gridWorkbook(t, merges, tables...) }
	const (
		monday = "Time,Mon,Tue\n9-10,Ana,\n"
		dated  = "Time,2027-01-11,2027-01-12\n9-10,Ana,\n"
	)

	for name, tc := range map[string]struct{ file, list, message string }{
		"merged across hours": {book("B2:C2", "Day,9-10,10-11\nFri,Ana"), "ana,fri,9,10 ana,fri,10,11", ""},
		"merged label":        {book("A2:A3 B2:B3", monday+",,Kit"), "ana,mon,9,10 kit,tue,9,10", ""},
		"merged note":         {book("A3:C3", monday+"Kit 10-11"), "ana,mon,9,10", "«Kit 10-11» is merged across"},
		"merged heading":      {book("B1:C1", "Time,Mon,\n9-10,Ana,Kit"), "", "(«Mon») cover several columns with values; a grid has one row of headings"},
		"merged in a list":    {book("A2:A3", "who,days,time\nAna,fri,9-12\n,sat,9-12"), "ana,fri,9,12", "line 3"},
		"merged in XML":       {mergedXML, "ana,mon,9,10 ana,mon,10,11", "«B». Put all shifts on one sheet"},
		"many sheets":         {book("", slices.Repeat([]string{monday}, 23)...), "ana,mon,9,10", "«Sheet21» and 2 more"},
		"empty sheet":         {book("", monday, ""), "ana,mon,9,10", ""},

		"stored row date":    {book("A2:A3", "Date,9-10\n2027-01-15@d-mmm,Ana\n,Kit"), "ana,2027-01-15,9,10 kit,2027-01-15,9,10", ""},
		"shown as weekday":   {book("", "Time,2027-01-11@ddd\n9-10,Ana"), "ana,mon,9,10", ""},
		"hours became dates": {book("", "Name,Mon,Tue\nKit,2026-09-05@d-mmm,2026-09-05@d-mmm\nAna,9-12"), "ana,mon,9,12", "line 2: column B"},

		"dates under weekdays": {",Mon,Tue\n,18 Jan,19 Jan\n9-10,Ana,", "", "error: line 2 has dates that differ from the headings (18 Jan, 19 Jan)"},
		"dates beside a total": {dated + ",2027-01-18,2027-01-19,Total\n9-10,Kit", "", "error: line 3"},
		"week of one day":      {dated + ",2027-01-18\n9-10,Kit", "", "error: line 3"},
		"dates above weekdays": {",1/18,1/19\n" + monday, "ana,mon,9,10", "(1/18, 1/19) are above"},
		"shifts above":         {"Time,Thu,Fri\n11-12,Kit,\n" + monday, "ana,mon,9,10", "ignored on lines 1, 2"},
		"same dates":           {dated + ",Jan 11,Jan 12", "ana,2027-01-11,9,10", "repeated headings"},
		"dated footer":         {monday + "Printed,2026-12-01", "ana,mon,9,10", "line 3: column B"},
		"two dates in footer":  {monday + "Valid,2027-01-04,2027-03-26", "ana,mon,9,10", "line 3: column B"},
		"dated rows":           {"Date,Time,Mon,Tue\n,,1/18,1/19\n2027-01-18,9-10,Ana", "ana,2027-01-18,9,10", "line 2: column C"},

		"week title":          {monday + "Week 2\n9-10,Kit", "ana,mon,9,10 kit,mon,9,10", "«Week 2» on line 3"},
		"title like hours":    {monday + "8-12 Feb\n9-10,Kit", "ana,mon,9,10 kit,mon,9,10", "«8-12 Feb» on line 3"},
		"title between days":  {"Day,9-10\nFri,Ana\nSat\nWeek B\nFri,Kit", "ana,fri,9,10 kit,fri,9,10", "(«Week B» on line 4)"},
		"unstaffed hour":      {monday + "10-11\n11-12,Kit\nAsk before swapping", "ana,mon,9,10 kit,mon,11,12", ""},
		"person off all week": {"Name,Mon\nAna,9-10\nJan Berg\nKit,9-10", "ana,mon,9,10 kit,mon,9,10", ""},

		"names like totals":     {"Name,Mon\nSuma,9-12\nKit Sum,9-11\nDay total,5", "suma,mon,9,12 kit,mon,9,11", `"Day total" is skipped as a total on line 4`},
		"under an empty corner": {",Mon\n9-12,Suma", "suma,mon,9,12", ""},
		"the same in a list":    {"who,date,from,to\nSuma,2027-01-15,9,12\nTotal,,,3", "suma,2027-01-15,9,12", ""},
	} {
		t.Run(name, func(t *testing.T) {
			in, err := importMapped(tc.file)
			assertShifts(t, in, tc.list)
			if got := formatResult(Imported{Report: in.Report}, err); !strings.Contains(got, tc.message) || (tc.message == "" && got != "") {
				t.Errorf("got %q, want %q", got, tc.message)
			}
		})
	}
}

func TestUnmappedGridWithEmptyCorner(t *testing.T) {
	for _, file := range []string{",Mon,Tue\nAna,9-5,Leave\nBen,1-5,9-5", ",Mon,Tue\nMorning,Ana,Ben\nAfternoon,Ben,Ana"} {
		in, _ := Import([]byte(file), reference("UTC"), sampleStaff(), thursday, ImportOptions{}) // refused until it is mapped
		if got := fmt.Sprint(in.Columns); !strings.Contains(got, "Mon") {
			t.Errorf("%q: got the columns %s, want the weekdays", file, got)
		}
	}
}

func TestDateLabels(t *testing.T) {
	for want, labels := range map[bool]string{
		true:  "2027-01-11|2027-01-11 00:00:00|1/11|11.1.|Mon 1/11/27|11-Jan-27|Monday, January 11, 2027|11th|Mon 11|11. Jan. 2027",
		false: "11|1.5|9-12|9-12.30|9.00-12.00|9am|May|Jan 9-12|Ana until 11 Jan 2027",
	} {
		for label := range strings.SplitSeq(labels, "|") {
			if got := isDateLabel(label); got != want {
				t.Errorf("%q: got %t, want %t", label, got, want)
			}
		}
	}
}

// randomGrid is a rota of three days, and what importing it must give.
type randomGrid struct {
	days     []string
	rows     []string
	hours    int
	merges   string
	shifts   string
	messages []string // regular expressions
}

// addHours adds one to three hourly rows, with cells that are merged over all of them.
func (g *randomGrid) addHours(t *rapid.T) {
	height := rapid.IntRange(1, 3).Draw(t, "height")
	top := len(g.rows)
	for i := range height {
		g.rows = append(g.rows, fmt.Sprintf("%02d:00-%02d:00", g.hours+i, g.hours+i+1))
	}

	for day := 0; day < len(g.days); {
		width := rapid.IntRange(1, len(g.days)-day).Draw(t, "width")
		who := rapid.SampledFrom([]string{"ana", "suma", "Kit Sum", "Owl", ""}).Draw(t, "who")
		g.rows[top] += "," + who + strings.Repeat(",", width-1)
		if width*height > 1 {
			g.merges += fmt.Sprintf(" %c%d:%c%d", 'B'+day, top+1, 'A'+day+width, top+height)
		}

		for end := day + width; day < end; day++ {
			for i := range height {
				if who == "Owl" {
					g.messages = append(g.messages, fmt.Sprintf("line %d: column %c .*Owl", top+i+1, 'B'+day))
				} else if who != "" {
					g.shifts += fmt.Sprintf(" %s,%s,%02d:00,%02d:00", sheet.Words(who)[0], g.days[day], g.hours+i, g.hours+i+1)
				}
			}
		}
	}
	g.hours += height
}

// addSkipped adds a row that a warning must name, along with its line.
func (g *randomGrid) addSkipped(row, warning string) {
	g.rows = append(g.rows, row)
	g.messages = append(g.messages, fmt.Sprintf(`%s.* on lines? (\d+, )*%d\b`, warning, len(g.rows)))
}

func TestEveryGridCellIsImportedOrNamed(t *testing.T) {
	const nextWeek = "Time,2027-01-18@d-mmm,2027-01-19@d-mmm,2027-01-20@d-mmm"

	reached := map[string]bool{}
	rapid.Check(t, func(t *rapid.T) {
		g := randomGrid{days: []string{"mon", "tue", "wed"}, hours: 9}
		format := ""
		if rapid.Bool().Draw(t, "dated") {
			g.days = []string{"2027-01-11", "2027-01-12", "2027-01-13"}
			format = "@d-mmm"
		}

		headings := rapid.SampledFrom([]string{"Time,", ","}).Draw(t, "corner") + strings.Join(g.days, format+",") + format
		g.rows = []string{"Desk rota", headings}
		g.addHours(t)

		parts := rapid.SliceOfN(rapid.SampledFrom([]string{"headings", "Total", "Subtotal", "Day total", "week", "sheet"}), 0, 3).Draw(t, "parts")
		tables := []string{""}
		refusedAt := 0
		for _, part := range parts {
			switch part {
			case "headings":
				g.addSkipped(headings, "repeated headings")
			case "sheet":
				tables = append(tables, nextWeek+"\n9-10,Ana")
				g.messages = append(g.messages, fmt.Sprintf("«Sheet%d».*on one sheet", len(tables)))
			case "week":
				g.rows = append(g.rows, "", strings.TrimPrefix(nextWeek, "Time"))
				if refusedAt == 0 {
					refusedAt = len(g.rows)
				}
			default:
				g.addSkipped(part+",1,2,3", part)
			}
			g.addHours(t)
		}

		if refusedAt > 0 {
			g.shifts = ""
			g.messages = []string{fmt.Sprintf("error: line %d .*2027-01-18", refusedAt)}
			parts = []string{"week"}
		} else if g.merges != "" && g.shifts != "" {
			parts = append(parts, "merged"+format)
		}
		for _, part := range parts {
			reached[part] = true
		}

		tables[0] = strings.Join(g.rows, "\n")
		in, err := importMapped(gridWorkbook(t, "A1:D1"+g.merges, tables...))
		assertShifts(t, in, g.shifts)

		got := formatResult(in, err)
		for _, want := range g.messages {
			if !regexp.MustCompile(want).MatchString(got) {
				t.Errorf("%s\ngot %swant %s", tables[0], got, want)
			}
		}
	})

	if len(reached) != 8 {
		t.Errorf("reached %v, want all six parts, and merged cells under weekdays and dates", reached)
	}
}
