// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"cmp"
	"errors"
	"strconv"

	"github.com/xuri/excelize/v2"
	"github.com/xuri/nfp"
)

// noFormat is an undefined number format ID, for which excelize returns the unformatted value.
const noFormat = -1

// dropNumberFormats removes a workbook's number formats so that cells are read as raw values. It
// keeps the formats for dates and zero-padded numbers.
func dropNumberFormats(book *excelize.File) {
	if book.Styles == nil || book.Styles.CellXfs == nil {
		return
	}

	keep := map[int]bool{}
	for id := 14; id <= 81; id++ { // the built-in formats of dates and times
		keep[id] = id <= 22 || (id >= 27 && id <= 36) || (id >= 45 && id <= 47) || (id >= 50 && id <= 58) || id >= 71
	}

	if custom := book.Styles.NumFmts; custom != nil {
		for _, f := range custom.NumFmt {
			keep[f.NumFmtID] = isDateOrPadded(cmp.Or(f.FormatCode16, f.FormatCode))
		}
	}

	for i := range book.Styles.CellXfs.Xf {
		if id := book.Styles.CellXfs.Xf[i].NumFmtID; id == nil || !keep[*id] {
			book.Styles.CellXfs.Xf[i].NumFmtID = new(noFormat)
		}
	}
}

// isDateOrPadded reports whether a format code displays a date or time, or pads with zeros (00000).
func isDateOrPadded(code string) bool {
	parser := nfp.NumberFormatParser()
	sections := parser.Parse(code)
	if len(sections) == 0 {
		return false
	}

	zeros := 0
	for _, token := range sections[0].Items {
		switch token.TType {
		case nfp.TokenTypeDateTimes, nfp.TokenTypeElapsedDateTimes:
			return true
		case nfp.TokenTypeThousandsSeparator, nfp.TokenTypePercent:
			return false
		case nfp.TokenTypeDecimalPoint, nfp.TokenTypeExponential:
			return zeros > 1
		case nfp.TokenTypeZeroPlaceHolder:
			zeros += len(token.TValue)
		}
	}

	return zeros > 1
}

// longNumbers restores numbers of more than 15 digits, which excelize turns into scientific
// notation unless RawCellValue is set.
type longNumbers struct {
	book  *excelize.File
	sheet string
	rows  *excelize.Rows // second iterator over the sheet, opened on demand
	row   int            // current row of that iterator
}

// restore replaces numbers in scientific notation with their full digits.
func (l *longNumbers) restore(row int, cells []string) error {
	var raw []string
	for i, c := range cells {
		if !IsScientific(c) {
			continue
		}

		if raw == nil {
			var err error
			raw, err = l.readRaw(row)
			if err != nil {
				return err
			}
		}

		if i >= len(raw) || raw[i] == c { // a text cell, not a number
			continue
		}

		if n, err := strconv.ParseFloat(raw[i], 64); err == nil {
			cells[i] = raw[i]
			if IsScientific(raw[i]) {
				cells[i] = strconv.FormatFloat(n, 'f', -1, 64)
			}
		}
	}

	return nil
}

// readRaw advances to row and returns its raw values.
func (l *longNumbers) readRaw(row int) (cells []string, err error) {
	if l.rows == nil {
		l.rows, err = l.book.Rows(l.sheet)
		if err != nil {
			return nil, err
		}
	}

	for ; l.row < row; l.row++ {
		if !l.rows.Next() {
			return nil, errors.New("it ends too early")
		}
	}
	return l.rows.Columns(excelize.Options{RawCellValue: true})
}

func (l *longNumbers) close() error {
	if l.rows == nil {
		return nil
	}
	return l.rows.Close()
}
