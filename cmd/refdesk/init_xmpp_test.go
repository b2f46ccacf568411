// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"net/netip"
	"slices"
	"strings"
	"syscall"
	"testing"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/setup"
)

// Answers up to the first optional question.
const (
	directAnswers = "\n\n1\ndesk.willowmere.org\nit@willowmere.org\n"
	proxyAnswers  = "\n\n2\ndesk.willowmere.org\n\n"
	localAnswers  = "\n\n3\n"
)

// newInitQuestions returns questions that read from in and find every port free.
func newInitQuestions(in io.Reader, out io.Writer) *initQuestions {
	o := setup.InitDefaults()
	return &initQuestions{
		prompter:    &prompter{in: bufio.NewReader(in), out: out},
		InitOptions: &o,
		tryPort:     func(int) error { return nil },
	}
}

func TestInitXMPPQuestions(t *testing.T) {
	const (
		email       = "Your email address:"
		clients     = "Will staff use XMPP clients on other computers? [no]"
		certificate = "Should the desk obtain its own certificate? [no]"
		taken       = `"Your own XMPP server"`

		loopback = "127.0.0.1:5222"
		address  = "it@willowmere.org"
		allYes   = proxyAnswers + address + "\nyes\nyes\n"
	)

	set := func(override string) func(*initQuestions) {
		return func(q *initQuestions) { q.Set = append(q.Set, override) }
	}
	xmppFlag := func(listen string) func(*initQuestions) {
		return func(q *initQuestions) {
			q.XMPP = listen
			q.given = append(q.given, "xmpp")
		}
	}
	domainFlag := func(domain string) func(*initQuestions) {
		return func(q *initQuestions) {
			q.Domain = domain
			q.given = append(q.given, "domain")
		}
	}
	emailFlag := func(q *initQuestions) { q.Email = address }
	takePort := func(q *initQuestions) {
		q.tryPort = func(port int) error {
			if port == portXMPP {
				return syscall.EADDRINUSE
			}
			return nil
		}
	}

	type options = []func(*initQuestions)
	for _, c := range []struct {
		name, answers string
		options       options
		shown         []string
		listen, acme  string
	}{
		{"direct, yes", directAnswers + "yes\n", nil, []string{email, clients}, ":5222", ""},
		{"direct, default", directAnswers + "\n", nil, []string{email, clients}, loopback, ""},
		{"local", localAnswers + "yes\n", nil, nil, loopback, ""},
		{"proxy, yes", allYes, nil, []string{email, clients, certificate}, ":5222", address},
		{"untidy answers", proxyAnswers + "it\nIT <" + address + ">\nsure\n Y \nYES\n", nil, []string{email, clients, certificate}, ":5222", address},
		{"no certificate", proxyAnswers + address + "\nyes\n\n", nil, []string{email, clients, certificate}, ":5222", ""},
		{"no clients", proxyAnswers + address + "\nn\nyes\n", nil, []string{email, clients}, loopback, ""},
		{"no email address", proxyAnswers + "\nyes\nyes\n", nil, []string{email, clients}, ":5222", ""},
		{"--email", proxyAnswers + "yes\nyes\n", options{emailFlag}, []string{clients, certificate}, ":5222", address},

		{"tls.cert", allYes, options{set("tls.cert=campus.pem")}, []string{email, clients}, ":5222", ""},
		{"tls.acme.email", allYes, options{set("tls.acme.email=ca@willowmere.org")}, []string{email, clients}, ":5222", "ca@willowmere.org"},
		{"ACME turned off", allYes, options{set("tls.acme.email=")}, []string{email, clients}, ":5222", ""},
		{"other --domain", allYes, options{domainFlag("willowmere.org")}, []string{email, clients}, ":5222", ""},
		{"other desk.domain", allYes, options{set("desk.domain=willowmere.org")}, []string{email, clients}, ":5222", ""},
		{"same --domain", allYes, options{domainFlag("desk.willowmere.org")}, []string{email, clients, certificate}, ":5222", address},
		{"private name", "\n\n2\ndesk.lan\n\nyes\nyes\n", options{emailFlag}, []string{clients}, ":5222", ""},
		{
			"private name and another CA", "\n\n2\ndesk.lan\n\nyes\nyes\n",
			options{emailFlag, set("tls.acme.directory=https://ca.lan/dir")},
			[]string{clients, certificate},
			":5222", address,
		},

		{"--xmpp on all interfaces", allYes, options{xmppFlag(":5300")}, []string{email, certificate}, ":5300", address},
		{"--xmpp off", allYes, options{xmppFlag("")}, []string{email}, "", ""},
		{"xmpp.listen", allYes, options{set(" xmpp.listen = 127.0.0.1:5300")}, []string{email}, "127.0.0.1:5300", ""},

		{"port taken, direct", directAnswers + "yes\n", options{takePort}, []string{email, taken}, "", ""},
		{"port taken, proxy", allYes, options{takePort}, []string{email, taken}, "", ""},
		{"port taken, local", localAnswers, options{takePort}, []string{taken}, "", ""},
		{"port taken, input ended", proxyAnswers, options{takePort}, []string{email, taken}, "", ""},
		{"port taken, --xmpp", localAnswers, options{takePort, xmppFlag(loopback)}, nil, loopback, ""},

		{"input ends at the email address", proxyAnswers, nil, []string{email}, loopback, ""},
		{"input ends at the clients", directAnswers, nil, []string{email, clients}, loopback, ""},
		{"input ends at the certificate", proxyAnswers + address + "\nyes\n", nil, []string{email, clients, certificate}, ":5222", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			var out bytes.Buffer
			q := newInitQuestions(strings.NewReader(c.answers), &out)
			for _, option := range c.options {
				option(q)
			}
			if err := q.ask(t.Context()); err != nil {
				t.Fatalf("%v after\n%s", err, &out)
			}

			shown := slices.DeleteFunc([]string{email, clients, certificate, taken}, func(s string) bool {
				return !strings.Contains(out.String(), s)
			})
			if !slices.Equal(shown, c.shown) {
				t.Errorf("shown: got %q, want %q", shown, c.shown)
			}
			if got := q.settings(); got.XMPP.Listen != c.listen || got.TLS.ACME.Email != c.acme {
				t.Errorf("got xmpp.listen %q and tls.acme.email %q, want %q and %q", got.XMPP.Listen, got.TLS.ACME.Email, c.listen, c.acme)
			}
		})
	}
}

