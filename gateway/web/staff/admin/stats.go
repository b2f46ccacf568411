// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"encoding/csv"
	"net/http"
	"slices"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
	"refdesk/gateway/web/staff/session"
)

// Limits of the lists of FAQs and searches.
const (
	maxPopularFAQs = 8
	maxMisses      = 8
)

// statsData is the template data for the Statistics page. It contains no names or transcripts.
type statsData struct {
	statsQuery
	All       statsRow
	Tables    []statsTable
	Chosen    []fieldCountRow
	Now       []departmentStatusRow
	Published int
	Drafts    int
	Read      []*desk.FAQ     // most viewed published FAQs
	NoResults []*desk.FAQMiss // searches without a result
	Feed      feedData        // state of the statistics feed
}

// departmentStatusRow is a department's current status.
type departmentStatusRow struct {
	desk.DepartmentView
	On   int // number of available staff
	Wait int // 80th percentile wait in minutes; 0 if there is too little data
}

// FiguresPage handles GET /figures, the Statistics page, which viewers may also see.
func (p *Pages) FiguresPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showStats(w, r, who, feedData{})
}

func (p *Pages) showStats(w http.ResponseWriter, r *http.Request, who *session.Identity, feed feedData) error {
	data, err := p.readStats(r, who)
	if err != nil {
		return err
	}

	data.Feed = feed
	page := session.Page{Title: "Statistics", Section: "/figures", Data: data}
	return p.Show(w, r, who, "figures", page, func(rd desk.Reader) error {
		data.Feed.On = data.Feed.On || rd.Setting(desk.FiguresSetting) != ""
		data.readFAQs(rd)
		return p.readDepartments(rd, data)
	})
}

// readDepartments reads the current state of the departments.
func (p *Pages) readDepartments(rd desk.Reader, data *statsData) error {
	for _, v := range rd.Departments(p.Now()) {
		available, _, err := rd.AvailableStaff(v.ID, p.Now())
		if desk.IgnoreHidden(err) != nil {
			return err
		}
		data.Now = append(data.Now, departmentStatusRow{v, len(available), rd.WaitMinutes(v.ID, p.Now())})
	}
	return nil
}

func (data *statsData) readFAQs(rd desk.Reader) {
	for _, q := range rd.FAQs() {
		if q.State != desk.FAQPublished {
			data.Drafts++
			continue
		}
		data.Published++
		if q.Views > 0 {
			data.Read = append(data.Read, q)
		}
	}

	slices.SortStableFunc(data.Read, func(a, b *desk.FAQ) int { return cmp.Compare(b.Views, a.Views) })
	data.Read = data.Read[:min(len(data.Read), maxPopularFAQs)]
	data.NoResults = rd.FAQMisses(maxMisses)
}

// FiguresFile handles GET /figures.csv, which exports a period's statistics with one row per group.
func (p *Pages) FiguresFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data, err := p.readStats(r, who)
	if err != nil {
		return err
	}

	p.NoteExport(r.Context(), who, "figures")
	setDownloadHeaders(w, "figures-"+data.From+"-"+data.To+".csv", csvType)
	rows := [][]string{
		{
			"\ufeffBy", "Group", "Chats", "Missed", "Median wait (s)", "80 % taken within (s)", "Tickets", "Still open",
			"Open for, median (h)", "Ratings", "Mean rating",
		},
		tallyCells("All", data.From+" to "+data.To, data.All.Tally),
	}

	for _, t := range data.Tables {
		for _, g := range t.Rows {
			rows = append(rows, tallyCells(t.Of, g.Name, g.Tally))
		}
	}

	for _, c := range data.Chosen {
		row := make([]string, len(rows[0])) // pad to the width of the header
		row[0] = sheet.EscapeFormulas(c.Field)
		row[1] = sheet.EscapeFormulas(c.Value)
		row[2] = strconv.Itoa(c.Count)
		rows = append(rows, row)
	}
	return csv.NewWriter(w).WriteAll(rows)
}

func tallyCells(by, name string, t *desk.Tally) []string {
	formatter := func(unit time.Duration, digits int) func(time.Duration, bool) string {
		return func(d time.Duration, ok bool) string {
			if !ok {
				return ""
			}
			return strconv.FormatFloat(float64(d)/float64(unit), 'f', digits, 64)
		}
	}

	seconds := formatter(time.Second, 0)
	hours := formatter(time.Hour, 1)
	return []string{
		sheet.EscapeFormulas(by), sheet.EscapeFormulas(name), strconv.Itoa(t.Chats), strconv.Itoa(t.Missed),
		seconds(t.Wait(50)), seconds(t.Wait(80)),
		strconv.Itoa(t.Tickets), strconv.Itoa(t.Open), hours(t.Age(50)), strconv.Itoa(t.Ratings), meanRating(t),
	}
}
