// SPDX-License-Identifier: Apache-2.0

package search

import (
	"log/slog"
	"os"
	"strings"
	"testing"

	"github.com/blevesearch/bleve/v2/index/scorch"

	"refdesk/cluster/lib/testenv"
)

func TestWriteErrorIsReportedUntilRecovery(t *testing.T) {
	x := open(t)
	x.add(line("a", "atlas"))
	follower := &Indexer{index: x.Index}

	// Without its directory, the shard cannot create segment files.
	dir := x.generation().allShards()[shardName(day)].dir
	if err := os.Rename(dir, dir+".away"); err != nil {
		t.Fatal(err)
	}
	x.add(line("b", "globe"))
	testenv.Eventually(t, "a write error", func() bool { return follower.Err() != nil })

	if got := x.find("globe", Options{}); got != "b" {
		t.Errorf("while writes fail: got %q, want b", got)
	}

	if err := os.Rename(dir+".away", dir); err != nil {
		t.Fatal(err)
	}
	x.add(line("c", "map"))
	testenv.Eventually(t, "recovery", func() bool { return follower.Err() == nil })
}

func TestWriteBackoff(t *testing.T) {
	m := &writeMonitor{stats: &scorch.Stats{}, failures: map[string]writeFailure{}}
	failure := &scorch.ScorchError{Source: "persister"}
	for i := range 12 {
		if got, want := m.record(failure), min(minWriteBackoff<<i, maxWriteBackoff); got != want {
			t.Errorf("failure %d: got %v, want %v", i, got, want)
		}
	}

	m.stats.LastPersistedEpoch++
	if got := m.record(failure); got != minWriteBackoff {
		t.Errorf("after a success: got %v, want %v", got, minWriteBackoff)
	}
}

func TestFindSaysThatTheIndexIsBeingBuilt(t *testing.T) {
	td := newTestDesk(t)
	unstarted := NewIndexer(td.index, td.faqs, td.Store, "n0", slog.New(slog.DiscardHandler))
	for follower, want := range map[*Indexer]bool{td.follower: false, unstarted: true} {
		page, err := NewSearcher(follower).Search(t.Context(), ana, "atlas", Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Contains(strings.Join(page.Remarks, " "), "being built"); got != want {
			t.Errorf("remarks %q: mention the build = %t, want %t", page.Remarks, got, want)
		}
	}
}
