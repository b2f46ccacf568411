// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// manualFile is the first page of the documentation for administrators.
const manualFile = "docs/operations/installation.md"

// manualPages are the pages whose commands TestOperationsManual runs, in the order in which somebody comes to need them.
var manualPages = []string{
	manualFile, "docs/operations/configuration.md", "docs/operations/clustering.md", "docs/operations/upgrade.md", "docs/operations/troubleshooting.md", "docs/admin/migration.md", "docs/admin/leads.md", "docs/operations/monitoring.md",
	"docs/admin/privacy.md", backupPage, signInPage,
}

// These pages are needed in between the others.
const backupPage, signInPage = "docs/operations/backup.md", "docs/operations/authentication.md"

// manualCommand is a command of the documentation.
type manualCommand struct{ page, line string }

// manual holds the commands from the documentation, which a test runs verbatim and in order.
type manual struct {
	t                 *testing.T
	left              []manualCommand
	unit, reload      string // what the service runs, and what has it read its configuration again
	dir               string
	program, download string // refdesk, and its next release
}

// openManual extracts the commands from the pages: the indented blocks that call a program.
func openManual(t *testing.T) *manual {
	t.Helper()
	m := &manual{t: t, dir: t.TempDir()}
	for _, page := range manualPages {
		text, err := os.ReadFile(filepath.Join(moduleRoot, page))
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range commandsIn(string(text)) {
			m.left = append(m.left, manualCommand{page, line})
		}
	}
	m.program, m.download = filepath.Join(m.dir, "installed"), filepath.Join(m.dir, "downloaded")
	if out, err := testenv.Command("sh", "-c", `cp "$0" "$1" && cp "$0" "$2"`, demotest.Binary(t), m.program, m.download).CombinedOutput(); err != nil {
		t.Fatalf("copy the program: %v, %s", err, out)
	}
	unit, err := os.ReadFile(filepath.Join(packaging, "refdesk.service"))
	if err != nil {
		t.Fatal(err)
	}
	m.unit = string(startLine.FindSubmatch(unit)[1])
	m.reload = string(reloadLine.FindSubmatch(unit)[1])
	return m
}

var callsProgram = regexp.MustCompile(`(?m)^    (refdesk|make|systemctl|sudo) `)

func commandsIn(text string) (out []string) {
	for block := range strings.SplitSeq(text, "\n\n") {
		if !callsProgram.MatchString(block) {
			continue
		}
		for line := range strings.SplitSeq(strings.ReplaceAll(block, "\\\n", " "), "\n") {
			if command, ok := strings.CutPrefix(line, "    "); ok {
				out = append(out, command)
			}
		}
	}
	return out
}

// next returns the command that comes next in the document; it has to begin with these words.
func (m *manual) next(words string) string {
	m.t.Helper()
	if len(m.left) == 0 {
		m.t.Fatalf("no page has %q after the others; take it out of this test", words)
	}
	next := m.left[0]
	if !strings.HasPrefix(next.line, words) {
		m.t.Fatalf("%s has %q where %q was; run it here, or say why not", next.page, next.line, words)
	}
	m.left = m.left[1:]
	return next.line
}

// nextOn does the same for one page, wherever the others are.
func (m *manual) nextOn(page, words string) string {
	m.t.Helper()
	if i := slices.IndexFunc(m.left, func(c manualCommand) bool { return c.page == page }); i > 0 {
		m.left = slices.Concat(m.left[i:i+1], m.left[:i], m.left[i+1:])
	}
	return m.next(words)
}

// skip skips a command that is not run.
func (m *manual) skip(words, why string) { m.t.Logf("not run: %s: %s", m.next(words), why) }

// machine is one of the library's machines, with its own /var/lib, /usr/local and network addresses, which all lie on this one.
type machine struct {
	m                   *manual
	id, root            string
	http, xmpp, cluster string
	service             *exec.Cmd
	log                 demotest.Log
	ended               chan struct{}
	words               []string // what stands for others in this machine's commands
}

