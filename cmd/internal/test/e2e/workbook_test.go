// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"archive/zip"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// A small workbook that expands to a huge amount of text is rejected, and a normal one is imported.
func TestWorkbookThatGrows(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	data := filepath.Join(r.Dir, r.Nodes[0].ID, "data")
	row := `<row><c t="s"><v>0</v></c><c t="s"><v>1</v></c></row>`
	for name, tc := range map[string]struct {
		rows string
		long int
		code int
		want string
	}{
		"bomb.xlsx":   {strings.Repeat(row, 50_000), 32_000, 1, "workbook"},
		"honest.xlsx": {row, 20, 0, "1 new"},
	} {
		file := filepath.Join(t.TempDir(), name)
		if err := writeWorkbook(file, tc.rows, "Toner", strings.Repeat("x", tc.long)); err != nil {
			t.Fatal(err)
		}
		if code, out, errs := demotest.Run(t, "replies", "import", file, "--dir", data); code != tc.code || !strings.Contains(out+errs, tc.want) {
			t.Errorf("%s: exit %d, %s%s", name, code, out, errs)
		}
	}
	if left, err := os.ReadDir(filepath.Join(data, "saving")); err != nil || len(left) > 0 {
		t.Errorf("temporary files are left: %v, %v", left, err)
	}
}

// writeWorkbook makes a workbook with a name and a text above rows of cells, which refer to texts by their numbers.
func writeWorkbook(file, rows string, texts ...string) (err error) {
	const main = `xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"`
	const offices = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	const packages = `xmlns="http://schemas.openxmlformats.org/package/2006/relationships"`
	f, err := os.Create(file)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	z := zip.NewWriter(f)
	head := `<row><c t="inlineStr"><is><t>Name</t></is></c><c t="inlineStr"><is><t>Text</t></is></c></row>`
	for name, text := range map[string]string{
		"[Content_Types].xml":        `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>`,
		"_rels/.rels":                `<Relationships ` + packages + `><Relationship Id="a" Type="` + offices + `/officeDocument" Target="xl/workbook.xml"/></Relationships>`,
		"xl/_rels/workbook.xml.rels": `<Relationships ` + packages + `><Relationship Id="a" Type="` + offices + `/worksheet" Target="worksheets/sheet1.xml"/></Relationships>`,
		"xl/workbook.xml":            `<workbook ` + main + ` xmlns:r="` + offices + `"><sheets><sheet name="a" sheetId="1" r:id="a"/></sheets></workbook>`,
		"xl/worksheets/sheet1.xml":   `<worksheet ` + main + `><sheetData>` + head + rows + `</sheetData></worksheet>`,
		"xl/sharedStrings.xml":       `<sst ` + main + `><si><t>` + strings.Join(texts, "</t></si><si><t>") + `</t></si></sst>`,
	} {
		w, err := z.Create(name)
		if err == nil {
			_, err = io.WriteString(w, text)
		}
		if err != nil {
			return err
		}
	}
	return z.Close()
}
