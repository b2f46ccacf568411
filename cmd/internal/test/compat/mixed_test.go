// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"bytes"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/desksim"
)

var logCount = flag.Uint64("logs", 150, "number of random logs that TestMixedNodesAgree applies")

// TestMixedNodesAgree models a rolling upgrade, in which old and new nodes apply the same log. At
// the last release's feature level, the current code must store the same records and return the
// same replies. A failure usually means that a change to Apply lacks a feature gate.
func TestMixedNodesAgree(t *testing.T) {
	last := rulesProbe(t)

	for seed := range *logCount {
		log := desksim.Log(seed, LastRelease().Level, logLength)
		var want []result
		last.call(t, "replay", history{Rest: probeInput(log)}, &want)

		for i, entry := range log {
			if i == len(want) {
				t.Fatalf("seed %d: the release stops at %s", seed, entry)
			}
			if diff := diffResult(t, entry, want[i]); diff != "" {
				t.Fatalf("seed %d, entry %d: %s\n(-release +current):\n%s", seed, i, entry, diff)
			}
		}
	}
}

// TestEveryReleasedCommandIsGenerated keeps TestMixedNodesAgree complete. A command that is always
// refused, or never changes anything, would exercise little more than its validation.
func TestEveryReleasedCommandIsGenerated(t *testing.T) {
	level := LastRelease().Level
	if level != desk.Level-1 {
		t.Fatalf("level of the last release: got %d, want %d; update Releases", level, desk.Level-1)
	}

	testenv.SkipIfShort(t)

	// TestEncodingIsStable in package desk keeps this list of released commands complete.
	golden, err := os.ReadFile(repository + "/cluster/desk/testdata/commands.txt")
	if err != nil {
		t.Fatal(err)
	}
	missing := map[string]string{}
	for line := range strings.Lines(string(golden)) {
		missing[strings.Fields(line)[0]] = "it has no generator"
	}
	delete(missing, "DismissOverlooked") // only the conversion of a desk below level 4 fills its list

	for seed := uint64(0); seed < *logCount && len(missing) > 0; seed++ {
		for _, entry := range desksim.Log(seed, level, logLength) {
			name := desk.CommandName(entry.Envelope.Command)
			if entry.Effective {
				delete(missing, name)
			} else if missing[name] != "" {
				missing[name] = "the last attempt was " + entry.String()
			}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(missing)) {
		t.Errorf("%s never takes effect: %s", name, missing[name])
	}
}

// diffResult compares the result of a log entry with a release's. It returns "" if they agree.
func diffResult(t *testing.T, entry desksim.Entry, want result) string {
	got := result{desk.EncodeResult(nil, entry.Reply, entry.Refusal), entry.Writes}
	var diff strings.Builder

	if !bytes.Equal(got.Reply, want.Reply) {
		diff.WriteString(cmp.Diff(decodeOutcome(t, want.Reply), decodeOutcome(t, got.Reply)))
	}

	// The meta record holds the counters and the digest of all other records. Those only explain
	// a mismatch, because either side may rewrite a record without changing it.
	if bytes.Equal(got.Writes[metaRow], want.Writes[metaRow]) {
		return diff.String()
	}

	diff.WriteString("the records differ\n")
	rows := maps.Clone(got.Writes)
	maps.Copy(rows, want.Writes)
	for _, row := range sortedRows(rows) {
		if d := cmp.Diff(want.record(t, row), got.record(t, row), compareUnexported); d != "" {
			fmt.Fprintf(&diff, "%s %q:\n%s", row.Table, row.Key, d)
		}
	}
	return diff.String()
}
