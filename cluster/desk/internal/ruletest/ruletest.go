// SPDX-License-Identifier: Apache-2.0

// Package ruletest runs rule tables, which test one rule of the domain against its neighbouring cases.
//
// A table calls commands and Reader methods by their Go names, on a desk at the current feature
// level. README.md describes the format.
package ruletest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const dir = "testdata/rules"

// Run runs the tables that match a pattern, each on the desk that testdata/rules/fixture.txt sets
// up.
func Run(t *testing.T, pattern string) {
	paths, _ := filepath.Glob(filepath.Join(dir, pattern+".txt"))
	if len(paths) == 0 {
		t.Fatalf("no rule tables match %s", pattern)
	}

	fixture := table{world: newWorld()}
	fixture.runFile(t, filepath.Join(dir, "fixture.txt"))

	for _, path := range paths {
		t.Run(strings.TrimSuffix(filepath.Base(path), ".txt"), func(t *testing.T) {
			fixture.clone().runFile(t, path)
		})
	}
}

// table is the state of a file or of one of its rules.
type table struct {
	world    *world
	observed string // queries whose results are added to every outcome
	tried    string // steps of the last "try" row
}

func (tb table) clone() *table {
	tb.world = tb.world.clone()
	return &tb
}

// runFile runs the rows before the first rule, and then each rule on a copy of the result.
func (tb *table) runFile(t *testing.T, path string) {
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}

	sections := strings.Split("\n"+string(data), "\nrule ")
	tb.runRows(t, path, 0, sections[0])

	line := 0
	for i, section := range sections[1:] {
		line += strings.Count(sections[i], "\n") + 1
		title, rows, _ := strings.Cut(section, "\n")
		t.Run(title, func(t *testing.T) { tb.clone().runRows(t, path, line+1, rows) })
	}
}

func (tb *table) runRows(t *testing.T, path string, firstLine int, rows string) {
	for i, line := range strings.Split(rows, "\n") {
		row, want, checked := strings.Cut(line, "→")
		row = strings.TrimSpace(row)
		want = strings.TrimSpace(want)
		if row == "" || row[0] == '#' {
			continue
		}

		got, err := tb.runRow(row, checked)
		if err != nil {
			t.Errorf("%s:%d: %s\nerror: %v", path, firstLine+i, row, err)
		} else if checked && got != want {
			t.Errorf("%s:%d: %s\n got: %s\nwant: %s", path, firstLine+i, row, got, want)
		}
	}
}

// runRow returns the outcome of a row. Malformed rows panic, often in package reflect, and become
// errors here.
func (tb *table) runRow(row string, checked bool) (outcome string, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%v", p)
		}
	}()

	w := tb.world
	keyword, rest, _ := strings.Cut(row, " ")
	switch keyword {
	case "define":
		name, body, _ := strings.Cut(rest, " = ")
		w.macros[name] = body
		return "", nil
	case "observe":
		tb.observed = rest
		return "", nil
	case "try", "but", "by", "after", "then":
		if !checked {
			return "", fmt.Errorf("%q needs an expectation", keyword)
		}
		row = tb.variant(keyword, rest)
		w = w.clone()
	}

	outcome, refused := w.run(row)
	switch {
	case refused && !checked:
		return "", fmt.Errorf("%s", outcome)
	case refused || !checked:
		return outcome, nil
	}

	observations, _ := w.run(tb.observed)
	return joinResults(outcome, observations), nil
}

// variant returns the steps of a "try" row, or of a row that varies the last one.
func (tb *table) variant(keyword, rest string) string {
	switch keyword {
	case "but":
		return tb.tried + " " + rest
	case "after":
		return rest + "; " + tb.tried
	case "then":
		return tb.tried + "; " + rest
	case "by":
		steps := split(tb.tried, ';')
		last := &steps[len(steps)-1]
		*last = rest + (*last)[strings.IndexAny(*last, ":?"):]
		return strings.Join(steps, "; ")
	}

	tb.tried = rest
	return rest
}

func joinResults(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + " | " + b
}

func must[T any](x T, err error) T {
	if err != nil {
		panic(err)
	}
	return x
}