func (m *manual) machine(id string) *machine {
	m.t.Helper()
	base := testenv.Ports(m.t, 5)
	at := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+i)) }
	x := &machine{m: m, id: id, root: filepath.Join(m.dir, id), http: at(0), xmpp: at(1), cluster: at(2)}
	x.words = []string{
		"/var/lib/refdesk", x.root + "/var/lib/refdesk", "@BIN@", x.root + "/bin", "/backups", m.dir + "/backups",
		"--cluster :7400", "--cluster " + x.cluster, "n0.desk.example:7400", x.cluster, "n1.desk.example:7400", x.cluster,
		"https://desk.example", "http://localhost:" + strconv.Itoa(base), "https://n1.desk.example", "http://localhost:" + strconv.Itoa(base),
		"--id n1", "--id " + id,
	}
	for _, dir := range []string{"bin", "home", "var/lib"} {
		if err := os.MkdirAll(filepath.Join(x.root, dir), 0o700); err != nil {
			m.t.Fatal(err)
		}
	}
	err := errors.Join(os.Link(m.program, filepath.Join(x.root, "bin/refdesk")), os.Link(m.download, filepath.Join(x.root, "home/refdesk")),
		os.Symlink(x.desk("data"), filepath.Join(x.root, "home/data"))) // where commands look for a desk
	if err != nil {
		m.t.Fatal(err)
	}
	m.t.Cleanup(func() {
		x.stop()
		if m.t.Failed() {
			m.t.Logf("log of %s:\n%s", id, x.log.Tail())
		}
	})
	return x
}

// desk returns the path of a file in the node's directory.
func (x *machine) desk(name string) string { return filepath.Join(x.root, "var/lib/refdesk", name) }

var readsConfiguration = regexp.MustCompile(`refdesk (serve|check|recover)\b`)

// shell prepares a command as written, with further words in place of others.
func (x *machine) shell(command string, words ...string) *exec.Cmd {
	if strings.HasPrefix(command, "refdesk init") || strings.HasPrefix(command, "refdesk join") {
		command += " --http " + x.http + " --xmpp " + x.xmpp // on machines of their own nobody is in the way
	}
	cmd := testenv.Command("sh", "-c", strings.NewReplacer(append(words, x.words...)...).Replace(command))
	cmd.Dir = filepath.Join(x.root, "home")
	if readsConfiguration.MatchString(command) {
		cmd.Dir = x.desk("")
	}
	cmd.Env = append(os.Environ(), "PATH="+filepath.Join(x.root, "bin")+":"+os.Getenv("PATH"))
	return cmd
}

// assertOutput runs a command, requires success and output containing want, and returns the output.
func (x *machine) assertOutput(want, command string, words ...string) string {
	x.m.t.Helper()
	return x.ends(0, want, command, words...)
}

// ends does so with another exit code.
func (x *machine) ends(code int, want, command string, words ...string) string {
	x.m.t.Helper()
	cmd := x.shell(command, words...)
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	cmd.WaitDelay = timeout // the program holds the pipes when its shell is killed
	testenv.StartGroup(x.m.t, cmd)
	late := time.AfterFunc(timeout, func() { _ = cmd.Process.Kill() })
	_ = cmd.Wait()
	late.Stop()
	if got := cmd.ProcessState.ExitCode(); got != code || !strings.Contains(out.String()+errs.String(), want) {
		x.m.t.Fatalf("on %s, %s: exit %d, %s%s; want %d and %q", x.id, command, got, out.String(), errs.String(), code, want)
	}
	return out.String()
}

// serve runs a node by a command and waits until it is ready.
func (x *machine) serve(command string) {
	x.m.t.Helper()
	x.stop()
	cmd := x.shell("exec " + command)
	cmd.Stdout, cmd.Stderr = &x.log, &x.log
	if err := cmd.Start(); err != nil {
		x.m.t.Fatal(err)
	}
	x.service, x.ended = cmd, make(chan struct{})
	go func() {
		_ = cmd.Wait()
		close(x.ended)
	}()
	if err := readyAt(x.http); err != nil {
		x.m.t.Fatalf("on %s, %s: it is not ready: %v", x.id, command, err)
	}
}

// systemctl plays a service manager that knows one service.
func (x *machine) systemctl(command string) {
	x.m.t.Helper()
	verb := strings.Fields(command)[1]
	switch verb {
	case "start", "restart", "enable":
		x.serve(x.m.unit)
	case "stop", "disable":
		x.stop()
	case "reload":
		x.assertOutput("", x.m.reload, "$MAINPID", strconv.Itoa(x.service.Process.Pid))
		if err := poll(func() error {
			if !strings.Contains(x.log.Tail(), "configuration reloaded") {
				return errors.New("the log doesn't say so")
			}
			return nil
		}); err != nil {
			x.m.t.Fatalf("waiting for the reload after %q: %v", command, err)
		}
	default:
		x.m.t.Fatalf("what does %q do?", command)
	}
}

