// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
)

// sweepRig is a rig that reads a mailbox in Dovecot.
type sweepRig struct {
	*rig
	box *mailtest.Dovecot
}

func newSweepRig(t *testing.T, nodes int, program string) *sweepRig {
	t.Helper()
	box := mailtest.StartDovecot(t)
	flags := append([]string{"--set", "mail.domain=desk.test", "--set", "mail.tls=none"}, mailboxFlags(t, box)...)
	return &sweepRig{box: box, rig: newRig(t, nodes, program, false, nil, flags...)}
}

// mailboxFlags returns the flags of a demo that reads the desk's mailbox in box.
func mailboxFlags(t *testing.T, box *mailtest.Dovecot) []string {
	t.Helper()
	password := filepath.Join(t.TempDir(), "password")
	mustSucceed(t, os.WriteFile(password, []byte("deskpw\n"), 0o600))

	return []string{
		"--set", "mail.imap=" + mailtest.Loopback(box.IMAP), "--set", "mail.imap_user=desk", "--set", "mail.imap_password_file=" + password,
	}
}

func mustSucceed(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// write delivers an email from each patron.
func (g *sweepRig) write(patrons ...string) {
	for _, p := range patrons {
		g.box.Drop("desk", fmt.Sprintf("From: %s@patron.test\r\nTo: help@desk.test\r\nDate: %s\r\nMessage-ID: <%s@patron.test>\r\n"+
			"Subject: Shelves\r\n\r\nQuestion of %s.\r\n", p, time.Now().Format(time.RFC1123Z), p, p))
	}
}

// waitDone waits until Refdesk/Done has the emails of exactly these patrons, in alphabetical order.
func (g *sweepRig) waitDone(want string) {
	g.t.Helper()
	err := poll(func() error {
		var got []string
		for _, raw := range g.box.Mails("desk", "Refdesk/Done") {
			got = append(got, regexp.MustCompile(`Question of (\w+)`).FindStringSubmatch(raw)[1])
		}

		slices.Sort(got)
		if strings.Join(got, " ") != want {
			return fmt.Errorf("got emails of %v in Done, want %s", got, want)
		}
		return nil
	})
	if err != nil {
		g.t.Fatal(err)
	}
}

func (g *sweepRig) erase(node int, patron string) string {
	g.t.Helper()
	return g.mustRun("erase", "--person", patron+"@patron.test", "--yes", "--dir", g.nodes[node].dir)
}

// waitListed waits until the MAILBOXES column of the newest erasure reads want.
func (g *sweepRig) waitListed(node int, want string) {
	g.t.Helper()
	err := poll(func() error {
		_, out, _ := demotest.Run(g.t, "erase", "--list", "--dir", g.nodes[node].dir)
		if rows := strings.Split(out, "\n"); len(rows) < 2 || !strings.HasSuffix(rows[1], "  "+want) {
			return fmt.Errorf("got erasures\n%s\nwant %q in the last column", out, want)
		}
		return nil
	})
	if err != nil {
		g.t.Fatal(err)
	}
}

// importSkipped waits until the status has a warning, and imports the emails.
func (g *sweepRig) importSkipped(warning string) {
	g.t.Helper()
	status := func() string {
		_, out, _ := demotest.Run(g.t, "status", "--dir", g.nodes[0].dir)
		return out
	}

	testenv.Eventually(g.t, "the status says "+warning, func() bool { return strings.Contains(status(), warning) })
	g.mustRun("mail", "import", "config", "--dir", g.nodes[0].dir)
	testenv.Eventually(g.t, "the warning clears", func() bool { return !strings.Contains(status(), warning) })
}

func TestSweepAfterUpgradeAndFailover(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	g := newSweepRig(t, 3, releaseBinary(t, compat.LastRelease()))
	g.write("ann", "bob", "cy", "dee")
	g.waitDone("ann bob cy dee")
	g.erase(0, "ann")

	t.Log("the sweep goes on while the desk is on hold")
	hold := filepath.Join(filepath.Dir(g.nodes[0].file), "hold")
	mustSucceed(t, os.WriteFile(hold, nil, 0o600))
	g.program = demotest.Binary(t)
	for i := range g.nodes {
		g.shutDown(i)
		g.ensureRunning(i)
	}

	g.erase(0, "bob")
	g.write("eve")
	g.waitDone("cy dee eve")
	g.waitListed(0, "done")

	t.Log("an erasure does not wait for the mailbox, and the next leader finishes it")
	g.box.Stop()
	leader := g.leader()
	survivor := (leader + 1) % len(g.nodes)
	if out := g.erase(survivor, "cy"); !strings.Contains(out, "have yet to be deleted from the mailbox desk") {
		t.Errorf("got %q, want the state of the mailbox", out)
	}
	g.waitListed(survivor, "desk pending")

	g.kill(leader)
	g.box.Start()
	g.waitDone("dee eve")
	g.waitListed(survivor, "done")
}

func TestSweepAfterCloneRestoreAndMove(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	g := newSweepRig(t, 1, demotest.Binary(t))
	node := g.nodes[0]
	g.write("ann", "bob", "cy", "dee", "eve")
	g.waitDone("ann bob cy dee eve")

	saved := filepath.Join(t.TempDir(), "backup")
	g.mustRun("backup", saved, "--dir", node.dir)

	t.Log("what a clone filed stays, and can be imported")
	snapshot := filepath.Join(t.TempDir(), "snapshot")
	g.shutDown(0)
	copyNode(t, filepath.Dir(node.file), snapshot)
	clone := g.addClone(t, snapshot, mailtest.Loopback(g.box.IMAP))
	g.ensureRunning(clone)
	g.write("fay")
	g.waitDone("ann bob cy dee eve fay")
	g.shutDown(clone)

	g.ensureRunning(0)
	g.erase(0, "ann")
	g.waitListed(0, "desk done (1 email matches no record and stays)")
	g.waitDone("bob cy dee eve fay")
	g.importSkipped("no record of 1 email")
	g.erase(0, "fay")
	g.waitDone("bob cy dee eve")

	t.Log("what was filed after a backup stays, and can be imported")
	g.write("gus")
	g.waitDone("bob cy dee eve gus")
	g.shutDown(0)
	mustSucceed(t, os.RemoveAll(node.dir))
	g.mustRun("restore", saved, node.dir, "--key", filepath.Join(snapshot, "data", "desk.key"))
	g.ensureRunning(0)

	g.erase(0, "bob")
	g.waitListed(0, "desk done (1 email matches no record and stays)")
	g.waitDone("cy dee eve gus")
	g.importSkipped("restored")
	g.erase(0, "gus")
	g.waitDone("cy dee eve")

	t.Log("on another server, emails have other UIDs, and one that was re-encoded stays")
	moved := mailtest.StartDovecot(t)
	for _, raw := range slices.Backward(g.box.Mails("desk", "Refdesk/Done")) {
		moved.Drop("desk/.Refdesk.Done", strings.Replace(raw, "Question of dee.", "Question of dee=2E", 1))
	}
	g.readFrom(moved)

	g.erase(0, "dee")
	g.erase(0, "cy")
	g.waitListed(0, "desk done (1 email matches no record and stays)")
	g.waitDone("dee eve")

	t.Log("without UID EXPUNGE, nothing is deleted")
	limited := mailtest.StartDovecot(t, "imap_capability = IMAP4rev1 MOVE IDLE")
	limited.Drop("desk/.Refdesk.Done", g.box.Mails("desk", "Refdesk/Done")...)
	g.readFrom(limited)

	g.erase(0, "eve")
	g.waitStatus(0, 1, "lacks UID EXPUNGE")
	g.waitListed(0, "desk pending")
	g.waitDone("dee eve")
}

// readFrom restarts node 0 with another IMAP server.
func (g *sweepRig) readFrom(box *mailtest.Dovecot) {
	g.t.Helper()
	g.shutDown(0)
	g.box = box
	g.nodes[0].env = []string{"REFDESK_MAIL_IMAP=" + mailtest.Loopback(box.IMAP)}
	g.ensureRunning(0)
}
