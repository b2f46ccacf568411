// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"database/sql"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
	_ "modernc.org/sqlite"

	"refdesk/search/query"
)

// The benchmarks search synthetic messages, with SQLite FTS5 as the baseline. The command is
//
//	go test ./search -run '^$' -bench 'Search|FTS5' -timeout 1h -args -lines 100000,1000000 -data /tmp/bench
//
// run twice: the first run loads, which takes minutes, and the second measures with nothing else going on.

var (
	benchSizes = flag.String("lines", "100000", "how many lines the benchmarks search, with commas between")
	benchData  = flag.String("data", "", "where the benchmarks keep what they have loaded; empty: nowhere")
)

const benchMessages = 100_000

// eachSize runs a benchmark for each number of messages.
func eachSize(b *testing.B, run func(b *testing.B, lines int, queries []string)) {
	queries := benchQueries(syntheticMessages(10_000, 1))
	for size := range strings.SplitSeq(*benchSizes, ",") {
		n, err := strconv.Atoi(size)
		if err != nil {
			b.Fatal(err)
		}
		b.Run(size, func(b *testing.B) { run(b, n, queries) })
	}
}

// benchDir returns the directory for a benchmark's data.
func benchDir(b *testing.B, name string, lines int) string {
	b.Helper()
	if *benchData == "" {
		return b.TempDir()
	}

	dir := filepath.Join(*benchData, fmt.Sprint(name, "-", lines))
	if err := os.MkdirAll(dir, 0o700); err != nil {
		b.Fatal(err)
	}
	return dir
}

func benchDesk(b *testing.B, lines int) *testIndex {
	b.Helper()
	dir := benchDir(b, "search", lines)
	if lines > benchMessages {
		copyYears(b, dir, lines/benchMessages)
	}

	d := openAt(b, dir)
	if d.Applied() == 0 {
		for part := range slices.Chunk(syntheticMessages(lines, 1), max(1000, lines/20)) {
			d.add(part...)
		}
	}

	d.search("ban", Options{}) // reads the numbers of the segments
	if err := d.view(b.Context(), func(r *snapshot) { r.vocabularies() }); err != nil {
		b.Fatal(err)
	}
	return d
}

// copyYears duplicates one shard for several years. Indexing them would take an hour, and searches
// cost the same.
func copyYears(b *testing.B, dir string, years int) {
	b.Helper()
	year := benchDesk(b, benchMessages)
	if err := year.Close(); err != nil {
		b.Fatal(err)
	}

	generation := filepath.Join(dir, generationName(1))
	for n := range years {
		to := filepath.Join(generation, strconv.Itoa(day.Year()-n))
		if _, err := os.Stat(to); err == nil {
			continue
		}
		if err := os.CopyFS(to, os.DirFS(filepath.Join(year.generation().dir, strconv.Itoa(day.Year())))); err != nil {
			b.Fatal(err)
		}
	}

	if err := os.WriteFile(filepath.Join(generation, completeMarker), nil, 0o600); err != nil {
		b.Fatal(err)
	}
}

func benchFTS(b *testing.B, lines int) *sql.DB {
	b.Helper()
	db, err := sql.Open("sqlite", filepath.Join(benchDir(b, "fts5", lines), "fts.db"))
	if err != nil {
		b.Fatal(err)
	}

	b.Cleanup(func() { db.Close() })
	db.SetMaxOpenConns(1)
	if _, err := db.Exec(`create virtual table f using fts5(text, dept unindexed, staff unindexed, tag unindexed, tokenize='porter unicode61')`); err != nil {
		if *benchData != "" { // it is there
			return db
		}
		b.Fatal(err)
	}

	tx, err := db.Begin()
	if err != nil {
		b.Fatal(err)
	}

	docs := syntheticMessages(min(lines, benchMessages), 1)
	for i := range lines {
		d := docs[i%len(docs)]
		if _, err := tx.Exec(`insert into f values(?,?,?,?)`, d.Text, d.Dept, d.Staff[0], d.Tags[0]); err != nil {
			b.Fatal(err)
		}
	}

	if err := tx.Commit(); err != nil {
		b.Fatal(err)
	}
	return db
}

// benchQueries returns three-word queries sampled from docs.
func benchQueries(docs []Doc) (out []string) {
	for i := 17; len(out) < 100; i += 97 {
		if w := strings.Fields(docs[i%len(docs)].Text); len(w) > 4 {
			out = append(out, strings.Join(w[1:4], " "))
		}
	}
	return out
}