func (x *machine) stop() {
	if x.service == nil {
		return
	}
	_ = x.service.Process.Signal(syscall.SIGTERM)
	x.waitExit()
}

// die ends a machine without warning.
func (x *machine) die() {
	_ = x.service.Process.Kill()
	x.waitExit()
}

func (x *machine) waitExit() {
	x.m.t.Helper()
	select {
	case <-x.ended:
	case <-time.After(timeout):
		_ = x.service.Process.Kill()
		x.m.t.Errorf("%s does not end", x.id)
	}
	x.service = nil
}

// grow has a machine join the desk that another one serves, by the three documented commands, and waits for its vote.
func (x *machine) grow(by *machine, commands [3]string) {
	x.m.t.Helper()
	token := strings.TrimSpace(by.assertOutput("refdesk-join-", commands[0]))
	x.assertOutput("has caught up", commands[1], "TOKEN", token)
	x.systemctl(commands[2])
	by.until(regexp.MustCompile(x.id + ` +votes +up`))
}

// until requests the status until it matches.
func (x *machine) until(want *regexp.Regexp) {
	x.m.t.Helper()
	if err := poll(func() error {
		said, err := x.shell(statusCommand).Output() // it fails as long as the nodes are choosing a leader
		if !want.Match(said) {
			return fmt.Errorf("it says %s (%v)", said, err)
		}
		return nil
	}); err != nil {
		x.m.t.Fatalf("%s: want %s: %v", statusCommand, want, err)
	}
}

// statusCommand is how the manual has people look after the desk.
const statusCommand = "refdesk status"

// TestOperationsManual runs the manual's commands in order: setup, clustering, node replacement,
// upgrade, restore after losing the quorum, import and erasure.
func TestOperationsManual(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	m := openManual(t)
	n0 := m.machine("n0")
	m.firstDay(n0)
	m.settings(n0)

	n0.writes("docs/operations/clustering.md", "[cluster]", `    listen = ":7400"`)
	n0.systemctl(m.next("systemctl restart"))
	join := [3]string{m.next("refdesk token"), m.next("refdesk join"), m.next("systemctl enable")}
	n1, n2 := m.machine("n1"), m.machine("n2")
	n1.grow(n0, join)
	n1.assertOutput("2 of 2 voters are up", m.next(statusCommand))
	n2.grow(n0, join)
	n0.assertOutput("3 of 3 voters are up", statusCommand)
	n0.assertOutput("desk.url is http://localhost", m.next("refdesk settings desk.url"))
	n1.assertOutput("is leaving the cluster", m.next("refdesk leave"))
	n1.waitExit()
	n3, n4 := m.machine("n3"), m.machine("n4")
	n3.grow(n0, join)
	n2.die()
	n0.assertOutput("n2 has been permanently removed", m.next("refdesk leave --node n2"))
	n4.grow(n0, join)

	m.upgrade(n3, n4, n0)
	n0.assertOutput("3 of 3 voters are up", m.next(statusCommand))
	m.skip("journalctl", "no service manager keeps the logs here")
	n3.assertOutput(`"quorum":true`, m.next("refdesk status --json"))
	n3.assertOutput("is sound", m.next("refdesk check"))
	m.skip("refdesk clock confirm", "TestDeskSurvivesWrongClock runs it")
	m.nextOn(signInPage, "refdesk settings sign-in.campus-only on") // it needs a provider, so TestCampusSignInWithFakeProvider runs it
	n3.assertOutput("http://", m.nextOn(signInPage, "refdesk staff invite admin"))
	restored := m.restore(n0, join, func() {
		n3.die()
		n4.die()
	})

	m.movingIn(restored)
	m.people(restored)
	restored.asked("ada@example.org")
	restored.assertOutput("Erased: 1 ticket", "echo yes | "+m.next("refdesk erase"))
	restored.assertOutput("appears nowhere", m.next("refdesk verify --erased"), "WORD", "neverwritten")
	restored.assertOutput("", m.next("refdesk settings texts.keep-card-numbers on"))
	for _, more := range m.left {
		t.Errorf("%s has more: %q; run it here, or say why not", more.page, more.line)
	}
}

