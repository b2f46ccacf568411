// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// The table stands between two lines of this file.
const (
	tableFile  = "../../../../gateway/xmpp/xmpptest/README.md"
	tableBegin = "<!-- written by make e2e-clients and make e2e-desktop -->\n"
	tableEnd   = "<!-- end of what they write -->\n"
)

// row is a client's row of the table.
type row struct {
	name, version string
	cells         map[step]string
}

// String returns the row without its line break.
func (r row) String() string {
	all := []string{r.name, r.version}
	for _, s := range steps {
		all = append(all, r.cells[s])
	}
	return "| " + strings.Join(all, " | ") + " |"
}

// readTable returns the rows of a document, and the text before and after them.
func readTable(text string) (before string, rows []row, behind string, err error) {
	before, rest, begins := strings.Cut(text, tableBegin)
	table, behind, ends := strings.Cut(rest, tableEnd)
	if !begins || !ends {
		return "", nil, "", fmt.Errorf("%s lacks the lines %q and %q", tableFile, tableBegin, tableEnd)
	}
	for i, l := range strings.Split(strings.TrimSpace(table), "\n") {
		cells := strings.Split(strings.Trim(l, "| "), " | ")
		if i < 2 || len(cells) != 2+len(steps) { // headings, or a table of other steps
			continue
		}
		r := row{cells[0], cells[1], map[step]string{}}
		for j, s := range steps {
			r.cells[s] = cells[2+j]
		}
		rows = append(rows, r)
	}
	return before, rows, behind, nil
}

// withRows replaces rows in a document with those given, by the clients' names, in the order of names. What isn't among the names goes.
func withRows(text string, rows []row, names []string) (string, error) {
	before, old, behind, err := readTable(text)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	b.WriteString(before + tableBegin + "| client | version |")
	for _, s := range steps {
		b.WriteString(" " + string(s) + " |")
	}
	b.WriteString("\n|" + strings.Repeat(" --- |", 2+len(steps)) + "\n")
	for _, name := range names {
		named := func(r row) bool { return r.name == name }
		if i := slices.IndexFunc(rows, named); i >= 0 {
			b.WriteString(rows[i].String() + "\n")
		} else if i := slices.IndexFunc(old, named); i >= 0 {
			b.WriteString(old[i].String() + "\n")
		}
	}
	return b.String() + tableEnd + behind, nil
}

func writeTable(t *testing.T, rows []row) {
	t.Helper()
	var names []string
	for _, c := range allClients() {
		names = append(names, c.name)
	}
	text, err := os.ReadFile(tableFile)
	if err != nil {
		t.Fatal(err)
	}
	written, err := withRows(string(text), rows, names)
	if err == nil {
		err = os.WriteFile(tableFile, []byte(written), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// checkTable checks whether the table says about some clients what they did.
func checkTable(t *testing.T, rows []row) {
	t.Helper()
	text, err := os.ReadFile(tableFile)
	if err != nil {
		t.Fatal(err)
	}
	_, said, _, err := readTable(string(text))
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rows {
		i := slices.IndexFunc(said, func(s row) bool { return s.name == r.name })
		if i < 0 {
			t.Errorf("%s lacks %s: REFDESK_CLIENTS=%s writes it", tableFile, r.name, r.name)
			continue
		}
		for _, s := range steps {
			if said[i].cells[s] != r.cells[s] {
				t.Errorf("%s: %s: the table has %q, the client %q", r.name, s, said[i].cells[s], r.cells[s])
			}
		}
	}
}

func TestTableKeepsWhatDidNotRun(t *testing.T) {
	all := func(cell string) map[step]string {
		m := map[step]string{}
		for _, s := range steps {
			m[s] = cell
		}
		return m
	}
	text := "# Clients\n" + tableBegin + tableEnd + "The end.\n"
	for _, rows := range [][]row{{{"b", "1", all("yes")}, {"gone", "1", all("yes")}}, {{"a", "1", all("–")}}, {{"b", "2", all("yes")}}} {
		var err error
		if text, err = withRows(text, rows, []string{"a", "b"}); err != nil {
			t.Fatal(err)
		}
	}
	before, rows, behind, err := readTable(text)
	want := []row{{"a", "1", all("–")}, {"b", "2", all("yes")}}
	if err != nil || before != "# Clients\n" || behind != "The end.\n" || !slices.EqualFunc(rows, want, func(a, b row) bool { return a.String() == b.String() }) {
		t.Errorf("readTable = %q, %v, %q, %v; want rows %v and the surrounding text of:\n%s",
			before, rows, behind, err, want, text)
	}
}
