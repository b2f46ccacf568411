// SPDX-License-Identifier: Apache-2.0

package statistics

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/stats"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// StatsFile handles GET /figures.csv. It exports the table named by the "table" parameter or,
// without one, the combined file of chats and tickets with one row per group.
func (p *Pages) StatsFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	query, filter, err := p.parseStatsQuery(r, who.Actor)
	if err != nil {
		return err
	}

	id := r.URL.Query().Get("table")
	switch id {
	case "":
		return p.sendCombinedStats(w, r, who, query, filter)
	case "all-questions":
		return p.sendQuestionRows(w, r, who, query, filter)
	}

	if id != "summary" { // no other table shows the earlier period, so don't read it
		query.Compare = compareNone
	}

	data, err := p.readStats(r, who, query, filter)
	if err != nil {
		return err
	}
	if data.Wrong != "" {
		return web.NewProblem(http.StatusBadRequest, web.CodeBadRequest, data.Wrong)
	}

	for _, t := range data.Tables() {
		if t.ID == id {
			kind, _, _ := strings.Cut(id, "-") // the rest may be a field's title, which is unsafe in a header
			return p.sendStats(w, r, who, "statistics-"+kind, query, t.CSV())
		}
	}
	return session.NotFound("The Statistics page has no such table.")
}

// Tables returns the tables that can be exported.
func (data *statsData) Tables() []*stats.Table {
	faqs := stats.NewTable("faqs", "Most viewed FAQs", "Question", "Views", "Helpful", "Not helpful")
	for _, q := range data.Read {
		faqs.Add(q.Question, int(q.Views), int(q.Up), int(q.Down))
	}

	now := stats.NewTable("now", "Right now", "Department", "Waiting", "Online")
	for _, d := range data.Now {
		now.Add(d.Name, d.Waiting, d.On)
	}

	all := []*stats.Table{data.Summary, data.OverTime, data.Hours.Table, data.MissedHours.Table}
	all = append(all, data.Rankings...)
	all = append(all, data.ByDepartment)
	if data.ByStaff != nil {
		all = append(all, data.ByStaff)
	}
	return append(all, now, faqs, data.NoResults)
}

// sendStats sends records as a CSV file and notes the export in the audit log.
func (p *Pages) sendStats(
	w http.ResponseWriter, r *http.Request, who *session.Identity, name string, query statsQuery, records [][]string,
) error {
	p.RecordExport(r.Context(), who, "figures")
	session.SetDownloadHeaders(w, name+"-"+query.From+"-"+query.To+".csv", session.CSVType)
	if _, err := fmt.Fprint(w, "\ufeff"); err != nil { // Excel needs the BOM to detect UTF-8
		return err
	}
	return csv.NewWriter(w).WriteAll(records)
}

// sendQuestionRows sends the file with a row for each question.
func (p *Pages) sendQuestionRows(
	w http.ResponseWriter, r *http.Request, who *session.Identity, query statsQuery, f desk.StatsFilter,
) error {
	var records [][]string
	err := p.ViewStats(r, who.Actor, func(rd desk.Reader) (err error) {
		data := &statsData{statsQuery: query}
		data.checkFilters(rd)
		if data.Wrong != "" {
			return web.NewProblem(http.StatusBadRequest, web.CodeBadRequest, data.Wrong)
		}

		records, err = stats.QuestionRows(r.Context(), rd, stats.Query{Period: data.Period, Filter: f, Staff: data.Staff})
		return err
	})
	if err != nil {
		return err
	}
	return p.sendStats(w, r, who, "statistics-all-questions", query, records)
}

// sendCombinedStats sends the combined file, whose columns must not change.
func (p *Pages) sendCombinedStats(
	w http.ResponseWriter, r *http.Request, who *session.Identity, query statsQuery, f desk.StatsFilter,
) error {
	records := [][]string{{
		"By", "Group", "Chats", "Missed", "Median wait (s)", "80 % taken within (s)", "Tickets", "Still open",
		"Open for, median (h)", "Ratings", "Mean rating",
	}}

	err := p.ViewStats(r, who.Actor, func(rd desk.Reader) error {
		x := rd.Stats(f)
		choices, err := choiceRecords(rd, x.Choices, records[0])
		records = slices.Concat(records,
			[][]string{tallyCells("All", query.From+" to "+query.To, &x.All)},
			timeRecords(x, query.Period),
			recordsByVolume("Department", x.Departments, session.DepartmentNames(rd.DepartmentNames())),
			recordsByVolume("Tag", x.Tags, func(tag string) string { return tag }),
			choices,
		)
		return err
	})
	if err != nil {
		return err
	}
	return p.sendStats(w, r, who, "figures", query, records)
}

// timeRecords returns a record for each day or month, weekday and hour.
func timeRecords(x *desk.Stats, period stats.Period) (records [][]string) {
	for _, date := range period.Steps() {
		by := "Day"
		key := date.Format(time.DateOnly)
		name := key
		if period.Monthly() {
			by = "Month"
			key = date.Format("2006-01")
			name = date.Format("January 2006")
		}
		records = append(records, tallyCells(by, name, cmp.Or(x.Periods[key], &desk.StatsTally{})))
	}

	for _, d := range form.Weekdays() {
		records = append(records, tallyCells("Weekday", d.String(), &x.Weekdays[d]))
	}
	for h := range x.Hours {
		records = append(records, tallyCells("Hour", fmt.Sprintf("%02d:00", h), &x.Hours[h]))
	}
	return records
}

// recordsByVolume returns the groups sorted by their number of chats and tickets, descending.
func recordsByVolume(by string, groups map[string]*desk.StatsTally, name func(string) string) (records [][]string) {
	volume := func(id string) int { return groups[id].Chats + groups[id].Tickets }
	ids := slices.Sorted(maps.Keys(groups))
	slices.SortStableFunc(ids, func(a, b string) int { return volume(b) - volume(a) })

	for _, id := range ids {
		records = append(records, tallyCells(by, name(id), groups[id]))
	}
	return records
}

// choiceRecords returns the number of chats and of tickets for each field and option, sorted. The other
// columns of the header are empty.
func choiceRecords(rd desk.Reader, choices map[desk.FieldValue]*desk.StatsTally, header []string) (records [][]string, _ error) {
	titles := map[string]string{}
	for _, v := range statsDepartments(rd) {
		d, err := rd.Department(v.ID)
		if err != nil {
			return nil, err
		}
		for _, f := range d.AllFields() {
			titles[f.Name] = f.Title()
		}
	}

	for f, t := range choices {
		record := make([]string, len(header))
		record[0] = sheet.EscapeFormulas(cmp.Or(titles[f.Name], f.Name))
		record[1] = sheet.EscapeFormulas(f.Value)
		record[slices.Index(header, "Chats")] = strconv.Itoa(t.Chats)
		record[slices.Index(header, "Tickets")] = strconv.Itoa(t.Tickets)
		records = append(records, record)
	}

	slices.SortFunc(records, slices.Compare)
	return records, nil
}

func tallyCells(by, name string, t *desk.StatsTally) []string {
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

func meanRating(t *desk.StatsTally) string {
	if t.Ratings == 0 {
		return ""
	}
	return strconv.FormatFloat(float64(t.Stars)/float64(t.Ratings), 'f', 1, 64)
}