// firstDay is the way from an empty machine to a desk that saves itself every night.
func (m *manual) firstDay(n0 *machine) {
	m.t.Helper()
	m.skip("make package", "TestPackage installs it, on a Debian of its own")
	m.skip("scp", "the same")
	n0.assertOutput("return to the setup checklist", m.next("refdesk init")+" /var/lib/refdesk") // without a terminal it asks nothing
	n0.systemctl(m.next("systemctl enable"))
	n0.assertOutput("This desk has a single node", m.next(statusCommand))
	n0.assertOutput("(reference) is open: mon-sun", m.next("refdesk dept add reference"))
	n0.assertOutput("(admin, admin) is in", m.next("refdesk staff set admin"))
	n0.assertOutput("The desk has no admin", "refdesk staff set admin --role lead")
	n0.assertOutput("", "refdesk staff set admin --role admin")
	n0.assertOutput("bea is added", m.next("refdesk staff add bea"))
	n0.assertOutput("http://", m.next("refdesk staff invite bea"))
	n0.writes(manualFile, "", "    [backup]")
	n0.systemctl(m.next("systemctl reload"))
	m.next(statusCommand)
	n0.until(regexp.MustCompile(`in \S+/nightly-`))
}

// settings is the part on the configuration.
func (m *manual) settings(x *machine) {
	m.t.Helper()
	x.assertOutput("claim_deadline", m.next("refdesk config"))
	x.assertOutput("is sound", m.next("refdesk check"))
	x.systemctl(m.next("systemctl reload"))
	x.assertOutput("texts.years", m.next("refdesk settings"))
	x.assertOutput("Accepts a number from 1 to 100", m.next("refdesk settings texts.years"))
	x.assertOutput("texts.years is 3", m.next("refdesk settings texts.years 3"))
	x.assertOutput("campus.networks is 192.0.2.0/24", m.next("refdesk settings campus.networks"))
	x.assertOutput("You need desk.key to restore it", m.nextOn(backupPage, "refdesk backup"))
}

// writes puts the lines of a page that begin with first into the machine's configuration, below a line of it or at its end.
func (x *machine) writes(page, below, first string) {
	x.m.t.Helper()
	text, err := os.ReadFile(filepath.Join(moduleRoot, page))
	if err != nil {
		x.m.t.Fatal(err)
	}
	_, rest, found := strings.Cut(string(text), "\n"+first)
	lines, _, _ := strings.Cut(first+rest, "\n\n")
	file := x.desk("refdesk.toml")
	old, err := os.ReadFile(file)
	if err != nil || !found || !strings.Contains(string(old), below) {
		x.m.t.Fatalf("%s has no %q, or %s no %q: %v", page, first, file, below, err)
	}
	_, port, _ := net.SplitHostPort(x.cluster)
	lines = strings.NewReplacer("/var/backups", x.m.dir+"/backups", "n0.desk.example:7400", x.cluster, ":7400", ":"+port).Replace(lines)
	at := len(old)
	if below != "" {
		at = strings.Index(string(old), below) + len(below)
		at += strings.Index(string(old[at:]), "\n")
	}
	if err := os.WriteFile(file, []byte(string(old[:at])+"\n"+lines+string(old[at:])), 0o600); err != nil {
		x.m.t.Fatal(err)
	}
}

// upgrade puts the next release on one machine after the other. The first holds the desk until all have it.
func (m *manual) upgrade(machines ...*machine) {
	m.t.Helper()
	first := machines[0]
	first.assertOutput("", m.next("touch"))
	m.next("apt update")
	m.next("apt install ./refdesk_NEW.deb tzdata")
	restart := m.next("systemctl restart")
	m.next(statusCommand)
	for _, x := range machines {
		x.assertOutput("", "install refdesk "+x.root+"/bin/refdesk") // as the package does it
		x.systemctl(restart)
		x.until(regexp.MustCompile(`3 of 3 voters are up`))
	}
	m.skip("apt install --allow-downgrades", "TestPackageTakesOver goes back")
	m.skip("systemctl restart", "the same")
	first.assertOutput("", m.next("rm"))
	first.systemctl(m.next("systemctl restart"))
	first.until(regexp.MustCompile(`3 of 3 voters are up`))
}

