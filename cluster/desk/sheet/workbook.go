// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/xuri/excelize/v2"
)

// The bounds of a workbook. It is a zip file: a small one can say that it holds any amount of text.
const (
	leastText   = 8 << 20   // of the text in it, where the kind's own bound is lower: a workbook is seldom cut down to what is needed
	maxUnpacked = 512 << 20 // of all its parts
)

const zipStart = "PK\x03\x04"

// fromWorkbook writes a workbook of Excel as text with commas, one line a row; "" if the file is no workbook. Files of other programs that
// can't be read are refused with a way out.
func fromWorkbook(data []byte, k Kind) (text string, from chosen, err error) {
	start := bytes.ToLower(bytes.TrimSpace(data[:min(len(data), 400)]))
	switch {
	case bytes.HasPrefix(data, []byte{0xd0, 0xcf, 0x11, 0xe0}):
		return "", from, errors.New("this is a file of an old Excel (.xls); save it as .xlsx or .csv")
	case bytes.HasPrefix(start, []byte("<!doctype html")), bytes.HasPrefix(start, []byte("<html")), bytes.HasPrefix(start, []byte("<table")):
		return "", from, errors.New("this is a web page, whatever its name says; open it in a spreadsheet and save it as .xlsx or .csv")
	case !bytes.HasPrefix(data, []byte(zipStart)):
		return "", from, nil
	case bytes.Contains(start, []byte("opendocument")):
		return "", from, errors.New("this is a file of LibreOffice (.ods); save it as .xlsx or .csv")
	case bytes.Contains(data, []byte("PK\x05\x06")) && !bytes.Contains(data, []byte("xl/")) && !bytes.Contains(data, []byte("[Content_Types]")):
		return "", from, errors.New("this is a zip archive; unpack it, and import the table in it")
	}
	most := max(k.Bytes, leastText)
	out := &bounded{left: most}
	err = readWorkbook(out, data, k)
	if out.left < 0 {
		return "", from, fmt.Errorf("the table in the workbook is larger than %s; %s", size(most), k.Large)
	}
	if err != nil {
		return "", from, err
	}
	line, text, _ := strings.Cut(out.String(), "\n")

	err = json.Unmarshal([]byte(line), &from)
	return text, from, err
}

// bounded is a text that is no longer than it may be. A longer one is cut off at once.
type bounded struct {
	strings.Builder
	left int64 // below 0 = there was more
}

var errLong = errors.New("the table is too long")

func (b *bounded) Write(p []byte) (int, error) {
	if b.left -= int64(len(p)); b.left < 0 {
		return 0, errLong
	}
	return b.Builder.Write(p)
}

// options say how workbooks and their cells are read.
var options = excelize.Options{UnzipSizeLimit: maxUnpacked, UnzipXMLSizeLimit: maxUnpacked, ShortDatePattern: "yyyy-mm-dd", LongTimePattern: "hh:mm:ss"}

// convert writes a line to head that says which sheet it has chosen, and then that sheet as a table to out. What out refuses ends it.
func convert(head, out io.Writer, data []byte, k Kind) error {
	book, err := excelize.OpenReader(bytes.NewReader(data), options)
	if err != nil {
		return fmt.Errorf("the workbook can't be read; save it as .csv: %w", err)
	}
	defer func() { _ = book.Close() }()
	showValues(book)
	from, err := chooseSheet(book, k)
	if err != nil {
		return err
	}
	err = json.NewEncoder(head).Encode(from)
	if err == nil {
		err = writeSheet(out, book, from.Sheet)
	}
	if err != nil {
		return unreadable(from.Sheet, err)
	}
	return nil
}

func unreadable(sheet string, err error) error {
	return fmt.Errorf("the sheet «%.60s» can't be read; save it as .csv: %w", sheet, err)
}

// lineEnds keeps a cell on one line; Row.Text gives it its lines back.
var lineEnds = strings.NewReplacer("\r\n", "\v", "\r", "\v", "\n", "\v")

// writeSheet writes a sheet up to its last row with something in it.
func writeSheet(out io.Writer, book *excelize.File, name string) (err error) {
	rows, err := book.Rows(name)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	w := csv.NewWriter(out)
	long := longNumbers{book: book, sheet: name}
	defer func() { err = errors.Join(err, long.close()) }()
	for n, empty := 1, 0; rows.Next(); n++ {
		cells, err := rows.Columns(options)
		if err != nil {
			return err
		}
		cells = cells[:min(len(cells), maxColumns)]
		if blank(cells) {
			empty++
			continue
		}
		if err := long.restore(n, cells); err != nil {
			return err
		}
		for ; empty > 0; empty-- { // each row stays a line, with the row's number
			if err := w.Write([]string{""}); err != nil {
				return err
			}
		}
		for i, c := range cells {
			cells[i] = lineEnds.Replace(c)
		}
		if err := w.Write(cells); err != nil {
			return err
		}
	}
	w.Flush()
	return errors.Join(rows.Error(), w.Error())
}
