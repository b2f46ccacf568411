// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"html"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/coder/websocket"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// proxy is a web server of Debian with the file that the documentation has for it.
type proxy struct {
	program string
	file    string
	// run changes what can't be as documented on a machine with other tests, and returns the command. The folder is for the rest.
	run func(text, folder string, p proxied) (string, []string)
}

// proxied is where a proxy listens, and what for.
type proxied struct {
	https, http, desk, cert, key string

	webroot string // replaces /var/www/html; "" for the proxy's own folder
}

func proxies() []proxy {
	return []proxy{
		{"nginx", "nginx.conf", func(text, folder string, p proxied) (string, []string) {
			text = strings.NewReplacer("listen 443", "listen "+p.https, "listen 80", "listen "+p.http, "127.0.0.1:8080", p.desk, "/var/log/nginx", folder,
				"/etc/letsencrypt/live/desk.example/fullchain.pem", p.cert, "/etc/letsencrypt/live/desk.example/privkey.pem", p.key).Replace(text)
			var places strings.Builder
			for _, what := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
				fmt.Fprintf(&places, "%s_temp_path %s/%s;\n", what, folder, what)
			}
			text = "pid " + folder + "/pid;\nerror_log stderr;\nevents {}\nhttp {\naccess_log " + folder + "/access.log;\n" + places.String() + text + "}\n"
			return text, []string{"-p", folder, "-g", "daemon off;", "-c"}
		}},
		{"caddy", "Caddyfile", func(text, _ string, p proxied) (string, []string) {
			_, httpsPort, _ := net.SplitHostPort(p.https)
			_, httpPort, _ := net.SplitHostPort(p.http)
			text = strings.NewReplacer("127.0.0.1:8080", p.desk, "\treverse_proxy", "\tbind 127.0.0.1\n\ttls "+p.cert+" "+p.key+"\n\treverse_proxy").Replace(text)
			text = strings.Replace(text, "\n{\n", "\n{\n\tadmin off\n\thttps_port "+httpsPort+"\n\thttp_port "+httpPort+"\n", 1)
			return text, []string{"run", "--adapter", "caddyfile", "--config"}
		}},
		{"apache2", "apache.conf", configureApache},
	}
}

// configureApache wraps the example in a main configuration that logs as Debian's does, and loads
// the modules that the example asks for.
func configureApache(text, folder string, p proxied) (string, []string) {
	var main strings.Builder
	modules := regexp.MustCompile(`a2enmod (.*)`).FindStringSubmatch(text)[1]
	for module := range strings.FieldsSeq("mpm_event authz_core " + modules) {
		fmt.Fprintf(&main, "LoadModule %s_module /usr/lib/apache2/modules/mod_%[1]s.so\n", module)
	}
	fmt.Fprintf(&main, "Listen %s\nListen %s\n", p.https, p.http)
	main.WriteString("ServerName localhost\nUser nobody\nGroup nogroup\nPidFile pid\nDefaultRuntimeDir .\n")
	main.WriteString("ErrorLog error.log\nCustomLog access.log \"%h %r\"\n")

	local := strings.NewReplacer("*:443", p.https, "*:80", p.http, "127.0.0.1:8080", p.desk,
		"/etc/letsencrypt/live/desk.example/fullchain.pem", p.cert, "/etc/letsencrypt/live/desk.example/privkey.pem", p.key)
	return main.String() + local.Replace(text), []string{"-d", folder, "-X", "-f"}
}

// serve runs the proxy; see runServer.
func (p proxy) serve(t *testing.T, to proxied) (stop func() string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(moduleRoot, "docs/proxy", p.file))
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir()
	changed, args := p.run(strings.ReplaceAll(string(text), "/var/www/html", cmp.Or(to.webroot, folder)), folder, to)
	file := filepath.Join(folder, p.file)
	if err := os.WriteFile(file, []byte(changed), 0o600); err != nil {
		t.Fatal(err)
	}
	stop = runServer(t, folder, p.program, append(args, file)...)
	waitListening(t, to.https)
	return stop
}

func waitListening(t *testing.T, address string) {
	t.Helper()
	if err := poll(func() error {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			err = conn.Close()
		}
		return err
	}); err != nil {
		t.Fatalf("nothing listens at %s: %v", address, err)
	}
}

