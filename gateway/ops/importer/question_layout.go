// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// How much of a file is examined for its layout.
const (
	maxLayoutRows    = 200
	maxLayoutColumns = 100 // unmapped ones
)

// layoutColumn is a column of a file of questions.
type layoutColumn struct {
	index   int
	heading string
	hash    uint32 // of the heading
	field   string // "" if it is not mapped
	sample  []string
}

var (
	wholeNumber = regexp.MustCompile(`^(\d{1,6})(?:[.,]0{1,2})?$`)
	smallNumber = regexp.MustCompile(`^\d{0,3}$`)
)

// checkLayout refuses files in which a row may not be one question.
func (f *questionFile) checkLayout(t *sheet.Table, overrides sheet.Overrides) error {
	for i, heading := range t.Heads {
		if field := t.FieldOf(i); field != "" || (heading != "" && len(f.layout) < maxLayoutColumns) {
			f.layout = append(f.layout, layoutColumn{index: i, heading: heading, hash: shortHash(heading), field: field})
		}
	}

	var times []string
	for row := range t.Peek() {
		for i := range f.layout {
			c := &f.layout[i]
			c.sample = append(c.sample, row.CellAt(c.index, maxComparedCell))
		}

		times = append(times, row.Text("date")+row.Text("time"))
		if len(times) == maxLayoutRows {
			break
		}
	}
	if err := f.requireChoiceForOtherParts(overrides); err != nil {
		return err
	}
	if f.grid != "" { // a cell's identity must not depend on the other counts, or on their total
		f.layout = slices.DeleteFunc(f.layout, func(c layoutColumn) bool { return c.field == f.grid || (c.field == "" && c.isNumeric()) })
	}
	if t.Has("count") {
		// Nor must a row's identity depend on its total.
		f.layout = slices.DeleteFunc(f.layout, func(c layoutColumn) bool { return c.field == "" && isTotalHeading(c.heading) && c.isNumeric() })
		return nil
	}

	var counts []string
	exceedsOne := false // ones alone are ticks, in a list with a row for each question
	for _, c := range f.layout {
		switch {
		case c.field != "":
		case f.namesFields(c, times):
			return fmt.Errorf("the file has one row for each field of a question, with the field's name under «%.60s»; "+
				"export or pivot it to one row for each question, with a column for each field", c.heading)
		case c.looksLikeCount():
			counts = append(counts, c.heading)
			exceedsOne = exceedsOne || slices.ContainsFunc(c.sample, func(cell string) bool { return len(cell) > 1 || cell > "1" })
		}
	}

	if exceedsOne {
		return f.requireCountChoice(counts, overrides)
	}
	return nil
}

func (c layoutColumn) isNumeric() bool {
	return !slices.ContainsFunc(c.sample, func(cell string) bool { return sheet.Key(cell) != "" && !wholeNumber.MatchString(cell) })
}

func (c layoutColumn) looksLikeCount() bool {
	if sheet.Key(c.heading) == "questionid" { // Libstats numbers its rows under this heading
		return false
	}

	return !slices.ContainsFunc(c.sample, func(cell string) bool { return cell != "-" && !smallNumber.MatchString(cell) }) &&
		slices.ContainsFunc(c.sample, func(cell string) bool { return len(cell) > 1 || cell > "0" })
}

// namesFields reports whether c holds the names of fields, as in Desk Tracker's export. Its values
// must tell apart the rows of each question, which share a number. Without a number they share a time,
// and then the values must also be known headings.
func (f *questionFile) namesFields(c layoutColumn, times []string) bool {
	known := 0
	for _, headings := range questionNames() {
		names := strings.Fields(headings)
		if slices.ContainsFunc(c.sample, func(cell string) bool { return slices.Contains(names, sheet.Key(cell)) }) {
			known++
		}
	}
	if known >= 2 && labelsGroups(c.sample, times, 1) {
		return true
	}

	return slices.ContainsFunc(f.layout, func(id layoutColumn) bool {
		return id.numbersQuestions(times) && labelsGroups(c.sample, id.sample, 2)
	})
}

// numbersQuestions reports whether the column has numbers that each belong to one time of day.
func (c layoutColumn) numbersQuestions(times []string) bool {
	timeOf := map[string]string{}
	for i, cell := range c.sample {
		isNumber := strings.ContainsAny(cell, "0123456789") && !dateOrTime.MatchString(cell)
		if earlier, seen := timeOf[cell]; !isNumber || !strings.Contains(times[i], ":") || (seen && earlier != times[i]) {
			return false
		}
		timeOf[cell] = times[i]
	}
	return c.field == "" || c.field == "id"
}

// labelsGroups reports whether there are at least minGroups groups of rows, and two labels that each
// occur in more than three quarters of them.
func labelsGroups(labels, groups []string, minGroups int) bool {
	seen := map[[2]string]bool{}
	all := map[string]bool{}
	groupsWith := map[string]int{}
	for i, label := range labels {
		all[groups[i]] = true
		if pair := [2]string{groups[i], label}; label != "" && !seen[pair] {
			seen[pair] = true
			groupsWith[label]++
		}
	}

	common := 0
	for _, n := range groupsWith {
		if 4*n > 3*len(all) {
			common++
		}
	}
	return len(all) >= minGroups && common >= 2
}

// count returns how many questions a row stands for: one, or the sum of its count columns.
func (f *questionFile) count(row sheet.Row) (total int, err error) {
	for heading, cell := range row.Cells("count") {
		if cell == "" {
			f.noteOnce(row, "an empty cell under «%.60s» counts as no questions", heading)
			continue
		}

		m := wholeNumber.FindStringSubmatch(cell)
		if m == nil && f.grid != "" {
			return 0, fmt.Errorf("«%.40s» is not a number of questions", cell)
		}
		if m == nil {
			return 0, fmt.Errorf("«%.40s» under «%.60s» is not a number of questions", cell, heading)
		}
		n, _ := strconv.Atoi(m[1]) // the pattern guarantees the syntax
		total += n
	}

	switch {
	case !f.counted:
		return 1, nil
	case len(f.questions)+total > desk.MaxImported:
		return 0, fmt.Errorf("its count takes the file over %d questions, so import it separately", desk.MaxImported)
	}
	return total, nil
}
