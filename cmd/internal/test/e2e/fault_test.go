// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"text/tabwriter"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// fault is one row of the fault matrix: a failure injected in each round while patrons and staff
// send messages.
type fault struct {
	name     string
	nodes    int
	needs    []string // capabilities of the machine
	everyday bool     // in the short selection
	proof    bool     // in that of a proof
	hosts    bool     // every node in a network namespace of its own
	disk     string   // directory below a node's data directory that is a file system of its own; "." = all of it
	program  func(*variants, testing.TB) string
	patient  time.Duration           // with one message, where timings are checked; 0 = half a minute
	most     time.Duration           // from the fault to the next acknowledged message, where timings are checked; 0 = not bounded
	flags    []string                // of the demo
	grows    bool                    // its one node listens for others
	lacking  func(testing.TB) string // what the product has to have first; "" = nothing
	round    func(x *trial)
}

// trial is a running fault scenario.
type trial struct {
	*rig
	traffic *traffic
	built   *variants
	n       int       // of the round
	hit     time.Time // when the fault of the round set in
	notes   []string
}

// begin records that the fault starts at this moment.
func (x *trial) begin() { x.hit = time.Now() }

// remark adds a sentence to the row.
func (x *trial) remark(format string, args ...any) {
	x.notes = append(x.notes, fmt.Sprintf(format, args...))
}

// result is a line of the table.
type result struct {
	outcome
	name         string
	rounds       int
	gap, slowest time.Duration
	note         string
}

// selection is which faults to run and how much of them: REFDESK_FAULTS holds words with commas between, each a part of a
// name or "all", with a number of rounds or a time behind a colon, such as "kill:5,partition:2m,all".
type selection struct {
	rounds int
	time   time.Duration
	stats  bool // the machine does nothing else, and a message that is late has failed
}

func selected(f fault, words string) (selection, bool) {
	if words == "" {
		return selection{rounds: 1}, f.everyday || f.proof && proof()
	}
	for w := range strings.SplitSeq(words, ",") {
		name, amount, _ := strings.Cut(strings.TrimSpace(w), ":")
		if name != "all" && !strings.Contains(f.name, name) {
			continue
		}
		if d, err := time.ParseDuration(amount); err == nil {
			return selection{time: d, stats: true}, true
		}
		n, _ := strconv.Atoi(amount)
		return selection{rounds: cmp.Or(n, 1), stats: true}, true
	}
	return selection{}, false
}

// TestFaults injects faults into real nodes and checks that no acknowledged write is lost or
// duplicated and nothing stays stuck. `make faults` runs the full set.
func TestFaults(t *testing.T) {
	testenv.SkipIfShort(t)
	words := os.Getenv("REFDESK_FAULTS")
	together := func(t *testing.T) { // where timings are checked, one after the other
		if words == "" {
			t.Parallel()
		}
	}
	together(t)
	var built variants
	var table faultTable
	t.Cleanup(func() { t.Logf("\n%s", tabulate(table.rows)) })
	for _, f := range faults() {
		s, ok := selected(f, words)
		if !ok {
			continue
		}
		t.Run(strings.ReplaceAll(f.name, " ", "-"), func(t *testing.T) {
			together(t)
			if f.lacking != nil {
				if what := f.lacking(t); what != "" {
					t.Skip("not yet there: " + what)
				}
			}
			requireCapabilities(t, f.needs...)
			if err := table.add(f.run(t, &built, s)); err != nil {
				t.Error(err)
			}
		})
	}
}

// faultTable collects the results of the faults.
type faultTable struct {
	mu   sync.Mutex
	rows []result
}

// add takes a row and writes the table to the file that REFDESK_FAULTS_TABLE names: whoever breaks a long run off has what was
// done.
func (f *faultTable) add(r result) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.rows = append(f.rows, r)
	out := os.Getenv("REFDESK_FAULTS_TABLE")
	if out == "" {
		return nil
	}
	return os.WriteFile(out, []byte(tabulate(f.rows)), 0o600)
}

