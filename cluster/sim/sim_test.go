// SPDX-License-Identifier: Apache-2.0

package sim

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/goleak"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

var seedFlag = flag.Uint64("sim.seed", 0, "draw the faults from this seed instead of a new one")

func TestMain(m *testing.M) {
	flag.Parse()
	goleak.VerifyTestMain(m)
}

// seed returns the one that the flag names, or a new one. Failures name it.
func seed() uint64 {
	if *seedFlag != 0 {
		return *seedFlag
	}
	return rand.Uint64() >> 32
}

// length returns how long faults go on: some seconds every day, or what REFDESK_SIM says.
func length(t testing.TB) time.Duration {
	if s := os.Getenv("REFDESK_SIM"); s != "" {
		d, err := time.ParseDuration(s)
		if err != nil {
			t.Fatalf("REFDESK_SIM: %v", err)
		}
		return d
	}
	return 6 * time.Second
}

// Whatever goes wrong, as long as it ends: nothing acknowledged is lost or done twice, and
// everybody gets an answer.
func TestFaults(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name  string
		nodes int
		tune  func(*raft.Config)
	}{
		{"three nodes", 3, nil},
		{"five nodes", 5, nil},
		{"three nodes that send copies", 3, func(r *raft.Config) {
			r.TrailingLogs = 20
			r.SnapshotThreshold = 20
			r.SnapshotInterval = 50 * time.Millisecond
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if tc.name != "three nodes" {
				testenv.SkipIfShort(t)
			}
			t.Parallel()
			s := seed()
			t.Logf("seed %d: go test ./cluster/sim -run 'TestFaults/%s' -sim.seed %d", s, tc.name, s)
			w := newWorld(t, tc.nodes, s, tc.tune)
			c := startWorkload(w, 4, 2)
			r := rand.New(rand.NewPCG(s, 0xfa017))
			for end := time.Now().Add(length(t)); time.Now().Before(end); {
				w.injectFault(r)
			}

			w.heal()
			w.catchUp()
			c.waitProgress()
			w.until("there is enough to judge", c.checkCoverage)
			c.stopAndVerify()
		})
	}
}

// injectFault does one thing to the world, and mends it after a while.
func (w *world) injectFault(r *rand.Rand) {
	n := len(w.nodes)
	i := r.IntN(n)
	j := r.IntN(n)
	pause := func() { time.Sleep(time.Duration(100+r.IntN(1200)) * time.Millisecond) } // a fault has a length
	what := r.IntN(10)
	if testing.Verbose() && os.Getenv("REFDESK_TEST_LOG") != "" {
		w.t.Logf("fault %d on n%d, n%d", what, i, j)
	}

	switch what {
	case 0: // kill
		w.down(i)
		pause()
		w.up(i)
	case 1: // alone
		for k := range n {
			w.net.cut(i, k)
			w.net.cut(k, i)
		}
		pause()
	case 2: // one way
		w.net.cut(i, j)
		pause()
	case 3: // bridge
		w.net.cut(i, j)
		w.net.cut(j, i)
		pause()
	case 4: // late
		for k := range n {
			w.net.late(i, k, time.Duration(r.IntN(150))*time.Millisecond)
		}
		pause()
	case 5: // broken connections
		for k := range n {
			w.net.reset(i, k)
		}
	case 6: // slow disk
		w.nodes[i].disk.set(time.Duration(20+r.IntN(200)) * time.Millisecond)
		pause()
		w.nodes[i].disk.set(0)
	case 7: // power cut, of one or of all
		if r.IntN(3) == 0 {
			for k := range n {
				w.blackout(k, r)
			}
		} else {
			w.blackout(i, r)
			pause()
		}
	case 8: // hanging disk
		end := w.nodes[i].disk.hang()
		pause()
		end()
	case 9: // wrong clock
		x := w.nodes[i]
		x.mu.Lock()
		x.ahead = time.Duration(r.IntN(7200)-3600) * time.Second
		x.mu.Unlock()
		w.down(j)
	}

	w.net.heal()
	for k := range n {
		w.up(k)
	}
}

