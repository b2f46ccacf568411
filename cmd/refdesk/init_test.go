// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/setup"
)

// runInitQuestions has somebody answer the questions of `refdesk init`, and returns the options and what
// the terminal shows.
func runInitQuestions(t *testing.T, answers string, port443 error, o setup.InitOptions, given ...string) (setup.InitOptions, string, error) {
	t.Helper()
	var out bytes.Buffer
	q := initQuestions{
		prompter: &prompter{in: bufio.NewReader(strings.NewReader(answers)), out: &out}, InitOptions: &o, given: given,
		host: "n0.library.example.org",
		tryPort: func(port int) error {
			if port == portHTTPS {
				return port443
			}
			return nil
		},
	}
	err := q.ask(t.Context())
	return o, out.String(), err
}

func TestInitQuestions(t *testing.T) {
	for _, x := range []struct {
		name, answers string
		port443       error
		want          setup.InitOptions
		says          []string
	}{
		{
			"directly", "Willowmere Library\nRosa Quinn\n1\n https://Desk.Willowmere.org/ \nIT@willowmere.org\n", nil,
			setup.InitOptions{Name: "Willowmere Library", Person: "Rosa Quinn", Access: setup.Direct, URL: "https://desk.willowmere.org", Domain: "desk.willowmere.org", Email: "IT@willowmere.org"},
			[]string{"[Library]", "[1]", "agree to its terms"},
		},
		{
			"directly, with every kind of mistake",
			"\n\nyes\n1\nhttps://desk.willowmere.org:8443\n192.0.2.7\ndesk\ndesk.lan\nbücherei.de\nnobody\nit@willowmere\nit@willowmere.org\n", nil,
			setup.InitOptions{Name: "Library", Access: setup.Direct, URL: "https://xn--bcherei-n2a.de", Domain: "xn--bcherei-n2a.de", Email: "it@willowmere.org"},
			[]string{`"yes" isn't one of the options`, "only the host name", "That is an IP address", `"desk" isn't a fully qualified host name`, "won't issue a certificate for desk.lan", "Type one email address"},
		},
		{
			"behind a web server that has the port already", "\n\n1\n\n\ndesk.willowmere.org\n\n", syscall.EADDRINUSE,
			setup.InitOptions{Name: "Library", Access: setup.Proxy, URL: "https://desk.willowmere.org", Domain: "desk.willowmere.org", HTTP: "127.0.0.1:8080"},
			[]string{"[2]", "Port 443 is in use", "already serves", "Which name? Type a host name.", "[this machine]"},
		},
		{
			"directly, under the machine's name", "\n\n1\n\nit@willowmere.org\n", nil,
			setup.InitOptions{Name: "Library", Access: setup.Direct, URL: "https://n0.library.example.org", Domain: "n0.library.example.org", Email: "it@willowmere.org"},
			[]string{"[n0.library.example.org]"},
		},
		{
			"behind a web server elsewhere", "\n\n2\ndesk.lan\nproxy\n192.0.2.7\n", nil,
			setup.InitOptions{
				Name: "Library", Access: setup.Proxy, URL: "https://desk.lan", Domain: "desk.lan", HTTP: ":8080",
				Set: []string{"http.allow_plain_text_off_loopback=true", "http.trusted_proxies=192.0.2.7"},
			},
			[]string{`"proxy" isn't an IP address`},
		},
		{
			"by somebody who isn't root", "\n\n1\n3\n", &os.SyscallError{Syscall: "bind", Err: syscall.EACCES},
			setup.InitOptions{Name: "Library", Access: setup.Local, Domain: "localhost"},
			[]string{"[2]", "rerun the command with sudo"},
		},
		{"to try it", "\n\n3\n", nil, setup.InitOptions{
			Name:   "Library",
			Access: setup.Local,
			Domain: "localhost",
		}, nil},
	} {
		t.Run(x.name, func(t *testing.T) {
			o := setup.InitDefaults()
			o.Dir = filepath.Join(t.TempDir(), "desk")
			got, message, err := runInitQuestions(t, x.answers, x.port443, o)
			if err != nil {
				t.Fatalf("%v after\n%s", err, message)
			}
			if got.Name != x.want.Name || got.Person != cmp.Or(x.want.Person, "admin") || got.Access != x.want.Access || got.URL != x.want.URL || got.Domain != x.want.Domain || got.Email != x.want.Email ||
				(x.want.HTTP != "" && got.HTTP != x.want.HTTP) || !slices.Equal(got.Set, x.want.Set) {
				t.Errorf("the answers give %+v after\n%s", got, message)
			}

			for _, part := range x.says {
				if !strings.Contains(message, part) {
					t.Errorf("it doesn't say %q:\n%s", part, message)
				}
			}
		})
	}
}

