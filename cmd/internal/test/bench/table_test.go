// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func assertContains(t *testing.T, got string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(got, want) {
			t.Errorf("got:\n%s\nwant it to contain %q", got, want)
		}
	}
}

func TestRatiosUseBestDurablePeer(t *testing.T) {
	servers := []server{
		newDesk(oneNode, 1, "", ""), newDesk(threeNodes, 3, "", ""),
		prosody("", "", "", true), ejabberd("", "", true), prosody("", "", "", false),
	}
	report := newTable(quick(), servers)
	for i, rates := range [][]float64{{100, 2000, 2100}, {800, 1000}, {150}, {200}, {1100}} {
		for _, rate := range rates {
			report.record(servers[i], results{throughputKey(servers[i]): rate})
		}
	}

	report.build = "commit 1234567 (go1.27)"
	var got strings.Builder
	report.print(&got)
	assertContains(t, got.String(), "Measured commit 1234567 (go1.27) on ", cpuModel())
	assertContains(t, got.String(), "(ejabberd SQLite)", "- one node: 10.0\n", "- three nodes: 4.5\n", "Rounds: 3.")
	assertContains(t, padding.ReplaceAllString(got.String(), " "), "| 2,000 (100–2,100) |", "| 150 |")
}

// fakeServer starts no process.
type fakeServer struct {
	desk
	stops int
}

func (s *fakeServer) start(context.Context) error { return nil }
func (s *fakeServer) stop()                       { s.stops++ }

func TestFailedMeasurementKeepsResults(t *testing.T) {
	before, after, err := splitDocument("../../../../docs/reference/performance.md")
	if err != nil {
		t.Fatal(err)
	}

	for name, fail := range map[string]func(context.Context) error{
		"error":   func(context.Context) error { return errors.New("connection lost") },
		"panic":   func(context.Context) error { panic("bug") },
		"timeout": func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() },
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "performance.md")
			if err := os.WriteFile(file, []byte(before+tablesStart+tablesEnd+after), 0o600); err != nil {
				t.Fatal(err)
			}
			s := &fakeServer{desk: desk{title: oneNode, nodes: 1}}
			r := runner{table: newTable(quick(), []server{s}), document: file, progress: io.Discard}

			r.measure(t.Context(), s, "round 1", 0, func(ctx context.Context, f results) error {
				f[throughputKey(s)] = 1234
				return fail(ctx)
			})

			got, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			assertContains(t, string(got), before, after, "| one node | 1,234 |", "Failed steps: one node, round 1.")
			if len(r.errs) != 1 || s.stops != 1 {
				t.Errorf("got errors %v and %d stops, want one of each", r.errs, s.stops)
			}
		})
	}
}

func TestDocumentOmitsLastRelease(t *testing.T) {
	file := filepath.Join(t.TempDir(), "performance.md")
	if err := os.WriteFile(file, []byte(tablesStart+tablesEnd), 0o600); err != nil {
		t.Fatal(err)
	}
	report := newTable(quick(), []server{&desk{title: lastRelease, nodes: 1}, &desk{title: oneNode, nodes: 1}})
	for _, s := range report.servers {
		report.record(s, results{throughputKey(s): 1234})
	}

	if err := report.write(file); err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(file)
	if err != nil || strings.Contains(string(got), lastRelease) || !strings.Contains(string(got), oneNode) {
		t.Errorf("document: got %s (%v), want only the current build", got, err)
	}

	var printed strings.Builder
	report.print(&printed)
	assertContains(t, printed.String(), lastRelease)
}