// start runs the proxy until the test ends, and returns a client for which the desk's public names lead to it.
func (p proxy) start(t *testing.T, to proxied, ca string) *webClient {
	t.Helper()
	p.serve(t, to)

	roots := x509.NewCertPool()
	if pem, err := os.ReadFile(ca); err != nil || !roots.AppendCertsFromPEM(pem) {
		t.Fatalf("no CA certificate loaded from %s (read error: %v)", ca, err)
	}
	c := newWebClient(t)
	c.client.Transport = &http.Transport{
		DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, network, to.https)
		},
		TLSClientConfig: &tls.Config{RootCAs: roots},
	}
	return c
}

// runServer runs a server of Debian until the test ends. What it keeps for itself goes into the folder.
// stop ends it sooner, and returns its output and log files.
func runServer(t *testing.T, folder, program string, args ...string) (stop func() string) {
	t.Helper()
	cmd := testenv.Command(program, args...)
	cmd.Env = append(os.Environ(), "HOME="+folder, "XDG_DATA_HOME="+folder, "XDG_CONFIG_HOME="+folder)
	var log demotest.Log
	cmd.Stdout, cmd.Stderr = &log, &log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	stop = sync.OnceValue(func() string {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()

		files, _ := filepath.Glob(filepath.Join(folder, "*.log"))
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Error(err)
			}
			_, _ = log.Write(text)
		}
		return string(log.B)
	})
	t.Cleanup(func() {
		stop()
		if t.Failed() {
			t.Logf("%s said:\n%s", program, log.Tail())
		}
	})
	return stop
}

// Sign-in, uploads, event streams and WebSockets work behind the documented nginx, Caddy and Apache
// configurations. The password page explains a missing trusted_proxies setting.
func TestBehindAProxy(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	base := testenv.Ports(t, 5)
	dir := filepath.Join(t.TempDir(), "desk")
	file := filepath.Join(dir, "refdesk.toml")
	call := func(args ...string) string {
		t.Helper()
		code, out, errs := demotest.Run(t, args...)
		if code != 0 {
			t.Fatalf("%q: exit %d, %s", args, code, errs)
		}
		return out
	}
	call("init", dir, "--http", addressAt(base), "--xmpp", addressAt(base+1), "--url", "https://desk.example", "--set", "http.trusted_proxies=[]")
	node := testenv.Command(demotest.Binary(t), "serve", "-c", file)
	var log demotest.Log
	node.Stdout, node.Stderr = &log, &log
	if err := node.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = node.Process.Signal(syscall.SIGTERM)
		if err := node.Wait(); err != nil || t.Failed() {
			t.Errorf("the node ends with %v; it said\n%s", err, log.Tail())
		}
	})
	if err := readyAt(addressAt(base)); err != nil {
		t.Fatal(err)
	}
	call("dept", "add", "reference", "--name", "Reference Desk", "--hours", "always", "--dir", dir)
	password := devicePassword.FindStringSubmatch(call("staff", "add", "ana", "--departments", "reference", "--dir", dir))
	ana := xmpptest.StartSlixmpp(t, xmpptest.Login{JID: "ana@localhost", Password: password[1], Addr: addressAt(base + 1), CA: filepath.Join(dir, "ca.pem")})

	trusted := false
	for _, p := range proxies() {
		t.Run(p.program, func(t *testing.T) {
			mailtest.Need(t, p.program)
			c := p.start(t, proxied{
				https: testenv.FreeAddr(t), http: testenv.FreeAddr(t), desk: addressAt(base),
				cert: filepath.Join(dir, "door.pem"), key: filepath.Join(dir, "door.key"),
			}, filepath.Join(dir, "ca.pem"))
			link := webAddress.FindString(call("staff", "invite", "admin", "--reset", "--dir", dir))
			if !trusted {
				c.learnsWhatIsMissing(link, file)
				if err := node.Process.Signal(syscall.SIGHUP); err != nil {
					t.Fatal(err)
				}
				trusted = true
			}
			c.setsPassword(link)
			if p.program == "apache2" {
				c.assertOversizedImportExplained()
			}
			c.chats("Behind " + p.program)
			ana.WaitMessage("desk@chat.localhost", "Behind "+p.program)
		})
	}
}

var missingLine = regexp.MustCompile(`<code id="missing"[^>]*>([^<]+)</code>`)

// learnsWhatIsMissing opens the page of the first password, which takes none yet, and does what it says.
func (s *webClient) learnsWhatIsMissing(link, file string) {
	s.t.Helper()
	page := s.get(link)
	line := missingLine.FindSubmatch(page)
	if line == nil || bytes.Contains(page, []byte(`type="password"`)) {
		s.t.Fatalf("the page doesn't say what is missing:\n%s", page)
	}
	text, err := os.ReadFile(file)
	if err == nil {
		text = bytes.Replace(text, []byte("[http]\n"), []byte("[http]\n"+html.UnescapeString(string(line[1]))+"\n"), 1)
		err = os.WriteFile(file, text, 0o600)
	}
	if err != nil {
		s.t.Fatal(err)
	}
}

