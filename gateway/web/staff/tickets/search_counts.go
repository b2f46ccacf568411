// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// seesStaffStats reports whether the user may see per-person statistics for every department that
// the page counts.
func (s *searchData) seesStaffStats(rd desk.Reader) bool {
	if department := s.Params["dept"]; department != "" {
		return rd.CanSeeStaffStats(department)
	}

	counted := s.Found.Facets["dept"]
	hidden := func(d desk.FacetCount) bool { return !rd.CanSeeStaffStats(d.Value) }
	return len(counted) > 0 && !slices.ContainsFunc(counted, hidden)
}

// hideStaffCounts removes the numbers that amount to per-person statistics: those in the Staff menu
// and, while that filter is applied, all others.
func (s *searchData) hideStaffCounts() {
	hide := func(choices []searchChoice) {
		for i := range choices {
			choices[i].Count = ""
		}
	}

	applied := s.Params["staff"] != ""
	for _, f := range s.Filters {
		if applied || f.Name == "Staff" {
			hide(f.Choices)
		}
	}
	if applied {
		hide(s.Tabs)
		s.Range, _, _ = strings.Cut(s.Range, " of ")
	}
}
