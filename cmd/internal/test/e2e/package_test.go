// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/compat"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// packaging is where the service and the packages are described.
var packaging = filepath.Join(moduleRoot, "cmd/internal/packaging")

var (
	startLine  = regexp.MustCompile(`(?m)^ExecStart=(.+)$`)
	reloadLine = regexp.MustCompile(`(?m)^ExecReload=(.+)$`)
)

// devicePassword is what refdesk staff add tells once.
var devicePassword = regexp.MustCompile(`device password (\S+)`)

// The files that `make install` writes run in an otherwise empty chroot, as in the container image.
func TestInstalled(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)

	if os.Getuid() != 0 {
		t.Skip("only root can make a directory the whole system")
	}
	root, program := t.TempDir(), filepath.Join(t.TempDir(), "refdesk")
	if err := compat.Compile(moduleRoot, "./cmd/refdesk", program); err != nil { // as `make build` does it: without a C library
		t.Fatal(err)
	}
	if out, err := testenv.Command(filepath.Join(packaging, "install.sh"), program, "/opt/desk", root).CombinedOutput(); err != nil {
		t.Fatalf("running install.sh: %v\n%s", err, out)
	}
	for file, part := range map[string]string{
		"lib/refdesk/move":                                  "look",
		"lib/systemd/system/refdesk.service":                "ExecStart=/opt/desk/bin/refdesk serve",
		"lib/systemd/system/refdesk-backup.service":         "ExecStart=/opt/desk/bin/refdesk backup --keep 14",
		"lib/systemd/system/refdesk-backup.timer":           "OnCalendar=",
		"lib/sysusers.d/refdesk.conf":                       "u refdesk",
		"share/bash-completion/completions/refdesk":         "complete ",
		"share/doc/refdesk/copyright":                       "github.com/hashicorp/raft ",
		"share/doc/refdesk/docs/operations/installation.md": "# Installation",
		"share/man/man1/refdesk.1.gz":                       "",
	} {
		if text, err := os.ReadFile(filepath.Join(root, "opt/desk", file)); err != nil || !strings.Contains(string(text), part) {
			t.Errorf("%s has no %q (%v)", file, part, err)
		}
	}
	if err := os.Mkdir(filepath.Join(root, "tmp"), 0o700); err != nil {
		t.Fatal(err)
	}
	s := system{t: t, root: root, program: "/opt/desk/bin/refdesk"}
	base := testenv.Ports(t, 5)
	s.assertOutput("Desk created", s.program, "init", "/var/lib/refdesk", "--http", addressAt(base), "--xmpp", addressAt(base+1))
	s.serve(s.command(s.program, "serve"), addressAt(base))
}

func addressAt(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

// system is a root file system in which commands run.
type system struct {
	t       *testing.T
	root    string
	program string   // refdesk in it
	enter   []string // the command that runs others in it; nil = it isn't booted
}

func (s system) command(words ...string) *exec.Cmd {
	enter := s.enter
	if enter == nil {
		enter = []string{"chroot", s.root}
	}
	cmd := testenv.Command(enter[0], slices.Concat(enter[1:], words)...)
	cmd.Env = []string{"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "DEBIAN_FRONTEND=noninteractive"}
	return cmd
}

// assertOutput runs a command, and requires success and output containing want.
func (s system) assertOutput(want string, words ...string) string {
	s.t.Helper()
	out, err := s.command(words...).CombinedOutput()
	if err != nil || !strings.Contains(string(out), want) {
		s.t.Fatalf("%q: %v, %s; want %q", words, err, out, want)
	}
	return string(out)
}

// serve runs a node until the test ends, and then requires a clean exit.
func (s system) serve(node *exec.Cmd, web string) {
	s.t.Helper()
	var log demotest.Log
	node.Stdout, node.Stderr = &log, &log
	if err := node.Start(); err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() {
		_ = node.Process.Signal(syscall.SIGTERM)
		if err := node.Wait(); err != nil {
			s.t.Errorf("the node ends with %v; it said\n%s", err, log.Tail())
		}
	})
	if err := readyAt(web); err != nil {
		s.t.Fatalf("it doesn't serve: %v; it said\n%s", err, log.Tail())
	}
}

// Both systemd units stay within the exposure threshold of `systemd-analyze security`.
func TestServiceIsConfined(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)

	if _, err := exec.LookPath("systemd-analyze"); err != nil {
		t.Skip("there is no systemd-analyze")
	}
	for _, name := range []string{"refdesk.service", "refdesk-backup.service"} {
		unit, err := os.ReadFile(filepath.Join(packaging, name))
		if err != nil {
			t.Fatal(err)
		}
		file := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(file, bytes.ReplaceAll(unit, []byte("@BIN@"), []byte("/usr/bin")), 0o600); err != nil {
			t.Fatal(err)
		}
		out, err := testenv.Command("systemd-analyze", "security", "--offline=true", "--threshold=20", "--no-pager", file).CombinedOutput()
		if err != nil {
			t.Errorf("%s is exposed beyond 2.0: %v, %s", name, err, out)
		}
	}
}