// setsPassword has the administrator choose a password, once the desk has read its file again.
func (s *webClient) setsPassword(link string) {
	s.t.Helper()
	if err := poll(func() error {
		if page := s.get(link); !bytes.Contains(page, []byte(`type="password"`)) {
			return fmt.Errorf("no password is taken:\n%s", page)
		}
		return nil
	}); err != nil {
		s.t.Fatal(err)
	}
	const password = "ferry timetable umbrella"
	form := url.Values{"username": {"admin"}, "password": {password}, "again": {password}}
	r, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, link, strings.NewReader(form.Encode()))
	if err == nil {
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		r.Header.Set("Origin", "https://staff.desk.example")
	}
	if res, body := s.do(r, err); res.StatusCode != http.StatusSeeOther {
		s.t.Fatalf("set the password: %s %s", res.Status, body)
	}
	if page := s.get("https://staff.desk.example/people"); !bytes.Contains(page, []byte("ana")) {
		s.t.Errorf("the administrator isn't signed in: %.500s", page)
	}
}

// assertOversizedImportExplained checks that the proxy passes on the desk's refusal of a large file.
func (s *webClient) assertOversizedImportExplained() {
	s.t.Helper()
	file := bytes.NewReader(make([]byte, 70<<20))
	r, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, "https://staff.desk.example/import/faqs", file)
	if err == nil {
		r.Header.Set("Origin", "https://staff.desk.example")
	}
	if res, body := s.do(r, err); res.StatusCode != http.StatusRequestEntityTooLarge {
		s.t.Errorf("got %s, want 413:\n%.300s", res.Status, body)
	}
}

// chats has a patron ask, send the largest file and get it back, and follow the chat by a stream and a socket.
func (s *webClient) chats(question string) {
	s.t.Helper()
	ctx := s.t.Context()
	p := demotest.NewPatron([]string{"https://desk.example"}, 0)
	p.Client = s.client
	if err := p.Open(ctx, "reference", question); err != nil {
		s.t.Fatal(err)
	}
	chat := p.Nodes[0] + "/api/v1/chats/" + p.Chat

	thesis := append([]byte("%PDF-1.7\n"), make([]byte, 10<<20-9)...)
	rand.Read(thesis[9:])
	_, sent := s.upload(&runningDemo{&demotest.Demo{T: s.t}}, chat+"/files", p.Opening["token"], "f1", "thesis.pdf", thesis)
	if !strings.HasPrefix(sent.File, "https://files.desk.example/") || !bytes.Equal(s.get(sent.File), thesis) {
		s.t.Errorf("the file at %q is another one", sent.File)
	}

	r, err := http.NewRequestWithContext(ctx, http.MethodGet, chat+"/events?after=0", nil)
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("Accept", "text/event-stream")
	r.Header.Set("Authorization", "Bearer "+p.Opening["token"])
	stream, err := s.client.Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	defer stream.Body.Close()
	lines := bufio.NewScanner(stream.Body)
	until := func(part string) {
		s.t.Helper()
		for lines.Scan() {
			if strings.Contains(lines.Text(), part) {
				return
			}
		}
		s.t.Fatalf("the stream ends without %q: %v", part, lines.Err())
	}
	until(question)
	if err := p.Post(ctx, "Is anybody there?"); err != nil {
		s.t.Fatal(err)
	}
	until("Is anybody there?")

	socket, _, err := websocket.Dial(ctx, strings.Replace(chat, "https", "wss", 1)+"/socket", &websocket.DialOptions{
		HTTPClient: s.client, Subprotocols: []string{"refdesk.v1"}, HTTPHeader: http.Header{"Origin": {p.Nodes[0]}},
	})
	if err != nil {
		s.t.Fatal(err)
	}
	defer socket.CloseNow()
	err = socket.Write(ctx, websocket.MessageText, fmt.Appendf(nil, `{"type":"auth","token":%q,"after":0,"epoch":0}`, p.Opening["token"]))
	if err != nil {
		s.t.Fatal(err)
	}
	if _, frame, err := socket.Read(ctx); err != nil || !bytes.Contains(frame, []byte(`"ready"`)) {
		s.t.Errorf("the socket says %s, %v", frame, err)
	}
}
