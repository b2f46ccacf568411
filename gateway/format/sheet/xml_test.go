// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"fmt"
	"strings"
	"testing"
)

const xmlWorkbook = `<?xml version="1.0" encoding="windows-1252"?>
<ss:Workbook xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
<Worksheet ss:Name="About"><Table><Row><Cell><Data>Made on Monday</Data></Cell></Row></Table></Worksheet>
<Worksheet ss:Name="Loans"><Table>
<Row><Cell ss:MergeAcross="1"><Data>Name</Data></Cell><Cell><Data>When</Data></Cell><Cell><Data>Note</Data></Cell></Row>
<Row><Cell><Comment><Data>ask her</Data></Comment><ss:Data><B>Zo` + "\xeb" + `</B> & Bo</ss:Data></Cell>
  <Cell ss:Index="3"><Data ss:Type="DateTime">2026-03-02T10:00:00.000</Data></Cell><Cell><Data>Two&#10;lines,` + "\x0c" + `"quoted"</Data></Cell></Row>
<Row/><Row><Cell/><Cell/><Cell><Data ss:Type="DateTime">1899-12-31T09:00:00.000</Data></Cell></Row>
</Table></Worksheet><Worksheet ss:Name="Empty"><Table/></Worksheet></ss:Workbook>`

func readLoans(file string) string {
	t, err := Read(strings.NewReader(file), TableKind{Bytes: 1 << 20, Names: Headings{"name": "name", "when": "when | updated", "note": "note"}})
	if err != nil {
		return err.Error()
	}

	out := t.choice.Sheet
	for row, ok := t.Next(); ok; row, ok = t.Next() {
		out += fmt.Sprintf(" [%s|%s|%s]", row.Text("name"), row.Text("when"), row.Text("note"))
	}
	return out
}

func TestXMLWorkbooks(t *testing.T) {
	for file, want := range map[string]string{
		xmlWorkbook:                       "Loans [Zoë & Bo|2026-03-02 10:00:00|Two\nlines, \"quoted\"] [|09:00:00|]",
		xmlWorkbook[:len(xmlWorkbook)-90]: "the workbook is truncated at line 8; export it again",
		`<?xml version="1.0"?><rss/>`:     "this XML file is not a spreadsheet; export it as .xlsx or .csv",
	} {
		if got := readLoans(file); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestFallbackColumns(t *testing.T) {
	if got, want := readLoans("Updated,When\nlate,early\nlate,\n"), " [|early|] [|late|]"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func FuzzXML(f *testing.F) {
	f.Add(xmlWorkbook)
	f.Fuzz(func(_ *testing.T, file string) { readLoans(file) })
}
