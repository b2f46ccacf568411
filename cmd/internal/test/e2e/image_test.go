// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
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
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

const (
	imageName = "localhost/refdesk"
	imageHost = "desk.library.example" // as docs/operations/packages.md has it
)

// TestImage builds the container image and follows the manual for one node and for three. Compose
// parses the files and buildah runs the services in network namespaces, so no container engine is
// needed. Port publishing and restart policies are therefore not covered.
func TestImage(t *testing.T) {
	dist := os.Getenv("REFDESK_DIST")
	if dist == "" {
		t.Skip("make image-test names the packages")
	}
	for _, program := range []string{"buildah", "docker-compose"} {
		if _, err := exec.LookPath(program); err != nil {
			testenv.SkipMissing(t, "there is no "+program)
		}
	}
	requireCapabilities(t, "netns")
	manual, err := os.ReadFile(filepath.Join(moduleRoot, "docs/operations/packages.md"))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	t.Setenv("BUILDAH_ISOLATION", "chroot")
	t.Setenv("BUILDAH_LAYERS", "true") // podman's default
	im := builtImage{dist: dist, manual: string(manual), buildah: []string{"buildah", "--storage-driver=vfs", "--root=" + dir + "/root", "--runroot=" + dir + "/run"}}
	if err := sh(filepath.Join(packaging, "image.sh"), strings.Join(im.buildah, " "), runtime.GOARCH, dist); err != nil {
		t.Fatal(err)
	}
	t.Run("one node", im.oneNode)
	t.Run("three nodes", im.threeNodes)
}

func (im builtImage) oneNode(t *testing.T) {
	m := im.machine(t, newNetwork(t, 1).hosts[0], "")
	m.runLine("Desk created", "docker compose run --rm init")
	m.runLine("", "docker compose up -d")
	m.waitsFor("The last backup is from") // a night that was missed is made up for
	m.assertChatWorks()
	m.runLine("is unchanged", "docker compose exec desk refdesk reload")
	if _, err := os.Stat(filepath.Join(m.root, "usr/share/zoneinfo/America/Vancouver")); err != nil {
		t.Errorf("got %v, want time zone data in the image", err)
	}

	key, err := os.ReadFile(m.volume("data", "data/desk.key"))
	backups, _ := filepath.Glob(m.volume("backups", "nightly-*"))
	if err != nil || len(backups) == 0 {
		t.Fatalf("the volumes have the backups %q, and for the key: %v", backups, err)
	}
	m.input, m.words = key, []string{"nightly-2026-11-25-023000", filepath.Base(backups[0])}
	m.runLine("no objections", "docker compose run --rm -T desk verify /var/backups/refdesk/nightly-2026-11-25-023000 --key -")
	m.runLine("", "docker compose down")
	m.runLine("no desk is running", "docker compose run --rm desk status")
	m.moveDataAside()
	m.runLine("Restored the desk", "docker compose run --rm -T desk restore /var/backups/refdesk/nightly-2026-11-25-023000 /var/lib/refdesk/data --key -")
	m.runLine("", "docker compose up -d")
	m.waitsFor("of epoch 2")
	m.desk().assertOutput("Rosa Quinn", "refdesk", "staff", "list")
}

func (im builtImage) threeNodes(t *testing.T) {
	var all []*composeMachine
	for i, h := range newNetwork(t, 3).hosts {
		m := im.machine(t, h, fmt.Sprint("n", i))
		if all = append(all, m); i == 0 {
			m.runLine("Desk created", "docker compose run --rm init")
		} else {
			said := all[0].runLine("refdesk join", "docker compose exec desk refdesk token")
			m.words = []string{"TOKEN", regexp.MustCompile(`refdesk-join-\S+`).FindString(said)}
			m.runLine("has caught up", "docker compose run --rm --service-ports join TOKEN /var/lib/refdesk")
		}
		m.runLine("", "docker compose up -d")
		m.waitsFor("Reporting node: ")
	}
	all[1].waitsFor("one more can fail")
	all[0].runLine("", "docker compose down")
	all[1].waitsFor("Leader: n[12]")
	all[1].assertChatWorks()
}

// builtImage is the image that the test has built, with the files that belong to it.
type builtImage struct {
	dist, manual string
	buildah      []string // the command, with the test's own storage
}

// composeMachine stands for a machine with Docker.
type composeMachine struct {
	builtImage
	t         *testing.T
	host      *host
	web       string // the name at which browsers reach it
	dir       string // has the Compose files and the volumes
	container string
	root      string // of the container's files
	services  map[string]composeService
	input     []byte   // of the commands
	words     []string // pairs: what the manual says, and what stands for it here
	log       demotest.Log
	down      func()
}

// composeService is what the test needs of a service in the output of `docker compose config`.
type composeService struct {
	Image, Hostname      string
	Entrypoint, Command  []string
	Environment, Sysctls map[string]string
	Volumes              []struct{ Source, Target string }
}