// run runs all rounds of a fault on one desk, and judges the result.
func (f fault) run(t *testing.T, built *variants, s selection) result {
	program := demotest.Binary(t)
	if f.program != nil {
		program = f.program(built, t)
	}
	flags := f.flags
	if f.grows {
		flags = append([]string{"--set", "cluster.listen=" + testenv.FreeAddr(t)}, flags...)
	}
	g := newRig(t, f.nodes, program, f.hosts, func(g *rig) {
		if f.disk == "" {
			return
		}
		for _, p := range g.nodes {
			p.volume = newVolume(t, filepath.Join(p.dir, f.disk))
		}
	}, flags...)
	patient := timeout
	if s.stats {
		patient = cmp.Or(f.patient, 30*time.Second)
	}
	x := &trial{rig: g, built: built, traffic: startTraffic(g, patient)}
	x.traffic.waitForAcks(3 * trafficPatrons)
	r := result{name: f.name}
	for end := time.Now().Add(s.time); x.n < s.rounds || s.rounds == 0 && (x.n == 0 || time.Now().Before(end)); x.n++ {
		x.begin()
		f.round(x)
		x.traffic.timeToAck(x.hit)
		x.traffic.waitForAcks(2 * trafficPatrons)
		gap, slowest := x.traffic.gap(x.hit)
		r.gap, r.slowest = max(r.gap, gap), max(r.slowest, slowest)
		t.Logf("round %d: next line acknowledged after %s, slowest line %s", x.n, gap.Round(time.Millisecond), slowest.Round(time.Millisecond))
		if t.Failed() {
			break
		}
	}
	r.rounds, r.outcome = x.n, x.traffic.check()
	slices.Sort(x.notes)
	r.note = strings.Join(slices.Compact(x.notes), "; ")
	for i, o := range append(r.wrong, r.stuck...) {
		if i < 20 {
			t.Errorf("invariant violated after the fault: %s", o)
		}
	}
	if s.stats && f.most > 0 && r.gap > f.most {
		t.Errorf("the next message was acknowledged %s after the fault, want %s at most", r.gap, f.most)
	}
	if r.acked < trafficPatrons {
		t.Errorf("only %d messages were acknowledged: nothing was tried", r.acked)
	}
	return r
}

// tabulate returns the table that `make faults` prints.
func tabulate(table []result) string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "fault\trounds\tacknowledged\tlost\tdouble\tstuck\tother\tlongest gap\tslowest line\t")
	for _, r := range table {
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t%d\t%d\t%d\t%d ms\t%d ms\t%s\n", r.name, r.rounds, r.acked, r.lost, r.double, len(r.stuck),
			len(r.wrong)-r.lost-r.double, r.gap.Milliseconds(), r.slowest.Milliseconds(), r.note)
	}
	_ = w.Flush()
	return b.String()
}

func TestSelected(t *testing.T) {
	kill, stop := fault{name: "kill -9 the leader"}, fault{name: "stop 3 s", everyday: true}
	for _, tc := range []struct {
		words  string
		f      fault
		ok     bool
		rounds int
		time   time.Duration
	}{
		{"", stop, true, 1, 0},
		{"", kill, false, 1, 0},
		{"all", kill, true, 1, 0},
		{"kill:5, all:2m", kill, true, 5, 0},
		{"kill:5, all:2m", stop, true, 0, 2 * time.Minute},
		{"leader", stop, false, 0, 0},
	} {
		if s, ok := selected(tc.f, tc.words); ok != tc.ok || s.rounds != tc.rounds || s.time != tc.time {
			t.Errorf("selected(%s, %q) = %+v, %v; want %d rounds, %v, %v", tc.f.name, tc.words, s, ok, tc.rounds, tc.time, tc.ok)
		}
	}
}
