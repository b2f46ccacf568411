// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"bytes"
	"flag"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cmd/internal/test/desksim"
)

var deskCount = flag.Uint64("desks", 6, "number of random old desks for each feature level that the tests of Migrate convert")

// These types have copies in testdata/history.go.txt and testdata/rules.go.txt.
type (
	historyRequest struct {
		Seed, Level, NodeLevel uint64
		Length                 int
	}

	history struct {
		Rows map[desksim.Row][]byte
		Rest []logEntry
	}

	digestOutcome struct{ Reply, Digest []byte }
)

// TestMigrateAgreesWithOldUpgrade compares Migrate with the last release's upgrade, on random desks of
// every level below desk.Floor. Migration steps call today's rules, so a change of those can alter their
// results.
func TestMigrateAgreesWithOldUpgrade(t *testing.T) {
	last := rulesProbe(t)

	for level := uint64(1); level < desk.Floor; level++ {
		t.Run(fmt.Sprint("level ", level), func(t *testing.T) {
			t.Parallel()
			old := historyProbe(t, level)
			for i := range *deskCount {
				seed := level*1000 + i
				var h history
				old.call(t, "desk", historyRequest{Seed: seed, Level: level, NodeLevel: desk.Floor, Length: logLength}, &h)

				var want map[desksim.Row][]byte
				last.call(t, "upgrade", h, &want)

				state := loadRows(t, h.Rows)
				if got := desk.FeatureLevel(state); got != level {
					t.Fatalf("seed %d: level of the old desk: got %d, want %d", seed, got, level)
				}

				migrate(t, state)
				expireAll(t, state)
				if diff := diffRows(t, want, dumpRows(state)); diff != "" {
					t.Fatalf("seed %d (-release +Migrate):\n%s", seed, diff)
				}
				if err := compareDigest(state); err != nil {
					t.Fatalf("seed %d: %v", seed, err)
				}
			}
		})
	}
}

// TestMixedNodesAgreeOnConvertedData is like TestMixedNodesAgree, but starts from converted desks,
// whose records have shapes that no command at desk.Floor produces.
func TestMixedNodesAgreeOnConvertedData(t *testing.T) {
	last := rulesProbe(t)

	// The desks of 0.15.0 are at various levels below its own. Those of a later release are at its floor.
	t.Run("old levels", func(t *testing.T) { compareOnConvertedData(t, historyProbe(t, 1), last, *deskCount*5) })
	for level := lastWithAllRules().Level + 1; level < desk.Floor; level++ {
		t.Run(fmt.Sprint("level ", level), func(t *testing.T) { compareOnConvertedData(t, historyProbe(t, level), last, *deskCount*2) })
	}
}

func compareOnConvertedData(t *testing.T, old, last probe, desks uint64) {
	for i := range desks {
		seed := 3*i + 1 // these logs begin below the release's level
		var h history
		old.call(t, "split", historyRequest{Seed: seed, Length: logLength}, &h)

		state := loadRows(t, h.Rows)
		if level := desk.FeatureLevel(state); level == 0 || level >= desk.Floor || len(h.Rest) == 0 {
			t.Fatalf("seed %d: got a desk at level %d and %d further commands, want an old desk and a log", seed, level, len(h.Rest))
		}
		migrate(t, state)

		var want []digestOutcome
		last.call(t, "continue", history{Rows: dumpRows(state), Rest: h.Rest}, &want)

		for n, entry := range h.Rest {
			envelope, err := desk.DecodeEnvelope(entry.Data)
			if err != nil {
				t.Fatal(err)
			}
			envelope.Term = entry.Term

			result, _, err := desk.Apply(state, envelope)
			refusal, refused := err.(*desk.Error)
			if err != nil && !refused {
				t.Fatalf("seed %d, entry %d: %v", seed, n, err)
			}

			name := desk.CommandName(envelope.Command)
			if got := desk.EncodeResult(nil, result, refusal); !bytes.Equal(got, want[n].Reply) {
				t.Fatalf("seed %d, entry %d: reply to %s (-release +current):\n%s",
					seed, n, name, cmp.Diff(decodeOutcome(t, want[n].Reply), decodeOutcome(t, got)))
			}
			if !bytes.Equal(desk.Digest(state), want[n].Digest) {
				t.Fatalf("seed %d, entry %d: the records differ after %s%+v", seed, n, name, envelope.Command)
			}
		}
	}
}

func migrate(t *testing.T, state *desktest.Memory) {
	t.Helper()
	if _, err := desk.Migrate(state, nil); err != nil {
		t.Fatal(err)
	}
	if got := desk.FeatureLevel(state); got != desk.Floor {
		t.Fatalf("level after Migrate: got %d, want %d", got, desk.Floor)
	}
}

// expireAll applies today's retention rules. The last release can't run its sweeps without them.
func expireAll(t *testing.T, state *desktest.Memory) {
	t.Helper()
	request := desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.Expire{}}
	for {
		result, _, err := desk.Apply(state, desk.Envelope{Request: request, Stamp: desk.LastStamp(state)})
		if err != nil {
			t.Fatal(err)
		}
		if result.Value != desk.ResultMore {
			return
		}
	}
}

func loadRows(t *testing.T, rows map[desksim.Row][]byte) *desktest.Memory {
	t.Helper()
	state := desktest.NewMemory()
	for row, data := range rows {
		entries, err := desk.IndexEntries(row.Table, data)
		if err != nil {
			t.Fatal(err)
		}
		state.Put(row.Table, row.Key, data, nil, entries)
	}
	return state
}

func dumpRows(src desk.ReadTx) map[desksim.Row][]byte {
	rows := map[desksim.Row][]byte{}
	for _, x := range desk.Tables() {
		for key, data := range src.Scan(x.Table, desk.Range{}) {
			rows[desksim.Row{Table: x.Table, Key: key}] = data
		}
	}
	return rows
}

// diffRows compares two desks' records. It leaves out the events, whose order depends on when the
// sweeps run, and their count and digest: the last release raises the level twice, and Migrate once.
func diffRows(t *testing.T, want, got map[desksim.Row][]byte) (diff string) {
	ignoreEventTotals := cmp.FilterPath(func(p cmp.Path) bool {
		return p.Index(-2).Type() != nil && p.Index(-2).Type().Name() == "meta" && (p.String() == "Sum" || p.String() == "Seq")
	}, cmp.Ignore())

	rows := maps.Clone(want)
	maps.Copy(rows, got)
	for _, row := range slices.DeleteFunc(sortedRows(rows), func(r desksim.Row) bool { return r.Table == "event" }) {
		if bytes.Equal(want[row], got[row]) {
			continue
		}
		if d := cmp.Diff(result{Writes: want}.record(t, row), result{Writes: got}.record(t, row), compareUnexported, ignoreEventTotals); d != "" {
			diff += fmt.Sprintf("%s %q:\n%s", row.Table, row.Key, d)
		}
	}
	return diff
}
