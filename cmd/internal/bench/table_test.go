// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTablesHaveTheirPlace(t *testing.T) {
	design, err := os.ReadFile("../../../cluster/DESIGN.md")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "DESIGN.md")
	if err := os.WriteFile(file, design, 0o600); err != nil {
		t.Fatal(err)
	}
	results := newTable(quick())
	for name, f := range map[string]figures{
		oneNode: {"calm cpu": 1.5, "calm p50": 1, "calm p99": 2}, baseline: {"calm p99": 4}, lastRelease: {"calm cpu": 1.2},
		threeNodes: {"followers calm cpu": 3, "leader calm cpu": 9}, lastOnThree: {"followers calm cpu": 4, "leader calm cpu": 1},
		"Prosody SQLite": {"calm cpu": 3}, "Prosody": {"calm cpu": 1},
	} {
		var s server = &desk{title: name, nodes: 1}
		if strings.HasPrefix(name, "Prosody") {
			s = prosody("", "", "", name != "Prosody")
		}
		results.record(s, "speed", func() (figures, error) { return f, nil })
	}
	if err := results.write(file); err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"| one node | CPU per message at 50/s, to Prosody SQLite's | 0.50 | ≤ 0.5 | reached |\n",
		"| one node | one way at 50/s, p99, to 16f7b82's | 0.50 | ≤ 0.67 | reached |\n",
		"| one node | CPU per message at 50/s, to a891815's | 1.25 | ≤ 1.1 | not reached |\n",
		"| three nodes | CPU per message at 50/s, to a891815's | 0.75 | ≤ 1.1 | reached |\n",
	} {
		if !strings.Contains(string(got), want) {
			t.Errorf("%q is missing", want)
		}
	}
	before, after, err := place("../../../cluster/DESIGN.md")
	if err != nil || !strings.HasPrefix(string(got), before) || !strings.HasSuffix(string(got), after) {
		t.Errorf("what stands around the tables has changed, %v", err)
	}
}
