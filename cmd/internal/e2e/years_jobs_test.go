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

	"refdesk/cluster/testenv"
	"refdesk/cmd/internal/compat"
)

// BenchmarkYearsJobs compares the node's CPU time and peak memory with the last release's, for a large
// import and for erasing one of its patrons.
func BenchmarkYearsJobs(b *testing.B) {
	chats := newFormerLibrary(b, 0, testenv.Size(200, 18_000), 0).chats
	chats = bytes.Replace(chats, []byte("Mia,mia7@"), []byte("Mia Byron,mia7@"), 1)
	file := filepath.Join(b.TempDir(), "chats.csv")
	if err := os.WriteFile(file, chats, 0o600); err != nil {
		b.Fatal(err)
	}

	b.Run("release", func(b *testing.B) {
		program, err := compat.Build(moduleRoot, compat.LastRelease)
		if err != nil {
			b.Fatal(err)
		}
		benchmarkJobs(b, program, file)
	})
	b.Run("current", func(b *testing.B) { benchmarkJobs(b, binary(b), file) })
}

func benchmarkJobs(b *testing.B, program, file string) {
	r := startProgram(b, program, 1, "--time-zone", "UTC")
	d := &filledDesk{runningDemo: r, b: b}
	d.signInAdmin()
	d.keepNames(3650)
	pid := r.Nodes[0].PID

	measure := func(name string, args ...string) {
		before := settledCPU(b, pid)
		d.command(append(args, "--quiet", "--dir", d.data())...) // once, whatever b.N is
		used := settledCPU(b, pid) - before

		b.Run(name, func(b *testing.B) {
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(used.Seconds(), "cpu-s")
			b.ReportMetric(float64(peakMemory(b, pid)), "peak-MiB")
		})
	}
	measure("import", "chats", "import", "--kind", "chats", file)
	measure("erasure", "erase", "--person", "mia7@patron.example", "--name", "Mia Byron")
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