// machine writes the file .env as the manual has it; node is "" for a desk of one.
func (im builtImage) machine(t *testing.T, h *host, node string) *composeMachine {
	m := &composeMachine{builtImage: im, t: t, host: h, web: imageHost, dir: t.TempDir(), down: func() {}}
	t.Cleanup(func() { m.down() })
	var env string
	for _, line := range regexp.MustCompile(`(?m)^    ([A-Z_]+)=.*\n`).FindAllStringSubmatch(im.manual, -1) {
		if node != "" || line[1] != "NODE" && line[1] != "COMPOSE_FILE" {
			env += strings.NewReplacer("    ", "", "NODE=n0", "NODE="+node).Replace(line[0])
		}
	}
	if node != "" && node != "n0" {
		m.web = node + "." + imageHost
	}
	m.check(os.WriteFile(filepath.Join(m.dir, ".env"), []byte(env), 0o600))
	m.check(sh("cp", filepath.Join(im.dist, "compose.yaml"), filepath.Join(im.dist, "compose.nodes.yaml"), m.dir))
	var config struct{ Services map[string]composeService }
	m.check(json.Unmarshal([]byte(m.output("docker-compose", "--profile=once", "config", "--format=json")), &config))
	m.services = config.Services
	first := m.services["init"] // it would turn to Let's Encrypt
	first.Command = append(first.Command, "--set=tls.acme.directory=https://127.0.0.1:1/")
	m.services["init"] = first
	m.container = m.output(slices.Concat(im.buildah, []string{"from", "--pull=never", "--dns=127.0.0.1", imageName})...)
	m.output(slices.Concat(im.buildah, []string{"config", "--volume=/var/lib/refdesk-", m.container})...) // or buildah may put one of its own on top
	m.root = m.output(slices.Concat(im.buildah, []string{"mount", m.container})...)
	hosts := fmt.Sprintf("127.0.0.1 localhost\n%[1]s1 %[2]s staff.%[2]s files.%[2]s n0.%[2]s\n%[1]s2 n1.%[2]s\n%[1]s3 n2.%[2]s\n", hostNet, imageHost)
	m.check(os.WriteFile(filepath.Join(m.root, "etc/hosts"), []byte(hosts), 0o644))
	return m
}

