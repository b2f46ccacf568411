// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/message"
)

// table gathers the figures of all rounds.
type table struct {
	sc     scale
	began  time.Time
	order  []server
	seen   map[string]map[string][]float64 // by server, by figure
	wrong  []string
	rounds int // of the figure that has most
}

func newTable(sc scale) *table {
	return &table{sc: sc, began: time.Now(), seen: map[string]map[string][]float64{}}
}

// record keeps the figures of a round. One that fails is named and leaves a gap.
func (t *table) record(s server, part string, measure func() (figures, error)) {
	name := s.name()
	if t.seen[name] == nil {
		t.seen[name] = map[string][]float64{}
		t.order = append(t.order, s)
	}
	began := time.Now()
	f, err := measure()
	if err != nil {
		t.wrong = append(t.wrong, fmt.Sprintf("%s, %s: %v", name, part, err))
	}
	for k, v := range f {
		t.seen[name][k] = append(t.seen[name][k], v)
		t.rounds = max(t.rounds, len(t.seen[name][k]))
	}
	fmt.Fprintf(os.Stderr, "%s %s: %.0f s %v\n", name, part, time.Since(began).Seconds(), err)
}

// median of a figure, NaN when there is none.
func (t *table) median(name, figure string) float64 {
	v := slices.Sorted(slices.Values(t.seen[name][figure]))
	if len(v) == 0 {
		return math.NaN()
	}
	return v[len(v)/2]
}

// sum of a figure over all rounds.
func (t *table) sum(name, figure string) float64 {
	if len(t.seen[name][figure]) == 0 {
		return math.NaN()
	}
	return sum(t.seen[name][figure])
}

// column is one column of the table: a server, and of a desk a side.
type column struct{ server, side, title string }

func (t *table) columns() (out []column) {
	for _, s := range t.order {
		for _, side := range s.sides() {
			c := column{server: s.name(), title: s.name()}
			if side != "" {
				c.side, c.title = side+" ", s.name()+", "+side
			}
			out = append(out, c)
		}
	}
	return out
}

// row is one line of the table. With side the figure is one of each side; else it is the whole server's.
type row struct {
	title string
	side  bool
	show  func(figure func(string) float64) string
}

func rows(sc scale) []row {
	delays := func(phase string) func(func(string) float64) string {
		return func(f func(string) float64) string {
			return join(" / ", number(f(phase+" p50"), 1), number(f(phase+" p99"), 1))
		}
	}
	cpu := func(phase string) func(func(string) float64) string {
		return func(f func(string) float64) string {
			all, first := f(phase+" cpu"), f(phase+" first cpu")
			if math.Abs(all-first) < 1e-9 || math.IsNaN(all) {
				return number(all, 2)
			}
			return number(all, 2) + " (" + number(first, 2) + ")"
		}
	}
	pair := func(one string, digits int, other string, digitsToo int) func(func(string) float64) string {
		return func(f func(string) float64) string {
			return join("; ", number(f(one), digits), number(f(other), digitsToo))
		}
	}
	return []row{
		{fmt.Sprintf("one way at %d/s, p50 / p99, ms", calmRate), true, delays("calm")},
		{fmt.Sprintf("one way at %d/s, p50 / p99, ms", mustRate), true, delays("busy")},
		{"saturation, messages/s", true, func(f func(string) float64) string { return number(f("flood rate"), 0) }},
		{"one way at saturation, p50 / p99, ms", true, delays("flood")},
		{fmt.Sprintf("CPU s per 1,000 at %d/s, all (leader)", calmRate), true, cpu("calm")},
		{fmt.Sprintf("CPU s per 1,000 at %d/s, all (leader)", mustRate), true, cpu("busy")},
		{"CPU s per 1,000 at saturation, all (leader)", true, cpu("flood")},
		{"a shift: % of a core; 99 % of the acks within ms", false, pair("shift cpu", 0, "shift acked p99", 0)},
		{"memory in a shift; after it (before: 1)", false, pair("shift memory", 2, "left memory", 2)},
		{"sign-ins/s; CPU s per 1,000", false, pair("logins", 0, "login cpu", 2)},
		{"a fresh process, MB; idle, all, % of a core", false, pair("rss", 0, "idle cpu", 1)},
		{fmt.Sprintf("KiB per idle patron; per idle XMPP session (%s each)", number(float64(sc.patrons), 0)), false, pair("per patron", 0, "per staff", 0)},
		{fmt.Sprintf("%s + %d cut, all back after, s", number(float64(sc.stormed), 0), sc.stormedStaff), false, func(f func(string) float64) string { return number(f("storm"), 2) }},
	}
}

