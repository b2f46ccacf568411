// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"slices"
	"testing"
	"time"
)

// BenchmarkStatistics is the statistics part of BenchmarkYears on a desk that is quick to fill.
func BenchmarkStatistics(b *testing.B) {
	chats := 10_000
	if testing.Short() {
		chats = 100
	}
	newFilledDesk(b, chats).benchmarkStatistics(b)
}

// benchmarkStatistics times the Statistics page for a busy year, compared with the busy year before.
// The reference is that year's combined CSV file: one pass over its chats and tickets.
func (d *filledDesk) benchmarkStatistics(b *testing.B) {
	first := time.Now().AddDate(-2, 0, 0)
	year := "?from=" + first.Format(time.DateOnly) + "&to=" + first.AddDate(1, 0, -1).Format(time.DateOnly)

	took := map[string][]time.Duration{}
	for b.Loop() {
		for _, path := range []string{"/figures", "/figures.csv"} {
			began := time.Now()
			d.page(path + year)
			took[path] = append(took[path], time.Since(began))
		}
	}

	median := func(path string) float64 {
		slices.Sort(took[path])
		return took[path][len(took[path])/2].Seconds() * 1000
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median("/figures"), "page-ms")
	b.ReportMetric(median("/figures.csv"), "one-pass-ms")
	b.ReportMetric(median("/figures")/median("/figures.csv"), "page/one-pass")
}
