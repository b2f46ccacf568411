// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"archive/zip"
	"bufio"
	"bytes"
	"compress/flate"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"refdesk/cluster/lib/sandbox"
	"refdesk/cluster/lib/testenv"
)

// TestMain also serves as the sandboxed process that reads workbooks.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == Subcommand {
		os.Exit(sandbox.Serve(os.Args, Serve))
	}
	os.Exit(m.Run())
}

// rawWorkbook builds a workbook from the XML of its rows and shared strings.
func rawWorkbook(t testing.TB, rows, texts func(io.Writer)) []byte {
	t.Helper()
	const main = `xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"`
	const offices = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	const packages = `xmlns="http://schemas.openxmlformats.org/package/2006/relationships"`
	as := func(text string) func(io.Writer) {
		return func(w io.Writer) { _, _ = io.WriteString(w, text) }
	}

	var file bytes.Buffer
	z := zip.NewWriter(&file)
	z.RegisterCompressor(zip.Deflate, func(w io.Writer) (io.WriteCloser, error) { return flate.NewWriter(w, flate.BestSpeed) })
	for _, part := range []struct {
		name, root string
		inner      func(io.Writer)
	}{
		{"[Content_Types].xml", `Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"`, as("")},
		{"_rels/.rels", "Relationships " + packages, as(`<Relationship Id="a" Type="` + offices + `/officeDocument" Target="xl/workbook.xml"/>`)},
		{"xl/_rels/workbook.xml.rels", "Relationships " + packages, as(`<Relationship Id="a" Type="` + offices + `/worksheet" Target="worksheets/sheet1.xml"/>`)},
		{"xl/workbook.xml", "workbook " + main + ` xmlns:r="` + offices + `"`, as(`<sheets><sheet name="a" sheetId="1" r:id="a"/></sheets>`)},
		{"xl/worksheets/sheet1.xml", "worksheet " + main, func(w io.Writer) { as("<sheetData>")(w); rows(w); as("</sheetData>")(w) }},
		{"xl/sharedStrings.xml", "sst " + main, texts},
	} {
		w, err := z.Create(part.name)
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(w, "<%s>", part.root)
		part.inner(w)
		name, _, _ := strings.Cut(part.root, " ")
		fmt.Fprintf(w, "</%s>", name)
	}

	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// enableSandbox parses workbooks in child processes until the test ends.
func enableSandbox(t testing.TB) {
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	UseSandbox(program)
	t.Cleanup(func() { childProgram.Store(nil) })
}

func repeat(text string, n int) func(io.Writer) {
	return func(w io.Writer) {
		buffered := bufio.NewWriter(w)
		for range n {
			_, _ = buffered.WriteString(text)
		}
		_ = buffered.Flush()
	}
}

// A small workbook can declare any amount of text, cells, rows or parts. It is refused with a readable
// error, and this process needs no more memory than for the largest allowed table.
func TestWorkbookZipBomb(t *testing.T) {
	testenv.SkipIfShort(t)
	enableSandbox(t)
	long := strings.Repeat("x", 32_000)
	for name, tc := range map[string]struct {
		file []byte
		want string
	}{
		"every cell is one long text": {
			rawWorkbook(t, repeat(`<row><c t="s"><v>0</v></c><c t="s"><v>0</v></c></row>`, 20_000), repeat("<si><t>"+long+"</t></si>", 1)),
			"the table in the workbook is larger than 8 MiB; split it",
		},
		"one row of them": {
			rawWorkbook(t, func(w io.Writer) { fmt.Fprintf(w, "<row>%s</row>", strings.Repeat(`<c t="s"><v>0</v></c>`, 100_000)) }, repeat("<si><t>"+long+"</t></si>", 1)),
			"the workbook takes too much memory or time; save it as .csv",
		},
		"the last column of each row": {
			rawWorkbook(t, func(w io.Writer) {
				for n := range 100_000 {
					fmt.Fprintf(w, `<row r="%d"><c r="XFD%[1]d"><v>1</v></c></row>`, n+1)
				}
			}, repeat("", 0)),
			"the workbook takes too much memory or time; save it as .csv",
		},
		"very many texts": {
			rawWorkbook(t, repeat(`<row><c t="s"><v>0</v></c></row>`, 1), repeat("<si/>", 40_000_000)),
			"the workbook takes too much memory or time; save it as .csv",
		},
		"more than is unpacked": {
			rawWorkbook(t, repeat(`<row><c><v>1</v></c></row>`, 1), repeat(strings.Repeat(" ", 1<<20), maxUnpacked>>20)),
			"the workbook can't be read; save it as .csv",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var before, after runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&before)
			_, err := Read(bytes.NewReader(tc.file), kind())
			runtime.ReadMemStats(&after)
			if err == nil || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("got error %v, want %q", err, tc.want)
			}
			if took := after.TotalAlloc - before.TotalAlloc; took > 8*minTextLimit {
				t.Errorf("%d bytes took %d", len(tc.file), took)
			}
		})
	}
}

// A workbook reads the same in the sandbox as in this process, up to the largest allowed text.
func TestWorkbookInSandbox(t *testing.T) {
	file := rawWorkbook(t, func(w io.Writer) {
		fmt.Fprint(w, `<row><c t="inlineStr"><is><t>Name</t></is></c><c t="inlineStr"><is><t>Note</t></is></c></row><row r="4"><c t="s"><v>0</v></c><c t="s"><v>1</v></c></row>`)
	}, func(w io.Writer) {
		fmt.Fprintf(w, "<si><t>Zoë</t></si><si><t>%s</t></si>", strings.Repeat("y", minTextLimit-100))
	})

	here := formatResult(Read(bytes.NewReader(file), kind()))
	enableSandbox(t)
	if there := formatResult(Read(bytes.NewReader(file), kind())); there != here || !strings.HasPrefix(here, `4 true "Zoë" "yyy`) {
		t.Errorf("%.100s, and here %.100s", there, here)
	}
}

