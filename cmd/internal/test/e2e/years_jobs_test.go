// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// BenchmarkYearsJobs compares the node's CPU time and peak memory with the last release's, for a large
// import, for the costliest requests on the resulting desk, and for erasing one of its patrons.
func BenchmarkYearsJobs(b *testing.B) {
	chats := newFormerLibrary(b, 0, testenv.Size(200, 18_000), 0).chats
	chats = bytes.Replace(chats, []byte("Mia,mia7@"), []byte("Mia Byron,mia7@"), 1)
	file := filepath.Join(b.TempDir(), "chats.csv")
	if err := os.WriteFile(file, chats, 0o600); err != nil {
		b.Fatal(err)
	}

	b.Run("release", func(b *testing.B) {
		program, err := compat.BuildLastRelease(moduleRoot)
		if err != nil {
			b.Fatal(err)
		}
		benchmarkJobs(b, program, file)
	})
	b.Run("current", func(b *testing.B) { benchmarkJobs(b, demotest.Binary(b), file) })
}

func benchmarkJobs(b *testing.B, program, file string) {
	r := startProgram(b, program, 1, "--time-zone", "UTC")
	d := &filledDesk{runningDemo: r, b: b}
	d.signInAdmin()
	d.keepNames(3650)
	pid := r.Nodes[0].PID

	// Each job runs a fixed number of times, whatever b.N is.
	measure := func(name string, times int, job func(n int)) {
		before := settledCPU(b, pid)
		for n := range times {
			job(n)
		}
		used := settledCPU(b, pid) - before

		b.Run(name, func(b *testing.B) {
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(used.Seconds()/float64(times), "cpu-s")
			b.ReportMetric(float64(peakMemory(b, pid)), "peak-MiB")
		})
	}
	command := func(args ...string) func(int) {
		return func(int) { d.command(append(args, "--quiet", "--dir", d.data())...) }
	}
	page := func(path string) func(int) { return func(int) { d.page(path) } }

	export := "/chats.csv?from=" + time.Now().AddDate(-3, 0, 0).Format(time.DateOnly) + "&to=" + time.Now().Format(time.DateOnly)

	measure("import", 1, command("chats", "import", "--kind", "chats", file))
	measure("common phrase", 5, page("/search?q=%22on+the+second+floor%22"))
	measure("export", 2, page(export))
	d.addPeriods()
	measure("export with periods", 2, page(export))

	measure("FAQ import", 1, command("faq", "import", linkedFAQs(b)))
	measure("broken FAQ links", 5, page("/broken-faq-links"))
	measure("FAQ topic", 20, func(n int) { d.changeFAQ("/faqs/bulk/change", "faq", fmt.Sprint("guide-", n), "do", "topic:Rooms") })
	measure("FAQ wording", 20, func(n int) {
		d.changeFAQ("/faqs/new", "question", fmt.Sprintf("Where is room %d?", n), "answer", "Upstairs.", "state", "published")
	})

	measure("erasure", 1, command("erase", "--person", "mia7@patron.example", "--name", "Mia Byron"))
}

// post submits a form as the admin.
func (d *filledDesk) post(path string, pairs ...string) {
	d.admin.send(nodeURL(d.Nodes[0], "staff.localhost", path), "", nil, pairs...)
}

// addPeriods gives the department 20 periods, which is the limit, each with hours on every weekday.
func (d *filledDesk) addPeriods() {
	for n := range 20 {
		day := time.Now().AddDate(0, n, 0).Format(time.DateOnly)
		pairs := []string{"seen", "", "name", fmt.Sprint("Break ", n), "first", day, "last", day}
		for weekday := range 7 {
			pairs = append(pairs, fmt.Sprint("from", weekday), "10:00", fmt.Sprint("to", weekday), "16:00")
		}
		d.post("/departments/reference/period", pairs...)
	}
}

// changeFAQ submits a form, and waits until the change is indexed.
func (d *filledDesk) changeFAQ(path string, pairs ...string) {
	d.post(path, pairs...)
	d.page("/search?q=id:1")
}

// linkedFAQs writes a file of 1,000 FAQs. Each links to another by its old ID, and to one that is missing.
func linkedFAQs(b *testing.B) (file string) {
	const count = 1000

	text := "FAQ ID,URL,Slug,Question,Answer,Topics,Status\n"
	for n := range count {
		question := fmt.Sprintf(formerAsked[n%len(formerAsked)], formerThings[n%len(formerThings)])
		answer := fmt.Sprintf("%s See [this](/faq/%d) and [that](/faq/gone-%d).", strings.Join(formerTold, " "), (n+1)%count, n)
		topic := []string{"Loans", "Rooms"}[n/(count/2)]
		text += fmt.Sprintf("%d,https://answers.example/faq/%d,guide-%d,%s (%d),%q,%s,Published\n", n, n, n, question, n, answer, topic)
	}

	file = filepath.Join(b.TempDir(), "faqs.csv")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		b.Fatal(err)
	}
	return file
}

// settledCPU returns a process's CPU time once it is idle, so that indexing and merging count too.
func settledCPU(b *testing.B, pid int) time.Duration {
	const window = 5 * time.Second
	for {
		before := cpuTime(b, pid)
		time.Sleep(window) // no event marks the end of the index's merges
		if after := cpuTime(b, pid); after-before < window/50 {
			return after
		}
	}
}

func cpuTime(b *testing.B, pid int) time.Duration {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		b.Fatal(err)
	}

	var user, system time.Duration // in ticks of 10 ms
	if _, err := fmt.Sscan(strings.Join(strings.Fields(string(stat))[13:15], " "), &user, &system); err != nil {
		b.Fatal(err)
	}
	return (user + system) * 10 * time.Millisecond
}
