// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"encoding/csv"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
	"refdesk/gateway/web/staff/session"
)

// libraryRow says what a library gave and got in a month.
type libraryRow struct {
	desk.LibraryFigures
	Name     string
	From, To string // the partners who answered for it, and for whom it did: "North Library 3, South Library 1"
}

// When returns the month in words.
func (x libraryRow) When() string {
	t, err := time.Parse("2006-01", x.Month)
	if err != nil {
		return x.Month
	}
	return t.Format("January 2006")
}

// readGiveAndTake reads what the libraries that concern the reader gave and got; none on a desk without libraries.
func readGiveAndTake(rd desk.Reader, f desk.FiguresFilter) (out []libraryRow) {
	all := rd.Libraries()
	if len(all) == 0 {
		return nil
	}
	name := libraryNames(all)
	each := func(counts map[string]int) string {
		var parts []string
		for _, id := range slices.Sorted(maps.Keys(counts)) {
			parts = append(parts, name(id)+" "+strconv.Itoa(counts[id]))
		}
		return strings.Join(parts, ", ")
	}
	for _, x := range rd.LibraryFigures(f) {
		out = append(out, libraryRow{x, name(x.Library), each(x.By), each(x.For)})
	}
	return out
}

// LibrariesFile handles GET /figures/libraries.csv: who answered whose chats, by month.
func (p *Pages) LibrariesFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	wanted, filter, err := p.readPeriod(r, who.Actor)
	if err != nil {
		return err
	}
	var found []libraryRow
	err = p.count(r, who.Actor, func(rd desk.Reader) error {
		found = readGiveAndTake(rd, filter)
		return nil
	})
	if err != nil {
		return err
	}
	p.NoteExport(r.Context(), who, "figures of libraries")
	download(w, "libraries-"+wanted.From+"-"+wanted.To+".csv", csvType)
	rows := [][]string{{"\ufeffMonth", "Library", "Chats", "Answered at home", "Answered by partners", "Not answered", "Answered for partners", "Who answered", "For whom"}}
	for _, x := range found {
		row := []string{x.Month, sheet.Plain(x.Name)}
		for _, n := range []int{x.Chats, x.AtHome, x.ByPartners, x.Unanswered(), x.ForPartners} {
			row = append(row, strconv.Itoa(n))
		}
		rows = append(rows, append(row, sheet.Plain(x.From), sheet.Plain(x.To)))
	}
	return csv.NewWriter(w).WriteAll(rows)
}
