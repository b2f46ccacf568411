// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// restartWithClock restarts the only node with a system clock that is ahead of the real one.
func (g *rig) restartWithClock(ahead time.Duration) {
	g.t.Helper()
	g.shutDown(0)
	g.nodes[0].env = []string{fmt.Sprintf("%s=%d", testenv.ClockEnv, ahead/time.Second)}
	g.ensureRunning(0)
}

// assertServesPatrons checks what depends on the time: email, chats and one-time links.
func (g *mailRig) assertServesPatrons(patron string) {
	g.t.Helper()
	g.answer(0, g.ask(0, patron))
	g.openChat(0, nil)
	g.mustRun("staff", "invite", "ben", "--dir", g.nodes[0].dir)
}

func TestDeskSurvivesWrongClock(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	const day = 24 * time.Hour
	g := newMailRig(t, 1, new(variants).shifted(t))
	dir := g.nodes[0].dir

	t.Log("one start eight hours ahead needs no admin")
	g.restartWithClock(8 * time.Hour)
	ticket := g.ask(0, "early")
	g.restartWithClock(0)
	g.waitStatus(0, 0, "")
	if date := g.answer(0, ticket).Date; time.Until(date) > time.Minute {
		t.Errorf("the reply is dated %v, in the future", date)
	}
	g.assertServesPatrons("corrected")

	t.Log("a year ahead, deletion waits")
	g.restartWithClock(365 * day)
	g.waitStatus(0, 1, "Deletion of expired data is paused")
	g.restartWithClock(0)
	g.waitStatus(0, 0, "")
	g.assertServesPatrons("returned")

	t.Log("a weekend without power needs no admin, and a longer closure one command")
	g.restartWithClock(3 * day)
	g.waitStatus(0, 0, "")
	g.restartWithClock(20 * day)
	g.waitStatus(0, 1, "refdesk clock confirm")
	g.mustRun("clock", "confirm", "--dir", dir)
	g.waitStatus(0, 0, "")

	t.Log("a clock behind the desk's history is reported, and used only once it is confirmed")
	g.restartWithClock(-30 * time.Minute)
	g.waitStatus(0, 1, "20 days ahead of the system clock")
	g.assertServesPatrons("skewed")
	g.mustRun("clock", "confirm", "--dir", dir)
	g.waitStatus(0, 0, "")
	g.assertServesPatrons("confirmed")

	if log := g.mustRun("audit", "--dir", dir); !strings.Contains(log, "clock set back") {
		t.Errorf("the audit log lacks the rewind: %s", log)
	}
	demotest.AssertVerifies(t, "--dir", dir)
}
