// SPDX-License-Identifier: Apache-2.0

package statistics

import (
	"cmp"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/stats"
	"refdesk/gateway/web/staff/session"
)

// Limits of the lists of FAQs and searches.
const (
	maxPopularFAQs = 8
	maxMisses      = 8
)

// statsData is the template data for the Statistics page. It contains no patron names or
// transcripts.
type statsData struct {
	statsQuery
	Menus       []statsMenu
	Tags        []string // suggestions for the tag filter
	BaselineCut bool     // see stats.Period.SelectBaseline

	RecordsBegin string // date of the library's first question, if that is after the baseline's first day

	Report                *stats.Report
	Headlines             []stats.Headline
	Hours, MissedHours    *stats.Heatmap
	Rankings              []*stats.Table
	Summary, OverTime     *stats.Table
	ByDepartment, ByStaff *stats.Table      // ByStaff is nil unless the user may see it
	Libraries             []libraryStatsRow // empty on a desk without libraries

	Now       []departmentStatusRow
	Published int
	Drafts    int
	Read      []*desk.FAQ      // most viewed published FAQs
	NoResults *stats.Table     // searches without a result
	Feed      session.FeedLink // state of the statistics feed
}

// RatingsLink returns the URL of a search for the selected chats that match a rating filter.
func (data *statsData) RatingsLink(filter string) string {
	return data.Link("/search", "q", filter, "in", "chats", "sort", "date", "dept", data.Department, "department", "", "compare", "")
}

// departmentStatusRow is a department's current status.
type departmentStatusRow struct {
	desk.DepartmentView
	On   int // number of available staff
	Wait int // 80th percentile wait in minutes; 0 if there is too little data
}

// StatsPage handles GET /figures, the Statistics page, which viewers may also see.
func (p *Pages) StatsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showStats(w, r, who, session.FeedLink{})
}

func (p *Pages) showStats(w http.ResponseWriter, r *http.Request, who *session.Identity, feed session.FeedLink) error {
	query, filter, err := p.parseStatsForm(r, who.Actor)
	if err != nil {
		return err
	}

	data, err := p.readStats(r, who, query, filter)
	if err != nil {
		return err
	}

	data.Feed = feed
	page := session.Page{Title: "Statistics", Section: "/figures", Data: data}
	return p.Show(w, r, who, "figures", page, func(rd desk.Reader) error {
		data.Feed.On = data.Feed.On || rd.Setting(desk.StatsSetting) != ""
		return nil
	})
}

// readStats computes the page's statistics and tables.
func (p *Pages) readStats(r *http.Request, who *session.Identity, query statsQuery, f desk.StatsFilter) (*statsData, error) {
	release, err := p.AcquireStats(r) // as in ViewStats
	if err != nil {
		return nil, err
	}
	defer release()

	data := &statsData{statsQuery: query}
	perPerson, err := desk.Get(r.Context(), p.Store, who.Actor, data.checkFilters)
	if err != nil {
		return nil, err
	}

	var before *desk.StatsFilter
	if period, compare := data.baseline(); compare {
		before = new(desk.StatsFilter)
		*before, data.BaselineCut = data.Period.SelectBaseline(period, f)
	}

	selected := stats.Query{Period: data.Period, Filter: f, Staff: data.Staff}
	report, baseline, err := stats.Compare(r.Context(), p.Store, who.Actor, selected, before)
	if err != nil {
		return nil, err
	}

	return data, p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		if err := data.readRecordsBegin(rd, f); err != nil {
			return err
		}

		data.setTables(rd, report, baseline, perPerson)
		data.Libraries = readLibraryStats(rd, f)
		data.readFAQs(rd)
		return p.readDepartments(rd, data)
	})
}

func (data *statsData) readRecordsBegin(rd desk.Reader, f desk.StatsFilter) error {
	baseline, compare := data.baseline()
	if !compare {
		return nil
	}

	first, err := stats.FirstQuestionDateIn(rd, stats.Period{First: baseline.First, Last: data.Period.Last}, f.Zone)
	if !first.IsZero() {
		data.RecordsBegin = first.Format("2 January 2006")
	}
	return err
}

// checkFilters validates the department and staff filters, and reports whether the user may see
// statistics per person.
func (data *statsData) checkFilters(rd desk.Reader) (perPerson bool) {
	departments := statsDepartments(rd)
	data.checkDepartment(departments)

	for _, v := range departments {
		if data.Department == "" || data.Department == v.ID {
			perPerson = perPerson || rd.CanSeeStaffStats(v.ID)
		}
	}
	if data.Staff != "" && !perPerson {
		data.Staff = ""
		data.Wrong = "Only a department’s leads can filter by staff member, and only if an admin has enabled it."
	}
	return perPerson
}

func (data *statsData) setTables(rd desk.Reader, report *stats.Report, baseline *stats.Tally, perPerson bool) {
	departments := statsDepartments(rd)
	var ids []string
	for _, v := range departments {
		ids = append(ids, v.ID)
	}

	before, _ := data.baseline()
	departmentName := session.DepartmentNames(departments)
	data.Report = report
	data.Headlines = report.Headlines(baseline, data.RecordsBegin != "")
	data.Summary = report.Summary(baseline, before)
	data.OverTime = report.OverTime()
	data.Hours = report.QuestionsByHour()
	data.MissedHours = report.MissedByHour()
	data.Rankings = report.Rankings()
	data.ByDepartment = report.ByDepartment(departmentName)
	data.Tags = report.Tags()
	data.Menus = []statsMenu{data.compareMenu(), data.filterMenu("Department", "department", ids, departmentName)}

	if perPerson {
		names := rd.StaffNames()
		name := func(account string) string { return cmp.Or(names(account), account) }
		data.ByStaff = report.ByStaff(name)
		data.Menus = append(data.Menus, data.filterMenu("Staff", "staff", report.Staff(name), name))
	}
}

// readDepartments reads the current state of the departments.
func (p *Pages) readDepartments(rd desk.Reader, data *statsData) error {
	for _, v := range rd.Departments(p.Now()) {
		if v.Archived {
			continue
		}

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
		if q.State == desk.FAQDraft {
			data.Drafts++
		}
		if q.State != desk.FAQPublished {
			continue
		}
		data.Published++
		if q.Views > 0 {
			data.Read = append(data.Read, q)
		}
	}

	slices.SortStableFunc(data.Read, func(a, b *desk.FAQ) int { return cmp.Compare(b.Views, a.Views) })
	data.Read = data.Read[:min(len(data.Read), maxPopularFAQs)]

	data.NoResults = stats.NewTable("searches", "Searches with no results", "Searched for", "Times")
	for _, miss := range rd.FAQMisses(maxMisses) {
		data.NoResults.Add(miss.Query, int(miss.Count))
	}
}