// join puts numbers into one cell, which is "–" if there is none of them.
func join(sep string, numbers ...string) string {
	if !slices.ContainsFunc(numbers, func(s string) bool { return s != "–" }) {
		return "–"
	}
	return strings.Join(numbers, sep)
}

// number formats a whole number with commas between the thousands.
func number(v float64, digits int) string {
	if math.IsNaN(v) || math.IsInf(v, 0) {
		return "–"
	}
	return message.NewPrinter(language.English).Sprintf("%.*f", digits, v)
}

// print shows the tables, and what went wrong.
func (t *table) print(w io.Writer) {
	t.tables(w)
	for _, x := range t.wrong {
		fmt.Fprintln(w, "FAILED:", x)
	}
}

// tables writes the figures and the goals.
func (t *table) tables(w io.Writer) {
	tw := tabwriter.NewWriter(w, 0, 0, 1, ' ', 0)
	columns := t.columns()
	line := func(cells ...string) { fmt.Fprintln(tw, "| "+strings.Join(cells, "\t| ")+"\t|") }
	head, rule := []string{""}, []string{"---"}
	for _, c := range columns {
		head, rule = append(head, c.title), append(rule, "---")
	}
	line(head...)
	line(rule...)
	for _, r := range rows(t.sc) {
		cells := []string{r.title}
		for i, c := range columns {
			if !r.side && i > 0 && columns[i-1].server == c.server {
				cells = append(cells, "〃")
				continue
			}
			cells = append(cells, r.show(func(name string) float64 {
				if r.side {
					name = c.side + name
				}
				return t.median(c.server, name)
			}))
		}
		if slices.ContainsFunc(cells[1:], func(c string) bool { return c != "–" && c != "〃" }) {
			line(cells...)
		}
	}
	cells := []string{"kill -9 of all: acknowledged; missing"}
	for i, c := range columns {
		if i > 0 && columns[i-1].server == c.server {
			cells = append(cells, "〃")
			continue
		}
		cells = append(cells, join("; ", number(t.sum(c.server, "killed acked"), 0), number(t.sum(c.server, "killed missing"), 0)))
	}
	line(cells...)
	tw.Flush()
	t.goals(w)
	fmt.Fprintf(w, "\nOne run of %.0f minutes; medians of %d rounds.\n", time.Since(t.began).Minutes(), t.rounds)
}

const (
	tablesStart = "<!-- figures: made by cmd/internal/bench, make bench BENCH=\"-write cluster/DESIGN.md\" -->\n"
	tablesEnd   = "<!-- end of figures -->"
)

// place finds what stands before and behind the tables in a file.
func place(file string) (before, after string, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return "", "", err
	}
	before, rest, began := strings.Cut(string(text), tablesStart)
	_, after, ended := strings.Cut(rest, tablesEnd)
	if !began || !ended {
		return "", "", fmt.Errorf("%s has no place for the tables, between %q and %q", file, tablesStart, tablesEnd)
	}
	return before, after, nil
}

var padding = regexp.MustCompile(" {2,}")

// write puts the tables into their place in a file.
func (t *table) write(file string) error {
	before, after, err := place(file)
	if err != nil {
		return err
	}
	var b strings.Builder
	t.tables(&b)
	return os.WriteFile(file, []byte(before+tablesStart+padding.ReplaceAllString(b.String(), " ")+tablesEnd+after), 0o644)
}