// styledWorkbook builds a workbook with styled cells, using excelize.
func styledWorkbook(t testing.TB, first string, fill func(b *excelize.File, style func(excelize.Style) int)) []byte {
	t.Helper()
	b := excelize.NewFile()
	defer b.Close()

	if err := b.SetSheetName("Sheet1", first); err != nil {
		t.Fatal(err)
	}

	fill(b, func(s excelize.Style) int {
		id, err := b.NewStyle(&s)
		if err != nil {
			t.Fatal(err)
		}
		return id
	})

	var file bytes.Buffer
	if err := b.Write(&file); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// A cell yields its value regardless of its format, except that dates and zero-padded numbers yield their
// displayed text.
func TestValuesOfCells(t *testing.T) {
	custom := func(code string) excelize.Style { return excelize.Style{CustomNumFmt: &code} }
	yellow := excelize.Style{Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{"FFFF00"}}}
	for name, tc := range map[string]struct {
		value any
		style excelize.Style
		want  string
	}{
		"in colour":                        {21234000045646, yellow, "21234000045646"},
		"with thousands":                   {21234000045646, excelize.Style{NumFmt: 3}, "21234000045646"},
		"with thousands and four zeros":    {21234000045646, custom("0,000"), "21234000045646"},
		"as a scientist writes":            {21234000045646, excelize.Style{NumFmt: 11}, "21234000045646"},
		"with sixteen digits":              {2123400004564617, yellow, "2123400004564617"},
		"with sixteen digits, and plain":   {2123400004564617, excelize.Style{}, "2123400004564617"},
		"filled up with zeros":             {4711, custom("0000000"), "0004711"},
		"in groups":                        {21234000045646, custom("0 0000 00000 0000"), "2 1234 00004 5646"},
		"a text with zeros":                {"0042", excelize.Style{NumFmt: 3}, "0042"},
		"a text that was shortened before": {"2.1234E+13", yellow, "2.1234E+13"},
		"a date":                           {time.Date(2027, 1, 16, 0, 0, 0, 0, time.UTC), excelize.Style{NumFmt: 14}, "2027-01-16"},
		"a date of its own":                {time.Date(2027, 1, 16, 9, 30, 0, 0, time.UTC), custom("dd.mm.yyyy hh:mm"), "16.01.2027 09:30"},
		"an amount":                        {12.5, custom(`#,##0.00 "€"`), "12.5"},
	} {
		file := styledWorkbook(t, "Patrons", func(b *excelize.File, style func(excelize.Style) int) {
			for cell, value := range map[string]any{"A1": "Name", "B1": "Card", "A2": "Zoë", "B2": tc.value} {
				if err := b.SetCellValue("Patrons", cell, value); err != nil {
					t.Fatal(err)
				}
			}
			if err := b.SetCellStyle("Patrons", "B2", "B2", style(tc.style)); err != nil {
				t.Fatal(err)
			}
		})
		if got, want := formatResult(Read(bytes.NewReader(file), kind())), fmt.Sprintf("2 true \"Zoë\" \"\" %q\n", tc.want); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

// The sheet with the headings is chosen and reported, both in this process and in the sandbox.
func TestSheetWithTheHeadings(t *testing.T) {
	file := func(sheets ...string) []byte { // "name: row; row", cells separated by commas
		name := func(s string) string { name, _, _ := strings.Cut(s, ": "); return name }
		return styledWorkbook(t, name(sheets[0]), func(b *excelize.File, _ func(excelize.Style) int) {
			for _, s := range sheets {
				if _, err := b.NewSheet(name(s)); err != nil {
					t.Fatal(err)
				}

				_, rows, _ := strings.Cut(s, ": ")
				for i, row := range strings.Split(rows, "; ") {
					cells := strings.Split(row, ",")
					if err := b.SetSheetRow(name(s), fmt.Sprint("A", i+1), &cells); err != nil {
						t.Fatal(err)
					}
				}
			}
		})
	}
	for name, tc := range map[string]struct {
		file []byte
		want string
	}{
		"behind a cover":       {file("Read me: Exported by Ana; on Monday", "Staff: Name,Note; Bo,x"), `2 true "Bo" "x" ""` + "\nread from the sheet «Staff», which has the headings"},
		"the first":            {file("Staff: Name,Note; Bo,x", "Notes: Name; of the file"), `2 true "Bo" "x" ""` + "\n"},
		"a template before it": {file("Empty: Name,Note", "Staff: Name,Note; Bo,x"), `2 true "Bo" "x" ""` + "\nread from the sheet «Staff», which has the headings"},
		"two alike": {
			file("2026: Name,Note; Bo,x", "2027: Name,Note; Cy,y"),
			`2 true "Bo" "x" ""` + "\nread from the sheet «2026» only, although «2027» looks the same. To import more than one sheet, save each as a file of its own",
		},
		"no headings at all": {file("A: x,y; 1,2", "B: z"), `2 true "" "" ""` + "\nunread [\"x\" \"y\"]\n"},
	} {
		for _, apart := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", apart ", apart), func(t *testing.T) {
				if apart {
					enableSandbox(t)
				}

				table, err := Read(bytes.NewReader(tc.file), kind())
				got := formatResult(table, err)
				if err == nil {
					for _, m := range table.Report().Remarks {
						got += m.Text
					}
				}

				if got != tc.want {
					t.Errorf("got\n%s\nwant\n%s", got, tc.want)
				}
			})
		}
	}
}