// readerFunc is an io.Reader that calls a function.
type readerFunc func() error

func (f readerFunc) Read([]byte) (int, error) { return 0, f() }

func TestInitIsCancelledAtAnOptionalQuestion(t *testing.T) {
	for _, answers := range []string{directAnswers, proxyAnswers, proxyAnswers + "it@willowmere.org\nyes\n"} {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()

		for name, rest := range map[string]io.Reader{
			"Ctrl-C":          readerFunc(func() error { cancel(); return io.EOF }),
			"closed terminal": readerFunc(func() error { return syscall.EIO }),
			"unfinished line": strings.NewReader("yes"),
		} {
			askCtx := t.Context()
			if name == "Ctrl-C" {
				askCtx = ctx
			}

			q := newInitQuestions(io.MultiReader(strings.NewReader(answers), rest), io.Discard)
			if err := q.ask(askCtx); !errors.Is(err, errNoAnswer) {
				t.Errorf("%s after %q: got %v, want %v", name, answers, err, errNoAnswer)
			}
		}
	}
}

func TestXMPPStep(t *testing.T) {
	const (
		port  = "Open port 5222"
		files = `"Certificate files"`
		acme  = "through port 80"
		srv   = "SRV"
	)

	for _, c := range []struct {
		name           string
		steps          firstSteps
		overrides      []string
		want, unwanted []string
	}{
		{"loopback", firstSteps{access: setup.Proxy}, []string{"xmpp.listen=127.0.0.1:5222"}, nil, []string{"XMPP"}},
		{"direct", firstSteps{access: setup.Direct, usesACME: true}, nil, []string{"3. " + port, "4. Start"}, []string{files, acme, srv}},
		{"proxy with ACME", firstSteps{access: setup.Proxy, usesACME: true}, nil, []string{port, acme}, []string{files, srv}},
		{"proxy without a certificate", firstSteps{access: setup.Proxy}, nil, []string{port, files}, []string{acme, srv}},
		{"campus certificate", firstSteps{access: setup.Proxy}, []string{"tls.cert=campus.pem"}, []string{port}, []string{files, acme, srv}},
		{
			"remote proxy",
			firstSteps{access: setup.Proxy, proxyIP: "192.0.2.10"},
			nil,
			[]string{"xmpp.desk.example. A 192.0.2.7", "_xmpp-client._tcp.desk.example. SRV 0 0 5222 xmpp.desk.example."},
			nil,
		},
		{
			"other domain",
			firstSteps{access: setup.Direct, usesACME: true},
			[]string{"desk.domain=library.example"},
			[]string{"_xmpp-client._tcp.library.example. SRV 0 0 5222 desk.example.", "must also cover library.example"},
			nil,
		},
		{"other port", firstSteps{access: setup.Proxy}, []string{"xmpp.listen=:5300"}, []string{"Open port 5300", "SRV 0 0 5300 desk.example."}, nil},
		{
			"direct TLS only",
			firstSteps{access: setup.Proxy},
			[]string{"xmpp.listen=", "xmpp.tls_listen=:5223"},
			[]string{"Open port 5223", "_xmpps-client._tcp.desk.example. SRV 0 0 5223"},
			nil,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			cfg := config.Default()
			for _, override := range append([]string{"desk.domain=desk.example", "xmpp.listen=:5222"}, c.overrides...) {
				if err := config.Set(&cfg, override); err != nil {
					t.Fatal(err)
				}
			}

			s := c.steps
			s.host = "desk.example"
			s.address = netip.MustParseAddr("192.0.2.7")
			s.xmpp = newXMPPAccess(cfg, setsKey(c.overrides, "tls.cert"))
			var out bytes.Buffer
			s.print(&out)

			got := strings.Join(strings.Fields(out.String()), " ")
			for _, part := range slices.Concat(c.want, c.unwanted) {
				if want := slices.Contains(c.want, part); strings.Contains(got, part) != want {
					t.Errorf("contains %q = %v, want %v:\n%s", part, !want, want, &out)
				}
			}
		})
	}
}

func TestInitWithFlagsPrintsXMPPStep(t *testing.T) {
	args := []string{"init", t.TempDir(), "--access", "proxy", "--url", "https://desk.example", "--xmpp", ":5222"}
	var out, errs bytes.Buffer
	if code := run(t.Context(), args, &out, &errs); code != 0 {
		t.Fatalf("exit %d, %s", code, &errs)
	}
	if got := out.String(); !strings.Contains(got, "3. Open port 5222") {
		t.Errorf("got %s, want the XMPP port as step 3", got)
	}
}
