// SPDX-License-Identifier: Apache-2.0

package statistics

import (
	"cmp"
	"net/http"
	"path"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/stats"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// annualData is the template data for the annual summary.
type annualData struct {
	statsQuery
	Months, Departments []form.Choice
	Headlines           []stats.Headline
	Table               *stats.Table
	Unclassified        stats.Unclassified
	Topics              []topicForm
}

// AnnualSummary handles GET /figures/annual and /figures/annual.csv: the statistics for the ACRL survey
// in the twelve months that start with "month" and "year". By default they end with this month.
func (p *Pages) AnnualSummary(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	query, filter, err := p.parseStatsForm(r, who.Actor)
	if err != nil {
		return err
	}

	data := &annualData{statsQuery: query}
	data.parseStart(form.Line(r.FormValue("month")), form.Line(r.FormValue("year")))
	filter.Tag = "" // the summary has no such filter

	err = p.ViewStats(r, who.Actor, func(rd desk.Reader) error {
		departments := statsDepartments(rd)
		data.checkDepartment(departments)
		data.Departments = form.DepartmentChoices(departments, data.Department)

		report, err := stats.Read(r.Context(), rd, stats.Query{Period: data.Period, Filter: data.Period.Select(filter)})
		if err == nil {
			data.Table, data.Headlines = report.Annual()
			data.Unclassified = report.Unclassified
			data.Topics = topicForms(report, who)
		}
		return err
	})

	switch {
	case err != nil:
		return err
	case path.Ext(r.URL.Path) != ".csv":
		return p.Render(w, r, who, "annual", session.Page{Title: "Annual summary", Section: "/figures", Data: data})
	case data.Wrong != "":
		return web.NewProblem(http.StatusBadRequest, web.CodeBadRequest, data.Wrong)
	}
	return p.sendStats(w, r, who, "annual-summary", data.statsQuery, data.Table.CSV())
}

// parseStart sets the period from its first month.
func (data *annualData) parseStart(month, year string) {
	fallback := stats.MonthOf(data.today).AddDate(0, -11, 0)
	start, err := time.Parse("1 2006", cmp.Or(month, fallback.Format("1"))+" "+cmp.Or(year, fallback.Format("2006")))
	if err != nil {
		start = fallback
		data.Wrong = "Choose a month, and enter a year with four digits."
	}

	data.setPeriod(stats.Months(start, 12))
	if !data.Period.Last.Before(data.today) {
		data.Notice = "These twelve months are not over yet."
	}

	for m := time.January; m <= time.December; m++ {
		data.Months = append(data.Months, form.NewChoice(strconv.Itoa(int(m)), m.String(), m == start.Month()))
	}
}
