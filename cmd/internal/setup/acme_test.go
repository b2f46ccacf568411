// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/net/dns/dnsmessage"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/clusterca"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/peers"
)

// serveNames answers questions for names on loopback, over TCP: all lead to this machine, but none
// that holds "wrong".
func serveNames(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	var all sync.WaitGroup
	t.Cleanup(func() {
		_ = l.Close()
		all.Wait()
	})

	all.Go(func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}

			all.Go(func() {
				defer c.Close()
				_ = c.SetDeadline(time.Now().Add(testenv.Timeout))
				for answerName(c) == nil {
				}
			})
		}
	})

	return l.Addr().String()
}

// answerName answers one question.
func answerName(c net.Conn) error {
	var size uint16
	if err := binary.Read(c, binary.BigEndian, &size); err != nil {
		return err
	}

	buf := make([]byte, size)
	if _, err := io.ReadFull(c, buf); err != nil {
		return err
	}

	var m dnsmessage.Message
	if err := m.Unpack(buf); err != nil {
		return err
	}

	m.Response = true
	m.Additionals = nil
	q := m.Questions[0]
	switch {
	case strings.Contains(q.Name.String(), "wrong"):
		m.RCode = dnsmessage.RCodeNameError
	case q.Type == dnsmessage.TypeA:
		m.Answers = []dnsmessage.Resource{{
			Header: dnsmessage.ResourceHeader{
				Name:  q.Name,
				Type:  q.Type,
				Class: q.Class,
				TTL:   1,
			}, Body: &dnsmessage.AResource{A: [4]byte{127, 0, 0, 1}},
		}}
	}

	out, err := m.Pack()
	if err == nil {
		_, err = c.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(out))), out...))
	}
	return err
}

// startCA runs an ACME server on loopback that looks for desks at two ports of this machine.
// It returns the server's directory and the file of who signed its own certificate. With accounts,
// which are keys by their IDs, it serves nobody else.
func startCA(t *testing.T, http, https string, accounts map[string]string) (directory, ca string) {
	t.Helper()
	testenv.Integration(t)

	dir := t.TempDir()
	addr := testenv.FreeAddr(t)
	pebble := filepath.Join(dir, "pebble")
	build := testenv.CommandContext(t.Context(), "go", "build", "-modfile=../../../.tools/go.mod", "-ldflags=-s", "-o", pebble,
		"github.com/letsencrypt/pebble/v2/cmd/pebble")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("build pebble: %v\n%s", err, out)
	}

	a, err := clusterca.NewCA("An authority", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	root, errRoot := a.KeyPair()
	server, errServer := a.Server([]string{"localhost"}, time.Now())
	if errRoot != nil || errServer != nil {
		t.Fatalf("creating the CA and server certificates: %v, %v", errRoot, errServer)
	}
	port := func(addr string) (n int) {
		_, s, _ := net.SplitHostPort(addr)
		_, _ = fmt.Sscan(s, &n)
		return n
	}
	cfg, err := json.Marshal(map[string]any{"pebble": map[string]any{
		"listenAddress": addr, "certificate": filepath.Join(dir, "cert.pem"), "privateKey": filepath.Join(dir, "key.pem"),
		"httpPort": port(http), "tlsPort": port(https), "keyAlgorithm": "ecdsa", "retryAfter": map[string]int{"authz": 1, "order": 1},
		"externalAccountBindingRequired": accounts != nil, "externalAccountMACKeys": accounts,
	}})
	if err != nil {
		t.Fatal(err)
	}
	for name, data := range map[string][]byte{"ca.pem": root.Cert, "cert.pem": server.Cert, "key.pem": server.Key, "pebble.json": cfg} {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	c := testenv.CommandContext(ctx, pebble, "-config", filepath.Join(dir, "pebble.json"), "-dnsserver", serveNames(t))
	c.Env = append(os.Environ(), "PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0")
	log := &strings.Builder{}
	c.Stdout = log
	c.Stderr = log
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cancel()
		_ = c.Wait() // it was killed
		if t.Failed() {
			t.Log(log.String())
		}
	})
	until(t, "the CA answers", func() error {
		c, err := net.Dial("tcp", addr)
		if err == nil {
			err = c.Close()
		}
		return err
	})
	return "https://localhost:" + fmt.Sprint(port(addr)) + "/dir", filepath.Join(dir, "ca.pem")
}

