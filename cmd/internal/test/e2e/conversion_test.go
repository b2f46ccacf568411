// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mailtest"
	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// convertedReleases are the first and the last release whose desks are converted.
var convertedReleases = []compat.Release{compat.FirstRelease(), compat.LastConverted()}

// Phrases of the messages about a conversion.
const (
	unchangedPhrase = "Nothing has changed"
	installedPhrase = "installed the converted database"
)

var startOldPhrase = "Start the old release or " + compat.LastRelease().Version + " once"

// A desk that is stopped or killed under load loses no acknowledged message in its conversion.
func TestConversionUnderLoad(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	box := mailtest.StartDovecot(t)
	server := mailtest.Loopback(mailtest.StartPostfix(t, box, "").MX)

	for _, release := range convertedReleases {
		for _, nodes := range []int{1, 3} {
			for _, how := range []string{"stopped", "killed"} {
				name := fmt.Sprintf("%s-%d-%s", release.Version, nodes, how)
				t.Run(name, func(t *testing.T) {
					t.Parallel()
					flags := append(mailFlags(server), growableFlags(t, nodes)...)
					g := &mailRig{box: box, rig: newRig(t, nodes, releaseBinary(t, release), false, nil, flags...)}
					convertUnderLoad(t, g, name, how == "killed")
				})
			}
		}
	}
}

func convertUnderLoad(t *testing.T, g *mailRig, patron string, kill bool) {
	current := demotest.Binary(t)
	ticket := g.ask(0, patron)
	oldEmail := g.answer(0, ticket)
	x := &trial{rig: g.rig, traffic: startTraffic(g.rig, timeout)}

	stop := g.shutDown
	if kill {
		stop = g.kill
	}
	expectTail := kill || len(g.nodes) > 1 // a single node applies its whole log before it exits
	mustSucceed(t, poll(func() error {
		x.traffic.waitForAcks(2 * trafficPatrons)
		g.stopEach(stop)
		if !expectTail || g.hasTail(t) {
			return nil
		}

		t.Log("no tail, stopping again")
		g.serveWith(g.program, g.all()...)
		return errors.New("no stop has left a tail")
	}))

	g.program = current
	assertStartInstalls := func(want bool) {
		t.Helper()
		g.serveWith(current, g.all()...)
		g.waitLevel(domain.Level, g.all()...)
		for _, p := range g.nodes {
			if got := strings.Contains(p.log.String(), installedPhrase); got != want {
				t.Errorf("%s has installed a converted database: got %t, want %t", p.id, got, want)
			}
		}
	}

	assertStartInstalls(true)
	x.traffic.waitForAcks(2 * trafficPatrons)
	x.traffic.stop()
	x.traffic.wg.Wait()
	g.assertTicketHas(ticket, g.followUp(patron, oldEmail), true)

	for _, objection := range g.agree() {
		t.Error(objection)
	}
	assertStartInstalls(false)

	x.join("late")
	for _, p := range g.nodes {
		demotest.AssertVerifies(t, "--dir", p.dir)
	}

	result := x.traffic.check()
	for _, objection := range append(result.wrong, result.stuck...) {
		t.Error(objection)
	}
}

// TestUpgradeFromRelease covers demo directories with one node.
func TestConversionOfDemoCluster(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	for _, release := range convertedReleases {
		t.Run(release.Version, func(t *testing.T) {
			t.Parallel()
			r := startProgram(t, releaseBinary(t, release), 3, "--set", "clocks.patron_gone=1h")
			operator := newWriter(t, r.Desk, "ana", "", 0)
			operator.signIn(t)
			r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[0].HTTP) })
			p := demotest.NewPatron([]string{r.Nodes[0].HTTP}, 0)
			mustSucceed(t, p.Open(t.Context(), "reference", "What is this mountain?"))
			operator.close()

			r.Stop()
			r.Program = demotest.Binary(t)
			r.Launch()

			mustSucceed(t, p.Post(t.Context(), "The one with the snow."))
			for i, n := range r.Nodes {
				assertHistory(t, p, n.HTTP)
				demotest.AssertVerifies(t, "--dir", r.DataDir(i))
			}
		})
	}
}