// waitBusyLeader waits until there is something to lose, and returns who leads then: its disk may fail from
// now on.
func (c *workload) waitBusyLeader() (leader int) {
	c.w.until("there is something to lose", func() error {
		if n := c.count(); n < 100 {
			return fmt.Errorf("only %d messages", n)
		}
		return nil
	})

	leader = c.w.leader()
	x := c.w.nodes[leader]
	x.mu.Lock()
	defer x.mu.Unlock()

	x.ill = true
	return leader
}

// waitProgress waits until further messages are acknowledged.
func (c *workload) waitProgress() {
	before := c.count()
	c.w.until("messages are acknowledged", func() error {
		if c.count() < before+10 {
			return fmt.Errorf("only %d", c.count()-before)
		}
		return nil
	})
}

// A leader whose disk hangs gives up after five seconds and is replaced, though its disk never
// comes back.
func TestHangingLeaderIsReplaced(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	w := newWorld(t, 3, seed(), nil)
	c := startWorkload(w, 4, 1)
	leader := c.waitBusyLeader()
	x := w.nodes[leader]
	end := x.disk.hang()
	defer end()

	w.until("another node leads", func() error {
		if now := w.leads(); now == leader || now < 0 {
			return fmt.Errorf("n%d leads", now)
		}
		return nil
	})

	c.waitProgress()
	end()
	w.down(leader)
	c.stopAndVerify()
}

// A disk that fails ends its node, and the others go on.
func TestFailingLeaderIsReplaced(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	w := newWorld(t, 3, seed(), nil)
	c := startWorkload(w, 4, 1)
	leader := c.waitBusyLeader()
	x := w.nodes[leader]
	x.disk.fail(syscall.ENOSPC)

	w.until("the node ends", func() error {
		if x.get() != nil {
			return fmt.Errorf("%s goes on", x.id)
		}
		return nil
	})

	c.waitProgress()
	x.disk.fail(nil)
	c.stopAndVerify()
}

// A command whose leader loses its leadership before it can answer may be in the log all the same.
// Repeated with its key it is answered with what came of it, and done once.
func TestRetryAfterLostLeadership(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3, seed(), nil)
	c := &workload{w: w}
	for round := range 8 {
		if w.loseLeadership(c.opening(fmt.Sprint("p", round))) {
			w.recover()
			w.examine(nil)
			return
		}
	}

	t.Error("the command never reached the log: nothing was tried")
}

// loseLeadership does a command on a leader that can still send and hears no answers, and repeats
// it on the next one. It reports whether the command had come through at first; whether the leader
// sends it depends on what it waits for.
func (w *world) loseLeadership(q desk.Request) (known bool) {
	w.t.Helper()
	w.recover()
	leader := w.leader()
	for i := range w.nodes {
		w.net.cut(i, leader)
	}

	ctx, cancel := context.WithTimeout(context.Background(), time.Second) // it can only run out
	defer cancel()

	if _, err := w.nodes[leader].get().Do(ctx, q); err == nil {
		w.t.Fatal("a leader that hears nobody has acknowledged")
	}

	w.until("another node leads", func() error {
		if now := w.leads(); now == leader || now < 0 {
			return fmt.Errorf("n%d leads", now)
		}
		return nil
	})

	ctx, cancel = context.WithTimeout(context.Background(), patient)
	defer cancel()

	result, err := w.nodes[(leader+1)%len(w.nodes)].get().Do(ctx, q)
	if err != nil {
		w.t.Fatalf("the repeat: %v", err)
	}

	w.recover()
	again, err := w.nodes[leader].get().Do(ctx, q)
	if err != nil || !again.Replayed || again.Chat != result.Chat || again.Seq != result.Seq {
		w.t.Errorf("the repeat elsewhere: %+v, %v; want %+v", again, err, result)
	}
	return result.Replayed
}