// The package installs on a fresh Debian without Go and serves a chat. Reinstalling leaves the node
// running, and purging keeps its data.
func TestPackage(t *testing.T) {
	file := os.Getenv("REFDESK_PACKAGE")
	if file == "" {
		t.Skip("make package-test names the package")
	}
	s := system{t: t, root: newDebian(t), program: "refdesk"}
	if out, err := testenv.Command("cp", file, filepath.Join(s.root, "refdesk.deb")).CombinedOutput(); err != nil {
		t.Fatalf("copying the package: %v\n%s", err, out)
	}
	install := []string{"apt-get", "install", "--yes", "--reinstall", "--no-install-recommends", "/refdesk.deb"}
	s.assertOutput("create a desk with refdesk init", install...)

	base := testenv.Ports(t, 5)
	s.assertOutput("Desk created", "refdesk", "init", "/var/lib/refdesk", "--http", addressAt(base), "--xmpp", addressAt(base+1))
	s.serve(s.service("refdesk.service"), addressAt(base))
	s.assertChatWorks(addressAt(base), addressAt(base+1))
	if out, err := s.service("refdesk-backup.service").CombinedOutput(); err != nil {
		t.Errorf("the timer's backup: %v, %s", err, out)
	}
	s.assertOutput("in /var/backups/refdesk/nightly-", "refdesk", "status")

	s.assertOutput("the node was not restarted", install...)
	s.assertOutput("admin", "refdesk", "staff", "list")
	s.assertOutput("is still in /var/lib/refdesk", "apt-get", "purge", "--yes", "refdesk")
	if _, err := os.Stat(filepath.Join(s.root, "var/lib/refdesk/data/desk.key")); err != nil {
		t.Error(err)
	}
}

// service returns what a unit of the package runs, as its user: systemd isn't there to do it.
func (s system) service(name string) *exec.Cmd {
	s.t.Helper()
	unit, err := os.ReadFile(filepath.Join(s.root, "usr/lib/systemd/system", name))
	if err != nil {
		s.t.Fatal(err)
	}
	cmd := s.command(strings.Fields(string(startLine.FindSubmatch(unit)[1]))...)
	cmd.Args = append([]string{cmd.Args[0], "--userspec=refdesk:refdesk"}, cmd.Args[1:]...)
	return cmd
}

// assertChatWorks opens a chat as a patron and answers it over XMPP.
func (s system) assertChatWorks(http, xmpp string) {
	s.t.Helper()
	s.answersAt(demotest.NewPatron([]string{"http://" + http}, 0), "localhost", xmpp, filepath.Join(s.root, "var/lib/refdesk/ca.pem"))
}

// answersAt does so at a desk with any domain, whose certificate ca has signed.
func (s system) answersAt(patron *demotest.Patron, domain, xmpp, ca string) {
	s.t.Helper()
	s.assertOutput("reference", "refdesk", "dept", "add", "reference", "--name", "Reference Desk", "--hours", "always")
	said := s.assertOutput("is added", "refdesk", "staff", "add", "ana", "--departments", "reference")
	password := devicePassword.FindStringSubmatch(said)
	if password == nil {
		s.t.Fatalf("no password in %q", said)
	}
	ana := xmpptest.StartSlixmpp(s.t, xmpptest.Login{JID: "ana@" + domain, Password: password[1], Addr: xmpp, CA: ca})
	if err := poll(func() error { // the department opens a moment after somebody is there
		return patron.Open(s.t.Context(), "reference", "Where is the map room?")
	}); err != nil {
		s.t.Fatal(err)
	}
	ana.WaitMessage("desk@chat."+domain, "Where is the map room?") // an earlier release may be ringing
	number := patron.Chat
	ana.Say("desk@chat."+domain, number)
	chat := "c" + number + "@chat." + domain
	ana.WaitMessage(chat, "Where is the map room?")
	ana.Say(chat, "On the second floor.")
	if err := poll(func() error {
		events, err := patron.History(s.t.Context(), patron.Nodes[0])
		for _, e := range events {
			if e.Text == "On the second floor." {
				return nil
			}
		}
		return errors.Join(err, errors.New("it isn't among the chat's events"))
	}); err != nil {
		s.t.Fatalf("the patron reads no answer: %v", err)
	}
}
