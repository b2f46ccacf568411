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

// figuresData is the data of the statistics, without anybody's name or words.
type figuresData struct {
	period
	All       figureRow
	Tables    []figureTable
	Chosen    []chosenRow
	Now       []figuresRow
	Published int
	Drafts    int
	Read      []*desk.FAQ     // the most read, published ones
	Vain      []*desk.FAQMiss // searches without a result
	Feed      feedData        // the URL for programs
}

// figuresRow describes a department at the moment.
type figuresRow struct {
	desk.DepartmentView
	On   int // number of available staff
	Wait int // four of five patrons wait at most so many minutes; 0 = too little data
}

// FiguresPage handles GET /figures, which viewers may see, too.
func (p *Pages) FiguresPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showFigures(w, r, who, feedData{})
}

func (p *Pages) showFigures(w http.ResponseWriter, r *http.Request, who *session.Identity, feed feedData) error {
	data, err := p.readFigures(r, who)
	if err != nil {
		return err
	}
	data.Feed = feed
	return p.Show(w, r, who, "figures", session.Page{Title: "Figures", Section: "/figures", Data: data}, func(rd desk.Reader) error {
		data.Feed.On = data.Feed.On || rd.Setting(desk.FiguresSetting) != ""
		data.readFAQs(rd)
		return p.readDepartments(rd, data)
	})
}

// readDepartments reads the current state of the departments.
func (p *Pages) readDepartments(rd desk.Reader, data *figuresData) error {
	for _, v := range rd.Departments(p.Now()) {
		available, _, err := rd.AvailableStaff(v.ID, p.Now())
		if desk.IgnoreHidden(err) != nil {
			return err
		}
		data.Now = append(data.Now, figuresRow{v, len(available), rd.WaitMinutes(v.ID, p.Now())})
	}
	return nil
}

func (x *figuresData) readFAQs(rd desk.Reader) {
	for _, q := range rd.FAQs() {
		if q.State != desk.FAQPublished {
			x.Drafts++
			continue
		}
		x.Published++
		if q.Views > 0 {
			x.Read = append(x.Read, q)
		}
	}
	slices.SortStableFunc(x.Read, func(a, b *desk.FAQ) int { return cmp.Compare(b.Views, a.Views) })
	x.Read = x.Read[:min(len(x.Read), maxPopularFAQs)]
	x.Vain = rd.FAQMisses(maxMisses)
}

// FiguresFile handles GET /figures.csv: the statistics of a period for a spreadsheet, one row per group.
func (p *Pages) FiguresFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data, err := p.readFigures(r, who)
	if err != nil {
		return err
	}
	p.NoteExport(r.Context(), who, "figures")
	download(w, "figures-"+data.From+"-"+data.To+".csv", csvType)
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
		row := make([]string, len(rows[0])) // all rows have the same cells
		row[0], row[1], row[2] = sheet.Plain(c.Field), sheet.Plain(c.Value), strconv.Itoa(c.Count)
		rows = append(rows, row)
	}
	return csv.NewWriter(w).WriteAll(rows)
}

func tallyCells(by, name string, t *desk.Tally) []string {
	length := func(unit time.Duration, digits int) func(time.Duration, bool) string {
		return func(d time.Duration, ok bool) string {
			if !ok {
				return ""
			}
			return strconv.FormatFloat(float64(d)/float64(unit), 'f', digits, 64)
		}
	}
	seconds, hours := length(time.Second, 0), length(time.Hour, 1)
	return []string{
		sheet.Plain(by), sheet.Plain(name), strconv.Itoa(t.Chats), strconv.Itoa(t.Missed), seconds(t.Wait(50)), seconds(t.Wait(80)),
		strconv.Itoa(t.Tickets), strconv.Itoa(t.Open), hours(t.Age(50)), strconv.Itoa(t.Ratings), rating(t),
	}
}