// until waits for f to have no objection.
func until(t *testing.T, what string, f func() error) {
	t.Helper()
	if err := testenv.Poll(f); err != nil {
		t.Fatalf("waiting for %q: %v", what, err)
	}
}

// shown returns the certificate that an address shows for a name.
func shown(addr, name string) (*x509.Certificate, error) {
	c, err := tls.Dial("tcp", addr, &tls.Config{ServerName: name, InsecureSkipVerify: true})
	if err != nil {
		return nil, err
	}
	return c.ConnectionState().PeerCertificates[0], c.Close()
}

// A desk gets its certificate by itself: for XMPP by the port of HTTP, for the web by that of
// HTTPS. What is in the way is told, the old certificate stays until then, and a node that joins
// shows the same one.
func TestACMECertificate(t *testing.T) {
	http := testenv.FreeAddr(t)
	https := testenv.FreeAddr(t)
	xmpps := testenv.FreeAddr(t)
	directory, ca := startCA(t, http, https, nil)
	o := options(filepath.Join(t.TempDir(), "desk"))
	o.Domain, o.URL, o.HTTP, o.Cluster = "library.test", "https://desk.test", http, testenv.FreeAddr(t)
	o.Set = []string{"xmpp.tls_listen=" + xmpps, "http.staff_host=staff.wrong.test", "tls.acme.email=it@library.test", "tls.acme.directory=" + directory, "tls.acme.ca=" + ca}
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	signed := func(addr string, names ...string) func() error {
		return func() error {
			c, err := shown(addr, names[0])
			if err != nil {
				return err
			}

			for _, name := range names {
				if err := c.VerifyHostname(name); err != nil {
					return err
				}
			}

			if !strings.Contains(c.Issuer.CommonName, "Pebble") {
				return fmt.Errorf("%s has signed it", c.Issuer)
			}
			return nil
		}
	}
	_, stop := serve(t, file)
	until(t, "XMPP has a certificate", signed(xmpps, "library.test"))
	stop()

	rewrite := func(old, with string) {
		t.Helper()
		text, err := os.ReadFile(file)
		if err == nil {
			err = os.WriteFile(file, []byte(strings.Replace(string(text), old, with, 1)), 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	rewrite("[http]\n", "[http]\ntls_listen = \""+https+"\"\n")
	cfg, stop := serve(t, file)
	until(t, "the trouble is told", func() error {
		var s health.Status
		err := ctl.Call(t.Context(), cfg.Desk.Dir, "status", nil, &s)
		if all := strings.Join(s.Problems, "\n"); err == nil && !strings.Contains(all, "did not issue a certificate because of staff.wrong.test") {
			err = fmt.Errorf("the problems are %q", all)
		}
		return err
	})
	if err := signed(xmpps, "library.test")(); err != nil {
		t.Errorf("the old certificate is gone: %v", err)
	}
	stop()

	rewrite("staff.wrong.test", "staff.desk.test")
	cfg, _ = serve(t, file)
	all := []string{"desk.test", "staff.desk.test", "files.desk.test", "library.test"}
	until(t, "the web has a certificate", signed(https, all...))
	until(t, "nothing is in the way", func() error {
		var s health.Status
		err := ctl.Call(t.Context(), cfg.Desk.Dir, "status", nil, &s)
		if err == nil && len(s.Problems) > 0 {
			err = fmt.Errorf("the problems are %q", s.Problems)
		}
		return err
	})

	var token peers.TokenResult
	if err := ctl.Call(t.Context(), cfg.Desk.Dir, "join token", nil, &token); err != nil {
		t.Fatal(err)
	}
	own := testenv.FreeAddr(t)
	j := JoinOptions{
		Token:   token.Token,
		Dir:     filepath.Join(t.TempDir(), "n1"),
		ID:      "n1",
		Cluster: testenv.FreeAddr(t),
		HTTP:    "127.0.0.1:0",
		Tell:    t.Output(),
		Set:     []string{"http.tls_listen=" + own},
	}
	j.Address = j.Cluster
	r, err := Join(t.Context(), j)
	if err != nil {
		t.Fatal(err)
	}
	serve(t, r.File)
	here, errHere := shown(https, "desk.test")
	until(t, "the new node shows the same", func() error {
		there, err := shown(own, "desk.test")
		if err == nil && (errHere != nil || !here.Equal(there)) {
			err = fmt.Errorf("it shows that of %s for %s; %v", there.Issuer, there.DNSNames, errHere)
		}
		return err
	})
}

// A university's CA wants to know the library's account, and checks names at the port of HTTP.
func TestACMEExternalAccountBinding(t *testing.T) {
	http := testenv.FreeAddr(t)
	xmpps := testenv.FreeAddr(t)
	key := bytes.Repeat([]byte{0xfb}, 32)
	directory, ca := startCA(t, http, testenv.FreeAddr(t), map[string]string{"library": base64.RawURLEncoding.EncodeToString(key)})
	o := options(filepath.Join(t.TempDir(), "desk"))
	o.Domain = "library.test"
	o.URL = "https://desk.test"
	o.HTTP = http
	o.Set = []string{"xmpp.tls_listen=" + xmpps, "tls.acme.email=it@library.test", "tls.acme.directory=" + directory, "tls.acme.ca=" + ca}
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}

	cfg, stop := serve(t, file)
	until(t, "it asks for the account", func() error {
		var s health.Status
		err := ctl.Call(t.Context(), cfg.Desk.Dir, "status", nil, &s)
		if all := strings.Join(s.Problems, "\n"); err == nil && !strings.Contains(all, "Set tls.acme.eab_key_id") {
			err = fmt.Errorf("the problems are %q", all)
		}
		return err
	})

	stop()
	text, err := os.ReadFile(file)
	text = bytes.Replace(text, []byte("\ndirectory ="), []byte("\neab_key_id = \"library\"\neab_key_file = \"eab.key\"\ndirectory ="), 1)
	err = errors.Join(err, os.WriteFile(file, text, 0o600), os.WriteFile(filepath.Join(o.Dir, "eab.key"), []byte(base64.StdEncoding.EncodeToString(key)+"\n"), 0o600))
	if err != nil {
		t.Fatal(err)
	}

	serve(t, file)
	until(t, "it has a certificate", func() error {
		c, err := shown(xmpps, "library.test")
		if err == nil && !strings.Contains(c.Issuer.CommonName, "Pebble") {
			err = fmt.Errorf("%s has signed it", c.Issuer)
		}
		return err
	})
}

// Let's Encrypt is never asked for a name that can't lead to a desk, whoever tries it.
func TestNoPublicCAForPrivateNames(t *testing.T) {
	cfg := config.Default()
	for _, name := range []string{"localhost", "desk.test", "desk.example"} {
		cfg.Desk.Domain = name
		cfg.TLS.ACME.Email = "it@library.example"
		text := cfg.Encode()
		if _, err := config.Parse("refdesk.toml", text); err == nil || !strings.Contains(err.Error(), "Let's Encrypt cannot issue a certificate for "+name) {
			t.Errorf("Parse with hostname %s returned %v, want \"cannot issue a certificate\"", name, err)
		}
	}
}

func TestFollowerOrdersIfLeaderHasNoTLSListener(t *testing.T) {
	https := testenv.FreeAddr(t)
	directory, ca := startCA(t, testenv.FreeAddr(t), https, nil)
	o := options(filepath.Join(t.TempDir(), "desk"))
	o.URL = "https://desk.test"
	o.Cluster = testenv.FreeAddr(t)
	o.Set = []string{"tls.acme.email=it@library.test", "tls.acme.directory=" + directory, "tls.acme.ca=" + ca}
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	cfg, _ := serve(t, file)

	var token peers.TokenResult
	if err := ctl.Call(t.Context(), cfg.Desk.Dir, "join token", nil, &token); err != nil {
		t.Fatal(err)
	}
	joined, err := Join(t.Context(), JoinOptions{
		Token:   token.Token,
		Dir:     filepath.Join(t.TempDir(), "n1"),
		ID:      "n1",
		Cluster: testenv.FreeAddr(t),
		HTTP:    "127.0.0.1:0",
		Tell:    t.Output(),
		Set:     []string{"http.tls_listen=" + https},
	})
	if err != nil {
		t.Fatal(err)
	}
	serve(t, joined.File)

	until(t, "the follower has a certificate", func() error {
		cert, err := shown(https, "desk.test")
		if err != nil {
			return err
		}
		if !strings.Contains(cert.Issuer.CommonName, "Pebble") {
			return fmt.Errorf("got issuer %s, want Pebble", cert.Issuer)
		}
		return cert.VerifyHostname("staff.desk.test")
	})
}
