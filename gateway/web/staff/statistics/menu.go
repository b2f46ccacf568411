// SPDX-License-Identifier: Apache-2.0

package statistics

import (
	"cmp"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/stats"
)

// statsMenu is a filter in the toolbar of the Statistics page.
type statsMenu struct {
	Label, Value string
	Applied      bool
	Choices      []statsChoice
}

type statsChoice struct {
	Name, URL string
	Current   bool
}

// Presets returns links to common periods.
func (s *statsQuery) Presets() (choices []statsChoice) {
	add := func(name string, first, last time.Time) {
		from := first.Format(time.DateOnly)
		to := last.Format(time.DateOnly)
		link := s.Link("/figures", "from", from, "to", to)
		choices = append(choices, statsChoice{name, link, from == s.From && to == s.To})
	}

	month := stats.MonthOf(s.today)
	year := s.today.AddDate(0, 0, 1-s.today.YearDay())
	add("Today", s.today, s.today)
	add("Last 7 days", s.today.AddDate(0, 0, -6), s.today)
	add("Last 30 days", s.today.AddDate(0, 0, -29), s.today)
	add("This month", month, s.today)
	add("Last month", month.AddDate(0, -1, 0), month.AddDate(0, 0, -1))
	add("This year", year, s.today)
	add("Last year", year.AddDate(-1, 0, 0), year.AddDate(0, 0, -1))
	return choices
}

func (s *statsQuery) compareMenu() statsMenu {
	choice := func(name, value string) statsChoice {
		return statsChoice{name, s.Link("/figures", "compare", value), s.Compare == value}
	}

	menu := statsMenu{Label: "Compared with", Value: "Nothing", Choices: []statsChoice{
		choice("Previous period", ""), choice("Same period last year", compareYear), choice("Nothing", compareNone),
	}}
	if period, ok := s.baseline(); ok {
		menu.Value = period.String()
	}
	return menu
}

// filterMenu returns a menu that sets a parameter to one of values, or clears it.
func (s *statsQuery) filterMenu(label, param string, values []string, name func(string) string) statsMenu {
	current := s.Params()[param]
	menu := statsMenu{Label: label, Value: "All", Applied: current != ""}
	if menu.Applied {
		menu.Value = cmp.Or(name(current), current)
	}

	menu.Choices = []statsChoice{{"All", s.Link("/figures", param, ""), !menu.Applied}}
	for _, v := range values {
		menu.Choices = append(menu.Choices, statsChoice{name(v), s.Link("/figures", param, v), v == current})
	}
	return menu
}

// statsDepartments returns the departments whose statistics the reader may see.
func statsDepartments(rd desk.Reader) []desk.DepartmentView {
	return slices.DeleteFunc(rd.HomeDepartments(), func(v desk.DepartmentView) bool { return v.ID == desk.PracticeDepartment })
}

// checkDepartment sets Wrong if the selected department is not among those given.
func (s *statsQuery) checkDepartment(departments []desk.DepartmentView) {
	known := slices.ContainsFunc(departments, func(v desk.DepartmentView) bool { return v.ID == s.Department })
	if s.Department != "" && !known {
		s.Wrong = "That department doesn’t exist, or belongs to another library."
	}
}
