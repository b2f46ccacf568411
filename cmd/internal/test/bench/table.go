// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"math"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"refdesk/cmd/internal/test/compat"
)

// table collects the results of all rounds.
type table struct {
	sc      scale
	began   time.Time
	build   string // identifies the measured binary
	servers []server
	samples map[sampleKey][]float64
	rounds  int      // largest number of samples of any result
	failed  []string // labels of failed steps
}

type sampleKey struct{ server, result string }

func newTable(sc scale, servers []server) *table {
	return &table{sc: sc, began: time.Now(), servers: servers, samples: map[sampleKey][]float64{}}
}

// record adds the results of one round.
func (t *table) record(s server, f results) {
	for name, value := range f {
		key := sampleKey{s.name(), name}
		t.samples[key] = append(t.samples[key], value)
		t.rounds = max(t.rounds, len(t.samples[key]))
	}
}

// median returns the median of a result, or NaN if it was not measured.
func (t *table) median(s server, result string) float64 {
	v := slices.Sorted(slices.Values(t.samples[sampleKey{s.name(), result}]))
	if len(v) == 0 {
		return math.NaN()
	}
	return (v[(len(v)-1)/2] + v[len(v)/2]) / 2
}

// summary formats the median of a result, followed by its range if the rounds differ.
func (t *table) summary(s server, result string, digits int) string {
	median := number(t.median(s, result), digits)
	samples := t.samples[sampleKey{s.name(), result}]
	if len(samples) == 0 {
		return median
	}

	low := number(slices.Min(samples), digits)
	high := number(slices.Max(samples), digits)
	if low == high {
		return median
	}
	return fmt.Sprintf("%s (%s–%s)", median, low, high)
}

// throughputKey names the result by which servers are compared.
func throughputKey(s server) string { return s.placements()[0] + " flood rate" }

// column shows one result, or several separated by slashes.
type column struct {
	title   string
	digits  int
	results []string
}

// saturationColumns are measured for each placement of the clients.
var saturationColumns = []column{
	{"Messages/s", 0, []string{"flood rate"}},
	{"CPU per message (ms)", 2, []string{"flood cpu"}},
	{"Of which after the load (ms)", 2, []string{"flood later cpu"}},
	{"Allocations per message", 0, []string{"flood allocations"}},
	{"RSS per process (MiB)", 0, []string{"flood rss"}},
	{"Peak RSS (MiB)", 0, []string{"flood peak"}},
}

// steadyColumns are measured for each placement too, at fixed rates.
var steadyColumns = []column{
	{fmt.Sprintf("p50 / p99 at %d/s (ms)", lowRate), 1, []string{"calm p50", "calm p99"}},
	{fmt.Sprintf("p50 / p99 at %d/s (ms)", highRate), 1, []string{"busy p50", "busy p99"}},
	{fmt.Sprintf("CPU per message at %d/s (ms)", lowRate), 2, []string{"calm cpu"}},
}

// serverColumns are measured once for each server.
var serverColumns = []column{
	{"Logins/s", 0, []string{"logins"}},
	{"CPU per login (ms)", 1, []string{"login cpu"}},
	{"RSS per process at start (MiB)", 0, []string{"rss"}},
	{"Acknowledged / lost after kill -9", 0, []string{"killed acked", "killed missing"}},
	{"Idle patron / XMPP session (KiB)", 0, []string{"per patron", "per staff"}},
	{"Reconnect storm (s)", 1, []string{"storm"}},
	{"Shift: CPU (% of a core)", 0, []string{"shift cpu"}},
	{"Shift: p99 ack (ms)", 0, []string{"shift acked p99"}},
}

type row struct {
	title  string
	server server
	prefix string // prepended to the names of results
}

func (t *table) cell(r row, c column) string {
	var numbers []string
	for _, name := range c.results {
		numbers = append(numbers, t.summary(r.server, r.prefix+name, c.digits))
	}
	return join(" / ", numbers...)
}

// join joins the numbers of one cell, or returns a single dash if none was measured.
func join(sep string, numbers ...string) string {
	if !slices.ContainsFunc(numbers, func(s string) bool { return s != "–" }) {
		return "–"
	}
	return strings.Join(numbers, sep)
}

// number formats v with thousands separators, or as a dash if it is not finite.
func number(v float64, digits int) string {
	if math.IsNaN(v) || math.IsInf(v, 0) {
		return "–"
	}
	return message.NewPrinter(language.English).Sprintf("%.*f", digits, v)
}

