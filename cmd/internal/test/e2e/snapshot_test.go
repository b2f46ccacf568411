// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// copyNode replaces the directory to with a copy of from.
func copyNode(t *testing.T, from, to string) {
	t.Helper()
	if err := errors.Join(os.RemoveAll(to), sh("cp", "-a", from, to)); err != nil {
		t.Fatal(err)
	}
}

// addClone adds a node that runs from a copy of node 0's snapshot, and returns its index. All local
// addresses in its configuration are changed, except those in shared.
func (g *rig) addClone(t *testing.T, snapshot string, shared ...string) int {
	t.Helper()
	original := g.nodes[0]
	home := filepath.Join(t.TempDir(), "clone")
	copyNode(t, snapshot, home)

	file := filepath.Join(home, filepath.Base(original.file))
	config, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}

	moved := map[string]string{}
	text := regexp.MustCompile(`127\.0\.0\.1:\d+`).ReplaceAllStringFunc(string(config), func(addr string) string {
		if slices.Contains(shared, addr) {
			return addr
		}
		if moved[addr] == "" {
			moved[addr] = testenv.FreeAddr(t)
		}
		return moved[addr]
	})
	if err := os.WriteFile(file, []byte(strings.ReplaceAll(text, filepath.Dir(original.file), home)), 0o600); err != nil {
		t.Fatal(err)
	}

	g.nodes = append(g.nodes, &process{
		id:   "clone",
		file: file,
		dir:  filepath.Join(home, "data"),
		url:  "http://" + moved[strings.TrimPrefix(original.url, "http://")],
		log:  &demotest.Log{},
	})
	return len(g.nodes) - 1
}

func TestRevertAndCloneMixNoPatronsAndLoseNoEmail(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	box := mailtest.StartDovecot(t)
	post := mailtest.StartPostfix(t, box, "", "smtpd_tls_security_level = none")
	smtpServer := mailtest.Loopback(post.MX)
	imapServer := mailtest.Loopback(box.IMAP)
	password := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(password, []byte("deskpw\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	g := &mailRig{box: box, rig: newRig(t, 1, demotest.Binary(t), false, nil,
		"--set", "mail.domain=desk.test", "--set", "mail.tls=none", "--set", "mail.server="+smtpServer, "--set", "clocks.mail_hold=1s",
		"--set", "mail.imap="+imapServer, "--set", "mail.imap_user=desk", "--set", "mail.imap_password_file="+password)}
	g.Nodes[0].SMTP = smtpServer // patrons write to the mailbox
	waitFiled := func(n int) {
		t.Helper()
		testenv.Eventually(t, fmt.Sprint(n, " emails are filed"), func() bool { return len(box.Mails("desk", "Refdesk/Done")) == n })
	}

	kept := g.ask(0, "kept")
	toKept := g.answer(0, kept)
	waitFiled(1)

	home := filepath.Dir(g.nodes[0].file)
	snapshot := filepath.Join(t.TempDir(), "snapshot")
	g.shutDown(0)
	copyNode(t, home, snapshot)
	g.ensureRunning(0)

	reused := g.ask(0, "ann")
	toAnn := g.answer(0, reused)
	waitFiled(2)

	clone := g.addClone(t, snapshot, smtpServer, imapServer)
	g.ensureRunning(clone)
	g.signal(0, syscall.SIGSTOP) // the clone wins the race for the next email
	carols := g.ask(0, "carol")
	toCarol := g.waitMail("alice+carol@")
	waitFiled(3)
	g.signal(0, syscall.SIGCONT)
	g.shutDown(clone)

	g.shutDown(0)
	copyNode(t, snapshot, home)
	g.ensureRunning(0)
	if bobs := g.ask(0, "bob"); bobs != reused || carols != reused {
		t.Fatalf("got tickets %s for Bob and %s for Carol, want Ann's number %s for both", bobs, carols, reused)
	}

	g.followUp("ann", toAnn)
	g.followUp("carol", toCarol)
	g.followUp("kept", toKept)
	g.followUp("bob", g.answer(0, reused))
	waitFiled(8)

	status := func() string {
		_, out, _ := demotest.Run(t, "status", "--dir", g.nodes[0].dir)
		return out
	}
	if out := status(); !strings.Contains(out, "no record of 2 emails") || strings.Contains(out, "restored") {
		t.Errorf("got status %q, want a warning about 2 emails that mentions no restore", out)
	}
	g.mustRun("mail", "import", "config", "--dir", g.nodes[0].dir)
	testenv.Eventually(t, "the warning clears", func() bool { return !strings.Contains(status(), "skipped") })

	first, err := strconv.Atoi(kept)
	if err != nil {
		t.Fatal(err)
	}

	const tickets = 6 // Ann and Carol each have one for the reply and one for the imported question
	emails := regexp.MustCompile(`(?:shelf of|Follow-up of) (\w+)`)
	found := map[string]bool{}
	for n := first; n < first+tickets; n++ {
		patrons := map[string]bool{}
		for _, m := range emails.FindAllStringSubmatch(g.staffPage(0, fmt.Sprint("/tickets/", n)), -1) {
			found[m[0]] = true
			patrons[m[1]] = true
		}
		if len(patrons) != 1 {
			t.Errorf("ticket %d: got emails from %v, want one patron", n, patrons)
		}
	}
	if len(found) != 8 {
		t.Errorf("got %v, want a question and a follow-up from each of 4 patrons", found)
	}
}