func TestInitSkipsBusyPortsBehindAProxy(t *testing.T) {
	for answers, want := range map[string]string{
		"\n\n2\ndesk.lan\n\n":          "127.0.0.1:8082",
		"\n\n2\ndesk.lan\n192.0.2.7\n": ":8082",
	} {
		o := setup.InitDefaults()
		q := initQuestions{prompter: &prompter{in: bufio.NewReader(strings.NewReader(answers)), out: io.Discard}, InitOptions: &o}
		q.tryPort = func(port int) error {
			if port < 8082 {
				return &os.SyscallError{Syscall: "bind", Err: syscall.EADDRINUSE}
			}
			return nil
		}

		if err := q.ask(t.Context()); err != nil || o.HTTP != want {
			t.Errorf("answers %q: got %q, %v; want %q", answers, o.HTTP, err, want)
		}
	}
}

func TestNginxSitesDir(t *testing.T) {
	dir := t.TempDir()
	if got, want := nginxSitesDir(dir), filepath.Join(dir, "conf.d"); got != want {
		t.Errorf("without sites-enabled: got %s, want %s", got, want)
	}

	want := filepath.Join(dir, "sites-enabled")
	if err := os.Mkdir(want, 0o700); err != nil {
		t.Fatal(err)
	}
	if got := nginxSitesDir(dir); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// Whoever stops, by Ctrl-C or by closing the terminal, has no desk and is told so. What a flag says
// isn't asked.
func TestInitQuestionsEnd(t *testing.T) {
	o := setup.InitDefaults()
	if _, message, err := runInitQuestions(t, "", nil, o, "name"); !errors.Is(err, errNoAnswer) || strings.Contains(message, "your library") {
		t.Errorf("without an answer: %v after\n%s", err, message)
	}

	ctx, stop := context.WithCancel(t.Context())
	stop()
	silent, close := io.Pipe()
	defer close.Close()

	q := initQuestions{prompter: &prompter{in: bufio.NewReader(silent), out: io.Discard}, InitOptions: &o}
	if err := q.ask(ctx); !errors.Is(err, errNoAnswer) {
		t.Errorf("interrupted: %v", err)
	}
}

// With a flag for it, nothing is asked.
func TestInitAccess(t *testing.T) {
	dir := t.TempDir()
	for line, want := range map[string]string{
		"--access direct --email it@library.org":         "needs --url",
		"--access direct --url https://desk.library.org": "needs --email",
		"--access proxy --url http://desk.library.org":   "needs --url",
		"--access proxy --url desk.library.org":          "to start with https://",
		"--access local --url https://desk.library.org":  "cannot be combined with --url",
		"--access tunnel": "must be direct, proxy or local",
	} {
		var out, errs bytes.Buffer
		if code := run(t.Context(), append([]string{"init", filepath.Join(dir, "none")}, strings.Fields(line)...), &out, &errs); code != 2 || !strings.Contains(errs.String(), want) {
			t.Errorf("%s: exit %d, %s", line, code, errs.String())
		}
	}

	var out, errs bytes.Buffer
	file := filepath.Join(dir, "desk", "refdesk.toml")
	if code := run(t.Context(), []string{"init", filepath.Dir(file), "--access", "direct", "--url", "https://desk.library.org", "--email", "it@library.org"}, &out, &errs); code != 0 {
		t.Fatalf("exit %d, %s", code, errs.String())
	}

	c, err := config.Load(file)
	if err != nil || c.HTTP.TLSListen != ":443" || c.TLS.ACME.Email != "it@library.org" || len(c.HTTP.TrustedProxies) > 0 {
		t.Errorf("the configuration is %+v, %+v, %v", c.HTTP, c.TLS, err)
	}
	if !strings.Contains(out.String(), "  https://staff.desk.library.org/link/") {
		t.Errorf("it says %s", out.String())
	}
}

func TestInitPromisesCertificateOnlyWithACME(t *testing.T) {
	for flags, want := range map[string]bool{"": true, "--set tls.acme.email=": false} {
		args := []string{"init", t.TempDir(), "--access", "direct", "--url", "https://desk.library.org", "--email", "it@library.org"}
		var out, errs bytes.Buffer
		if code := run(t.Context(), append(args, strings.Fields(flags)...), &out, &errs); code != 0 {
			t.Fatalf("flags %q: exit %d, %s", flags, code, errs.String())
		}

		if got := strings.Contains(out.String(), "The certificate is issued"); got != want {
			t.Errorf("flags %q: promises a certificate = %v, want %v", flags, got, want)
		}
	}
}

// Each way to the desk has its steps, in an order that leads to a page that opens.
func TestFirstSteps(t *testing.T) {
	s := firstSteps{
		host: "desk.example", file: "/srv/desk/refdesk.toml", link: "https://staff.desk.example/link/x", admin: "admin",
		address: netip.MustParseAddr("192.0.2.7"), examplesDir: "/usr/share/doc/refdesk/docs/proxy",
		listen: "127.0.0.1:8080", nginxDir: "/etc/nginx/sites-enabled",
	}
	for _, x := range []struct {
		change func(*firstSteps)
		want   []string
	}{
		{func(s *firstSteps) { s.access = setup.Direct }, []string{
			"desk.example.        A      192.0.2.7\n", "staff.desk.example.  CNAME  desk.example.\n", "files.desk.example.  CNAME  desk.example.\n",
			"2. Open port 443", "3. Start the desk", "refdesk serve -c /srv/desk/refdesk.toml", "4. Open this one-time link", "/link/x", "refdesk status",
		}},
		{func(s *firstSteps) { s.access, s.address = setup.Direct, netip.MustParseAddr("10.0.0.7") }, []string{"A      10.0.0.7\n", "private IP address"}},
		{func(s *firstSteps) {
			s.access, s.lookups = setup.Direct, []deskurl.Lookup{
				{Host: "desk.example", Addresses: []netip.Addr{s.address}},
				{Host: "staff.desk.example", Missing: true},
				{Host: "files.desk.example", Addresses: []netip.Addr{netip.MustParseAddr("192.0.2.99")}},
			}
		}, []string{"desk.example already exists", "staff.desk.example is missing", "files.desk.example points to 192.0.2.99", "2. Open port 443"}},
		{func(s *firstSteps) { s.access, s.address = setup.Direct, netip.Addr{} }, []string{"A      ADDRESS\n", "Replace ADDRESS"}},
		{func(s *firstSteps) { s.access = setup.Proxy }, []string{
			`2. Set up the reverse proxy`, `sed 's/desk\.example/desk.example/g' /usr/share/doc/refdesk/docs/proxy/nginx.conf >/etc/nginx/sites-enabled/zz-refdesk.conf`,
			"3. Start the desk", "4. Open this one-time link", "5. Add your email address",
		}},
		{func(s *firstSteps) { s.access, s.listen = setup.Proxy, "127.0.0.1:8090" }, []string{
			`; s/127\.0\.0\.1:8080/127.0.0.1:8090/' /usr/share/doc/refdesk/docs/proxy/nginx.conf`,
			`; s/127\.0\.0\.1:8080/127.0.0.1:8090/' /usr/share/doc/refdesk/docs/proxy/Caddyfile`,
			"caddy adapt", "&& mv ", "apache.conf. The desk listens on 127.0.0.1:8090.",
		}},
		{func(s *firstSteps) { s.access, s.listen = setup.Proxy, "0.0.0.0:8090" }, []string{`:8080/127.0.0.1:8090/' `}},
		{func(s *firstSteps) { s.access, s.listen = setup.Proxy, "[::1]:8080" }, []string{`:8080/[::1]:8080/' `}},
		{func(s *firstSteps) { s.access, s.listen, s.proxyIP = setup.Proxy, ":8081", "192.0.2.10" }, []string{
			"point yours at port 8081 of this machine",
		}},
		{func(s *firstSteps) { s.access, s.proxyIP = setup.Proxy, "2001:db8::7" }, []string{
			"AAAA   2001:db8::7\n", "2. Set up the reverse proxy on 2001:db8::7", "Allow only 2001:db8::7", "3. Start",
		}},
		{func(s *firstSteps) { s.access, s.hasEmail = setup.Proxy, true }, []string{"/link/x\n\nYou can return"}},
		{func(s *firstSteps) { s.access, s.examplesDir, s.listen = setup.Proxy, "", "127.0.0.1:8090" }, []string{
			"2. Set up the reverse proxy", "to http://127.0.0.1:8090.", "3. Start",
		}},
		{func(s *firstSteps) {
			s.access, s.examplesDir, s.listen, s.proxyIP = setup.Proxy, "", ":8080", "192.0.2.10"
		}, []string{
			"2. Set up the reverse proxy", "to port 8080 of this machine.", "Allow only 192.0.2.10", "3. Start",
		}},
		{func(*firstSteps) {}, []string{"1. Start", "2. Open", "/link/x\n\n3. Add your email address", "/setup\n"}},
		{func(s *firstSteps) { s.access, s.link = setup.Local, "http://staff.localhost:8080/link/x" }, []string{"1. Start", "2. Open", "ssh -L 8080:127.0.0.1:8080"}},
	} {
		s := s
		x.change(&s)
		var out bytes.Buffer
		s.print(&out)
		rest := out.String()

		for _, part := range x.want {
			_, after, ok := strings.Cut(rest, part)
			if !ok {
				t.Errorf("%s and %s: no %q where it belongs:\n%s", s.access, s.proxyIP, part, out.String())
				break
			}
			rest = after
		}
	}
}

func TestPublicNameOf(t *testing.T) {
	for _, x := range [][3]string{
		{"n0.library.org", "", "n0.library.org"},
		{"n0", "127.0.0.1 localhost\n127.0.1.1\tN0.library.org n0 # chosen at the installation\n", "n0.library.org"},
		{"n0", "127.0.1.1 n0.lan n0\n", ""},
		{"n0", "127.0.1.1 n0\n# n0.library.org\n", ""},
		{"localhost", "127.0.0.1 localhost localhost.localdomain\n", ""},
	} {
		if got := publicNameOf(x[0], x[1]); got != x[2] {
			t.Errorf("%s: %q, want %q", x[0], got, x[2])
		}
	}
}

func TestPreferredAddress(t *testing.T) {
	for want, all := range map[string][]string{
		"192.0.2.7":   {"2001:db8::7", "10.0.0.7", "192.0.2.7"},
		"10.0.0.7":    {"2001:db8::7", "10.0.0.7", "172.17.0.1"},
		"2001:db8::7": {"fd00::7", "2001:db8::7"},
	} {
		var addrs []netip.Addr
		for _, a := range all {
			addrs = append(addrs, netip.MustParseAddr(a))
		}
		if got := preferredAddress(addrs); got.String() != want {
			t.Errorf("%q: %s, want %s", all, got, want)
		}
	}
}
