// SPDX-License-Identifier: Apache-2.0

package statistics_test

import (
	"fmt"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestCombinedFileCountsOptionsOfTickets(t *testing.T) {
	l := stafftest.NewLibrary(t)
	field := desk.CustomField{Name: "patron", Label: "Patron type", Choices: []string{"Student", "Visitor", "Faculty"}}
	for _, f := range []desk.CustomField{field, desk.ReadScalePreset(), {Name: "note"}} {
		l.Do("lena", &desk.SetCustomField{Department: "reference", Field: f})
	}

	values := func(patron, read string) []desk.FieldValue {
		return []desk.FieldValue{{Name: "patron", Value: patron}, {Name: "read", Value: read}, {Name: "note", Value: "confidential"}}
	}
	l.Do("ana", &desk.TagChat{Chat: l.OpenChat("p1", "Mia", "How?"), Fields: values("Student", "1")})
	for i, patron := range []string{"Student", "Student", "Visitor"} {
		l.Do("ana", &desk.SetTicketFields{Ticket: l.OpenTicket("How?", fmt.Sprint(i, "@example.org")), Fields: values(patron, "3")})
	}
	l.Do("ana", &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelDesk, Fields: values("Faculty", "3")[:2]})

	field.Choices[1] = "Guest"
	l.Do("lena", &desk.SetCustomField{Department: "reference", Field: field, Renamed: []desk.FormerChoice{{Was: "Visitor", Now: "Guest"}}})

	var got []string
	for _, record := range fetchStatsCSV(t, l.As("vera"), "/figures.csv") {
		if !slices.Contains([]string{"All", "Day", "Weekday", "Hour", "Department"}, record[0]) {
			got = append(got, strings.Join(record, ","))
		}
	}

	read := desk.ReadScalePreset().Title()
	want := []string{
		"By,Group,Chats,Missed,Median wait (s),80 % taken within (s),Tickets,Still open,Open for, median (h),Ratings,Mean rating",
		"Patron type,Guest,0,,,,1,,,,",
		"Patron type,Student,1,,,,2,,,,",
		read + ",1,1,,,,0,,,,",
		read + ",3,0,,,,3,,,,",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

var (
	tablePattern = regexp.MustCompile(`(?s)<table([^>]*)>(.*?)</table>`)
	rowPattern   = regexp.MustCompile(`(?s)<tr>(.*?)</tr>`)
	cellPattern  = regexp.MustCompile(`(?s)<t[hd][ >].*?</t[hd]>`)
	tagPattern   = regexp.MustCompile(`<[^>]*>`)
	exportLink   = regexp.MustCompile(`href="(/figures\.csv\?[^"]*table=[^"]*)">([^<]*)<`)
)

// shownTable returns the header and rows of the table whose markup contains one of the marks.
func shownTable(p stafftest.Page, marks ...string) (rows [][]string) {
	for _, table := range tablePattern.FindAllString(p.Body, -1) {
		if !slices.ContainsFunc(marks, func(mark string) bool { return strings.Contains(table, mark) }) {
			continue
		}

		for _, row := range rowPattern.FindAllString(table, -1) {
			var cells []string
			for _, cell := range cellPattern.FindAllString(row, -1) {
				cells = append(cells, html.UnescapeString(strings.TrimSpace(tagPattern.ReplaceAllString(cell, ""))))
			}
			rows = append(rows, cells)
		}
	}
	return rows
}

// showsValue reports whether a cell of the page shows a file's bare number.
func showsValue(shown, value string) bool {
	if d, err := time.ParseDuration(strings.NewReplacer(" ", "", "min", "m").Replace(shown)); err == nil {
		shown = fmt.Sprint(d.Seconds())
		if exact, _ := time.ParseDuration(value + "s"); d >= time.Hour && d >= exact && d-exact < time.Minute {
			return true // the page rounds hours up to the minute
		}
	}
	return strings.TrimSuffix(shown, "%") == value || (shown == "–" && (value == "" || value == "0"))
}

// showsName reports whether a row's label on the page matches its label in the CSV file. The page abbreviates dates and
// weekdays, and describes READ scores.
func showsName(shown, name string) bool {
	if day, err := time.Parse(time.DateOnly, name); err == nil {
		name = day.Format("Mon 2 Jan")
	} else if month, err := time.Parse("2006-01", name); err == nil {
		name = month.Format("January 2006")
	}
	return strings.HasPrefix(shown, name) || strings.HasPrefix(name, shown)
}

// assertFileMatchesTable compares each row of a file with the page. Only a heatmap may leave out columns,
// and only empty ones.
func assertFileMatchesTable(t *testing.T, name string, file, shown [][]string) {
	t.Helper()
	if len(file) < 2 || len(file) != len(shown) {
		t.Errorf("%s: got the file %q, want the rows of %q", name, file, shown)
		return
	}

	for column, heading := range file[0][1:] {
		on := slices.IndexFunc(shown[0], func(h string) bool {
			return heading == h || heading == h+" (s)" || heading == h+" (%)" || heading == h+":00"
		})
		for i, record := range file[1:] {
			cell := "–"
			if on >= 0 {
				cell = shown[i+1][on]
			}
			if !showsName(shown[i+1][0], record[0]) || !showsValue(cell, record[column+1]) {
				t.Errorf("%s, %s: got %q in the file, want %q under %q", name, heading, record, shown[i+1], shown[0])
			}
		}
	}
}

func TestEachTablesFileMatchesThePage(t *testing.T) {
	m := newQuestionMaker(stafftest.NewLibrary(t))
	for range 36 {
		m.AdvanceClock(2 * time.Hour)
		m.ask()
	}
	m.DoAsAdmin(&desk.ImportQuestions{Import: "1", Department: "reference", Questions: []desk.RecordedQuestion{
		{ID: "a", At: m.Store.Now(), Channel: desk.ChannelDesk, Tag: "research", Location: "Foyer", Spent: desk.TimeSpentShort, By: "ana"},
	}})
	m.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{Slug: "borrow", Question: "How long?", Answer: "Four weeks.", State: desk.FAQPublished}})
	m.Do("", &desk.CountFAQViews{Slug: "borrow", Views: 3})
	m.Do("", &desk.CountFAQMiss{Query: "3d printer"})
	m.As("rosa").Post("/settings/statistics.per-person", "value", "on")

	lena := m.As("lena")
	compared := map[string]bool{}
	for _, query := range []string{"", "?from=2026-01-01&to=2026-12-31", "?department=reference&tag=research", "?staff=ana"} {
		page := lena.Get("/figures" + query)
		for _, link := range exportLink.FindAllStringSubmatch(page.Body, -1) {
			path := html.UnescapeString(link[1])
			parsed, err := url.Parse(path)
			if err != nil {
				t.Fatal(err)
			}

			id := parsed.Query().Get("table")
			noneMissed := id == "missed-hours" && strings.Contains(page.Text(), "Missed chats 0")
			if id == "all-questions" || noneMissed { // it is not on the page
				continue
			}

			compared[id] = true
			marks := []string{`aria-label="` + link[2] + `"`, `aria-labelledby="` + id + `"`}
			if id == "faqs" {
				marks = append(marks, "Most viewed")
			}
			assertFileMatchesTable(t, path, fetchStatsCSV(t, lena, path), shownTable(page, marks...))
		}
	}
	if len(compared) != 14 {
		t.Errorf("got the tables %v, want 14", compared)
	}

	annual := shownTable(lena.Get("/figures/annual"), `<th scope="col">Month</th>`)
	assertFileMatchesTable(t, "annual", fetchStatsCSV(t, lena, "/figures/annual.csv"), annual)
}