// measure runs the queries in turn, after a warm-up. It also reports thread CPU time, which other
// processes and background merges do not affect.
func measure(b *testing.B, queries []string, run func(query string)) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	run(queries[len(queries)-1])
	b.ResetTimer()
	before := cpuTime(b)
	for i := range b.N {
		run(queries[i%len(queries)])
	}
	b.ReportMetric(float64(cpuTime(b)-before)/float64(b.N)/1e6, "cpu-ms/op")
}

// oneThread is RUSAGE_THREAD, which Linux has.
const oneThread = 1

func cpuTime(b *testing.B) int64 {
	var u unix.Rusage
	if err := unix.Getrusage(oneThread, &u); err != nil {
		b.Skip("this system doesn't tell the time of one thread")
	}
	return u.Utime.Nano() + u.Stime.Nano()
}

func BenchmarkSearch(b *testing.B) {
	eachSize(b, func(b *testing.B, lines int, qs []string) {
		d := benchDesk(b, lines)
		for _, bc := range []struct {
			name string
			o    Options
		}{
			{"all", Options{Mode: All}},
			{"any", Options{Mode: Any}},
			{"newest", Options{Mode: Any, Order: ByDate}},
			{"filters", Options{Mode: Any, Facets: []string{"dept", "staff", "tag"}}},
			{"grouped", Options{Mode: Any, Group: true}},
		} {
			b.Run(bc.name, func(b *testing.B) {
				measure(b, qs, func(q string) { d.search(q, bc.o) })
			})
		}

		b.Run("misspelt", func(b *testing.B) {
			measure(b, qs, func(q string) { d.search(misspelt(q), Options{Mode: Any}) })
		})

		b.Run("answers", func(b *testing.B) {
			measure(b, qs, func(q string) {
				if _, err := d.findSimilar(b.Context(), q+"?", []string{"dept1", "dept2", "dept3"}); err != nil {
					b.Fatal(err)
				}
			})
		})
	})
}

// misspelt swaps two letters of the longest word.
func misspelt(query string) string {
	words := strings.Fields(query)
	long := slices.MaxFunc(words, func(a, b string) int { return cmp.Compare(len(a), len(b)) })
	n := len(long) / 2
	return strings.Replace(query, long, long[:n-1]+long[n:n+1]+long[n-1:n]+long[n+1:], 1)
}

func BenchmarkFTS5(b *testing.B) {
	eachSize(b, func(b *testing.B, lines int, qs []string) {
		db := benchFTS(b, lines)
		const hits = `select rowid, text from f where f match ? order by `
		for _, bc := range []struct {
			name, between string
			queries       []string
		}{
			{"all", " ", []string{hits + "rank limit 20"}},
			{"any", " OR ", []string{hits + "rank limit 20"}},
			{"newest", " OR ", []string{hits + "rowid desc limit 20"}},
			{"filters", " OR ", []string{
				hits + "rank limit 20", "select dept, count(*) from f where f match ? group by dept", "select staff, count(*) from f where f match ? group by staff",
				"select tag, count(*) from f where f match ? group by tag",
			}},
		} {
			b.Run(bc.name, func(b *testing.B) {
				measure(b, qs, func(q string) {
					for _, sql := range bc.queries {
						readAll(b, db, sql, strings.Join(strings.Fields(q), bc.between))
					}
				})
			})
		}
	})
}

func readAll(b *testing.B, db *sql.DB, query, match string) {
	rows, err := db.Query(query, match)
	if err != nil {
		b.Fatal(err)
	}

	for rows.Next() {
	}
	if err := rows.Close(); err != nil {
		b.Fatal(err)
	}
}

func BenchmarkLoad(b *testing.B) {
	docs := syntheticMessages(20_000, 2)
	for b.Loop() {
		d := open(b)
		for i := 0; i < len(docs); i += 1000 {
			d.add(docs[i : i+1000]...)
		}
	}
	b.ReportMetric(float64(len(docs))*float64(b.N)/b.Elapsed().Seconds(), "docs/s")
}

func BenchmarkNewLine(b *testing.B) {
	d := benchDesk(b, benchMessages)
	n := 0
	for b.Loop() {
		n++
		word := fmt.Sprintf("zyx%d", n)
		if err := d.Change(context.Background(), []Doc{line("new"+word, "a line "+word)}, nil, uint64(1000+n)); err != nil {
			b.Fatal(err)
		}

		r, err := d.Search(context.Background(), query.Parse(word), Options{})
		if err != nil || len(r.Hits) != 1 {
			b.Fatalf("%v, %d hits", err, len(r.Hits))
		}
	}
}
