// SPDX-License-Identifier: Apache-2.0

package statistics

import (
	"encoding/csv"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// libraryStatsRow counts the chats that a library and its partners answered for each other in a
// month.
type libraryStatsRow struct {
	desk.LibraryStats
	Name     string
	From, To string // chats answered by and for each partner: "North Library 3, South Library 1"
}

// When formats the month, as in "January 2026".
func (x libraryStatsRow) When() string {
	t, err := time.Parse("2006-01", x.Month)
	if err != nil {
		return x.Month
	}
	return t.Format("January 2006")
}

// readLibraryStats returns the monthly rows for the user's libraries, or nil on a desk without
// libraries.
func readLibraryStats(rd desk.Reader, f desk.StatsFilter) (out []libraryStatsRow) {
	all := rd.Libraries()
	if len(all) == 0 {
		return nil
	}

	name := wording.LibraryNames(all)
	formatCounts := func(counts map[string]int) string {
		var parts []string
		for _, id := range slices.Sorted(maps.Keys(counts)) {
			parts = append(parts, name(id)+" "+strconv.Itoa(counts[id]))
		}
		return strings.Join(parts, ", ")
	}

	for _, x := range rd.LibraryStats(f) {
		out = append(out, libraryStatsRow{x, name(x.Library), formatCounts(x.By), formatCounts(x.For)})
	}
	return out
}

// LibrariesFile handles GET /figures/libraries.csv, which exports the monthly statistics per
// library.
func (p *Pages) LibrariesFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	wanted, filter, err := p.parseStatsQuery(r, who.Actor)
	if err != nil {
		return err
	}

	var found []libraryStatsRow
	err = p.ViewStats(r, who.Actor, func(rd desk.Reader) error {
		found = readLibraryStats(rd, filter)
		return nil
	})
	if err != nil {
		return err
	}

	p.RecordExport(r.Context(), who, "figures of libraries")
	session.SetDownloadHeaders(w, "libraries-"+wanted.From+"-"+wanted.To+".csv", session.CSVType)
	rows := [][]string{{
		"\ufeffMonth", "Library", "Chats", "Answered at home", "Answered by partners", "Not answered",
		"Answered for partners", "Who answered", "For whom",
	}}
	for _, x := range found {
		row := []string{x.Month, sheet.EscapeFormulas(x.Name)}
		for _, n := range []int{x.Chats, x.ByOwnStaff, x.ByPartners, x.Unanswered(), x.ForPartners} {
			row = append(row, strconv.Itoa(n))
		}
		rows = append(rows, append(row, sheet.EscapeFormulas(x.From), sheet.EscapeFormulas(x.To)))
	}

	return csv.NewWriter(w).WriteAll(rows)
}
