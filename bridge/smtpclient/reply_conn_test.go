// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"context"
	"errors"
	"io"
	"net"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/emersion/go-sasl"

	"refdesk/bridge/maildial"
	"refdesk/cluster/lib/testenv"
)

// sendInMode sends one message to a server with these answers. With TLS, the client signs in, and takes
// the server for a remote one.
func sendInMode(t *testing.T, mode string, answers map[string]string) error {
	s := newServer(t, answers)
	s.set("EHLO", "250-test\r\n250-STARTTLS\r\n250 AUTH PLAIN\r\n")
	s.mu.Lock()
	s.tlsMode = mode
	s.cert = testenv.NewCertificate(t, "mail.desk.test")
	s.mu.Unlock()

	cfg := s.config()
	cfg.Address = "mail.desk.test:587"
	cfg.TLS = mode
	cfg.Trust = s.cert.Client("")
	cfg.Dial = func(context.Context, string, string) (net.Conn, error) { return net.Dial("tcp", s.l.Addr().String()) }
	if mode != maildial.NoTLS {
		cfg.Auth = func(context.Context, func(string) bool) (sasl.Client, error) {
			return sasl.NewPlainClient("", "desk", "secret"), nil
		}
	}

	conn := (&Route{Config: cfg}).Connection()
	defer conn.Close()
	_, err := conn.Send(t.Context(), Mail{From: "help@desk.test", To: []string{"ada@patron.test"}, Body: []byte("\r\nHi\r\n")}, Hooks{})
	return err
}

func TestLongRepliesActLikeShortOnes(t *testing.T) {
	for _, mode := range []string{maildial.NoTLS, maildial.StartTLS, maildial.TLS} {
		for _, size := range []int{0, 2472, 70_000} {
			tail := strings.Repeat("x", size) + "\r\n"
			send := func(dot string) error {
				return sendInMode(t, mode, map[string]string{"STARTTLS": "220 " + tail, "RCPT": "250-" + tail + "250 " + tail, "DOT": dot + tail})
			}

			if err := send("250 2.0.0 OK "); err != nil {
				t.Errorf("%s, 250 with %d bytes: got %v, want success", mode, size, err)
			}

			err := send("554 5.2.252 SendAsDenied; ")
			if e, ok := errors.AsType[*Error](err); !ok || e.Kind != AccountFailure || !e.Lasting || !strings.Contains(e.Why, "SendAsDenied") {
				t.Errorf("%s, 554 with %d bytes: got %v, want the account's refusal", mode, size, err)
			}
		}
	}
}

func TestStartTLSDiscardsBufferedPlaintext(t *testing.T) {
	if err := sendInMode(t, maildial.StartTLS, map[string]string{"STARTTLS": "220 go on\r\n554 not encrypted\r\n"}); err != nil {
		t.Errorf("got %v, want success", err)
	}
}

func TestRefusedStartTLSSendsNothing(t *testing.T) {
	err := sendInMode(t, maildial.StartTLS, map[string]string{"STARTTLS": "454 4.7.0 TLS not available\r\n"})
	if e, ok := errors.AsType[*Error](err); !ok || e.Kind != AccountFailure || e.Lasting || !strings.Contains(e.Why, "TLS not available") {
		t.Errorf("got %v, want a temporary fault of the account", err)
	}
}

func FuzzReplyConn(f *testing.F) {
	for size := maxReplyLine - 3; size < maxReplyLine+3; size++ {
		f.Add("250-"+strings.Repeat("x", size-4)+"\r\n250 ok\r", uint16(size))
	}

	f.Fuzz(func(t *testing.T, input string, padding uint16) {
		input += "\n" + strings.Repeat("y", int(padding))
		var want strings.Builder
		for line := range strings.SplitSeq(input, "\n") {
			want.WriteString(line[:min(len(line), maxReplyLine)] + "\n")
		}

		c := newReplyConn(nil)
		c.lines.Reset(iotest.HalfReader(strings.NewReader(input + "\n")))
		if got, err := io.ReadAll(c); err != nil || string(got) != want.String() {
			t.Errorf("got %q, %v; want %q", got, err, want.String())
		}
	})
}