// A node that refuses to convert does so again at its next start, and the old release still opens
// its data. The advice in the message then leads to a conversion.
func TestConversionRefused(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	for _, tc := range []struct {
		name    string
		prepare func(d *oldDesk)
		phrases []string
		hold    bool
	}{
		{
			name: "hold", hold: true, phrases: []string{"hold", compat.LastRelease().Version},
			prepare: func(d *oldDesk) { d.shutDown(0) },
		},
		{
			name: "last release held at an older level", hold: true, phrases: []string{"hold"},
			prepare: func(d *oldDesk) {
				d.release = releaseBinary(d.t, compat.LastRelease())
				d.rollBack()
				d.shutDown(0)
			},
		},
		{
			name: "refused command after a power cut", phrases: []string{startOldPhrase},
			prepare: func(d *oldDesk) {
				d.cutPower()
				d.appendTail(0, 0, refusedRequest())
			},
		},
		{
			name: "refused command in a long tail", phrases: []string{startOldPhrase},
			prepare: func(d *oldDesk) {
				d.kill(0)
				d.appendTail(0, 6*time.Second, d.messageRequest("Hello?"), refusedRequest())
			},
		},
		{
			name: "ticket number in a long tail", phrases: []string{startOldPhrase},
			prepare: func(d *oldDesk) {
				d.kill(0)
				d.appendTail(0, 6*time.Second, d.messageRequest("Hello?"), ticketRequest())
				d.markRebooted(0)
			},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			d := newOldDesk(t, compat.LastConverted(), 1)
			if tc.hold {
				d.setHold(0, true)
			}
			tc.prepare(d)

			for range 2 {
				d.assertRefuses(d.current, 0, tc.phrases...)
			}
			d.rollBack()

			if tc.hold {
				d.setHold(0, false)
			}
			d.upgrade()
		})
	}
}

// A cluster waits for a missing voter and for a hold, and the admin can still give up.
func TestConversionWaits(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	d := newOldDesk(t, compat.LastConverted(), 3)

	t.Log("one node waits while the others serve")
	d.restartWith(d.current, 0)
	d.assertWaits(0, "n1", "n2", unchangedPhrase)
	d.assertWhole(1, 2)

	t.Log("two nodes wait for the third")
	for range 2 {
		d.restartWith(d.current, 0, 1)
		d.assertWaits(0, "n2", unchangedPhrase)
		d.assertWaits(1, "n2", unchangedPhrase)
	}

	waiting := d.nodes[0].cmd
	d.shutDown(0)
	if code := waiting.ProcessState.ExitCode(); code != 0 {
		t.Errorf("SIGTERM to a waiting node: got exit %d, want 0", code)
	}
	d.rollBack()

	t.Log("all nodes wait for a hold")
	d.setHold(1, true)
	for range 2 {
		d.restartWith(d.current, d.all()...)
		for i := range d.nodes {
			d.assertWaits(i, "hold", unchangedPhrase)
		}
	}
	d.rollBack()

	d.setHold(1, false)
	d.upgrade()
}

// After kill -9, no command of a short tail was acknowledged, so a refusal loses nothing. That holds up
// to 0.16.0, the last release that committed to its database before it acknowledged.
func TestConversionAcceptsRefusalAfterKill(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	forReleases(t, convertRefusalAfterKill, compat.FirstRelease(), compat.Version("0.16.0"))
}

func convertRefusalAfterKill(t *testing.T, release compat.Release) {
	d := newOldDesk(t, release, 1)
	d.kill(0)
	d.appendTail(0, time.Millisecond, refusedRequest(), ticketRequest(), d.messageRequest("Hello?"))

	d.upgrade()
	if !d.hasMessage(0, "Hello?") {
		t.Error("the message after the refused command is missing")
	}
	if log := d.nodes[0].log.String(); !strings.Contains(log, domain.CommandName(refusedRequest().Command)) {
		t.Errorf("got log %s, want the name of the refused command", log)
	}
}

func TestJoinDeskOfLastRelease(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	d := newOldDesk(t, compat.LastRelease(), 1)
	joiner := (&trial{rig: d.rig}).newcomer("late")
	if output, err := testenv.Command(d.current, joiner.words...).CombinedOutput(); err != nil {
		t.Fatalf("join: %v\n%s", err, output)
	}

	d.nodes = append(d.nodes, joiner.as)
	d.serveWith(d.current, 1)
	d.assertWhole(0, 1)
	d.upgrade()
}

// The log of a young desk of an older release begins below Floor, so a newer node cannot replay it.
func TestJoinWaitsUntilYoungDeskIsUpgraded(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	d := newOldDesk(t, compat.LastConverted(), 1)
	joiner := (&trial{rig: d.rig}).newcomer("late")

	output := &watched{want: "Waiting for an up-to-date copy", seen: make(chan struct{})}
	join := testenv.Command(d.current, joiner.words...)
	join.Stdout = output
	join.Stderr = output
	mustSucceed(t, join.Start())
	t.Cleanup(func() { _ = join.Process.Kill() })
	exited := make(chan error, 1)
	go func() { exited <- join.Wait() }()

	select {
	case <-output.seen:
	case err := <-exited:
		t.Fatalf("join ended with %v, want it to wait:\n%s", err, output.text.String())
	}

	d.serveWith(d.current, 0)
	if err := <-exited; err != nil {
		t.Fatalf("join: %v\n%s", err, output.text.String())
	}

	d.nodes = append(d.nodes, joiner.as)
	d.serveWith(d.current, 1)
	d.assertConverted()
}
