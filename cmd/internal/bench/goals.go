// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io"
	"math"
	"slices"
	"text/tabwriter"
)

// goal is a limit for a figure of refdesk.
type goal struct {
	title string
	desk  string // whose figure it is
	must  bool
	of    func(desk string) float64
	want  float64
	least bool
}

// reached reports whether a value reaches the goal.
func (g goal) reached(is float64) bool {
	if g.least {
		return is >= g.want
	}
	return is <= g.want
}

// best returns the lowest or the highest value of a figure among the peers that sync what they acknowledge, as pick says.
func (t *table) best(figure string, pick func([]float64) float64) float64 {
	var all []float64
	for _, s := range t.order {
		if p, ok := s.(*xmppPeer); ok && p.syncs && len(t.seen[p.title][figure]) > 0 {
			all = append(all, t.median(p.title, figure))
		}
	}
	if all == nil {
		return math.NaN()
	}
	return pick(all)
}

// list returns the goals. Those against the release and against peers are ratios within this run, and only the peers that promise what
// refdesk does count: nothing is acknowledged that a power cut could take.
func (t *table) list() []goal {
	plain := func(figure string) func(string) float64 {
		return func(desk string) float64 { return t.median(desk, figure) }
	}
	to := func(figure string, other float64) func(string) float64 {
		return func(desk string) float64 { return t.median(desk, figure) / other }
	}
	const prosody = "Prosody SQLite"
	people := fmt.Sprintf("a shift of %s patrons, %d XMPP sessions, %d staff pages, %d lines/s", number(float64(t.sc.crowd), 0), t.sc.open, t.sc.open, shiftRate)
	return slices.Concat(t.asBefore(oneNode, lastRelease, ""), t.asBefore(threeNodes, lastOnThree, "followers "), []goal{
		{fmt.Sprintf("CPU per message at %d/s, to %s's", calmRate, prosody), oneNode, false, to("calm cpu", t.median(prosody, "calm cpu")), 0.5, false},
		// No peer comes to the rate, and each of its messages costs least when it is full.
		{fmt.Sprintf("CPU per message at %d/s, to the best peer's at saturation", mustRate), oneNode, false, to("busy cpu", t.best("flood cpu", slices.Min)), 0.5, false},
		{"saturation, to the best peer's", oneNode, false, to("flood rate", t.best("flood rate", slices.Max)), 5, true},
		{fmt.Sprintf("one way at %d/s, p99, to %s's", calmRate, baseline), oneNode, false, to("calm p99", t.median(baseline, "calm p99")), 0.67, false},
		{"memory of a fresh node, to " + baseline + "'s", oneNode, false, to("rss", t.median(baseline, "rss")), 0.8, false},
		{"CPU per sign-in, to the best peer's", oneNode, false, to("login cpu", t.best("login cpu", slices.Min)), 0.9, false},
		{"memory of an idle XMPP session, to the best peer's", oneNode, false, to("per staff", t.best("per staff", slices.Min)), 0.9, false},
		{"idle patron, KiB", oneNode, false, plain("per patron"), 35, false},
		{"acknowledged and missing after kill -9", oneNode, true, func(desk string) float64 { return t.sum(desk, "killed missing") }, 0, false},
		{"after a shift, to before: memory", oneNode, false, plain("left memory"), 1.3, false},

		{people + ", % of a core", threeNodes, false, plain("shift cpu"), 25, false},
		{"the same: 99 % acknowledged within ms", threeNodes, false, plain("shift acked p99"), 15, false},
		{"after they have left, to before: memory", threeNodes, false, plain("left memory"), 1.3, false},
		{"after they have left, to before: goroutines", threeNodes, false, plain("left goroutines"), 1.1, false},
		{"idle, all, % of a core", threeNodes, false, plain("idle cpu"), 3, false},
		{"saturation, to the best peer's", threeNodes, false, to("leader flood rate", t.best("flood rate", slices.Max)), 2.5, true},
		{fmt.Sprintf("one way at %d/s on followers, p50, ms", calmRate), threeNodes, false, plain("followers calm p50"), 15, false},
		{fmt.Sprintf("one way at %d/s on the leader, p99, ms", mustRate), threeNodes, true, plain("leader busy p99"), 100, false},
		{fmt.Sprintf("one way at %d/s on followers, p99, ms", mustRate), threeNodes, true, plain("followers busy p99"), 100, false},
		{"all back after a cut, s", threeNodes, false, plain("storm"), 2.1, false},
		{"acknowledged and missing after kill -9 of all", threeNodes, true, func(desk string) float64 { return t.sum(desk, "killed missing") }, 0, false},
	})
}

// asBefore returns the goals that a desk is at most a tenth worse than one of the last release. Messages are those of one side.
func (t *table) asBefore(desk, release, side string) (out []goal) {
	for _, g := range []struct{ title, figure string }{
		{fmt.Sprintf("one way at %d/s, p50", calmRate), side + "calm p50"},
		{fmt.Sprintf("one way at %d/s, p50", mustRate), side + "busy p50"},
		{fmt.Sprintf("CPU per message at %d/s", calmRate), side + "calm cpu"},
		{fmt.Sprintf("CPU per message at %d/s", mustRate), side + "busy cpu"},
		{"CPU per message at saturation", side + "flood cpu"},
		{"CPU per sign-in", "login cpu"},
		{"CPU in a shift", "shift cpu"},
		{"memory of a fresh node", "rss"},
	} {
		of := func(desk string) float64 { return t.median(desk, g.figure) / t.median(release, g.figure) }
		out = append(out, goal{g.title + ", to " + lastRelease + "'s", desk, false, of, 1.1, false})
	}
	return out
}

// goals prints each goal that was measured, and whether it is reached.
func (t *table) goals(w io.Writer) {
	fmt.Fprintln(w)
	tw := tabwriter.NewWriter(w, 0, 0, 1, ' ', 0)
	fmt.Fprint(tw, "|\t| goal\t| measured\t| wanted\t|\t|\n| ---\t| ---\t| ---\t| ---\t| ---\t|\n")
	for _, g := range t.list() {
		is, sign := g.of(g.desk), "≤"
		if math.IsNaN(is) {
			continue
		}
		if g.least {
			sign = "≥"
		}
		digits := 2
		if is >= 10 || is == 0 {
			digits = 0
		}
		word := "reached"
		switch {
		case !g.reached(is) && g.must:
			word = "not reached, and it must be"
		case !g.reached(is):
			word = "not reached"
		}
		fmt.Fprintf(tw, "| %s\t| %s\t| %s\t| %s %g\t| %s\t|\n", g.desk, g.title, number(is, digits), sign, g.want, word)
	}
	tw.Flush()
}
