// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"bytes"
	"crypto/tls"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
)

// The configuration of a Library server.
const (
	LibraryDomain   = "library.example"
	ComponentDomain = "desk.library.example"
	ComponentSecret = "a-long-secret"
	libraryPassword = "pw-of-staff"
)

// EjabberdPause is how long to wait after five subscription stanzas for ejabberd's rate limit to
// reset. The test interval is one second; Debian's is a minute.
const EjabberdPause = 2100 * time.Millisecond

// Library runs Debian's Prosody or ejabberd as a library's own XMPP server, with accounts and a
// component port. It listens only on loopback, doesn't federate, ignores the host's configuration,
// and is removed when the test ends.
type Library struct {
	folder
	Component string // host:port for components
	Clients   string // host:port for clients
	Web       string // host:port for WebSocket clients; Prosody only
	CA        string // PEM file
	client    *tls.Config
}

// Login returns the login of a member of staff.
func (l *Library) Login(name string) Login {
	return Login{JID: name + "@" + LibraryDomain, Password: libraryPassword, Addr: l.Clients, CA: l.CA}
}

// StartProsody starts Prosody with the given accounts. component is appended to its configuration.
// privileges, if set, goes in the global section and requires mod_privilege.
func StartProsody(tb testing.TB, accounts []string, component, privileges string) *Library {
	tb.Helper()
	path := requireProgram(tb, "prosody")
	module := ""
	if privileges != "" {
		requireInstalled(tb, "prosody-modules", exists("/usr/lib/prosody/modules/mod_privilege"))
		module = `, "privilege"`
	}

	l := newLibrary(tb)
	data := filepath.Join("data", strings.ReplaceAll(LibraryDomain, ".", "%2e"), "accounts")
	for _, a := range accounts {
		l.write(filepath.Join(data, a+".dat"), fmt.Sprintf("return { [\"password\"] = %q; };\n", libraryPassword))
	}

	conf := l.write("prosody.cfg.lua", fmt.Sprintf(`
run_as_root = true
data_path = "%[1]s/data"
certificates = "%[1]s"
log = { info = "%[1]s/server.log" }
interfaces = { "127.0.0.1" }
c2s_ports = { %[2]s }
component_ports = { %[3]s }
modules_enabled = { "roster", "saslauth", "tls", "disco", "ping", "carbons", "mam", "offline", "smacks", "posix", "websocket"%[6]s }
http_ports = { %[8]s }
http_interfaces = { "127.0.0.1" }
https_ports = {}
http_default_host = "%[4]s"
consider_websocket_secure = true
%[7]s
modules_disabled = { "s2s" }
authentication = "internal_plain"
ssl = { certificate = "%[1]s/server.pem", key = "%[1]s/server.pem" }
VirtualHost "%[4]s"
%[5]s`, l.dir, portOf(l.Clients), portOf(l.Component), LibraryDomain, component, module, privileges, portOf(l.Web)))

	l.run(testenv.Command(path, "--config", conf, "-F"))
	return l
}

// StartEjabberd starts ejabberd with some accounts. component is an item for its listen section
// with the port 5347, which is replaced with a free one.
func StartEjabberd(tb testing.TB, accounts []string, component string) *Library {
	tb.Helper()
	apps, _ := filepath.Glob("/usr/lib/*/ejabberd-*/ebin/ejabberd.app")
	requireInstalled(tb, "ejabberd", len(apps) > 0)
	erl := requireProgram(tb, "erl")
	l := newLibrary(tb)

	conf := l.write("ejabberd.yml", fmt.Sprintf(`
hosts: ["%[4]s"]
certfiles: ["%[1]s/server.pem"]
loglevel: info
s2s_access: none
negotiation_timeout: 300 # on a busy machine, the first sign-in can take over the default 30 s
listen:
  - {port: %[2]s, ip: "127.0.0.1", module: ejabberd_c2s, starttls: true}
%[3]s
modules:
  mod_carboncopy: {}
  mod_disco: {}
  mod_offline: {}
  mod_ping: {}
  mod_pres_counter: {count: 5, interval: 1}
  mod_roster: {}
  mod_stream_mgmt: {}
`, l.dir, portOf(l.Clients), strings.Replace(component, "5347", portOf(l.Component), 1), LibraryDomain))

	var register strings.Builder
	for _, a := range accounts {
		fmt.Fprintf(&register, "ok = ejabberd_auth:try_register(<<%q>>, <<%q>>, <<%q>>), ", a, LibraryDomain, libraryPassword)
	}

	cmd := testenv.Command(erl, "+S", "1", "+P", "50000", "+Q", "4096", "-noinput",
		"-mnesia", "dir", `"`+l.file("db")+`"`, "-s", "ejabberd",
		"-eval", register.String()+`ok = file:write_file("`+l.file("ready")+`", "")`)
	libs, _ := filepath.Glob("/usr/lib/*/ejabberd-*")
	cmd.Env = append(os.Environ(), "ERL_LIBS="+filepath.Dir(libs[0]),
		"EJABBERD_CONFIG_PATH="+conf, "EJABBERD_LOG_PATH="+l.file("server.log"),
		"HOME="+l.dir, "ERL_CRASH_DUMP_BYTES=0")
	l.run(cmd)
	waitUntil(tb, func() bool { return exists(l.file("ready")) }, func() string { return "ejabberd has no accounts" })
	return l
}

// Documented returns the nth code block (from 0) in the given language from docs/operations/xmpp-server.md.
func Documented(tb testing.TB, language string, n int) string {
	tb.Helper()
	text := readFile(tb, filepath.Join(testenv.Root(tb), "docs/operations/xmpp-server.md"))
	parts := strings.Split(text, "```"+language+"\n")
	n++
	if len(parts) <= n {
		tb.Fatalf("docs/operations/xmpp-server.md has no example %d in %s", n, language)
	}

	example, _, _ := strings.Cut(parts[n], "```")
	return example
}

func newLibrary(tb testing.TB) *Library {
	tb.Helper()
	l := &Library{
		folder:    newFolder(tb),
		Clients:   testenv.FreeAddr(tb),
		Web:       testenv.FreeAddr(tb),
		Component: testenv.FreeAddr(tb),
	}

	cert := testenv.NewCertificate(tb, LibraryDomain)
	l.client = cert.Client(LibraryDomain)
	l.CA = l.write("ca.pem", string(cert.PEM))
	l.write("server.pem", string(cert.PEM)+string(cert.KeyPEM))
	return l
}

// Trust returns the TLS configuration for a client of the server.
func (l *Library) Trust() *tls.Config { return l.client.Clone() }

// run runs the server until the end of the test, and waits until it listens.
func (l *Library) run(cmd *exec.Cmd) {
	l.tb.Helper()
	var out bytes.Buffer
	cmd.Dir = l.dir
	cmd.Stdout = &out
	cmd.Stderr = &out

	l.tb.Cleanup(func() { // after the server has ended
		if l.tb.Failed() {
			log, _ := os.ReadFile(l.file("server.log"))
			l.tb.Logf("the server said:\n%s%s", out.String(), log[max(0, len(log)-8000):])
		}
	})

	startBackground(l.tb, cmd, 100*time.Millisecond)
	for _, addr := range []string{l.Component, l.Clients} {
		waitUntil(l.tb, func() bool {
			c, err := net.Dial("tcp", addr)
			if err == nil {
				_ = c.Close()
			}
			return err == nil
		}, func() string { return "the server doesn't listen on " + addr })
	}
}

func portOf(addr string) string {
	_, port, _ := net.SplitHostPort(addr)
	return port
}
