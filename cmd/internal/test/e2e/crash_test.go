// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// crashAfter calls work, and then kills the only node as if it had flushed none of that to its database.
// A power cut also loses the record of how far the node got.
func (g *rig) crashAfter(powerCut bool, work func()) {
	g.t.Helper()
	p := g.nodes[0]
	database := filepath.Join(p.dir, store.File)
	g.shutDown(0)
	earlier, err := os.ReadFile(database)
	mustSucceed(g.t, err)

	g.ensureRunning(0)
	work()
	g.kill(0)

	mustSucceed(g.t, errors.Join(os.Remove(database+"-wal"), os.Remove(database+"-shm"), os.WriteFile(database, earlier, 0o600)))
	if powerCut {
		mustSucceed(g.t, os.Remove(filepath.Join(p.dir, store.ReachedFile)))
	}
	p.log = &demotest.Log{}
}

func forEachCrash(t *testing.T, test func(t *testing.T, powerCut bool)) {
	testenv.Integration(t)
	t.Parallel()
	t.Run("kill", func(t *testing.T) { test(t, false) })
	t.Run("power cut", func(t *testing.T) { test(t, true) })
}

// The replay passes through states in which sent emails are due, and the search index has tickets that
// the database lacks.
func TestCrashRepeatsNoEmailAndKeepsSearch(t *testing.T) {
	forEachCrash(t, func(t *testing.T, powerCut bool) {
		g := newMailRig(t, 1, demotest.Binary(t))
		waitFound := func(patron string) {
			testenv.Eventually(t, "search finds "+patron, func() bool {
				return strings.Contains(g.staffPage(0, "/search?q="+patron), "Where is the")
			})
		}

		g.crashAfter(powerCut, func() {
			g.answer(0, g.ask(0, "annabel"))
			g.ask(0, "bartholomew") // by now, the first two emails are recorded as sent
			waitFound("bartholomew")
		})

		g.ensureRunning(0)
		g.answer(0, g.ask(0, "cyril"))
		received := 0
		for _, raw := range g.box.Mails("alice", "") {
			if strings.Contains(raw, "alice+annabel@") {
				received++
			}
		}
		if received != 2 {
			t.Errorf("got %d emails, want the acknowledgement and the answer", received)
		}

		for _, patron := range []string{"annabel", "bartholomew", "cyril"} {
			waitFound(patron)
		}
		if !powerCut && strings.Contains(g.nodes[0].log.String(), "rebuilding the search index") {
			t.Error("the search index was rebuilt")
		}
	})
}

// The database knows nothing of two emails that have been filed.
func TestCrashSweepsNoEmail(t *testing.T) {
	forEachCrash(t, func(t *testing.T, powerCut bool) {
		g := newSweepRig(t, 1, demotest.Binary(t))
		g.write("ann")
		g.waitDone("ann")
		g.crashAfter(powerCut, func() {
			g.write("bob", "cy")
			g.waitDone("ann bob cy")
		})

		g.ensureRunning(0)
		g.erase(0, "bob")
		g.waitListed(0, "done")
		g.waitDone("ann cy")
	})
}

// A start reads the older keys and the CA from the database's file.
func TestKillAfterKeyRotation(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	g := newRig(t, 1, demotest.Binary(t), false, nil, growableFlags(t, 1)...)
	dir := g.nodes[0].dir
	g.mustRun("rekey", "--dir", dir)

	for range 2 { // the first start removes the pending key, so the second depends on the database
		g.kill(0)
		g.ensureRunning(0)
	}
	if _, err := os.Stat(filepath.Join(dir, "new-key.json")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the pending key: got %v, want no file", err)
	}
	demotest.AssertVerifies(t, "--dir", dir)
}

func TestRollBackAfterKill(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	d := newOldDesk(t, compat.LastRelease(), 1)
	d.setHold(0, true)
	d.serveWith(d.current, 0)
	d.crashAfter(false, d.post)
	d.rollBack()

	d.setHold(0, false)
	d.upgrade()
}