// print writes the report as Markdown.
func (t *table) print(w io.Writer) {
	var messageRows, serverRows []row
	for _, s := range t.servers {
		serverRows = append(serverRows, row{s.name(), s, ""})
		for _, placement := range s.placements() {
			messageRows = append(messageRows, row{strings.TrimSuffix(s.name()+", "+placement, ", "), s, placement + " "})
		}
	}
	t.printGrid(w, messageRows, saturationColumns)
	t.printGrid(w, messageRows, steadyColumns)
	t.printGrid(w, serverRows, serverColumns)
	t.printRatios(w)

	fmt.Fprintf(w, "Measured %s on %s with %d CPUs (%s, %s/%s). Duration: %.0f min. Rounds: %d.\n",
		t.build, t.began.Format(time.DateOnly), runtime.NumCPU(), cpuModel(), runtime.GOOS, runtime.GOARCH,
		time.Since(t.began).Minutes(), t.rounds)
	if len(t.failed) > 0 {
		fmt.Fprintf(w, "Failed steps: %s.\n", strings.Join(t.failed, "; "))
	}
}

// printGrid writes one Markdown table, omitting empty columns.
func (t *table) printGrid(w io.Writer, rows []row, columns []column) {
	columns = slices.DeleteFunc(slices.Clone(columns), func(c column) bool {
		return !slices.ContainsFunc(rows, func(r row) bool { return t.cell(r, c) != "–" })
	})
	if len(columns) == 0 {
		return
	}

	tw := tabwriter.NewWriter(w, 0, 0, 1, ' ', 0)
	line := func(title string, cell func(column) string) {
		fmt.Fprint(tw, "| ", title)
		for _, c := range columns {
			fmt.Fprint(tw, "\t| ", cell(c))
		}
		fmt.Fprintln(tw, "\t|")
	}

	line("Server", func(c column) string { return c.title })
	line("---", func(column) string { return "---" })
	for _, r := range rows {
		line(r.title, func(c column) string { return t.cell(r, c) })
	}
	tw.Flush()
	fmt.Fprintln(w)
}

// printRatios compares each desk's throughput with that of the fastest durable peer.
func (t *table) printRatios(w io.Writer) {
	var best server
	var bestRate float64
	for _, s := range t.servers {
		_, isPeer := s.(*xmppPeer)
		if rate := t.median(s, throughputKey(s)); isPeer && s.durable() && rate > bestRate {
			best = s
			bestRate = rate
		}
	}
	if best == nil {
		fmt.Fprint(w, "No durable peer's throughput was measured.\n\n")
		return
	}

	fmt.Fprintf(w, "Throughput as a multiple of the best durable peer's (%s):\n\n", best.name())
	for _, s := range t.servers {
		if _, isDesk := s.(*desk); isDesk {
			fmt.Fprintf(w, "- %s: %s\n", s.name(), number(t.median(s, throughputKey(s))/bestRate, 1))
		}
	}
	fmt.Fprintln(w)
}

// Markers around the generated part of the document.
const (
	tablesStart = "<!-- results: generated by make bench BENCH=\"-write docs/reference/performance.md\" -->\n"
	tablesEnd   = "<!-- end of results -->"
)

// splitDocument returns the text before and after the generated part of a file.
func splitDocument(file string) (before, after string, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return "", "", err
	}

	before, rest, began := strings.Cut(string(text), tablesStart)
	_, after, ended := strings.Cut(rest, tablesEnd)
	if !began || !ended {
		return "", "", fmt.Errorf("%s lacks the markers %q and %q", file, tablesStart, tablesEnd)
	}
	return before, after, nil
}

// lastRelease begins the names of the servers that run the last release.
var lastRelease = compat.LastRelease().Commit[:7]

var padding = regexp.MustCompile(" {2,}")

// write replaces the generated part of a file with the report. It leaves out the last release,
// because the manual describes only the current one.
func (t *table) write(file string) error {
	before, after, err := splitDocument(file)
	if err != nil {
		return err
	}

	current := *t
	current.servers = slices.DeleteFunc(slices.Clone(t.servers), func(s server) bool {
		return strings.HasPrefix(s.name(), lastRelease)
	})
	var b strings.Builder
	current.print(&b)
	return os.WriteFile(file, []byte(before+tablesStart+padding.ReplaceAllString(b.String(), " ")+tablesEnd+after), 0o644)
}
