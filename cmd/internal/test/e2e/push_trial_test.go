// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func (g *pushRig) restartAsTrial(t *testing.T) {
	g.shutDown(0)
	t.Setenv("REFDESK_DESK_TRIAL", "true")
	g.ensureRunning(0)
}

// ringOnTrial opens a chat, checks the push test and the status, and stops the desk.
func (g *pushRig) ringOnTrial(t *testing.T) {
	patron := demotest.NewPatron([]string{"http://localhost:8080"}, 0)
	testenv.Eventually(t, "a chat rings", func() bool { return patron.Open(t.Context(), "maps", "Where is the atlas?") == nil })

	for _, args := range [][]string{{"push", "test"}, {"push", "test", "ana"}} {
		out, err := testenv.Command(g.program, append(args, "--dir", g.nodes[0].dir)...).CombinedOutput()
		if err == nil || !strings.Contains(string(out), "trial copy") {
			t.Errorf("%q: got %q, %v, want a failure that names the trial", args, out, err)
		}
	}

	out, _ := testenv.Command(g.program, "status", "--dir", g.nodes[0].dir).CombinedOutput()
	if !strings.Contains(string(out), "trial copy") || strings.Contains(strings.ToLower(string(out)), "push notifications") {
		t.Errorf("got status %s, want a trial copy without a push failure", out)
	}
	g.shutDown(0)
}

func TestTrialSendsNoWebPush(t *testing.T) {
	requireCapabilities(t, "netns")
	program := isolateNetwork(t)
	if program == "" {
		return
	}

	received := serveWebPush(t)
	g, ana := newWebPushRig(t, program)
	ana.visitChats(webPushStaffURL, "online")

	g.restartAsTrial(t)
	if page := string(ana.get(webPushStaffURL + "/devices")); !strings.Contains(page, "sends no push notifications") {
		t.Error("got no hint about the trial beside the push setting, want one")
	}

	g.ringOnTrial(t)
	if got := received.Load(); got != 0 {
		t.Errorf("got %d requests to the push service, want none", got)
	}
}

func TestTrialSendsNoXMPPPush(t *testing.T) {
	requireCapabilities(t, "netns")
	requireProsody(t)
	program := isolateNetwork(t)
	if program == "" {
		return
	}

	g := newPushRig(t, program)
	g.admin("settings", "xmpp.push", "on")
	ana := g.signIn("ana")
	ana.goOnline()
	ana.enable("bidi.push.test", "ring", "result")
	_ = ana.Conn.Close()

	g.restartAsTrial(t)
	g.ringOnTrial(t)
	g.bidi.mu.Lock()
	defer g.bidi.mu.Unlock()
	if len(g.bidi.received) != 0 {
		t.Errorf("the push service got %s, want nothing", g.bidi.received)
	}
}
