// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http/httptest"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// startListener starts the listener. The returned function stops it and returns Run's error.
func (r *rig) startListener(lmtp bool) (addr string, end func() error) {
	r.t.Helper()
	return r.serving(NewListener(r.inbox, lmtp))
}

func (r *rig) serving(s *Listener) (addr string, end func() error) {
	r.t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		r.t.Fatal(err)
	}

	ctx, cancel := context.WithCancel(r.t.Context())
	done := make(chan error, 1)
	go func() { done <- s.Run(ctx, l) }()
	var err2 error
	ended := false

	end = func() error {
		if !ended {
			cancel()
			err2 = <-done
			ended = true
		}
		return err2
	}

	r.t.Cleanup(func() { _ = end() })
	return l.Addr().String(), end
}

// client is a line-based SMTP client.
type client struct {
	t *testing.T
	c net.Conn
	r *bufio.Reader
}

func dialTest(t *testing.T, addr string) *client {
	t.Helper()
	c, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = c.Close() })
	k := &client{t, c, bufio.NewReader(c)}
	k.expect("220")
	return k
}

// expect reads a complete reply and checks its prefix.
func (k *client) expect(want string) {
	k.t.Helper()
	for {
		line, err := k.r.ReadString('\n')
		if err != nil {
			k.t.Fatalf("want %s, got %v", want, err)
		}
		if len(line) > 3 && line[3] == '-' {
			continue
		}
		if !strings.HasPrefix(line, want) {
			k.t.Fatalf("want %s, got %s", want, line)
		}

		return
	}
}

func (k *client) say(line, want string) {
	k.t.Helper()
	if _, err := fmt.Fprintf(k.c, "%s\r\n", line); err != nil {
		k.t.Fatal(err)
	}
	k.expect(want)
}

func (k *client) mail(text string) {
	k.t.Helper()
	k.say("DATA", "354")
	if _, err := fmt.Fprintf(k.c, "%s.\r\n", strings.ReplaceAll(text, "\r\n.", "\r\n..")); err != nil {
		k.t.Fatal(err)
	}
}

func TestListenerTakesItsOwnMailOnly(t *testing.T) {
	r := newRig(t)
	addr, _ := r.startListener(false)
	k := dialTest(t, addr)
	k.say("EHLO mx.patron.test", "250")
	k.say("MAIL FROM:<alice@patron.test>", "250")

	for to, want := range map[string]string{
		"help@desk.test":                                  "250",
		"HELP@Desk.Test":                                  "250",
		"postmaster@desk.test":                            "250",
		"digital+t1.aabcdefghijklmnop@desk.test":          "250",
		r.keys.BounceAddress(1, "desk.test"):              "250",
		"bounce+1.aaaaaaaaaaaaaaaaa@desk.test":            "550 5.1.1",
		"nobody@desk.test":                                "550 5.1.1",
		"help@patron.test":                                "550 5.7.1",
		"help%patron.test@other.test":                     "550 5.7.1",
		`"help@patron.test"@desk.test`:                    "550 5.7.1",
		"help@desk.test.evil.example":                     "550 5.7.1",
		"+t1.aaaaaaaaaaaaaaaaa@desk.test":                 "550 5.7.1",
		strings.Repeat("x", 400) + "@desk.test":           "550 5.7.1",
		"reference@" + strings.Repeat("a.", 300):          "550 5.7.1",
		"help@sub.desk.test":                              "550 5.7.1",
		"help@desk.test@evil.example":                     "550 5.7.1",
		"reference+x+y+z@desk.test":                       "250",
		"staff-ana@desk.test":                             "550 5.1.1",
		"digital.learning@desk.test":                      "550 5.1.1",
		"help+" + strings.Repeat("t", 200) + "@desk.test": "250",
	} {
		k.say("RCPT TO:<"+to+">", want)
	}

	k.mail(patronEmail("1", "Hello"))
	k.expect("250")
	if n := len(r.desk.Tickets()); n != 1 {
		t.Errorf("%d tickets, want 1: a mail to two departments is one question", n)
	}

	k.say("MAIL FROM:<>", "250")
	k.say("RCPT TO:<help@desk.test>", "250")
	k.mail(patronEmail("2", "I am away"))
	k.expect("250")
	all := r.desk.Tickets()
	if e := r.desk.Entries(all[len(all)-1].Number); len(e) != 1 || !e[0].Auto {
		t.Errorf("a mail of the null sender became %+v, want a program's, not acknowledged", e)
	}
}

func TestListenerRefuses(t *testing.T) {
	for name, tc := range map[string]struct{ mail, want string }{
		"a bare LF, which some servers take for a line's end": {"Subject: x\n\r\n\r\nx\r\n", "554 5.6.0"},
		"a bare LF at what may be the end":                    {"Subject: x\r\n\r\nx\n.\r\nMAIL FROM:<evil@x.example>\r\n", "554 5.6.0"},
		"a bare CR":                                           {"Subject: x\r\n\r\nx\ry\r\n", "554 5.6.0"},
		"a mail that goes round":                              {strings.Repeat("Received: x\r\n", 40) + "\r\nx\r\n", "554 5.4.6"},
		"a mail over the limit":                               {"Subject: x\r\n\r\n" + strings.Repeat("0123456789\r\n", 1000), "552 5.3.4"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			r.inbox.cfg.MaxSize = 10000
			addr, _ := r.startListener(false)
			k := dialTest(t, addr)
			k.say("HELO x", "250")
			k.say("MAIL FROM:<a@b.example>", "250")
			k.say("RCPT TO:<help@desk.test>", "250")
			k.mail(tc.mail)
			k.expect(tc.want)
			k.say("NOOP", "250")
			if n := len(r.desk.Tickets()); n != 0 {
				t.Errorf("%d tickets", n)
			}
		})
	}

	r := newRig(t)
	addr, _ := r.startListener(false)
	k := dialTest(t, addr)
	k.say("EHLO x", "250")
	k.say("MAIL FROM:<a@b.example> SIZE=99999999", "552")
	k.say("AUTH PLAIN AGEAYg==", "5")
	k.say("VRFY help", "252")
}