func (m *composeMachine) check(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

func (m *composeMachine) output(words ...string) string {
	m.t.Helper()
	cmd := testenv.Command(words[0], words[1:]...)
	var said bytes.Buffer
	cmd.Dir, cmd.Stderr = m.dir, &said
	out, err := cmd.Output()
	if err != nil {
		m.t.Fatalf("running %q: %v\n%s", words, err, &said)
	}
	return strings.TrimSpace(string(out))
}

func (m *composeMachine) volume(name, file string) string {
	return filepath.Join(m.dir, "refdesk_"+name, file)
}

// in returns the container of a service. A volume that is new starts as a copy of the image's directory, as it does with an engine.
func (m *composeMachine) in(name string) system {
	s := m.services[name]
	if s.Image != imageName {
		m.t.Fatalf("the service %q has the image %q", name, s.Image)
	}
	enter := slices.Concat([]string{"ip", "netns", "exec", m.host.ns}, m.buildah, []string{"run", "--isolation=chroot", "--no-hosts", "--cap-drop=ALL"})
	for _, v := range s.Volumes {
		if _, err := os.Stat(m.volume(v.Source, "")); err != nil {
			m.check(sh("cp", "-a", filepath.Join(m.root, v.Target), m.volume(v.Source, "")))
		}
		enter = append(enter, "--volume="+m.volume(v.Source, "")+":"+v.Target)
	}
	for key, value := range s.Environment {
		enter = append(enter, "--env="+key+"="+value)
	}
	return system{t: m.t, root: m.root, enter: append(enter, m.container, "--")}
}

func (m *composeMachine) desk() system { return m.in("desk") }

// run returns what `docker compose run` starts. Without a word from the service, the image's entry point and command apply.
func (m *composeMachine) run(name string, args []string) *exec.Cmd {
	var inspected struct {
		OCIv1 struct {
			Config struct{ Entrypoint, Cmd []string }
		}
	}
	m.check(json.Unmarshal([]byte(m.output(slices.Concat(m.buildah, []string{"inspect", m.container})...)), &inspected))
	s, own := m.services[name], inspected.OCIv1.Config
	if s.Entrypoint == nil {
		s.Entrypoint, s.Command = own.Entrypoint, own.Cmd
	}
	if len(args) > 0 {
		s.Command = args
	}
	return m.in(name).command(slices.Concat(s.Entrypoint, s.Command)...)
}

// moveDataAside runs the manual's command on the host.
func (m *composeMachine) moveDataAside() {
	m.t.Helper()
	const line = `mv "${DATA:?}"/* "$(mktemp -d "$DATA/.refdesk-old-XXXX")"`
	if !strings.Contains(m.manual, line) {
		m.t.Fatalf("docs/operations/packages.md doesn't have %q", line)
	}
	m.check(testenv.Command("env", "DATA="+m.volume("data", ""), "sh", "-c", line).Run())
}

// runLine runs a command from the manual and checks that its output contains want. Only status may
// fail.
func (m *composeMachine) runLine(want, line string) string {
	m.t.Helper()
	if !strings.Contains(strings.Join(strings.Fields(strings.ReplaceAll(m.manual, "\\\n", " ")), " "), line) {
		m.t.Fatalf("docs/operations/packages.md doesn't have %q", line)
	}
	words := strings.Fields(strings.NewReplacer(m.words...).Replace(line))
	var cmd *exec.Cmd
	switch verb, rest := words[2], words[3:]; verb {
	case "up":
		m.up()
	case "down":
		m.down()
	case "exec":
		cmd = m.in(rest[0]).command(rest[1:]...)
	case "run":
		rest = rest[slices.IndexFunc(rest, func(w string) bool { return w[0] != '-' }):]
		cmd = m.run(rest[0], rest[1:])
	}
	if cmd == nil {
		return ""
	}
	cmd.Stdin = bytes.NewReader(m.input)
	out, err := cmd.CombinedOutput()
	m.t.Logf("$ %s\n%s", line, out)
	if err != nil && !strings.HasSuffix(line, " status") || !strings.Contains(string(out), want) {
		m.t.Fatalf("%v; want %q", err, want)
	}
	return string(out)
}

// up starts the desk. It has to end well at SIGTERM.
func (m *composeMachine) up() {
	for key, value := range m.services["desk"].Sysctls {
		m.check(m.host.inNamespace(func() error { return os.WriteFile("/proc/sys/"+strings.ReplaceAll(key, ".", "/"), []byte(value), 0) }))
	}
	node := m.run("desk", nil)
	node.Stdout, node.Stderr = &m.log, &m.log
	m.check(node.Start())
	m.down = sync.OnceFunc(func() {
		if err := errors.Join(syscall.Kill(lastChild(node.Process.Pid), syscall.SIGTERM), node.Wait()); err != nil || m.t.Failed() {
			m.t.Errorf("the node ends with %v; it said\n%s", err, m.log.Tail())
		}
	})
}

// lastChild follows a chain of processes to its end.
func lastChild(pid int) int {
	lists, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", pid))
	name, _ := os.ReadFile(fmt.Sprintf("/proc/%d/comm", pid))
	for _, list := range lists {
		var child int
		text, _ := os.ReadFile(list)
		if _, err := fmt.Sscan(string(text), &child); err == nil && string(name) != "refdesk\n" {
			return lastChild(child)
		}
	}
	return pid
}

// waitsFor waits until status says something. It fails throughout, because no CA signs a
// certificate here.
func (m *composeMachine) waitsFor(pattern string) {
	m.t.Helper()
	var out []byte
	m.check(poll(func() error {
		if out, _ = m.desk().command("refdesk", "status").CombinedOutput(); !regexp.MustCompile(pattern).Match(out) {
			return fmt.Errorf("status says %s; want %q", out, pattern)
		}
		return nil
	}))
	m.t.Logf("$ refdesk status\n%s", out)
}

// assertChatWorks conducts a chat through the ports that Compose publishes.
func (m *composeMachine) assertChatWorks() {
	m.t.Helper()
	ca := m.volume("data", "ca.pem")
	pem, err := os.ReadFile(ca)
	m.check(err)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(pem)
	patron := demotest.NewPatron([]string{"https://" + m.web}, 0)
	patron.Client.Transport = &http.Transport{
		TLSClientConfig: &tls.Config{RootCAs: roots},
		DialContext:     func(ctx context.Context, _, _ string) (net.Conn, error) { return m.host.dial(ctx, m.host.addr+":443") },
	}
	defer patron.Client.CloseIdleConnections()
	m.desk().answersAt(patron, imageHost, m.publish(":5222"), ca)
}

// publish returns an address on this machine that leads to a port of the container, for one connection.
func (m *composeMachine) publish(port string) string {
	inner, err := m.host.dial(m.t.Context(), m.host.addr+port)
	m.check(err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	m.check(err)
	var copies sync.WaitGroup
	copies.Go(func() {
		if outer, err := l.Accept(); err == nil {
			copies.Go(func() { _, _ = io.Copy(inner, outer) })
			_, _ = io.Copy(outer, inner)
			outer.Close()
		}
	})
	m.t.Cleanup(func() {
		l.Close()
		inner.Close()
		copies.Wait()
	})
	return l.Addr().String()
}
