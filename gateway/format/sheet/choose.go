// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/xuri/excelize/v2"
)

// sheetChoice records which sheet of a workbook was read. The child process sends it as JSON.
type sheetChoice struct {
	Sheet string   `json:"Sheet"`
	First bool     `json:"First"` // it is the workbook's first sheet
	Alike []string `json:"Alike"` // unread sheets with equally many recognised headings
	Other []string `json:"Other"` // further unread sheets with data

	// Visible holds the visible sheets with data, but only if the sheet that was read is hidden.
	Visible []sheetSample `json:"Visible,omitempty"`

	Hidden  []string           `json:"Hidden,omitempty"` // the names of all hidden sheets
	Serials map[cellID]float64 `json:"Serials"`          // read only for grids
	layout
}

// HiddenSheetDoubt asks before a hidden sheet is imported, because it may hold drafts or internal text.
const HiddenSheetDoubt = "hidden-sheet"

// note adds a warning or a question to r if the user may have expected a different sheet.
func (c sheetChoice) note(r *Report, k TableKind) {
	var unread []string
	for _, name := range slices.Concat(c.Alike, c.Other) {
		label := fmt.Sprintf("«%.31s»", name) // Excel's limit
		if slices.Contains(c.Hidden, name) {
			label += " (hidden)"
		}
		unread = append(unread, label)
	}
	advice := cmp.Or(k.Sheets, "To import more than one sheet, save each as a file of its own")

	hidden := slices.Contains(c.Hidden, c.Sheet)
	if hidden {
		r.Ask(k.Overrides, OpenQuestion{
			ID:      HiddenSheetDoubt,
			Cause:   fmt.Sprintf("the sheet «%.60s» is hidden, but fits best; to import another, unhide and delete this one", c.Sheet),
			Options: []Option{{importOption, "Import the hidden sheet"}},
		})
	}

	switch {
	case len(c.Other) > 0, len(c.Alike) > 1:
		r.Warn(0, "read from the sheet «%.60s» only, although there is also data in %s. %s", c.Sheet, listSome(unread), advice)
	case len(c.Alike) > 0:
		r.Warn(0, "read from the sheet «%.60s» only, although %s looks the same. %s", c.Sheet, unread[0], advice)
	case !c.First && c.Sheet != "" && !hidden:
		r.Warn(0, "read from the sheet «%.60s», which has the headings", c.Sheet)
	}
}

// listUnread sets Hidden, Visible, Alike and Other. A cover sheet is left out, unless the user has mapped columns: the
// mapping says nothing about other sheets, whose headings may be other dates.
func (c *sheetChoice) listUnread(sheets []sheetScore, known int, k TableKind) {
	readsHidden := slices.ContainsFunc(sheets, func(h sheetScore) bool { return h.name == c.Sheet && h.hidden })
	for _, h := range sheets {
		if h.hidden {
			c.Hidden = append(c.Hidden, h.name)
		} else if readsHidden && h.hasData && h.sample != nil {
			c.Visible = append(c.Visible, sheetSample{h.name, h.sample})
		}

		switch {
		case h.name == c.Sheet, !h.hasData:
		case h.known == known && known > 0:
			c.Alike = append(c.Alike, h.name)
		case h.known > 1, k.Overrides.mapsColumns():
			c.Other = append(c.Other, h.name)
		}
	}
}

// mapsColumns reports whether the user has made a choice for any column.
func (g Overrides) mapsColumns() bool {
	for key := range g {
		if !IsValueKey(key) {
			return true
		}
	}
	return false
}

// sheetScore rates how well a sheet matches a TableKind.
type sheetScore struct {
	name    string
	known   int  // number of recognised fields
	hasData bool // there are rows below the headings
	hidden  bool
	sample  [][]string // see appendSample
}

func (h sheetScore) less(other sheetScore) bool {
	switch {
	case h.known != other.known:
		return h.known < other.known
	case h.hasData != other.hasData:
		return other.hasData
	}
	return h.hidden && !other.hidden
}

// chooseSheet picks the non-empty sheet with the most recognised headings. A tie goes to a visible
// sheet, and then to the earliest. If k names a sheet, it picks that one.
func chooseSheet(book *excelize.File, k TableKind) (c sheetChoice, err error) {
	var best sheetScore
	var all []sheetScore
	var firstErr error
	for i, name := range book.GetSheetList() {
		h, found, err := scoreSheet(book, name, k)
		h.name = name
		h.hidden = isHiddenSheet(book, name)
		if i >= maxSampledSheets {
			h.sample = nil
		}

		switch {
		case err != nil:
			firstErr = cmp.Or(firstErr, sheetError(name, err))
			h.hasData = true
		case !found, k.skipsSheet(name):
		case c.Sheet == "" || best.less(h):
			c = sheetChoice{Sheet: name, First: i == 0}
			best = h
		}
		all = append(all, h)
	}

	c.listUnread(all, best.known, k)
	if c.Sheet == "" {
		return c, cmp.Or(firstErr, errors.New("the workbook is empty"))
	}
	return c, nil
}

func (k TableKind) skipsSheet(name string) bool { return k.Sheet != "" && k.Sheet != name }

func isHiddenSheet(book *excelize.File, name string) bool {
	visible, err := book.GetSheetVisible(name)
	return err == nil && !visible
}

// scoreSheet rates a sheet by its first rows. found is false if the sheet is empty.
func scoreSheet(book *excelize.File, name string, k TableKind) (h sheetScore, found bool, err error) {
	rows, err := book.Rows(name)
	if err != nil {
		return h, false, err
	}
	defer func() { err = errors.Join(err, rows.Close()) }()

	for n := 0; n <= maxHeaderRow && rows.Next(); {
		cells, err := rows.Columns(excelOptions)
		if err != nil {
			return h, found, err
		}

		cells = cells[:min(len(cells), maxColumns)]
		if isBlankRow(cells) {
			continue
		}

		n++
		found = true
		if known := len(k.mapColumns(cells)); known > h.known && n <= maxHeaderRow {
			h.known = known
			h.hasData = false
		} else {
			h.hasData = true
		}
		h.sample = appendSample(h.sample, cells)
	}

	return h, found, rows.Error()
}
