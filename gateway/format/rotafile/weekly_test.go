// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// formatDoubts formats each doubt as "ID=OPTION,OPTION: cause".
func formatDoubts(in Imported) (out string) {
	for _, d := range in.Doubts {
		var options []string
		for _, o := range d.Options {
			options = append(options, o.ID)
		}
		out += d.ID + "=" + strings.Join(options, ",") + ": " + d.Cause + "\n"
	}
	return out
}

func TestWeekTitles(t *testing.T) {
	for want, titles := range map[string]string{
		"2027-01-11": "Week commencing 11 January 2027|Week of January 11th|Desk rota w/c 11/1|W/C 11.01.27|Week of 1/11/2027|" +
			"Week beginning: Monday, 11 Jan|Week ending 17 Jan|11–15 January|January 11-17, 2027|Mon 11 Jan to Fri 15 Jan 2027|" +
			"Monday 11th - Friday 15th January|1/11 - 1/15|2027-01-11 – 2027-01-17|Dienstplan 11.–15.01.2027|Woche vom 11.1.|" +
			"Semaine du 11 au 15 janvier|Semana del 11 al 15 de enero|Rota 11 January 2027|Week 2 (11-15 Jan)|Week 2: 11 Jan|" +
			"Updated 4 Jan, week of 11 Jan|Week of 11 Jan (updated 4 Jan)|Week of 11-Jan-27",
		"2026-12-28": "28 Dec - 3 Jan 2027|w/c 28 December",
		"2027-02-01": "Week of 1/2/2027",
		"unknown":    "Week 2|Week A|KW 3|Wk12|This week's rota|w/c 11 Jan Week commencing 18 Jan|1/18 1/19",
		"none": "Desk rota|Spring 2027|January 2027|Rota 2026-27|Weekly rota|Weeks 1-12|Floor 2|Updated 11 January 2027|" +
			"From 11 January|11 January - 26 March|Open 7 days a week 9-5|Every week from 11 January|Mon-Fri 9-5|" +
			"9.00-12.00|Weekend 10-4|24/7 chat|Call 555-0100|Sheet1|Week",
	} {
		for title := range strings.SplitSeq(titles, "|") {
			got := "none"
			if start, ok := parseWeekTitle(title, rota.UnknownOrder, desk.DayOf(thursday)); ok && start == 0 {
				got = "unknown"
			} else if ok {
				got = rota.FormatISODate(start)
			}
			if got != want {
				t.Errorf("%q: got %s, want %s", title, got, want)
			}
		}
	}
}

func TestWeekTitleInAnySpelling(t *testing.T) {
	today := desk.DayOf(thursday)
	rapid.Check(t, func(t *rapid.T) {
		want := today + desk.Day(rapid.IntRange(0, 170).Draw(t, "offset"))
		layout := rapid.SampledFrom([]string{"2 January 2006", "Jan 2", "Monday 2 Jan", "2/1/2006", "2.1.", "2006-01-02"}).Draw(t, "layout")
		title := "Week of " + rota.DateOf(want).Format(layout)
		if rapid.Bool().Draw(t, "range") {
			title = rota.DateOf(want).Format(layout) + " to " + rota.DateOf(want+6).Format(layout)
		}
		if got, ok := parseWeekTitle(title, rota.DayFirst, today); !ok || got != want {
			t.Errorf("%q: got %s, %t", title, rota.FormatISODate(got), ok)
		}
	})
}

func FuzzWeekTitle(f *testing.F) {
	f.Add("Week ending 17 Jan")
	f.Add("11.-15.01.2027")
	f.Fuzz(func(t *testing.T, title string) {
		if start, ok := parseWeekTitle(title, rota.UnknownOrder, desk.DayOf(thursday)); ok && rota.DateOf(start).Year() > 2200 {
			t.Errorf("%q: got day %d", title, start)
		}
	})
}

func TestWeeklyRepetitionIsDoubted(t *testing.T) {
	const (
		grid = "Time,Mon,Tue\n9-10,Ana,\n"
		list = "who,days,time\nAna,mon-tue,9-10\n"
	)
	for name, tc := range map[string]struct{ file, want string }{
		"title":             {"Week of 11 January\n" + grid, "weekly=no,yes: the shifts would repeat every week, although the title «Week of 11 January»"},
		"title over a list": {"Week of 11 January\n" + list, "weekly=no,yes"},
		"stored date":       {gridWorkbook(t, "", "Week of,2027-01-11@d\n"+grid), "weekly=no,yes"},
		"in the corner":     {"w/c 11 Jan,Time,Mon,Tue\n,9-10,Ana,", "weekly=no,yes"},
		"with a first day":  {"Week of 11 January\nwho,days,time,first\nAna,mon,9-10,2027-01-11", "weekly=no,yes"},
		"past week":         {"Week of 7 December\n" + grid, "weekly=yes: "},
		"no date":           {"Week 2\n" + grid, "write each day as a date"},
		"two weeks":         {"Week of 11 Jan\n" + grid + "Week of 18 Jan\n9-10,Kit,", "weekly=yes: "},
		"title between":     {grid + "Week 2\n9-10,Kit,", "«Week 2»"},
		"second week only":  {grid + "8-12 Feb\n9-10,Kit,", "weekly=yes: "},
		"week in sections":  {"Week 2\nWeek of 11 Jan\n" + grid + grid, "weekly=no,yes"},
		"headings recur":    {grid + "\n" + grid, "weekly=yes: the shifts would repeat every week, although line 4 repeats the headings"},
		"recur in a list":   {list + list, "line 3 repeats the headings"},
		"recur over hours":  {"Day,9-10\nFri,Ana\nDay,9-10\nFri,Kit", "line 3 repeats the headings"},
		"headings as foot":  {grid + "Time,Mon,Tue", ""},
		"note as foot":      {grid + "Week 7 is reading week", ""},
		"term":              {"Spring 2027\n" + grid, ""},
		"dated":             {"Week 2\nTime,2027-01-11\n9-10,Ana\nTime,2027-01-11\n10-11,Kit", ""},
	} {
		in, _ := importMapped(tc.file)
		if got := formatDoubts(in); !strings.Contains(got, tc.want) || (tc.want == "" && got != "") {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestAnswersAboutWeeklyRepetition(t *testing.T) {
	const file = "Week of 14 December\nwho,days,time\nAna,wed-fri,9-12\n"
	for answer, want := range map[string]string{
		"no":  "ana: thu 2026-12-17 9:00-12:00\nana: fri 2026-12-18 9:00-12:00\n1 over\n",
		"yes": "ana: wed-fri 9:00-12:00\n",
	} {
		in, err := Import([]byte(file), reference("UTC"), sampleStaff(), thursday, ImportOptions{Overrides: sheet.Overrides{sheet.AnswerKey("weekly"): answer}})
		if got := formatResult(in, err); got != want || in.CheckDoubts() != nil {
			t.Errorf("%s: got %s and %v, want %s", answer, got, in.CheckDoubts(), want)
		}
	}
}
