// SPDX-License-Identifier: Apache-2.0

package sheet_test

import (
	"strings"
	"testing"

	"refdesk/gateway/format/sheet"
)

func readNames(t *testing.T, file string) sheet.Row {
	t.Helper()
	table, err := sheet.Read(strings.NewReader(file), sheet.TableKind{Bytes: 1 << 20, Names: sheet.Headings{"name": "name", "last": "surname"}})
	if err != nil {
		t.Fatal(err)
	}

	row, _ := table.Next()
	return row
}

func TestNameBesideSurname(t *testing.T) {
	for cells, want := range map[string]string{
		"Kylie,Dunn":      "Kylie|Dunn",
		"Mary Ann,de Wit": "Mary Ann|de Wit",
		"Martina,Martin":  "Martina|Martin",
		"Kylie Dunn,Dunn": "Kylie|Dunn",
		"Kylie Dunn,DUNN": "Kylie|Dunn",
		"李雷,李":            "|李雷",
		",Dunn":           "|Dunn",
	} {
		row := readNames(t, "Name,Surname\n"+cells)
		if last, first := row.PersonName(); first+"|"+last != want {
			t.Errorf("%s: got %s|%s, want %s", cells, first, last, want)
		}
	}
}
