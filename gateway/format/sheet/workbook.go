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

// Limits that guard against zip bombs.
const (
	// minTextLimit replaces a lower TableKind.Bytes as the limit on extracted text, because workbooks
	// often have unneeded columns.
	minTextLimit = 8 << 20
	maxUnpacked  = 512 << 20 // total uncompressed size
)

const (
	zipMagic      = "PK\x03\x04"
	compoundMagic = "\xd0\xcf\x11\xe0" // the container of both .xls and encrypted .xlsx files
)

// fromWorkbook converts an XLSX workbook to CSV with one line per row. It returns "" if data is not
// a workbook. For a recognised but unsupported format, the error explains how to convert it.
func fromWorkbook(data []byte, k TableKind) (text string, choice sheetChoice, err error) {
	switch {
	case bytes.HasPrefix(data, []byte(compoundMagic)):
		return "", choice, errors.New("the workbook may have a password, or be in the old Excel format (.xls); save it as .xlsx or .csv, without a password")
	case isHTML(data):
		return "", choice, errors.New("this is a web page, despite its file extension; open it in a spreadsheet and save it as .xlsx or .csv")
	case !bytes.HasPrefix(data, []byte(zipMagic)):
		return "", choice, nil
	case bytes.Contains(lowerStart(data), []byte("opendocument")):
		return "", choice, errors.New("the LibreOffice format (.ods) is not supported; save it as .xlsx or .csv")
	case bytes.Contains(data, []byte("PK\x05\x06")) &&
		!bytes.Contains(data, []byte("xl/")) && !bytes.Contains(data, []byte("[Content_Types]")):
		return "", choice, errors.New("this is a zip archive; unpack it, and import the table in it")
	}

	limit := max(k.Bytes, minTextLimit)
	out := &limitedBuilder{left: limit}
	err = readWorkbook(out, data, k)
	if out.left < 0 {
		return "", choice, fmt.Errorf("the table in the workbook is larger than %s; %s", formatSize(limit), k.Large)
	}
	if err != nil {
		return "", choice, err
	}

	line, text, _ := strings.Cut(out.String(), "\n")
	err = json.Unmarshal([]byte(line), &choice)
	return text, choice, err
}

func lowerStart(data []byte) []byte {
	return bytes.ToLower(bytes.TrimSpace(data[:min(len(data), 400)]))
}

func isHTML(data []byte) bool {
	start := lowerStart(data)
	return bytes.HasPrefix(start, []byte("<!doctype html")) ||
		bytes.HasPrefix(start, []byte("<html")) || bytes.HasPrefix(start, []byte("<table"))
}

// limitedBuilder is a strings.Builder whose Write fails once a size limit is exceeded.
type limitedBuilder struct {
	strings.Builder
	left int64 // remaining bytes; negative after an overflow
}

var errTooLong = errors.New("the table is too long")

func (b *limitedBuilder) Write(p []byte) (int, error) {
	b.left -= int64(len(p))
	if b.left < 0 {
		return 0, errTooLong
	}
	return b.Builder.Write(p)
}

// excelOptions sets excelize's size limits and date formats.
var excelOptions = excelize.Options{
	UnzipSizeLimit:    maxUnpacked,
	UnzipXMLSizeLimit: maxUnpacked,
	ShortDatePattern:  "yyyy-mm-dd",
	LongTimePattern:   "hh:mm:ss",
}

// convert writes the sheetChoice as a line of JSON, and then the chosen sheet as CSV. It
// stops at the first write error.
func convert(out io.Writer, data []byte, k TableKind) error {
	book, err := excelize.OpenReader(bytes.NewReader(data), excelOptions)
	if err != nil {
		return fmt.Errorf("the workbook can't be read; save it as .csv: %w", err)
	}
	defer func() { _ = book.Close() }()

	dropNumberFormats(book)
	choice, err := chooseSheet(book, k)
	if err != nil {
		return err
	}

	err = choice.readDetails(book, k)
	if err == nil {
		err = json.NewEncoder(out).Encode(choice)
	}
	if err == nil {
		err = writeSheet(out, book, choice.Sheet)
	}
	if err != nil {
		return sheetError(choice.Sheet, err)
	}
	return nil
}

func sheetError(sheet string, err error) error {
	return fmt.Errorf("the sheet «%.60s» can't be read; save it as .csv: %w", sheet, err)
}

// escapeNewlines replaces line breaks in a cell with vertical tabs. Row.Text restores them.
var escapeNewlines = strings.NewReplacer("\r\n", "\v", "\r", "\v", "\n", "\v")

// writeSheet writes a sheet as CSV, omitting trailing blank rows.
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
		cells, err := rows.Columns(excelOptions)
		if err != nil {
			return err
		}

		cells = cells[:min(len(cells), maxColumns)]
		if isBlankRow(cells) {
			empty++
			continue
		}
		if err := long.restore(n, cells); err != nil {
			return err
		}

		for ; empty > 0; empty-- { // keep line numbers equal to row numbers
			if err := w.Write([]string{""}); err != nil {
				return err
			}
		}

		for i, c := range cells {
			cells[i] = escapeNewlines.Replace(c)
		}

		if err := w.Write(cells); err != nil {
			return err
		}
	}

	w.Flush()
	return errors.Join(rows.Error(), w.Error())
}
