// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// changeFaults returns what an administrator does to a desk while it works.
func changeFaults() []fault {
	return []fault{
		{
			name: "upgrade from the last release", nodes: 3, everyday: true, program: (*variants).lastRelease,
			round: func(x *trial) { x.upgradeFromLastRelease() },
		},
		joinFault(),
		{name: "rolling upgrade", nodes: 3, round: func(x *trial) { x.upgrade() }},
		{
			name: "1 to 3 to 5 to 3 nodes", nodes: 1, grows: true, lacking: growth,
			round: func(x *trial) {
				for len(x.nodes) < 5 {
					x.join(fmt.Sprintf("m%d-%d", x.n, len(x.nodes)))
					x.traffic.waitForAcks(trafficPatrons)
				}
				for len(x.nodes) > 3 {
					x.leave(len(x.nodes) - 1)
					x.traffic.waitForAcks(trafficPatrons)
				}
			},
		},
	}
}

// growth returns what is missing for a desk to grow, or "".
func growth(t testing.TB) string {
	said, _ := testenv.Command(demotest.Binary(t), "-h").CombinedOutput()
	if !regexp.MustCompile(`(?m)^\s*(refdesk )?join\b`).Match(said) {
		return "refdesk join"
	}
	return ""
}

// raised returns a later program: it knows one more feature level.
func (v *variants) raised(t testing.TB) string {
	newest := fmt.Sprintf("const Level = level%d", domain.Level)
	return v.build(t, "raised", edit{"cluster/desk/level.go", newest + "\n", newest + " + 1\n"})
}

// upgrade replaces the running program with a later one, node by node. Only when all have it the desk uses what is new; then an older
// program is refused with a sentence.
func (x *trial) upgrade() {
	x.t.Helper()
	later := x.built.raised(x.t)
	for i, p := range x.nodes {
		x.shutDown(i)
		p.program = later
		x.ensureRunning(i)
		x.traffic.waitForAcks(trafficPatrons)
	}
	if x.n > 0 {
		return // it was refused already
	}
	last := len(x.nodes) - 1
	for range 20 { // the level rises when the leader has noticed
		x.traffic.waitForAcks(trafficPatrons)
		x.shutDown(last)
		x.nodes[last].program = ""
		x.start(last)
		if x.refused(last, []string{"upgrade refdesk"}, func() { x.nodes[last].program = later }) {
			return
		}
		x.shutDown(last)
		x.nodes[last].program = later
		x.ensureRunning(last)
	}
	x.traffic.note("an older program opens a desk whose nodes all have a later one")
}

// join creates a node with the command line, starts it, and waits until it votes.
func (x *trial) join(id string) {
	x.t.Helper()
	base := testenv.Ports(x.t, 5)
	addr := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+i)) }
	dir := filepath.Join(x.t.TempDir(), id)
	token := strings.TrimSpace(x.mustRun("token", "--dir", x.nodes[0].dir))
	said := x.mustRun("join", token, dir, "--id", id, "--cluster", addr(4), "--http", addr(0), "--xmpp", addr(2), "--url", "http://"+addr(0))
	file := regexp.MustCompile(`refdesk serve -c (\S+)`).FindStringSubmatch(said)
	if file == nil {
		x.t.Fatalf("refdesk join says %q", said)
	}
	x.nodes = append(x.nodes, &process{
		id: id, file: file[1], dir: filepath.Join(filepath.Dir(file[1]), "data"), url: "http://" + addr(0), log: &demotest.Log{},
	})
	x.start(len(x.nodes) - 1)
	x.waitReady(len(x.nodes) - 1)
	x.votes(id, true)
}

// leave gracefully removes a node and waits for it to exit.
func (x *trial) leave(i int) {
	x.t.Helper()
	p := x.nodes[i]
	x.mustRun("leave", "--dir", p.dir)
	x.waitExit(i)
	x.nodes = append(x.nodes[:i:i], x.nodes[i+1:]...)
	x.votes(p.id, false)
}

// votes waits until a node votes, or no longer does.
func (x *trial) votes(id string, want bool) {
	x.t.Helper()
	if err := poll(func() error {
		var s struct {
			Nodes []struct {
				ID    string `json:"id"`
				Voter bool   `json:"voter"`
			} `json:"nodes"`
		}
		if err := json.Unmarshal([]byte(x.mustRun("status", "--json", "--dir", x.nodes[0].dir)), &s); err != nil {
			return err
		}
		votes := false
		for _, n := range s.Nodes {
			votes = votes || n.ID == id && n.Voter
		}
		if votes != want {
			return errors.New("not yet")
		}
		return nil
	}); err != nil {
		x.traffic.note(fmt.Sprintf("%s votes: want %v: %v", id, want, err))
	}
}

// mustRun runs refdesk, requires success and returns its output.
func (g *rig) mustRun(args ...string) string {
	g.t.Helper()
	out, err := testenv.Command(g.program, args...).Output()
	if err != nil {
		if exit, ok := errors.AsType[*exec.ExitError](err); ok {
			g.t.Fatalf("refdesk %q: %v: %s", args, err, exit.Stderr)
		}
		g.t.Fatal(err)
	}
	return string(out)
}
