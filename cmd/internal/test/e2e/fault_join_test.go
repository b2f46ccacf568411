// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"math/rand/v2"
	"net"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// joinMoments returns what refdesk join says on its way; it is killed after each, and at once.
func joinMoments() []string {
	return []string{"", "Contacting the desk", "is admitted", "entries", "has caught up"}
}

// newcomer is a machine that joins the desk of a trial.
type newcomer struct {
	x     *trial
	words []string
	as    *process
}

func (x *trial) newcomer(id string) newcomer {
	x.t.Helper()
	base := testenv.Ports(x.t, 5)
	addr := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+i)) }
	dir := filepath.Join(x.t.TempDir(), id)
	token := strings.TrimSpace(x.mustRun("token", "--dir", x.nodes[0].dir))
	return newcomer{
		x,
		[]string{"join", token, dir, "--id", id, "--cluster", addr(4), "--http", addr(0), "--xmpp", addr(2), "--url", "http://" + addr(0)},
		&process{id: id, file: filepath.Join(dir, "refdesk.toml"), dir: filepath.Join(dir, "data"), url: "http://" + addr(0), log: &demotest.Log{}},
	}
}

// killed starts to join, and is killed soon after it has printed something.
func (n newcomer) killed(after string) {
	n.x.t.Helper()
	cmd := testenv.Command(n.x.program, n.words...)
	said := &watched{want: after, seen: make(chan struct{})}
	cmd.Stdout, cmd.Stderr = said, said
	if err := cmd.Start(); err != nil {
		n.x.t.Fatal(err)
	}
	ended := make(chan struct{})
	go func() {
		_ = cmd.Wait()
		close(ended)
	}()
	if after == "" {
		close(said.seen)
	}
	select {
	case <-said.seen:
	case <-ended: // it was quicker than its words
	case <-time.After(timeout):
		n.x.traffic.note(fmt.Sprintf("refdesk join never says %q", after))
	}
	time.Sleep(time.Duration(rand.IntN(40)) * time.Millisecond) // between two steps, wherever they are
	_ = cmd.Process.Kill()
	<-ended
}

// watched waits for a process to print something.
type watched struct {
	want string
	text strings.Builder
	seen chan struct{}
	done bool
}

func (w *watched) Write(p []byte) (int, error) {
	w.text.Write(p)
	if w.want != "" && !w.done && strings.Contains(w.text.String(), w.want) {
		w.done = true
		close(w.seen)
	}
	return len(p), nil
}

// joinFault kills a machine that joins, at every moment, and its first start. The desk never waits for it, and the same words
// end with a node that votes.
func joinFault() fault {
	return fault{
		name: "join killed at each step", nodes: 1, grows: true, lacking: growth,
		round: func(x *trial) {
			for i, moment := range joinMoments() {
				n := x.newcomer(fmt.Sprintf("j%d-%d", x.n, i))
				x.begin()
				n.killed(moment)
				x.traffic.timeToAck(x.hit)
				x.votes(n.as.id, false)
				if rand.IntN(2) == 0 {
					n.killed(joinMoments()[rand.IntN(len(joinMoments()))])
				}
				n.x.mustRun(n.words...)
				x.traffic.waitForAcks(trafficPatrons)
				x.nodes = append(x.nodes, n.as)
				last := len(x.nodes) - 1
				x.start(last)
				time.Sleep(time.Duration(rand.IntN(300)) * time.Millisecond) // before it votes, mostly
				x.kill(last)
				x.ensureRunning(last)
				x.votes(n.as.id, true)
				x.leave(last)
				x.traffic.waitForAcks(trafficPatrons)
			}
		},
	}
}