// The listener replies 250 only after the commit is confirmed, and 451 otherwise.
func TestListenerAnswersAfterTheCommit(t *testing.T) {
	r := newRig(t)
	addr, _ := r.startListener(false)
	send := func(want string) {
		k := dialTest(t, addr)
		k.say("HELO x", "250")
		k.say("MAIL FROM:<alice@patron.test>", "250")
		k.say("RCPT TO:<help@desk.test>", "250")
		k.mail(patronEmail("1", "x"))
		k.expect(want)
	}

	r.desk.Before(func(desk.Command) error { return &desk.Error{Code: desk.NoQuorum} })
	send("451")
	r.desk.Before(nil)
	r.desk.After(func(desk.Command) error { return errors.New("the node died") })
	send("451")
	r.desk.After(nil)
	send("250")
	if n := len(r.desk.Tickets()); n != 1 {
		t.Errorf("%d tickets, want 1", n)
	}
}

func TestLMTPAnswersForEachRecipient(t *testing.T) {
	r := newRig(t)
	addr, _ := r.startListener(true)
	k := dialTest(t, addr)
	k.say("LHLO mx", "250")
	k.say("MAIL FROM:<alice@patron.test>", "250")
	for _, to := range []string{"help@desk.test", "digital@desk.test", "reference@desk.test"} {
		k.say("RCPT TO:<"+to+">", "250")
	}

	r.desk.Before(func(c desk.Command) error {
		if x, ok := c.(*desk.IngestMail); ok && x.Department == "digital" {
			return &desk.Error{Code: desk.NoQuorum}
		}
		return nil
	})

	k.mail(patronEmail("1", "x"))
	k.expect("250")
	k.expect("451")
	k.expect("250")
}

func TestListenerEnds(t *testing.T) {
	r := newRig(t)
	addr, end := r.startListener(false)
	k := dialTest(t, addr)
	k.say("HELO x", "250")
	k.say("MAIL FROM:<a@b.example>", "250")
	k.say("RCPT TO:<help@desk.test>", "250")
	k.say("DATA", "354")
	if err := end(); err != nil { // with a mail half way in
		t.Error(err)
	}

	if _, err := k.r.ReadString('\n'); err == nil {
		if _, err := k.r.ReadString('\n'); err == nil {
			t.Error("the connection lives on")
		}
	}

	if _, err := net.Dial("tcp", addr); err == nil {
		t.Error("it still listens")
	}
}

// A network over its connection limit gets 421, while other networks can still connect.
func TestConnectionsAreLimited(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	lim := newLimitedListener(l, 4)
	dial := func(from string) net.Conn {
		c, err := (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}).DialContext(t.Context(), "tcp", l.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = c.Close() })
		return c
	}

	accept := func() net.Conn {
		c, err := lim.Accept()
		if err != nil {
			t.Fatal(err)
		}
		return c
	}

	dial("127.0.0.1")
	one := accept()
	refused := dial("127.0.0.2") // of the same /24
	dial("127.1.1.1")
	other := accept()
	if from := other.RemoteAddr().String(); !strings.HasPrefix(from, "127.1.1.1:") {
		t.Errorf("%s got in", from)
	}
	if line, err := bufio.NewReader(refused).ReadString('\n'); err != nil || !strings.HasPrefix(line, "421 4.7.0 ") {
		t.Errorf("too many of a network read %q, %v", line, err)
	}

	_ = one.Close()
	_ = one.Close()
	dial("127.0.0.3")
	again := accept()
	_ = lim.Close()
	_ = lim.Close()
	if _, err := again.Read(make([]byte, 1)); err == nil {
		t.Error("Close leaves a connection open")
	}

	_ = again.Close()
	_ = other.Close()
	lim.wait()
}

func TestStartTLS(t *testing.T) {
	r, site := newRig(t), httptest.NewTLSServer(nil) // for its certificate
	site.Close()
	l := NewListener(r.inbox, false)
	l.TLS = &tls.Config{Certificates: site.TLS.Certificates}
	addr, _ := r.serving(l)
	k := dialTest(t, addr)
	k.say("EHLO patron.test", "250")
	k.say("STARTTLS", "220")
	roots := x509.NewCertPool()
	roots.AddCert(site.Certificate())
	k.c = tls.Client(k.c, &tls.Config{RootCAs: roots, ServerName: "127.0.0.1"})
	k.r = bufio.NewReader(k.c)
	k.say("EHLO patron.test", "250")
	k.say("MAIL FROM:<mia@patron.test>", "250")
	k.say("RCPT TO:<help@desk.test>", "250")
	k.say("DATA", "354")
	k.say("From: mia@patron.test\r\nSubject: Maps\r\n\r\nWhere?\r\n.", "250")
}
