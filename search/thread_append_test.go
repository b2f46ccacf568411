// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/blevesearch/bleve/v2/index/scorch"

	"refdesk/cluster/desk"
)

func (td *testDesk) openLongTicket() uint64 {
	ticket := td.openTicket("ida@example.org", "atlas")
	for range longThreadEntries {
		td.do(ana, &desk.AddNote{Ticket: ticket, Text: "globe"})
	}
	return ticket
}

// assertWrites checks how many documents are indexed because of change.
func (td *testDesk) assertWrites(want uint64, change func()) {
	td.t.Helper()
	written := func() (n uint64) {
		td.waitForFiles()
		td.follower.indexMu.Lock()
		defer td.follower.indexMu.Unlock()

		for _, sh := range td.index.generation().allShards() {
			n += sh.ix.StatsMap()["TotUpdates"].(uint64)
		}
		return n
	}

	before := written()
	change()
	if got := written() - before; got != want {
		td.t.Errorf("indexed %d documents, want %d", got, want)
	}
}

func TestOnlyChangedDocumentsAreIndexed(t *testing.T) {
	td := newTestDesk(t)
	short := td.openTicket("tom@example.org", "map")
	long := td.openLongTicket()
	td.do(ana, &desk.AssignTicket{Ticket: long, To: "ana"})

	td.assertWrites(2, func() { td.do(ana, &desk.AddNote{Ticket: short, Text: "compass"}) })
	td.assertFound("ana", []uint64{short}, "map compass")

	td.assertWrites(1, func() { td.do(ana, &desk.ReplyTicket{Ticket: long, Text: "sextant", State: desk.TicketPending}) })
	td.assertWrites(1, func() { td.do(desk.NodeActor("n0"), mailTo(long, "ida@example.org", "astrolabe")) })
	td.assertWrites(0, func() { td.do(ana, &desk.MarkTicketRead{Ticket: long}) })
	td.assertWrites(2, func() { // before and after extraction
		td.do(ana, &desk.AddNoteWithFiles{Note: desk.AddNote{Ticket: long, Text: "A form"}, Files: td.upload("a.txt", "quadrant")})
	})
	td.assertFound("ana", []uint64{long}, "sextant", "astrolabe", "quadrant has:file")

	td.stop()
	td.start()
	if got := td.appendedDocs(); got != 0 {
		t.Errorf("%d entries are missing from the whole thread after a restart, want 0", got)
	}

	td.do(ana, &desk.SetTicketState{Ticket: long, State: desk.TicketClosed, NoAnswer: true})
	td.assertFound("ana", []uint64{long}, "globe is:closed")
	td.do(desk.NodeActor("n0"), mailTo(long, "ida@example.org", "Where is the orrery?"))
	td.assertFound("ana", nil, "globe is:closed")
}

func TestAppendedFileOfRedactedThreadIsNotIndexed(t *testing.T) {
	td := newTestDesk(t)
	ticket := td.openLongTicket()
	td.assertRemoves(func() {
		td.do(ana, &desk.RedactTicket{Ticket: ticket, Word: "globe"})
		td.waitIndexed()
		td.do(ana, &desk.AddNoteWithFiles{Note: desk.AddNote{Ticket: ticket, Text: "A form"}, Files: td.upload("a.txt", "globe")})
	}, "globe")
}

// waitMerged waits until all events are indexed and scorch's merger is idle, which it does not signal.
func (td *testDesk) waitMerged() {
	td.waitIndexed()
	for _, sh := range td.index.generation().allShards() {
		stats := sh.ix.Stats().(*scorch.Stats)
		for atomic.LoadUint64(&stats.LastMergedEpoch) < atomic.LoadUint64(&stats.CurRootEpoch) {
			time.Sleep(2 * time.Millisecond) // polling faster would add to the measured CPU time
		}
	}
}

// measureCost returns the process's CPU time in milliseconds, and its allocations, while f runs.
func measureCost(f func()) (ms, allocs float64) {
	read := func() (float64, float64) {
		var usage syscall.Rusage
		var mem runtime.MemStats
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
		runtime.ReadMemStats(&mem)
		return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e6, float64(mem.Mallocs)
	}

	runtime.GC()
	msBefore, allocsBefore := read()
	f()
	ms, allocs = read()
	return ms - msBefore, allocs - allocsBefore
}

// BenchmarkLongTicket compares the cost of storing and indexing a blocked spammer's 500th post with
// that of the 50th, as means of the posts around each. Every post is indexed and merged before the next.
func BenchmarkLongTicket(b *testing.B) {
	const window = 2 * (50 - longThreadEntries)

	for _, words := range []int{30, 400} {
		b.Run(fmt.Sprint(words, "-words"), func(b *testing.B) {
			var ms50, ms500, allocs50, allocs500 float64
			for b.Loop() {
				td := newTestDesk(b)
				r := rand.New(rand.NewPCG(1, 2))
				post := func(n int) {
					for range n {
						var text strings.Builder
						for range words {
							fmt.Fprintf(&text, "%ca%ce%c ", 'a'+r.IntN(26), 'a'+r.IntN(26), 'a'+r.IntN(26))
						}

						ask := &desk.AskQuestion{ID: "1", Department: "reference", Email: "spam@example.org", Question: text.String()}
						if got := td.do(patron, ask).Ticket; got != 1 {
							b.Fatalf("the post went to ticket %d, want 1", got)
						}
						td.waitMerged()
					}
				}
				measure := func(ms, allocs *float64) {
					cpu, n := measureCost(func() { post(window) })
					*ms += cpu / window
					*allocs += n / window
				}

				post(1)
				td.do(ana, &desk.MarkSpam{Ticket: 1})
				post(longThreadEntries)
				measure(&ms50, &allocs50)
				post(450 - window)
				measure(&ms500, &allocs500)
			}

			b.ReportMetric(ms50/float64(b.N), "cpu-ms/50th")
			b.ReportMetric(ms500/float64(b.N), "cpu-ms/500th")
			b.ReportMetric(ms500/ms50, "cpu-ratio")
			b.ReportMetric(allocs500/allocs50, "alloc-ratio")
		})
	}
}