// people is the part on departments and people.
func (m *manual) people(x *machine) {
	m.t.Helper()
	x.assertOutput("Map Room (maps)", m.next("refdesk dept add maps"))
	x.assertOutput("Map Room (maps)", m.next("refdesk dept set maps"))
	x.assertOutput("reference (default)", m.next("refdesk dept list"))
	x.assertOutput("(reference)", m.next("refdesk dept set reference --partner-label"))
	x.assertOutput("eli is added", m.next("refdesk staff add eli"))
	x.assertOutput("", m.next("refdesk staff invite eli"))
	x.assertOutput("Eli Marsh (eli, operator) is in", m.next("refdesk staff set eli"))
	x.assertOutput("Eli Marsh", m.next("refdesk staff list"))
	x.assertOutput("password ", m.next("refdesk staff device eli"))
	x.assertOutput("", m.next("refdesk staff device eli"))
	x.assertOutput("", m.next("refdesk staff disable eli"))
}

// movingIn is the part on what an earlier system kept.
func (m *manual) movingIn(x *machine) {
	m.t.Helper()
	for name, table := range map[string]string{
		"users.csv":   "First Name,Last Name,Email,Account Level\nNia,Moss,nia@library.example,Admin\n,,nobody,\n",
		"replies.csv": "Title,Response\nOpening hours,<p>We open at <b>nine</b>.</p>\n",
	} {
		if err := os.WriteFile(filepath.Join(x.root, "home", name), []byte(table), 0o600); err != nil {
			m.t.Fatal(err)
		}
	}
	x.assertOutput("1 person new, 0 existing. Nothing has been changed yet. The first:\nnia: Nia Moss, nia@library.example, lead, reference", m.next("refdesk staff import"))
	x.assertOutput("1 person new, 0 existing. No invitations were sent", m.next("refdesk staff import"))
	x.assertOutput("The import of 1 person was undone.", m.next("refdesk staff undo"))
	m.faqs(x)
	x.assertOutput("opening-hours: We open at nine.", m.next("refdesk replies import"))
	x.assertOutput("1 new, 0 changed, 0 unchanged. To undo the import", m.next("refdesk replies import"))
	x.assertOutput("The import of 1 reply was undone.", m.next("refdesk replies undo"))
	x.assertOutput("saved.csv: 21 replies", m.next("refdesk replies export"))
	m.rota(x)
	m.directory(x)
	talk := "Timestamp,Name,Answerer,Transcript\n2026-01-02 10:00,Mia,Ana,\"10:00:01 - Mia: Where is the atlas?\n10:00:09 - Ana: Upstairs.\"\n"
	if err := os.WriteFile(filepath.Join(x.root, "home", "chats.csv"), []byte(talk), 0o600); err != nil {
		m.t.Fatal(err)
	}
	x.assertOutput("1 chat from 2026-01-02 to 2026-01-02, 0 rows skipped", m.next("refdesk chats import"))
	x.assertOutput("1 imported", m.next("refdesk chats import"))
	x.assertOutput("The import of chats.csv was undone.", m.next("refdesk chats undo"))
}

// faqs is the part on questions and answers.
func (m *manual) faqs(x *machine) {
	m.t.Helper()
	table := filepath.Join(x.root, "home", "export-of-another-system.csv")
	if err := os.WriteFile(table, []byte("Question,Answer\nDo you lend umbrellas?,\"Yes, ask at the desk.\"\n"), 0o600); err != nil {
		m.t.Fatal(err)
	}
	x.assertOutput("Nothing has been changed yet", m.next("refdesk faq import"))
	x.assertOutput("1 new", m.next("refdesk faq import"))
	x.assertOutput("was undone", m.next("refdesk faq undo"))
	x.assertOutput("", m.next("refdesk faq export"))
}

// rota is the part on who is on when.
func (m *manual) rota(x *machine) {
	m.t.Helper()
	x.assertOutput("cara is added", `refdesk staff add cara --name "Cara Holt" --departments reference`)
	event := "BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Cara Holt\nDTSTART:20260907T090000\nDTEND:20260907T130000\nRRULE:FREQ=WEEKLY\nEND:VEVENT\nEND:VCALENDAR\n"
	if err := os.WriteFile(filepath.Join(x.root, "home", "rota.ics"), []byte(event), 0o600); err != nil {
		m.t.Fatal(err)
	}
	x.assertOutput("Nothing has been changed yet", m.next("refdesk rota import"))
	x.assertOutput("1 new, 0 removed", m.next("refdesk rota import"))
	x.assertOutput("mon 9:00-13:00", m.next("refdesk rota list"))
	x.assertOutput("has no rota any more", m.next("refdesk rota clear"))
}

// directory is the part on the patron directory.
func (m *manual) directory(x *machine) {
	m.t.Helper()
	if err := os.WriteFile(filepath.Join(x.root, "home", "patrons.csv"), []byte("Surname,First name,E-mail\nQuill,Ada,ada@library.example\n"), 0o600); err != nil {
		m.t.Fatal(err)
	}
	x.assertOutput("Nothing has been changed yet", m.next("refdesk patrons import"))
	x.assertOutput("The patron directory has 1 person", m.next("refdesk patrons import"))
	x.assertOutput("1 person, ", m.next("refdesk patrons list"))
	x.assertOutput("Ada Quill – ada@library.example", m.next("refdesk patrons list Ada"))
	x.assertOutput("Removed 1 person from the patron directory", m.next("refdesk patrons remove"))
	x.assertOutput("The patron directory is now empty", m.next("refdesk patrons clear"))
}

// restore is what follows the loss of the last machine: a new one takes over, and another joins it. Then the other way out is tried: it loses
// that one, and becomes the whole desk.
func (m *manual) restore(old *machine, join [3]string, lose func()) *machine {
	m.t.Helper()
	lose()
	old.stop()
	new := m.machine("n0-again")
	new.http, new.xmpp, new.cluster = old.http, old.xmpp, old.cluster // it takes the old one's place in the network
	safe := strings.TrimSpace(old.assertOutput("=", "base64 /var/lib/refdesk/data/desk.key"))
	new.assertOutput("", m.nextOn(backupPage, "echo CHARACTERS"), "CHARACTERS", safe)
	new.assertOutput("", m.nextOn(backupPage, "chmod 600"))
	new.assertOutput("Restored the desk", m.nextOn(backupPage, "refdesk restore"))
	new.writes("docs/operations/clustering.md", "[cluster]", `    listen = ":7400"`) // the backup is older than the other nodes
	new.assertOutput("is sound", m.nextOn(backupPage, "refdesk check"))
	new.systemctl(m.nextOn(backupPage, "systemctl enable"))
	new.assertOutput("This desk has a single node", m.nextOn(backupPage, statusCommand))
	n5 := m.machine("n5")
	n5.grow(new, join)
	n5.assertOutput("Bea Ruiz", "refdesk staff list")

	n5.die()
	new.systemctl(m.next("systemctl stop"))
	new.ends(1, "n5 would be removed permanently", m.next("refdesk recover"))
	n5.systemctl(m.next("systemctl disable"))
	n5.assertOutput("", m.next("mv"))
	n5.assertOutput("desk.db", "test ! -e /var/lib/refdesk/data && ls /var/lib/refdesk/.refdesk-old-*/data")
	new.assertOutput("Done.", m.next("refdesk recover"))
	new.systemctl(m.next("systemctl start"))
	new.until(regexp.MustCompile(`This desk has a single node`))
	backUpAndVerify := m.next("refdesk backup") + " && " + m.next("refdesk verify")
	new.assertOutput("no objections", backUpAndVerify, "/var/backups", m.dir+"/backups", "$(date +%F)", "today")

	verifyWithKey := m.nextOn(backupPage, "refdesk verify /backups")
	verifyChecksums := m.nextOn(backupPage, "refdesk verify /backups")
	new.assertOutput("The desk has a new key", m.nextOn(backupPage, "refdesk rekey"))
	new.assertOutput("is sound", "refdesk check")

	new.assertOutput("no objections", m.next("refdesk verify"))
	new.assertOutput("no objections", verifyWithKey)
	new.assertOutput("the checksums match the manifest", verifyChecksums)
	return new
}

// asked has a patron leave a question.
func (x *machine) asked(email string) {
	x.m.t.Helper()
	body, err := json.Marshal(map[string]string{
		"id": demotest.NewID(), "department": "reference", "question": "Where is the map room?", "email": email,
	})
	if err != nil {
		x.m.t.Fatal(err)
	}
	res, err := http.Post("http://"+x.http+"/api/v1/questions", "application/json", bytes.NewReader(body))
	if err != nil {
		x.m.t.Fatal(err)
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusCreated {
		said, _ := io.ReadAll(res.Body)
		x.m.t.Fatalf("a question on %s: %s %s", x.id, res.Status, said)
	}
}

func TestCommandsIn(t *testing.T) {
	got := commandsIn("Text\n\n    refdesk a \\\n        --b   # why\n    cp x y\n\nmore\n\n    [desk]\n    name = \"refdesk \"\n\n`refdesk c` tells\n")
	if want := "refdesk a          --b   # why|cp x y"; strings.Join(got, "|") != want {
		t.Errorf("got %q", got)
	}
}
